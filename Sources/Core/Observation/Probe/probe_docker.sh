# shellcheck shell=sh disable=SC2015,SC2034,SC2086,SC2154
# The part of the probe that queries Docker. Starting the docker client takes three times as long as starting curl,
# so the probe uses Docker's HTTP API wherever curl can reach the socket.
#
# Parameters: `project`, `directory`; `filter`, which selects the project's containers in a URL; `images`, the paths of
# further requests; `api`, the prefix with the API version; `signature`, which marks Matriarch's files; `member_home`
# and `member_volume`, the mounts by which a PostgreSQL member is recognized.

add_request() { case " $requests " in *" $1 "*) ;; *) requests="$requests $1" ;; esac; }

# Sets `with` to `curl` or `client`. With curl, it also sets `requests`, `members` (the IDs of running members) and
# `services` (NAME=ID for each running container).
list_containers() {
    socket=/var/run/docker.sock with=client requests='' members='' services=''
    [ -z "${DOCKER_HOST-}${DOCKER_CONTEXT-}" ] && [ -w $socket ] && command -v curl >/dev/null 2>&1 || return 0
    if [ -r "${DOCKER_CONFIG:-$HOME/.docker}/config.json" ]; then
        while IFS= read -r line || [ -n "$line" ]; do
            case $line in *'"currentContext"'*) return 0 ;; esac
        done <"${DOCKER_CONFIG:-$HOME/.docker}/config.json"
    fi
    listed=$(curl -q -g -s -f -m 15 --noproxy '*' --unix-socket $socket \
        "http://docker$api/containers/json?all=1&filters=$filter") || return 0
    with=curl
    # The JSON is split at its quotes in one pass. An escaped quote leaves its backslash in the word.
    set -f
    IFS=\" key='' id='' running='' service=''
    for word in $listed; do
        case $key=$word in
            =Id | =ImageID | =State | =Destination) key=$word; continue ;;
            =com.docker.compose.service) key=Service; continue ;;
            Id=: | ImageID=: | State=: | Destination=: | Service=:) key=$key:; continue ;;
            Id:=*[!0-9a-f]* | ImageID:=*[!0-9a-z:]* | Service:=*[!a-z]*) ;;
            Id:=?*) id=$word running='' service=''; add_request "/containers/$id/json" ;;
            Service:=?*) service=$word ;;
            ImageID:=?*) add_request "/images/$word/json" ;;
            State:=running | State:=paused | State:=restarting) running=$id services="$services $service=$id" ;;
            "Destination:=$member_home" | "Destination:=$member_volume") members="$members $running" running= ;;
        esac
        key=
    done
    unset IFS listed
    set +f
}

# Sets `found` to the IDs of the running containers of a service, or of all members.
find_containers() { # SERVICE|members
    found=
    if [ $with = client ]; then
        case $1 in
            members) set -- --filter "volume=$member_home" --filter "volume=$member_volume" ;;
            *) set -- --filter "label=com.docker.compose.service=$1" ;;
        esac
        found=$(timeout 3 docker ps -q --no-trunc --filter "label=com.docker.compose.project=$project" "$@" 2>/dev/null)
    elif [ "$1" = members ]; then
        found=$members
    else
        for entry in $services; do
            case $entry in "$1="*) found="$found ${entry#*=}" ;; esac
        done
    fi
}

# Compose is slow to report its version. A compose file by Matriarch that has a start interval shows that the version
# supports all options.
probe_compose() {
    compose=missing
    for plugin in "${DOCKER_CONFIG:-$HOME/.docker}" /usr/local/lib/docker \
        /usr/local/libexec/docker /usr/lib/docker /usr/libexec/docker; do
        plugin=$plugin/cli-plugins/docker-compose
        [ -x "$plugin" ] || continue
        compose=present
        [ -z "$is_new" ] && grep -qs '^ *start_interval:' "$directory/compose.yaml" && break
        compose=$("$plugin" version --short 2>/dev/null) || compose=present
        break
    done
    [ "$compose" != missing ] || compose=$(docker compose version --short 2>/dev/null) || compose=missing
    section compose "$compose"
}

# After the line `answers` come Docker's HTTP responses, one for each path in the section `requests`.
send_requests() { # PATH…
    section requests "$*"
    printf 'answers\n'
    if [ $with = curl ]; then
        for path; do
            shift
            set -- "$@" "http://docker$api$path"
        done
        curl -q -g -s -S -i --raw -m 15 --noproxy '*' --unix-socket $socket "$@"
    else
        # The last request is longer than Docker's buffer. Otherwise Docker would see the end of its input, and give
        # up, before it has answered all other requests.
        {
            printf "GET $api%s HTTP/1.1\r\nHost: docker\r\n\r\n" "$@"
            printf 'GET /_ping HTTP/1.1\r\nHost: docker\r\nX-Pad: %08192d\r\n' 0
            printf 'Connection: close\r\n\r\n'
        } 2>/dev/null | docker system dial-stdio
    fi
    status=$?
    printf '\n'
}

# Sets `status` to that of the program that queried Docker.
probe_docker() {
    status=0
    command -v docker >/dev/null 2>&1 || { section docker missing; return; }
    heading=
    { IFS= read -r heading <"$directory/compose.yaml"; } 2>/dev/null || :
    case $heading in *"$signature"*) is_new= ;; *) is_new=1 ;; esac
    probe_compose
    # Naming the listeners takes a walk through all processes. Only a server that is new to the cluster needs their
    # names, or the stopped containers of other projects.
    section listening "$(ss -Hltn${is_new:+p} 2>/dev/null)"
    if [ $with = client ]; then
        listed=$(docker ps -a --no-trunc --filter "label=com.docker.compose.project=$project" \
            --format '{{.ID}} {{.Image}}') || { section docker silent; return; }
        while read -r id image; do
            case $id in *[!0-9a-f]* | '') continue ;; esac
            add_request "/containers/$id/json"
            case $image in *[!A-Za-z0-9._/:@-]* | '') ;; *) add_request "/images/$image/json" ;; esac
        done <<END
$listed
END
    fi
    for image in $images; do add_request "$image"; done
    section docker present
    send_requests /containers/json /volumes $requests ${is_new:+"/containers/json?all=1"}
}
