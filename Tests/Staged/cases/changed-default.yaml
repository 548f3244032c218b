# The history says that an earlier version applied this very manifest, and that version gave the members no fence.
right: The plan says that a default has changed, but not for the server whose file was edited since.
before.yaml: { postgres: { fence: false } }
cluster.yaml: {}
world: { applied: before.yaml }
run: |
  sh -c '
  digest=$(sha256sum cluster.yaml | cut -c1-64)
  for server in 192.0.2.2 192.0.2.3; do
    ssh $server "cat > /opt/shop/state/history.jsonl" <<END
  {"manifest_sha256":"$digest","outcome":"completed","ended_at":"2027-01-01T10:00:00Z","steps":[{"id":"write:a"}]}
  END
  done
  ssh 192.0.2.3 "touch -d +1hour /opt/shop/compose.yaml"
  exec matriarch plan cluster.yaml --format json'
check: >-
  sorted(step["id"] for step in __import__("json").loads(out)["steps"] if "changed_default" in str(step["causes"]))
  == ["recreate:postgres-2", "write:b"]
exit: 0
