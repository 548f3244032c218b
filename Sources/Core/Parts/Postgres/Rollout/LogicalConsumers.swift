/// PostgreSQL does not finish its shutdown until every logical replication consumer has confirmed exactly the last
/// position. Some never do, such as Supabase's Realtime, and the database is down meanwhile. So a consumer gets three
/// seconds, and is then disconnected. Its slot keeps every change that it has not confirmed.
enum LogicalConsumers {
    /// Patroni's `before_stop` command, which also covers stops that Matriarch does not start. A temporary slot is
    /// lost anyway, so its consumer is disconnected at once.
    static let hook = String(decoding: PackageResources.before_stop_txt.dropLast(), as: UTF8.self)

    /// Shell code for a step that stops the leader soon. It covers a slow server, on which the hook gives up, containers
    /// without the hook, and an upgrade, which stops PostgreSQL without Patroni. It also ends silent connections,
    /// and a shutdown that hangs after a crash.
    static func watching(in container: String) throws(UnquotableText) -> String {
        "timeout 20 docker exec -d -u postgres \(try ShellWord.quote(container)) sh -c \(watcher) < /dev/null > /dev/null 2>&1 || :\n"
    }

    private static let watcher = ShellWord.quoted(
        ServerProgram(PackageResources.end_consumers_sh).text(with: [:]))
}

extension Facts {
    /// What precedes an action that stops the leader's PostgreSQL.
    func watchConsumers(before action: Action) throws -> [Effect] {
        guard let leader = observed.leader, let place = try? seen(leader),
            !(action.task is KillLeader)
        else { return [] }
        let traits = action.traits(in: topology)
        guard [.upgrade, .site].contains(traits.cutover) || traits.takesDown == .postgres(leader)
        else {
            return []
        }
        let script = try LogicalConsumers.watching(in: place.container.id)
        // The step's guards age meanwhile (S9), so a slow server finishes this command while the step goes on.
        var command = Command(
            "watch for replication consumers", preluded: script, limit: .seconds(3))
        command.onlyWatches = true
        return [.command(command, on: place.node)]
    }
}
