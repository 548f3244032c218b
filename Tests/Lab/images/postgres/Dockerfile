# PostgreSQL in two major versions and what Patroni needs, under all tags of the Spilo look-alike. Debian has
# one version a release: the older one is that of an older release. Spilo's en_US is there by name, and sorts
# as C.
ARG SUITE
FROM matriarch-lab/lists:$SUITE AS lists

FROM matriarch-lab/base:$SUITE
# The numbers that Spilo's user has: files mounted into a container belong to numbers, not names.
RUN groupadd --gid 103 postgres \
 && useradd --uid 101 --gid 103 --home-dir /home/postgres --shell /bin/bash postgres
ARG SUITE OLDER_SUITE VERSIONS
# Without the first line the package would make a database cluster that nobody wants.
RUN --mount=type=bind,from=lists,target=/var/lib/apt/lists,rw \
    mkdir -p /etc/postgresql-common \
 && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
 && sed -n "s/ $SUITE main\$/ $OLDER_SUITE main/p" /etc/apt/sources.list \
        > /etc/apt/sources.list.d/older.list \
 && printf 'Package: *\nPin: release n=%s\nPin-Priority: 100\n' "$OLDER_SUITE" > /etc/apt/preferences.d/older \
 && apt-get update -qq \
 && for version in $VERSIONS; do \
        printf "postgresql-$version%s\n" '' -cron -pg-stat-kcache -pgextwlist -set-user; \
    done | DEBIAN_FRONTEND=noninteractive xargs apt-get install -y -qq --no-install-recommends \
        python3-click python3-dateutil python3-etcd python3-prettytable python3-psutil python3-psycopg2 \
        python3-urllib3 python3-yaml python3-ydiff \
        libsodium23 cron curl dumb-init iproute2 procps runit \
 && cp -R /usr/lib/locale/C.utf8 /usr/lib/locale/en_US.utf8 \
 && rm -rf /var/cache/apt/*.bin /var/cache/apt/archives/*.deb
