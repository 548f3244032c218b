# The packages of etcd, HAProxy, PgBouncer, the registry and the Supabase stand-ins: one layer under several
# names, so that a server pulls it once.
ARG SUITE
FROM matriarch-lab/lists:$SUITE AS lists

FROM matriarch-lab/base:$SUITE
RUN --mount=type=bind,from=lists,target=/var/lib/apt/lists,rw \
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
        etcd-server etcd-client haproxy docker-registry pgbouncer postgresql-client python3-psycopg2 python3-yaml curl \
        busybox tini wget \
 && rm -rf /var/cache/apt/*.bin /var/cache/apt/archives/*.deb
