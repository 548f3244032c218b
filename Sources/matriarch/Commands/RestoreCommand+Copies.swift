import Core

/// Copies beside the cluster, and the old data that its servers keep.
extension RestoreCommand {
    struct MadeCopy {
        var copy: RestoredCopy
        var port: String
    }

    func makeCopy(
        _ name: String, of moment: RecoveryTarget, _ source: Backups.Source, _ desired: Desired,
        isForClients: Bool = true
    ) async throws -> MadeCopy {
        var chosen: RestoredCopy?
        let said = try await BackupCommand.perform(desired, as: .init("restore")) { look in
            if let other = look.copies.first(where: { $0.name == name }) {
                throw Failure(
                    "there is already a copy named \(other.words). Choose another name"
                        + " with --as, or remove the existing copy: matriarch restore … --remove"
                        + " \(name)")
            }
            let copy = try RestoredCopy(of: source.size, isKept: true, in: look)
            chosen = copy
            Console.complain(["restoring on \(copy.node)"])
            let command = try copy.keep(
                as: name, at: moment, from: backupSource, isForClients: isForClients)
            return (copy.node, command)
        }
        guard let chosen, let port = said.split(separator: UInt8(ascii: "\n")).last else {
            throw Failure("the server did not report the port of the copy; see matriarch status")
        }
        return MadeCopy(copy: chosen, port: String(decoding: port, as: UTF8.self).safeForTerminal)
    }

    func tell(of made: MadeCopy, _ desired: Desired) async {
        let (address, port) = (made.copy.address, made.port)
        let place = made.copy.tunnel == nil ? address : "the loopback address of \(made.copy.node)"
        let tunnel =
            made.copy.tunnel.map { "\n  ssh -fN -L \(port):\(address):\(port) ssh://\($0)" } ?? ""
        Console.write(
            """
            The copy \(name) is listening on \(place), port \(port), and accepts the current passwords:\(tunnel)
              psql -h \(address) -p \(port) -U postgres \(desired.postgres.database)
            To remove it: matriarch restore \(operation.manifest.manifest) --remove \(name)

            """)
        await tellOfOrder(desired) { _ in made.copy.order(of: name) }
    }

    /// Once the data is there: whether it is from before another order of text.
    func tellOfOrder(
        _ desired: Desired,
        _ question: (ReadingSession) async throws -> Question<[String]>?
    ) async {
        var answer = Reading.known([String]())
        do {
            try await ReadingSession.using(desired) { session in
                guard let question = try await question(session) else { return }
                answer = await session.nodes.ask(question)
            }
        } catch {
            answer = .unreachable("\(error)")
        }
        if let advice = RestoredOrder.advice(answer) { Console.complain([advice]) }
    }

    /// While the cluster works, nobody needs it: --undo reads the store.
    func removeOldData(_ desired: Desired) async throws {
        let look = try await ReadingSession.using(desired) { try await $0.look(at: desired) }
        guard look.plan.health == .healthy else {
            throw Failure(
                "\(desired.name): the cluster is not healthy, so its old data was not"
                    + " deleted; see matriarch status",
                ending: .refused)
        }
        guard operation.consent.accepted.contains(.dataLoss) else {
            throw Failure(
                "\(desired.name): refused because this deletes the data.aside-…"
                    + " directories of every member, including data preserved by `recover`. To"
                    + " proceed, add --accept data-loss", ending: .refused)
        }
        try operation.consent.ask(about: [desired.name])
        var size: Int64 = 0
        for place in look.membersThatRun.values {
            let said = try await BackupCommand.perform(desired, as: .init("restore --forget")) {
                _ in (place.node, try SetDataAside.forget(in: place.container))
            }
            let digits = String(decoding: said, as: UTF8.self).filter(\.isNumber)
            size += (Int64(digits) ?? 0) << 10
        }
        Console.write(
            size == 0
                ? "There is no old data.\n"
                : "Removed the old data: \(ByteCount(size).rounded) in total across all"
                    + " servers.\n")
    }

    /// Nobody knows on which server it is, so one that is off may have it only where no other does.
    func removeCopy(_ name: String, _ desired: Desired) async throws {
        var found = false
        var failures: [any Error] = []
        for node in desired.nodes.map(\.name) {
            do {
                let said = try await BackupCommand.perform(desired) { _ in
                    (node, try RestoredCopy.remove(name, desired.project))
                }
                found = found || !said.isEmpty
            } catch {
                failures.append(error)
            }
        }
        guard found || failures.isEmpty else {
            throw Failure([Failure("no reachable server has a copy named \(name)")] + failures)
        }
        Console.write(found ? "Removed the copy \(name).\n" : "There is no copy named \(name).\n")
    }
}
