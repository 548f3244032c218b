applied: nothing
seen:
  node-1:
    neighbours:
      - name: store-db-1
        project: store
        directory: /srv/store
        isPatroni: true
        scope: shop-prod
        ports: [{ host: 5499, container: 5432, transport: tcp }]
