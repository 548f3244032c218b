# shellcheck shell=sh
# Crashes the PostgreSQL in $PGDATA, and keeps its recovery from finishing. Runs in a member's container.
#
# Every recovery reads this file, and waits if it is a named pipe. Unlike a suspended process, the waiting one still
# ends at once when Patroni gives up on it.
file=$PGDATA/pg_logical/replorigin_checkpoint

hang() {
    mv "$file" "$file.saved"
    mkfifo -m 666 "$file"
    kill -KILL "$(head -n 1 "$PGDATA/postmaster.pid")"
}

# A recovery that is waiting gets the file's content through the pipe.
unhang() {
    exec 3<> "$file"
    cat "$file.saved" >&3
    mv "$file.saved" "$file"
    sleep 1
    exec 3>&-
}
