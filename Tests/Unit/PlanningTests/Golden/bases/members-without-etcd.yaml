from: bases/members-have-lost-etcd
seen: { etcd-1 etcd-2 etcd-3: lost }
