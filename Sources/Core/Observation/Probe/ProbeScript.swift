/// What to look at on a node.
package struct ProbeRequest: Hashable, Sendable {
    /// The compose project's name and its absolute directory.
    package var project: Project
    /// Files to bring, relative to the directory, besides compose's own.
    package var files: [String] = []
    /// Images whose presence is asked.
    package var images: [ImageReference] = []
    /// Folders of disks whose free space is asked.
    package var disks: [String] = []
    /// Members whose services have other names than they, by the services' names.
    package var members: [ServiceName: ServiceName] = [:]
    /// Services that run members of other names, also those that left the manifest.
    package var memberServices: Set<ServiceName> = []
    /// What else is asked meanwhile.
    var beside = ExtraQuestions()
    /// The version of docker's API, as `1.44`; `nil`: whichever docker has.
    var api: String?
}

/// Everything about a node in one round trip: a script, and the reader of what it prints.
///
/// On a server a start of the docker client costs 20–30 ms of processor, one of curl 8, one of
/// compose 65 and more. So the script speaks docker's own HTTP on its socket, with two starts of
/// curl where there is one that reaches the socket, else with `docker ps` and one
/// `docker system dial-stdio`; the rest is the shell itself. Compose is looked up as a file.
package enum NodeProbe {
    /// A file beyond this is not brought, and makes the node unreadable.
    package static let maximumFileBytes = 1 << 20
    /// What the whole answer may be.
    package static let maximumBytes = 32 << 20
    /// How long the script may take.
    package static let limit: Duration = .seconds(20)

    /// A script that only reads, for `dash`, `busybox sh` and `bash` alike.
    package static func query(_ request: ProbeRequest) -> Query {
        let names = Project.composeNames + Project.overrideNames
        let files = Set(names + request.files.filter(isPlainPath)).sorted()
        let images = Set(request.images).sorted().map { imagePath($0) }
        let settings = """
            project=\(ShellWord.quoted(request.project.name))
            directory=\(ShellWord.quoted(request.project.directory))
            filter=\(ShellWord.quoted(filter(request.project)))
            set -- \(files.map(ShellWord.quoted).joined(separator: " "))
            images=\(ShellWord.quoted(images.joined(separator: " ")))
            signature=\(ShellWord.quoted(FileSpec.signature))
            disks=\(ShellWord.quoted(request.disks.joined(separator: " ")))
            api=\(ShellWord.quoted(request.api.map { "/v\($0)" } ?? ""))
            beside=\(request.beside.isEmpty ? "" : "1")

            """
        let look =
            request.beside.isEmpty
            ? body : "\(request.beside.shell) | {\nexec 3<&0 </dev/null\n\(body)}\n"
        return Query(
            Script(settings + environment + look, limit: max(limit, request.beside.limit)))
    }

    /// Docker's filter for the containers of a compose project, for a URL.
    private static func filter(_ project: Project) -> String {
        let label = "com.docker.compose.project=\(project.name)"
        return JSONValue.object(["label": .array([.string(label)])]).canonicalText
            .percentEncoded(keeping: plainInURL)
    }

    /// The path of `GET` for an image. `name:tag@digest` is looked up by its digest, as docker does.
    static func imagePath(_ image: ImageReference) -> String {
        "/images/" + image.normalized.percentEncoded(keeping: plainInURL) + "/json"
    }

    /// These mean nothing to a shell either.
    private static let plainInURL = "-._/:@"

    /// The script refuses other names, so that its list of files needs no quoting.
    static func isPlainPath(_ path: String) -> Bool {
        !path.isEmpty && path.first != "/" && path.first != "-"
            && path.utf8.areLettersDigits(or: "-._/") && !path.split(separator: "/").contains("..")
    }

    /// Sections of `name length`, a line end, so many bytes, a line end. After `answers` come
    /// docker's HTTP responses, which carry their own lengths, one for each line of `requests`.
    private static let body = #"""
        ends() {
            [ -z "$beside" ] || cat <&3
            printf 'end %s\n' "$1"
        }
        printf 'matriarch-probe 1\n'

        # Files: what there is, then the bytes of all in that order.
        if cd -- "$directory" 2>/dev/null; then
            there= unreadable=
            for file in "$@" env/*.env env/*.json state/*.json; do
                case $file in *[!A-Za-z0-9._/-]*) continue ;; esac
                if [ -f "$file" ]; then
                    if [ -r "$file" ]; then there="$there $file"
                    else
                        # We never use overrides and keys of others.
                        case $file in *.override.* | *.pem | *.crt) ;; *) unreadable="$unreadable $file" ;; esac
                    fi
                fi
            done
            section unreadable "$unreadable"
            list= brought=
            [ -z "$there" ] || list=$(stat -L -c '%a %s %n' -- $there)
            section files "$list"
            total=0
            while read -r mode size file; do
                [ -n "$file" ] && [ "$size" -le 1048576 ] && [ "$total" -le 16777216 ] || continue
                brought="$brought $file" total=$((total + size))
            done <<END
        $list
        END
            printf 'contents %s\n' "$total"
            [ "$total" -eq 0 ] || cat -- $brought
            printf '\n'
        elif [ -d "$directory" ]; then
            section unreadable "$directory"
        fi

        # Free space where docker keeps its data, and whether it is told what to do with logs.
        root=/var/lib/docker logs= userns=
        for settings in /etc/docker/daemon.json /var/snap/docker/current/config/daemon.json \
            "$HOME/.config/docker/daemon.json"; do
            [ -r "$settings" ] || continue
            while IFS= read -r line || [ -n "$line" ]; do
                case $line in *'"log-driver"'* | *'"log-opts"'*) logs=told ;; esac
                case $line in *'"userns-remap"'*)
                    value=${line#*'"userns-remap"'}
                    case ${value%%,*} in *\"?*\"*) userns=set ;; esac ;;
                esac
                case $line in *'"data-root"'*:*'"'*'"'*)
                    line=${line#*'"data-root"'} line=${line#*:} line=${line#*\"} root=${line%%\"*} ;;
                esac
            done <"$settings"
        done
        if [ -d "$root" ]; then section free "$(df -Pk -- "$root" 2>/dev/null)"; fi
        # Since Docker 29 images lie there, whatever data-root says.
        [ ! -d /var/lib/containerd ] || [ ! -d "$root" ] ||
            [ "$(stat -Lc %d /var/lib/containerd)" = "$(stat -Lc %d "$root")" ] ||
            disks="$disks /var/lib/containerd"
        space=
        for disk in $disks; do
            [ -d "$disk" ] || continue
            space="$space$disk"
            [ -r "$disk" ] && [ -x "$disk" ] || space="$space ?"
            for folder in "$disk/$project"_*; do
                name=${folder##*/}
                case $name in *[!A-Za-z0-9._-]*) continue ;; esac
                [ -d "$folder" ] || continue
                case $(ls -A -- "$folder" 2>&1) in '' | lost+found) ;; *) space="$space $name" ;; esac
            done
            space="$space
        $(df -Pk -- "$disk" 2>/dev/null | tail -n 1)
        "
        done
        section disks "$space"
        if [ -r /proc/meminfo ]; then read -r _ memory _ </proc/meminfo; section memory "$memory"; fi
        section capacity "$(grep -sHE '^(Huge|[0-9])' /proc/meminfo /sys/devices/system/cpu/online \
            /proc/sys/net/ipv4/ip_nonlocal_bind; ip -o addr 2>/dev/null)"

        # Each start of a kernel has an id, and each container on it processes of its own. A machine-id
        # would not do: copies of a virtual machine share it.
        if read -r boot 2>/dev/null </proc/sys/kernel/random/boot_id &&
            processes=$(readlink /proc/self/ns/pid 2>/dev/null); then
            section machine "$boot $processes"
        fi

        # Work on a member's data that must not be cut short. Mostly there is none: one grep tells.
        work=
        for place in $(grep -lE 'pg_rewind|pg_basebackup|--single|backup-(fetch|push)|pg_dump|sending backup|CHECKPOINT|shutdown checkpoint|: startup|--log-(driver|opt)|--userns-remap' \
            /proc/[0-9]*/cmdline 2>/dev/null); do
            place=${place%/cmdline}
            read -r name 2>/dev/null <"$place/comm" || continue
            # Each shell that runs this script has these words on its own command line.
            case $name in dockerd | postgres | pg_* | wal-g) ;; *) continue ;; esac
            read -r group 2>/dev/null <"$place/cgroup" || continue
            case $name:$(tr '\000' ' ' 2>/dev/null <"$place/cmdline") in
                dockerd:*--userns-remap*--log-* | dockerd:*--log-*--userns-remap*) logs=told userns=set; continue ;;
                dockerd:*--userns-remap*) userns=set; continue ;;
                dockerd:*) logs=told; continue ;;
                pg_rewind:*) kind=rewind ;;
                postgres:*--single*) kind=recovery ;;
                postgres:*': startup waiting'*) continue ;;
                postgres:*': startup'*) kind=replay ;;
                postgres:*CHECKPOINT* | postgres:*'shutdown checkpoint'*) kind=checkpoint ;;
                pg_basebackup:* | wal-g:*backup-fetch*) kind=clone ;;
                pg_dump:* | wal-g:*backup-push* | postgres:*'sending backup'*) kind=backup ;;
                *) continue ;;
            esac
            work="$work$kind $group
        "
        done
        section work "$work"
        section logs "$logs"
        [ -z "$userns" ] || section userns remapped
        if [ -r /etc/ufw/ufw.conf ] && grep -q '^ENABLED=yes' /etc/ufw/ufw.conf &&
            ! grep -qs -e '-i br-+ .*-j ACCEPT' /etc/ufw/user.rules; then
            section ufw enabled
        fi

        if ! command -v docker >/dev/null 2>&1; then
            section docker missing
            ends 0
            exit 0
        fi
        compose=missing
        for plugin in "${DOCKER_CONFIG:-$HOME/.docker}" /usr/local/lib/docker \
            /usr/local/libexec/docker /usr/lib/docker /usr/libexec/docker; do
            plugin=$plugin/cli-plugins/docker-compose
            [ -x "$plugin" ] || continue
            compose=present
            # It takes a while to say. A file that we wrote tells that it understands us.
            ours=
            { IFS= read -r ours <"$directory/compose.yaml"; } 2>/dev/null || :
            case $ours in *"$signature"*) ;; *)
                compose=$("$plugin" version --short 2>/dev/null) || compose=present ;;
            esac
            break
        done
        [ "$compose" != missing ] || compose=$(docker compose version --short 2>/dev/null) \
            || compose=missing
        section compose "$compose"

        # Who listens, docker's own included. To name them takes a walk through all processes: that is for the
        # time before there is a file of ours, as are the stopped containers of others.
        names=p
        case $ours in *"$signature"*) names= ;; esac
        section listening "$(ss -Hltn$names 2>/dev/null)"

        # Requests that need the containers' ids, where curl has not found them.
        if [ $with = client ]; then
            listed=$(docker ps -a --no-trunc --filter "label=com.docker.compose.project=$project" \
                --format '{{.ID}} {{.Image}}') || {
                section docker silent
                ends 0
                exit 0
            }
            while read -r id image; do
                case $id in *[!0-9a-f]* | '') continue ;; esac
                add "/containers/$id/json"
                case $image in *[!A-Za-z0-9._/:@-]* | '') ;; *) add "/images/$image/json" ;; esac
            done <<END
        $listed
        END
        fi
        for image in $images; do add "$image"; done
        set -- /containers/json /volumes $requests
        [ -z "$names" ] || set -- "$@" '/containers/json?all=1'
        section docker present
        section requests "$*"
        printf 'answers\n'
        if [ $with = curl ]; then
            pad=
            for path; do
                shift
                set -- "$@" "http://docker$api$path"
            done
            curl -q -g -s -S -i --raw -m 15 --noproxy '*' --unix-socket $socket "$@"
        else
            # The last request is longer than the server's buffer, so that it does not see the end
            # of our requests, and give up, before it has answered all of the others.
            pad=xxxxxxxxxxxxxxxx
            pad=$pad$pad$pad$pad$pad$pad$pad$pad
            pad=$pad$pad$pad$pad$pad$pad$pad$pad
            pad=$pad$pad$pad$pad$pad$pad$pad$pad
            {
                printf "GET $api%s HTTP/1.1\r\nHost: docker\r\n\r\n" "$@"
                printf 'GET /_ping HTTP/1.1\r\nHost: docker\r\nX-Pad: %s\r\n' "$pad"
                printf 'Connection: close\r\n\r\n'
            } 2> /dev/null | docker system dial-stdio
        fi
        status=$?
        printf '\n'
        ends "$status"

        """#.minified
}
