# A pipeline's variable has blanks for the key's line breaks, and none at its end.
right: The key works like a clean one.
before.yaml: {}
cluster.yaml: { nodes: { a: { ssh: { identity: key } }, b: { ssh: { identity: key } }, c: { ssh: { identity: key } } } }
world: { applied: before.yaml }
run: sh -c 'echo $(cat ~/.ssh/id_ed25519) | tr -d "\n" > key; chmod 600 key; matriarch status cluster.yaml'
has: [shop is healthy, has no line breaks]
exit: 0
