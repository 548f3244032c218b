# shellcheck shell=sh disable=SC2154,SC2016
# Reports the members of one site on this server, whether or not they are running. It changes nothing.
#
# Parameters: `site` and `project` (labels of the containers), `volume` and `data` (paths inside them), `api` (the URL
# of Patroni inside them), `prefix` (of the members' names), `directory` (of the project). Each line is a word and a
# value, which is empty if it could not be read.

command -v docker > /dev/null || exit 0

from_files='
printf "saved %s\n" "$(file patroni.dynamic.json)"
printf "system %s\n" "$(file global/pg_control | od -An -N8 -tu8 | tr -d " ")"
printf "place %s\n" "$(file backup_place)"'

while_running='
file() { cat "$data/$1"; }
flock -nsE 9 0 < "$data/PG_VERSION"
[ $? != 9 ] || echo "switch running"
for page in patroni config; do
    printf "%s %s\n" $page "$(curl -sk --noproxy "*" -m 3 "$api/$page")"
done
printf "recovery %s\n" "$(PGOPTIONS="--search_path=pg_catalog --role=none" timeout 3 psql -XAtqw -d postgres -c "
    SELECT json_build_array(pg_is_in_recovery(),
        extract(epoch FROM pg_last_xact_replay_timestamp())::bigint, extract(epoch FROM now())::bigint)")"'

file() { docker cp "$id:$data/$1" - | tar -xO; }

members=$(docker ps -a --format '{{.ID}} {{.State}} {{.Label "com.docker.compose.service"}}' --filter "volume=$volume" \
    --filter "label=com.docker.compose.project=$project" --filter "label=matriarch.cluster=$site")
printf '%s\n' "$members" | while read -r id state name; do
    [ "$id" ] || continue
    echo "member $id $state $name"
    docker exec -u postgres -e "data=$data" -e "api=$api" "$id" sh -c "$while_running$from_files" < /dev/null ||
        eval "$from_files"
done 2> /dev/null

[ "$members" ] && exit 0
docker volume ls -q | sed -n "s/^${project}_\($prefix-[0-9][0-9]*\)\$/member - absent \1/p"
# An adopted member's data can be anywhere. A lock alone leaves only hidden files.
[ -z "$(ls "$directory" 2> /dev/null)" ] || echo "member - vacant $prefix"
