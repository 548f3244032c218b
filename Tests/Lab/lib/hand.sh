# shellcheck shell=bash
# Clusters built as people build them: files copied over, docker compose up. by-hand/ has a folder for
# each, whose name is the folder's on the servers, too.

# build_by_hand FOLDER SERVER…
build_by_hand() {
    BY_HAND=$1
    shift
    together compose_by_hand "$@"
    wait_until 180 "$BY_HAND: a leader and two streaming replicas" is_complete "$(address_of "$1"):8008"
    say "$BY_HAND: a leader and two streaming replicas in /opt/$BY_HAND"
}

compose_by_hand() {
    local server=$1
    tar -C "$LAB/by-hand" -cf - "$BY_HAND" |
        in_server "$server" tar -C /opt --no-same-owner -xf -
    in_server "$server" env "FOLDER=/opt/$BY_HAND" "NUMBER=${server##*-}" \
        "ADDRESS=$(address_of "$server")" "PASSWORDS=$(grep '^PGPASSWORD_' "$STATE/secrets.env")" \
        sh -es <<'SH' >/dev/null 2>&1 || die "$server: docker compose up failed (lab logs $server)"
cd "$FOLDER"
printf '%s\n' "$PASSWORDS" >>.env
chmod 600 .env
sed -i "s/%NUMBER%/$NUMBER/g; s/%ADDRESS%/$ADDRESS/g" -- $(ls -A)
[ ! -e etcd.yaml ] || docker compose -f etcd.yaml up -d </dev/null
docker compose pull -q </dev/null
docker compose up -d </dev/null
SH
}

# is_complete ADDRESS:PORT — as that member's view of the cluster says
is_complete() {
    curl -fsS -m 3 "http://$1/cluster" | "$PYTHON" -c '
import json, sys
roles = sorted((m["role"], m["state"]) for m in json.load(sys.stdin)["members"])
sys.exit(roles != [("leader", "running")] + [("replica", "streaming")] * 2)'
}
