/// What goes along with the first look at a server.
extension Observer {
    static let applies = "applies"
    static let postgres = "postgres"

    func beside(_ parts: Set<ReadingNeed>, on node: NodeName) -> ExtraQuestions {
        var beside = ExtraQuestions()
        if parts.contains(.applies), let lock = try? LockCommands.look(in: desired.project),
            let history = try? HistoryCommands.latest(in: desired.project)
        {
            // An apply that has ended holds no lock.
            beside.scripts[Self.applies] = """
                lines=$(\(history) 2>/dev/null)
                case $(printf '%s\\n' "$lines" | tail -n 1) in
                '' | *'"ended_at":'*) echo free ;;
                *) (
                \(lock)) ;;
                esac
                printf '%s\\n' "$lines"
                """
        }
        if parts.contains(.activity) || parts.contains(.vitals), desired.mayHoldMembers(node) {
            let ask = ask(for: parts)
            beside.ofMembers[Self.postgres] = ask.beside
            beside.limit = ask.limit + .seconds(5)
            for part in desired.components.all {
                if case .members(let question)? = part.question,
                    parts.contains(.component(ContainerAddress(part.service, on: node)))
                {
                    beside.ofMembers[part.service.rawValue] = question.beside
                }
            }
        }
        for part in desired.components.all {
            guard case .script(let script?, _)? = part.question,
                parts.contains(.component(ContainerAddress(part.service, on: node)))
            else { continue }
            beside.scripts[part.service.rawValue] = script
        }
        return beside
    }

    /// A server whose docker does not answer is one to prepare, and counts as empty for that.
    func ask(_ setup: ServerSetup, _ observed: inout Observed) async {
        let answers = await nodes.ask(desired.nodes.map(\.name)) { setup.question(on: $0) }
        for (name, answer) in answers
        where answer.value != nil && observed.nodes[name]?.value == nil {
            observed.nodes[name] = .known(ObservedNode())
        }
        observed.setup = answers
    }

    /// What each member is asked.
    func ask(for parts: Set<ReadingNeed>) -> PostgresActivity.Ask {
        PostgresActivity.Ask(
            withSize: parts.contains(.activity), withExtensions: parts.contains(.extensions),
            parameters: desired.postgres.parameterNames, roles: desired.loginRoles)
    }
}
