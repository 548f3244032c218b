# The anon key was signed with another secret, so every request with it fails with 401. All values here are made up.
right: A warning names the anon key, without printing it.
cluster.yaml:
  secrets: { authenticator: { env: APP_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE } }
  supabase:
    publicURL: https://api.shop.example
    rest: { image: "postgrest/postgrest:v14.18", allowUnfilteredWrites: true }
    gateway: { image: "envoyproxy/envoy:v1.39.6", port: 8000 }
world: { servers: { a: { address: 192.0.2.1, private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 }, c: { address: 192.0.2.3, private: 10.0.0.3 } } }
run: >-
  env JWT=made-up-secret-of-more-than-32-characters
  ANON=eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJyb2xlIjoiYW5vbiIsImV4cCI6NDAwMDAwMDAwMH0.u4taqo3ZxLXlR6o035pg547beiWG5bV63-54VFqwFeY
  SERVICE=eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJyb2xlIjoic2VydmljZV9yb2xlIiwiZXhwIjo0MDAwMDAwMDAwfQ.j1UbdPKwq2_rlQ7xDX3gzVsPYgGee7ZRG7pULv5M_18
  sh -c 'matriarch validate cluster.yaml; matriarch plan cluster.yaml'
has: anon.key
lacks: eyJ
---
right: Correctly signed keys cause no warning.
cluster.yaml:
  secrets: { authenticator: { env: APP_PASSWORD }, jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE } }
  supabase:
    publicURL: https://api.shop.example
    rest: { image: "postgrest/postgrest:v14.18", allowUnfilteredWrites: true }
    gateway: { image: "envoyproxy/envoy:v1.39.6", port: 8000 }
world: { servers: { a: { address: 192.0.2.1, private: 10.0.0.1 }, b: { address: 192.0.2.2, private: 10.0.0.2 }, c: { address: 192.0.2.3, private: 10.0.0.3 } } }
run: >-
  env JWT=made-up-secret-of-more-than-32-characters
  ANON=eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJyb2xlIjoiYW5vbiIsImV4cCI6NDAwMDAwMDAwMH0.VY7HtqcrMqcGlwj-VCFwF4t8NMqCF4dw_nmiiTDMfn8
  SERVICE=eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJyb2xlIjoic2VydmljZV9yb2xlIiwiZXhwIjo0MDAwMDAwMDAwfQ.j1UbdPKwq2_rlQ7xDX3gzVsPYgGee7ZRG7pULv5M_18
  sh -c 'matriarch validate cluster.yaml; matriarch plan cluster.yaml'
has: Plan for shop
lacks: anon.key
