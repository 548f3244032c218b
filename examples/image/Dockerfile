# A Spilo image with current packages, and with additional extensions. Matriarch's docs/change/upgrades.md explains its use.
#
#   docker build --pull --no-cache --build-arg EXTENSIONS="hypopg rum" -t REGISTRY/database:2026-12-27 .
#
# Spilo is released rarely, so its PostgreSQL and OpenSSL lack the security fixes that have appeared since. This image
# keeps Spilo's scripts, paths and users, and only updates the packages from the repositories that Spilo was built from.
ARG BASE=ghcr.io/zalando/spilo-18:4.1-p2
FROM $BASE

# Package names without the prefix: `hypopg` installs postgresql-17-hypopg.
ARG EXTENSIONS=""
# The major versions that get the extensions. A major upgrade needs them for the old and the new version.
# Default: all versions in the image.
ARG VERSIONS=""

# The package `locales` is held, because an update would replace the locale archive that Spilo provides.
RUN set -eu; \
    [ ! -e /a.tar.xz ] || { echo "BASE is a compressed Spilo image, whose packages cannot be updated" >&2; exit 1; }; \
    export DEBIAN_FRONTEND=noninteractive; \
    packages=; \
    for version in ${VERSIONS:-$(ls /usr/lib/postgresql)}; do \
        for name in $EXTENSIONS; do packages="$packages postgresql-$version-$name"; done; \
    done; \
    apt-get update --error-on=any; \
    if dpkg -s locales > /dev/null 2>&1; then apt-mark hold locales; fi; \
    apt-get upgrade -y --with-new-pkgs --no-install-recommends -o Dpkg::Options::=--force-confold; \
    apt-get install -y --no-install-recommends $packages; \
    apt-get clean; \
    rm -rf /var/lib/apt/lists/*; \
    for server in /usr/lib/postgresql/*/bin/postgres; do "$server" --version; done
