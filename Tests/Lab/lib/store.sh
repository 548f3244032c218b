# shellcheck shell=bash
# The S3 store for backups. Its objects are files in its container, and go with it.

readonly NANIO=0.1.7
readonly STORE=$PREFIX-store
readonly STORE_ADDRESS=172.30.0.6
readonly STORE_ACCESS_KEY=lab-access-Rm6xp3Wd
readonly STORE_SECRET_KEY=lab-secret-Tg4vn7Qe
# The store of a clone, which must not have its origin's credentials.
readonly SECOND_STORE=$STORE-2
readonly SECOND_ACCESS_KEY=lab-second-Hq2cw8Ld
readonly SECOND_SECRET_KEY=lab-second-Vz9ke3Js

store() {
    case ${1:-} in
        start)
            engine_start
            images_are_there || build ""
            network_up
            store_up
            write_secrets
            ;;
        stop) "$DOCKER" stop -t 1 "$STORE" >/dev/null ;;
        second)
            "$DOCKER" rm -fv "$SECOND_STORE" >/dev/null 2>&1 || true
            store_up "$SECOND_STORE" "$NETWORK" 172.30.0.7 "$SECOND_ACCESS_KEY" "$SECOND_SECRET_KEY"
            ;;
        # It takes connections, and never answers.
        hang) "$DOCKER" pause "$STORE" >/dev/null ;;
        unhang) "$DOCKER" unpause "$STORE" >/dev/null ;;
        *) usage "lab store start|stop|second|hang|unhang" ;;
    esac
    say "store: $1"
}

build_store() {
    wheel nanio "$NANIO" && image store:latest store base:trixie --build-arg "NANIO=$NANIO"
}

# store_up [CONTAINER NETWORK ADDRESS [ACCESS-KEY SECRET-KEY]]
store_up() {
    local name=${1:-$STORE} address=${3:-$STORE_ADDRESS}
    if [ "$name" = "$STORE" ]; then
        # The store is recreated when MATRIARCH_LAB_MINIO changes.
        [ "$("$DOCKER" container inspect -f "{{index .Config.Labels \"$PREFIX.minio\"}}" "$name" 2>/dev/null)" = "$MINIO" ] ||
            "$DOCKER" rm -fv "$name" >/dev/null 2>&1 || true
        [ -z "$MINIO" ] || { minio_up; return; }
    fi
    if ! "$DOCKER" container inspect "$name" >/dev/null 2>&1; then
        "$DOCKER" run -d --name "$name" --hostname store --label "$PREFIX=store" \
            --network "${2:-$NETWORK}" --ip "$address" \
            --env "NANIO_ACCESS_KEY=${4:-$STORE_ACCESS_KEY}" --env "NANIO_SECRET_KEY=${5:-$STORE_SECRET_KEY}" \
            "$PREFIX/store:latest" >/dev/null
    fi
    "$DOCKER" start "$name" >/dev/null
    wait_until 30 "the store on $address" store_answers "$address"
}

# It refuses a request without a signature: that is an answer.
store_answers() { curl -sS -m 2 -o /dev/null "http://$1:9000/"; }

store_empty() {
    [ -z "$MINIO" ] || { minio_empty; return; }
    "$DOCKER" exec "$STORE" find /srv/backups /srv/.nanio/multipart -mindepth 1 -delete
}
