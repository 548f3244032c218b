# A job of a pipeline runs again. Its plan was for `next.yaml`, which `cluster.yaml` stands for afterwards.
right: A reviewed plan that was applied by this manifest is no stale one, if nothing of it is left to do.
cluster.yaml: {}
next.yaml: { postgres: { environment: { TZ: UTC } } }
world: { applied: cluster.yaml }
run: >-
  sh -c 'matriarch plan next.yaml -o plan.json > /dev/null;
  matriarch apply cluster.yaml --plan plan.json --yes; echo "not applied yet: $?";
  id=$(grep -o "\"plan_id\"[^,]*" plan.json | grep -o "[0-9a-f]\{12\}");
  manifest=$(sha256sum cluster.yaml | cut -d " " -f 1);
  printf "{\"format_version\":\"1.0\",\"apply\":\"1\",\"cluster\":\"shop\",\"plan\":\"%s\",\"who\":\"ci@runner\",\"manifest_sha256\":\"%s\",\"started_at\":\"2026-11-24T18:21:33Z\",\"ended_at\":\"2026-11-24T18:22:33Z\",\"outcome\":\"completed\"}\n"
  "$id" "$manifest" > /run/twin/a/opt/shop/state/history.jsonl;
  matriarch apply cluster.yaml --plan plan.json --yes; echo "applied: $?"'
has:
  - is no longer planned
  - 'not applied yet: 3'
  - 'already applied by ci@runner at 2026-11-24T18:21:33Z'
  - 'applied: 0'
