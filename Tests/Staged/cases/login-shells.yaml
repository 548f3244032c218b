# Fish reads a backslash between single quotes in its own way, so nested quotes broke.
right: The servers are looked at as with any other login shell.
cluster.yaml: {}
world: { applied: cluster.yaml, servers: { a: { shell: /usr/bin/fish }, b: { shell: /usr/bin/tcsh }, c: { shell: /usr/bin/fish } } }
run: sh -c 'matriarch status cluster.yaml; matriarch run cluster.yaml postgres-1 -- true'
has: shop is healthy
lacks: [could not be checked, "not found"]
