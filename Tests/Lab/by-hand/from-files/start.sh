#!/bin/sh
set -a
# shellcheck source=/dev/null
. /run/passwords
export PGUSER_STANDBY=replicator
exec "$@"
