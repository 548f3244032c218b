# Certificates and scripts get pasted into environment variables.
right: A value that Linux cannot pass to a program is refused with the limit.
cluster.yaml: { services: { web: { image: "registry.example/web:1.4", environment: { A: LARGE } } } }
run: >-
  sh -c 'for half in LARGE ""; do sed -i "s/LARGE/$(printf %066000d 0 | tr 0 x)$half/g" cluster.yaml; done; matriarch validate cluster.yaml'
has: environment.A is larger than 128 KiB
exit: 1
---
right: Values that fit one by one block the plan if their file could not be read back.
cluster.yaml:
  services:
    web:
      image: registry.example/web:1.4
      environment: { A: LARGE, B: LARGE, C: LARGE, D: LARGE, E: LARGE, F: LARGE, G: LARGE, H: LARGE, I: LARGE }
before.yaml: {}
world: { applied: before.yaml }
run: sh -c 'sed -i "s/LARGE/$(printf %0120000d 0 | tr 0 x)/g" cluster.yaml; matriarch plan cluster.yaml'
has: [file-too-large, larger than 1 MiB]
