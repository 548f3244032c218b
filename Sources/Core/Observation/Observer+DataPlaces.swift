/// The readings of where containers keep their data.
extension Observer {
    /// Takes the inventory of each running member from the first observation's batch, and asks the containers that
    /// `parts` name. An etcd member is asked only if its configuration does not name its data directory.
    func readDataPlaces(
        _ parts: Set<ReadingNeed>, _ servers: inout [NodeName: Reading<ObservedNode>],
        _ batches: Batches
    ) async {
        var readings: [ContainerAddress: Reading<[DataPlace]>] = [:]
        var questions: [ContainerAddress: Question<[DataPlace]>] = [:]
        for (node, server) in servers.compactMapValues(\.value) {
            let etcd = etcdMembers(on: node, server).map(\.service)
            // Of two containers of one service, only the first counts.
            for container in server.containers
            where server.container(container.service)?.id == container.id {
                let address = ContainerAddress(container.service, on: node)
                if parts.contains(.dataPlaces(address)) {
                    questions[address] = DataPlace.question(ofMember: container.id, on: node)
                } else if batches[node] == nil || container.state != .running {
                    continue
                } else if !etcd.contains(container.service) {
                    readings[address] = DataPlace.inspection.reading(
                        from: batches[node], in: [container.id], on: node)
                } else if container.hidesEtcdDirectory {
                    questions[address] = DataPlace.question(ofEtcd: container.id, on: node)
                }
            }
        }
        for (address, reading) in readings.merging(
            await nodes.ask(questions), uniquingKeysWith: { $1 })
        {
            guard var server = servers[address.node]?.value,
                let index = server.containers.firstIndex(where: { $0.service == address.service })
            else { continue }
            server.containers[index].dataPlaces = reading
            servers[address.node] = .known(server)
        }
    }
}

extension DataPlace {
    static let inspection = Inspection<[DataPlace]>(
        "places", at: .member, within: .seconds(10),
        ServerProgram.readingPostgres(PackageResources.data_places_sh).text(with: [
            "usual": Spilo.paths.data, "programs": Spilo.paths.programs,
        ])
    ) { output, _ in try list(in: output) }

    /// Asks in the member's container. If that cannot be entered, as when it is stopped or paused, a temporary
    /// container reads the links in its mounts.
    static func question(ofMember container: String, on node: NodeName) -> Question<[DataPlace]> {
        Question(on: node, within: .seconds(60), read: { try list(in: $0) }) {
            let id = try ShellWord.quote(container)
            return """
                program=\(ShellWord.quoted(inspection.program.text))
                if found=$(printf %s "$program" | timeout 10 docker exec -i \(id) sh -c 'eval "$(cat)"' 2> /dev/null); then
                    printf '%s\\n' "$found"
                    exit
                fi
                exec docker run --rm --network none --pull never -e beside=1 \(SetDataAside.placeOfData(in: id)) \
                --volumes-from \(id):ro --entrypoint sh \(SetDataAside.image(of: id)) \
                -c \(ShellWord.quoted(Spilo.unpacking))"$program"

                """
        }
    }

    static func question(ofEtcd container: String, on node: NodeName) -> Question<[DataPlace]> {
        Question(on: node, within: .seconds(10), read: { try list(in: $0) }) {
            "set +e\n"
                + ServerProgram(PackageResources.etcd_places_sh).text(with: ["container": container]
                )
        }
    }

    /// Parses the output of `data_places.sh`. An incomplete list is an error, because it could omit a tablespace.
    package static func list(in output: [UInt8]) throws(AnswerProblem) -> [DataPlace] {
        let lines = String(decoding: output, as: UTF8.self).split(separator: "\n")
        let places = lines.dropLast().compactMap { line -> DataPlace? in
            let fields = line.split(separator: "\t", omittingEmptySubsequences: false)
                .map { String($0).cut(toBytes: 4096).printable }
            guard fields.count == 4, let kind = Kind(rawValue: fields[0]), fields[2].hasPrefix("/")
            else { return nil }
            return DataPlace(
                kind: kind, path: fields[2], name: fields[3].isEmpty ? nil : fields[3],
                isMissing: fields[1] == "missing" ? true : nil)
        }
        guard lines.last == "listed", places.count == lines.count - 1 else {
            throw AnswerProblem(
                asked: "the list of data directories", saw: output, expected: "a complete list")
        }
        return places
    }
}
