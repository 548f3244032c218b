apiVersion: matriarch/v1
kind: Cluster
name: shop
nodes:
  a: {address: 192.0.2.1, privateAddress: 10.0.0.1}
  b: {address: 192.0.2.2, privateAddress: 10.0.0.2}
  c: {address: 192.0.2.3, privateAddress: 10.0.0.3}
secrets:
  superuser: {env: SUPERUSER_PASSWORD}
  replication: {env: REPLICATION_PASSWORD}
  patroni: {env: PATRONI_PASSWORD}
  supabase_admin: {env: ADMIN_PASSWORD}
  authenticator: {env: ADMIN_PASSWORD}
  supabase_auth_admin: {env: ADMIN_PASSWORD}
  supabase_storage_admin: {env: ADMIN_PASSWORD}
  jwt: {env: JWT}
  anon-key: {env: ANON}
  service-role-key: {env: SERVICE}
etcd:
  image: quay.io/coreos/etcd:v3.5.33
  members:
    etcd-1: {node: a}
    etcd-2: {node: b}
    etcd-3: {node: c}
postgres: {image: 'ghcr.io/zalando/spilo-17:4.0-p3', database: shop, replicas: 2}
haproxy:
  image: haproxy:3.0
  nodes: [a, b, c]
supabase:
  publicURL: https://api.shop.example
  analytics: {image: 'supabase/logflare:1.31.2'}
  supavisor: {image: 'supabase/supavisor:2.7.4'}
