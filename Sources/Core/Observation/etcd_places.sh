# shellcheck shell=sh disable=SC2154
# Lists the directories of a running etcd in the format of data_places.sh. The image may have no shell, so this runs on
# the server and reads the open files of the container's processes, which requires root or the same user as etcd.
#
# Parameters: `container`.

processes=$(docker top "$container" -o pid) || exit
found=$(printf '%s\n' "$processes" | sed 1d | while read -r process; do readlink /proc/"$process"/fd/* 2>/dev/null; done |
    sed -nE 's#^(/.*)/member/snap/db$#data\tpresent\t\1\t#p; s#^(/.*)/[0-9a-f]{16}-[0-9a-f]{16}\.wal$#wal\tpresent\t\1\t#p' |
    sort -u)
case $found in
    data*) printf '%s\nlisted\n' "$found" ;;
    *) echo "the open files of etcd could not be read (set ssh.sudo: true)" >&2; exit 1 ;;
esac
