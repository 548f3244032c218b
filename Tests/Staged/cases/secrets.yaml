# The sample of docs/operate/secrets.md: the manifest has a new role, whose password does not exist yet.
right: The missing secret is generated, and the second run changes nothing.
cluster.yaml:
  secretsFile: shop.secrets.env
  secrets: { reports: { env: REPORTS_PASSWORD } }
  postgres: { roles: { reports: { password: { secret: reports } } } }
run: >-
  sh -c 'printf "OTHER=kept" >shop.secrets.env; chmod 600 shop.secrets.env; matriarch secrets cluster.yaml && cp shop.secrets.env first &&
  matriarch secrets cluster.yaml && cmp first shop.secrets.env && sed "s/[0-9a-f]\{48\}/RANDOM/" first .gitignore'
has: [added reports to shop.secrets.env, no secret is missing, "^OTHER=kept$", "^REPORTS_PASSWORD=RANDOM$", "^/shop.secrets.env$"]
lacks: ["[0-9a-f]{48}", SUPERUSER_PASSWORD]
exit: 0
---
right: Secrets in files of their own are created too, and credentials from another system are requested instead of invented.
cluster.yaml:
  secretsFile: shop.secrets.env
  secrets: { key: { env: S3_KEY }, secret: { env: S3_SECRET }, encryption: { file: private/backup-key } }
  backups: { storage: { s3: { bucket: shop-backups }, accessKey: { secret: key }, secretKey: { secret: secret } }, encryption: { secret: encryption } }
run: sh -c 'matriarch secrets cluster.yaml; echo "exit $?"; stat -c "mode %a" private/backup-key; cat private/.gitignore; ls'
has: [Add the line S3_KEY=VALUE to shop.secrets.env, exit 1, mode 600, "^/backup-key$"]
lacks: "^shop.secrets.env$"
---
right: A damaged secrets file is left unchanged, and the message quotes none of it.
cluster.yaml: { secretsFile: shop.secrets.env, secrets: { patroni: { env: NOT_SET } } }
run: >-
  sh -c 'printf "A=1\nhunter2\n" >shop.secrets.env; chmod 600 shop.secrets.env; matriarch secrets cluster.yaml; matriarch plan cluster.yaml;
  wc -l shop.secrets.env'
has: ["^2 shop.secrets.env"]
lacks: hunter2
check: out.count("has no assignment in line 2") == 2
---
right: validate reports a Supabase key that another jwt secret signed, at the line that declares the key.
cluster.yaml:
  secretsFile: shop.secrets.env
  secrets: { jwt: { env: JWT }, anon-key: { env: ANON }, service-role-key: { env: SERVICE }, supabase_storage_admin: { env: STORAGE } }
  supabase: { storage: { image: "supabase/storage-api:v1.89.12", volumes: ["storage:/var/lib/storage"] } }
run: >-
  sh -c 'matriarch secrets cluster.yaml && matriarch validate --strict cluster.yaml && echo accepted;
  JWT=0f3a9c7e51b24d68a0c7e9f13b5d2a46 matriarch validate --strict cluster.yaml'
has: [accepted, "cluster.yaml:\\d\\d+:\\d+: warning: the secret anon-key was not signed with the secret jwt"]
lacks: eyJ
exit: 1
