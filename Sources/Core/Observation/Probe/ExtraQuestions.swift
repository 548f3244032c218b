/// What a server is asked beside the look at it, in the same session. All of it runs side by side there, so it
/// costs no wait of its own.
package struct ExtraQuestions: Hashable, Sendable {
    /// Scripts that only read (S12), by a word for each. Its answer has that word, too.
    var scripts: [String: String] = [:]
    /// The same for each container that can write where Spilo keeps its data, which is `container`. Nobody knows
    /// yet which members run there, so docker says it. Its answer has the word and the container's id: `word:id`.
    var ofMembers: [String: String] = [:]
    /// How long all of it may take.
    var limit = Duration.zero

    package init() {}

    var isEmpty: Bool { scripts.isEmpty && ofMembers.isEmpty }

    /// Prints a section for each answer. The script of the look goes on meanwhile, and reads them in the end.
    ///
    /// The shell has no other way to run several things and keep what each of them says apart: each one is
    /// the first half of a pipe, and all that follow are in its second half.
    var shell: String {
        let cases = scripts.merging(ofMembers) { $1 }.sorted { $0.key < $1.key }
            .map { "\($0.key))\n\($0.value)\n;;\n" }
        return """
            \(Self.inside)
            ask() {
            case $1 in
            \(cases.joined())esac
            }
            askAll() {
            [ $# -gt 0 ] || return 0
            {
            errors=$( (ask "${1%%:*}" "${1#*:}") 2>&1 >&4 </dev/null)
            status=$?
            printf '%s\\n%s %s' "$errors" "${#errors}" "$status"
            } 4>&1 | {
            [ $# = 1 ] || (shift; askAll "$@")
            said=$(cat)
            printf '+%s %s\\n%s\\n' "$1" "${#said}" "$said"
            }
            }
            {
            set -- \(scripts.keys.sorted().joined(separator: " "))
            \(ofMembers.isEmpty ? "" : members)
            askAll "$@"
            }
            """
    }

    /// `inside SECONDS …` does what `docker exec …` does, and sooner where the login is root. It asks runc, as docker
    /// does in the end (`docs/decisions/0010`). The program has the same user, variables and rights.
    ///
    /// Where runc can't, it ends with 255 before it has started anything, or with 1 before version 1.1. Then docker
    /// does it, or says why not. runc hands signals on to the program and waits for it, so only KILL ends a wait for
    /// one that hangs. As with docker, that program itself goes on.
    static let inside = #"""
        inside() {
            seconds=$1 status=255
            shift
            if [ -w \#(runcState) ]; then
                timeout -s KILL "$seconds" runc --root \#(runcState) exec "$@" 2>/dev/null 4>&- &&
                    status=0 || status=$?
            fi
            case $status in
                1 | 126 | 127 | 255) timeout "$seconds" docker exec "$@" ;;
                137) return 124 ;;
                *) return "$status" ;;
            esac
        }
        """#.minified

    /// Where docker has runc keep what it knows of the containers. Only root may write there.
    static let runcState = "/run/docker/runtime-runc/moby"

    private var members: String {
        let words = ofMembers.keys.sorted().map { "\"\($0):$id\"" }.joined(separator: " ")
        return """
            [ $with = curl ] || members=$(
                timeout 3 docker ps -q --no-trunc --filter "label=com.docker.compose.project=$project" \
                    --filter volume=\(Spilo.paths.home) --filter volume=\(Spilo.paths.volume) 2>/dev/null)
            for id in $members; do
            set -- "$@" \(words)
            done
            """
    }
}

extension NodeProbe {
    /// For the look and for what is asked beside it.
    static let environment = #"""
        LC_ALL=C; export LC_ALL
        PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin
        section() { printf '%s %s\n%s\n' "$1" "${#2}" "$2"; }

        # Docker is asked by curl where that reaches the socket that its client uses, else by the client.
        socket=/var/run/docker.sock with=curl
        [ -z "${DOCKER_HOST-}${DOCKER_CONTEXT-}" ] && [ -w $socket ] &&
            command -v curl >/dev/null 2>&1 || with=client
        if [ $with = curl ] && [ -r "${DOCKER_CONFIG:-$HOME/.docker}/config.json" ]; then
            while IFS= read -r line || [ -n "$line" ]; do
                case $line in *'"currentContext"'*) with=client ;; esac
            done <"${DOCKER_CONFIG:-$HOME/.docker}/config.json"
        fi

        # The project's containers: what to ask docker of them, and which of them run with Spilo's data.
        requests= members= services=
        add() { case " $requests " in *" $1 "*) ;; *) requests="$requests $1" ;; esac; }
        if [ $with = curl ] && rest=$(curl -q -g -s -f -m 15 --noproxy '*' --unix-socket $socket \
            "http://docker$api/containers/json?all=1&filters=$filter"); then
            # One pass over what stands between the quotes: cutting the text again and again took a
            # shell longer than docker's answer. An escaped quote leaves its backslash in the word.
            set -f
            IFS=\" key= id= running= service=
            for word in $rest; do
                case $key=$word in
                    =Id | =ImageID | =State | =Destination) key=$word; continue ;;
                    =com.docker.compose.service) key=Service; continue ;;
                    Id=: | ImageID=: | State=: | Destination=: | Service=:) key=$key:; continue ;;
                    Id:=*[!0-9a-f]* | ImageID:=*[!0-9a-z:]* | Service:=*[!a-z]*) ;;
                    Id:=?*) id=$word running= service=; add "/containers/$id/json" ;;
                    Service:=?*) service=$word ;;
                    ImageID:=?*) add "/images/$word/json" ;;
                    State:=running | State:=paused | State:=restarting)
                        running=$id services="$services $service=$id" ;;
                    Destination:=\#(Spilo.paths.home) | Destination:=\#(Spilo.paths.volume))
                        members="$members $running" running= ;;
                esac
                key=
            done
            unset IFS rest
            set +f
        else
            with=client
        fi

        """#.minified
}

extension ExtraQuestions {
    /// As a member's script has its container.
    static let container = #""$2""#

    /// A script that runs `command` in the running container of a service. It fails unless there is exactly one.
    static func script(_ command: String, in service: ServiceName, within limit: Duration) -> String
    {
        """
        set --
        for entry in $services; do case $entry in \(service)=*) set -- "$@" "${entry#*=}" ;; esac; done
        [ $# = 1 ] && inside \(limit.wholeSeconds) "$1" sh -c \(ShellWord.quoted(command))
        """
    }
}

extension CommandResult {
    /// What several said to one question, in whichever way each one ended; but 124 where one was cut off.
    static func joined(_ results: [CommandResult]) -> CommandResult {
        CommandResult(
            status: results.map(\.status).first { $0 == .exited(124) } ?? .exited(0),
            output: Array(results.map { $0.output + $0.errors }.joined(separator: [10])))
    }

    /// - Parameter said: its output, then its errors, and in a last line how long these are and how it ended.
    init(said: ArraySlice<UInt8>) {
        let end = said.lastIndex(of: UInt8(ascii: "\n")) ?? said.startIndex
        let numbers = String(decoding: said[end...].dropFirst(), as: UTF8.self)
            .split(separator: " ").compactMap { Int32($0) }
        guard numbers.count == 2, (0...(end - said.startIndex)).contains(Int(numbers[0])) else {
            self.init(status: .exited(-1))
            return
        }
        let middle = end - Int(numbers[0])
        // The `timeout` of busybox ends with 143.
        self.init(
            status: .exited(numbers[1] == 143 ? 124 : numbers[1]),
            output: Array(said[..<middle]), errors: Array(said[middle..<end]))
    }
}
