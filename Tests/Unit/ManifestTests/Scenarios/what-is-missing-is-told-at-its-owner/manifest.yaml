apiVersion: matriarch/v1
kind: Cluster
name: orders
nodes: {}
etcd: { image: "etcd:1", members: {} }
postgres:
  members: { postgres-1: {} }
haproxy:
services:
