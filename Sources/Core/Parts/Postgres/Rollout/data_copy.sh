# Describes a member's data directory, and counts the commits in its WAL from a position to the end.
# Arguments: [POSITION SKIP]. The first SKIP records are left out. The default position is the last checkpoint
# or promotion. See DataCopy.swift.
cd "${PGDATA:-@PGDATA@}" 2> /dev/null && [ -s global/pg_control ] ||
    { echo empty; exit 0; }
export TZ=UTC LC_ALL=C PATH="/usr/lib/postgresql/$(cat PG_VERSION)/bin:$PATH"
control=$(pg_controldata .) || exit 1
field() { printf '%s\n' "$control" | sed -n "s/^$1: *//p"; }
place() { echo $(( (0x${1%/*} << 32) + 0x${1#*/} )); }
bytes=$(field 'Bytes per WAL segment')
# The file that has a place of a timeline.
segment() { printf '%08X%08X%08X' "$1" $((0x${2%/*})) $((0x${2#*/} / bytes)); }
wal_files() { ls pg_wal/ | grep -E "^$(printf %08X "$1")[0-9A-F]{16}\$"; } # TIMELINE
# The arguments for pg_waldump to read a timeline from a position to its last file. Without file names,
# pg_waldump takes the segment size from an arbitrary WAL file, and fails if that file is preallocated and
# contains only zeros. With only one file name, it stops at the end of that file.
wal_from() { # TIMELINE POSITION
    echo "-p pg_wal -s $2 $(segment "$1" "$2")"
    wal_files "$1" | tail -n 1
}
newest=$(ls pg_wal/ | grep -E '^[0-9A-F]{24}$' | cut -c 1-8 | sort -u | tail -n 1)
timeline=$((0x$newest))
start=$(field "Latest checkpoint's REDO location")
echo "system $(field 'Database system identifier')"
echo "timeline $timeline"
[ -z "$(ls pg_tblspc/)" ] || echo tablespaces
# A disk that takes too long to be added up has no more on it than it says itself.
disk() { # NAME FOLDER
    size=$(timeout 30 du -skxL "$2" 2> /dev/null | cut -f 1)
    df -Pk "$2" | awk -v name="$1" -v size="$size" 'NR == 2 { print name, size ? size : $3, $4 }'
}
disk disk .
[ "$(stat -Lc %d .)" = "$(stat -Lc %d pg_wal)" ] || disk logdisk pg_wal/

# Its last record is in the last file that has one: those after it are old ones under new names.
files=$(wal_files "$timeline" | cut -c 9-)
dump() {
    file=$(printf '%s\n' "$files" | sed -n "$1p")
    place=${file%????????}/$(printf %X $((0x${file#????????} * bytes)))
    shift
    pg_waldump "$@" $(wal_from "$timeline" "$place") 2> /dev/null
}
low=1
count=$(printf '%s\n' "$files" | wc -l)
high=$count
while [ "$low" -lt "$high" ]; do
    middle=$(((low + high + 1) / 2))
    if dump "$middle" -n 1 > /dev/null; then low=$middle; else high=$((middle - 1)); fi
done
end=$(dump "$low" | sed -n 's/.*lsn: \([^,]*\),.*/\1/p' | tail -n 1)
# The search can mistake a damaged file for an unused one. Records in the files after it reveal that. The file
# itself is then tried again, because a running member may have written it since.
for later in $(seq $((low + 2)) "$count" | head -n 8); do
    if dump "$later" -n 1 && ! dump $((low + 1)) -n 1; then end=; fi > /dev/null
done
# The WAL cannot end before its last checkpoint. If it seems to, a file is damaged and the end is unknown.
[ -z "$end" ] || [ $(place "$end") -ge $(place "$start") ] || end=
[ -z "$end" ] || echo "end $end"

# The earlier timelines that this data has followed, one per line: NUMBER BEGAN LEFT. After PITR to a point before
# an earlier promotion, the history file still lists the timelines that began after that point, and its positions
# are not in ascending order. The data has nothing of those timelines: it left the one before them at that point.
history=pg_wal/$newest.history
ancestors=$([ ! -s "$history" ] || awk '
    function padded(hex) { return substr("00000000" hex, length(hex) + 1) }
    function sortable(position, half) { split(position, half, "/"); return padded(half[1]) padded(half[2]) }
    BEGIN { left[0] = "0/0" }
    $1 ~ /^[0-9]+$/ {
        number[++count] = $1
        while (count > 1 && sortable(left[count - 1]) >= sortable($2)) count--
        left[count] = $2
    }
    END { for (line = 1; line <= count; line++) print number[line], left[line - 1], left[line] }' "$history") || exit 1
branch=0/0
if [ -n "$ancestors" ]; then
    branch=${ancestors##* }
    printf '%s\n' "$ancestors" | awk '{ print "branch", $1, $3 }'
    # Each timeline after the first.
    printf '%s\n' "$ancestors" "$timeline $branch ${end:-$branch}" | sed 1d | tail -n 8 |
        while read -r number began left; do
            [ ! -e "pg_wal/$(segment "$number" "$began")" ] ||
                # Before PostgreSQL 17 the time ends the line.
                pg_waldump -n 20 $(wal_from "$number" "$began") 2> /dev/null |
                sed -n "s/.*END_OF_RECOVERY.* time \([^;]*\).*/birth $number \1/p" | head -n 1
            # Its first file begins with the timeline before, and its last may not be full.
            wal_files "$number" | awk -v first="$(segment "$number" "$began")" \
                -v last="$(segment "$number" "$left")" '$0 "" > first "" && $0 "" < last ""' | tail -n 64 |
                while read -r name; do
                    echo "segment $name $(head -c 65536 "pg_wal/$name" | cksum)"
                done
        done
    [ $(place "$start") -gt $(place "$branch") ] || start=$branch
fi
start=${1:-$start}

# The files that recovery would replay from the start position. The segment in which a timeline ends is taken
# from the next timeline, which has a copy of it: the older file may be absent, renamed to .partial, or continue
# with records that this member never replayed.
replayed_files() {
    printf '%s\n' "$ancestors" "$timeline $branch 7FFFFFFF/0" |
        while read -r number began left; do
            [ $(place "$left") -gt $(place "$start") ] || continue
            [ $(place "$began") -gt $(place "$start") ] || began=$start
            wal_files "$number" | awk -v first="$(segment "$number" "$began")" \
                -v after="$(segment "$number" "$left")" '$0 "" >= first "" && $0 "" < after ""'
        done
}
# pg_waldump reads only one timeline, so those files are linked under the names of the current one.
if [ $(place "$start") -lt $(place "$branch") ] && links=$(mktemp -d); then
    trap 'rm -rf "$links"' EXIT
    mkdir "$links/pg_wal"
    replayed_files | head -n 2000 | while read -r name; do
        ln -s "$PWD/pg_wal/$name" "$links/pg_wal/$newest${name#????????}"
    done
    cd "$links"
fi
# pg_waldump reports the normal end of the WAL as an error too, so its status proves nothing. The count is
# complete only if it reached the last record that was found above.
timeout 25 pg_waldump $(wal_from "$timeline" "$start") 2> /dev/null |
    awk -v skip="${2:-0}" -v last_record="lsn: $end," '
    index($0, last_record) { complete = 1 }
    NR > skip && /desc: COMMIT/ {
        sub(/.*desc: COMMIT[^0-9]*/, "")
        last = substr($0, 1, 19)
        if (!commits++) first = last
    }
    END {
        print "commits", commits + 0
        if (commits) { print "first", first; print "last", last }
        if (!complete) print "unread"
    }'
