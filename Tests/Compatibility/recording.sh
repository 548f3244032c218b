# shellcheck shell=bash
# What the recording scripts share. Each takes the name of the release as its only argument.
[[ $# = 1 && $1 != -* ]] || { sed -n '2,/^set/s/^# //p' "$0" >&2; exit 64; }
MATRIARCH=$(realpath "$MATRIARCH")
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
lab=$root/Tests/Lab/lab
export MATRIARCH MATRIARCH_ACTOR=ada MATRIARCH_COMMIT=0123456789abcdef0123456789abcdef01234567

matriarch() { "$root/Tests/Lab/as-user" "$MATRIARCH" "$@"; }

# begin DIRECTORY: empties the lab's servers, and enters a new directory below Tests/Compatibility.
begin() {
    "$lab" up three
    "$lab" reset three
    mkdir -p "$(dirname "$root/Tests/Compatibility/$1")"
    mkdir "$root/Tests/Compatibility/$1"
    cd "$root/Tests/Compatibility/$1" || exit
    # These are the lab's published values. Later tests need them to compare files and to derive keys.
    install -m 644 "$root/Tests/Lab/.state/secrets.env" .
    set -a
    # shellcheck source=/dev/null
    . ./secrets.env
    set +a
}

# save PATH [COPY]: copies a file of the project directory from the first server that has it.
save() {
    local copy=${2:-$1} node
    mkdir -p "$(dirname "$copy")"
    for node in node-1 node-2 node-3; do
        "$lab" ssh "$node" "cat /opt/lab/$1" > "$copy" 2> /dev/null && return
    done
    echo "No server has $1." >&2
    return 1
}
