# shellcheck shell=sh disable=SC2154
# Runs a checkpoint in the member's container, unless its disk is full. Checkpoint.swift sets:
#   limit        for the checkpoint, in seconds
#   least_free   in KiB; a disk with less free space is full
#   full_status  the exit status in that case

# Some file systems have no fixed number of inodes, and report a total of 0.
is_below() { # DF_OPTION LEAST
    df -P "$1" "$PGDATA" "$PGDATA/pg_wal/" | awk -v least="$2" 'NR > 1 && $2 + 0 > 0 && $4 < least { full = 1 } END { exit !full }'
}

# PostgreSQL crashes if it cannot write a checkpoint.
if is_below -k "$least_free" || is_below -i 16; then exit "$full_status"; fi
PGAPPNAME=matriarch PGOPTIONS=--search_path=pg_catalog timeout -s INT -k 5 "$limit" psql -X -q -w \
    -U postgres -d postgres -c CHECKPOINT || true
