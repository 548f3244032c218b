# shellcheck shell=bash
# MinIO as the lab's object storage, with TLS from a private CA and with Object Lock. MATRIARCH_LAB_MINIO is the path
# of a statically linked `minio`.

readonly MINIO=${MATRIARCH_LAB_MINIO:-}
readonly MINIO_CERTIFICATES=$CACHE/minio

minio_up() {
    [ -x "$MINIO" ] || die "MATRIARCH_LAB_MINIO is $MINIO: expected the path of the program minio"
    if ! "$DOCKER" container inspect "$STORE" >/dev/null 2>&1; then
        minio_issue_certificate
        "$DOCKER" run -d --name "$STORE" --hostname store --label "$PREFIX=store" --label "$PREFIX.minio=$MINIO" \
            --network "$NETWORK" --ip "$STORE_ADDRESS" \
            --volume "$(realpath "$MINIO"):/minio:ro" --volume "$MINIO_CERTIFICATES/server:/certificates" \
            --env "MINIO_ROOT_USER=$STORE_ACCESS_KEY" --env "MINIO_ROOT_PASSWORD=$STORE_SECRET_KEY" \
            --env MINIO_BROWSER=off --env MINIO_UPDATE=off \
            "$PREFIX/base:trixie" /minio server --address :9000 --certs-dir /certificates /srv >/dev/null
    fi
    "$DOCKER" start "$STORE" >/dev/null
    mkdir -p "$STATE"
    cp "$MINIO_CERTIFICATES/ca.pem" "$STATE/store-ca.pem"
    wait_until 60 "MinIO's bucket on $STORE_ADDRESS" minio_has_bucket
}

minio_issue_certificate() {
    local folder=$MINIO_CERTIFICATES
    local request=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 365)
    mkdir -p "$folder/server"
    {
        "${request[@]}" -subj '/CN=Lab storage CA' -addext keyUsage=critical,keyCertSign \
            -keyout "$folder/ca.key" -out "$folder/ca.pem" &&
            "${request[@]}" -subj /CN=store -CA "$folder/ca.pem" -CAkey "$folder/ca.key" \
                -addext basicConstraints=critical,CA:FALSE -addext "subjectAltName=IP:$STORE_ADDRESS" \
                -keyout "$folder/server/private.key" -out "$folder/server/public.crt"
    } 2>"$folder/log" || die "openssl could not issue MinIO's certificate: $(cat "$folder/log")"
}

# minio_request PATH CURL-OPTION…: a signed request below the bucket
minio_request() {
    curl --silent --show-error --fail-with-body --max-time 10 --cacert "$MINIO_CERTIFICATES/ca.pem" \
        --aws-sigv4 aws:amz:us-east-1:s3 --user "$STORE_ACCESS_KEY:$STORE_SECRET_KEY" \
        --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "https://$STORE_ADDRESS:9000/backups$1"
}

minio_has_bucket() {
    minio_request '?object-lock=' || minio_request '' --request PUT --header 'x-amz-bucket-object-lock-enabled: true'
}

# Locked objects cannot be deleted, so the container is replaced.
minio_empty() {
    "$DOCKER" rm -fv "$STORE" >/dev/null
    minio_up
}
