# shellcheck shell=sh disable=SC2034,SC2154
# The part of `restore` that chooses a backup, and checks that it is complete.

# Gets the plan of a restore from backup_catalog.py, and takes its newest backup. Refuses a target that object
# storage does not reach.
choose() { # TIME|latest [DATA [BACKUP]]
    target=$1
    case $target in
        latest) ;;
        *T*[Zz] | *T*[+-]??:?? | *T*[+-]????)
            target=$(date -u -d "$1" +%Y-%m-%dT%H:%M:%S.%6NZ) || fail target "$1 is not a time." ;;
        *) fail target "$1 is not a time with its zone, such as 2030-12-31T23:59:59Z." ;;
    esac
    all=$(places) || give_up
    case ${2:-} in
        =*) all=$(say "$all" | grep -Fx "${2#=}") ;;
        *) all=$(say "$all" | grep "^${2:-}") ;;
    esac
    systems=$(say "$all" | sed 's/-.*//' | sort -u)
    case $systems in *"
"*) fail target "The store has backups of several databases; choose one with --from: $(say "$all" | paste -sd ' ' -)." ;;
    esac
    # A restore test that is refused leaves its result here.
    place=$(say "$all" | head -n 1)
    # shellcheck disable=SC2086 # one argument for each place
    until plan=$(catalog choose "$target" "${3:-}" $all); do
        # A missing segment may still be on its way.
        [ $? = 75 ] || give_up
        sleep 2
    done
    read -r _ place timeline newest reached <<END
$plan
END
    newest=${newest#-} reached=${reached#-} damaged=
    take 1
}

# Selects the plan's first, second or a later backup, and fails if there is none.
take() { # RANK
    line=$(say "$plan" | grep '^backup ' | sed -n "$1p") && [ "$line" ] || return
    rank=$1
    read -r _ end backup chain <<END
$line
END
}

# The WAL also leads on from the backup before a damaged one. A restore test is of the newest backup.
take_older() {
    [ ! "${is_proof:-}" ] || return
    case $(why) in damaged*) ;; *) return 1 ;; esac
    skipped="${damaged:+$damaged, }$end"
    take $((rank + 1)) && damaged=$skipped
}

# For a failure that may be caused by the selected backup.
other_backup() {
    [ ! "${is_proof:-}" ] || return 0
    if (take $((rank + 1))); then
        say " To start from an older backup, add --backup $(take $((rank + 1)) && say "$backup")."
    else
        say " To select another backup, use --backup with a name from matriarch backup list."
    fi
}

settle() {
    until (check_backup) 2>/dev/null; do take_older || give_up; done
}

check() { # TIME|latest [DATA [BACKUP]]
    # Two checks at once would read each other's files.
    exec 7>"$notes-check.lock"
    flock 7
    choose "$@"
    settle
    find_size
    say "{\"place\":\"$place\",\"backup\":\"$backup\",\"size\":$size,\"damaged\":$(
        quote "$damaged"),\"reachesTo\":$(quote "$reached"),\"abandoned\":$(quote "$(say "$plan" | sed -n 's/^abandoned //p')")}"
}

# One of the smallest files of the backup, which tell whose it is and whether the key is right.
peek() { # NAME
    walg 60 st cat --decrypt --decompress "basebackups_005/$backup/tar_partitions/$1.tar.lz4" \
        >"$notes-$1.tar" && tar -xOf "$notes-$1.tar" 2>/dev/null
}

# Those that the backup consists of, and once more, behind a word, the one that has the label: WAL-G before 3.0.5
# names it by a number. The list of all files ends with them: `"part_001.tar.lz4":["/base/1/1255",…],`.
parts() {
    awk -v RS=']' 'match($0, /"[a-z0-9_]+\.tar\.lz4":\[/) {
        name = substr($0, RSTART + 1, RLENGTH - 4)
        print name
        if (index($0, "\"backup_label\"")) print "label", name
    }' | sort
}

check_backup() {
    [ "$chain" ] || fail damaged "The backup is damaged: the one that it builds on is missing."
    for backup in $chain; do check_parts; done
}

check_parts() {
    wanted=$(walg 0 st cat "basebackups_005/$backup/files_metadata.json" | parts)
    [ "$wanted" ] || give_up
    label=$(say "$wanted" | sed -n 's/^label \(.*\)\.tar\.lz4$/\1/p')
    if ! peek pg_control >"$notes-control"; then
        reason=$(why)
        [ "${reason%% *}" = other ] || give_up
        peek "${label:-backup_label}" >/dev/null || fail key "The encryption key is not that of the backup."
        fail damaged "The backup is damaged: a part of it cannot be read."
    fi
    system=$(od -An -N8 -tu8 "$notes-control" | tr -d ' ')
    [ "$system" = "${place%%-*}" ] || fail system "The backup is of another system, $system."
    # WAL-G does not notice that a part is missing. Without the label the data would be damaged.
    found=$(walg 60 st ls "basebackups_005/$backup/tar_partitions" | grep -oE '[a-z0-9_]+\.tar\.lz4')
    if [ -z "$label" ] || say "$wanted" | sed '/^label/d' | grep -qvxF "$found"; then
        fail damaged "The backup is damaged: a part of it is missing."
    fi
}

# Changes mostly take the place of what was there.
find_size() {
    size=0
    for name in $chain; do
        own=$(walg 60 st cat "basebackups_005/$name/metadata.json") || give_up
        own=${own#*uncompressed_size\":}
        own=${own%%[!0-9]*}
        [ "$own" ] || fail damaged "The backup is damaged: it does not tell its size."
        size=$((own > size ? own : size))
    done
}
