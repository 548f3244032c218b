services:
  web: { image: "nginx:1" }
volumes: {}
