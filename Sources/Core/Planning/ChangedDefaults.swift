import LibCrypto

/// Finds the differences that only a new version of Matriarch explains.
///
/// That takes three facts about a server's last apply: it applied this very manifest, its version rendered the
/// manifest differently, and nobody has touched the file or container since. Whatever also depends on a secret or on
/// the server is left out, because those may have changed too.
struct ChangedDefaults {
    let draft: Draft
    private var situation: Situation { draft.situation }

    init(_ draft: Draft) { self.draft = draft }

    /// Adds the reason to each step that has such a difference.
    func explainSteps() {
        let applies = (situation.observed.lastApply ?? [:]).compactMapValues { $0.value ?? nil }
            .filter { $0.value.manifest == situation.options.manifestDigest }
        guard !applies.isEmpty, !isInTransition else { return }
        let rendering = Blueprint.rendering(of: situation.desired)
        let others = applies.filter { $0.value.rendering != rendering }
        draft.steps = draft.steps.map { step in
            guard let node = step.action.nodeOfDefinition, let apply = others[node] else {
                return step
            }
            var step = step
            let names = differences(of: step.action, since: apply)
            if !names.isEmpty { step.causes.append(.changedDefault(names)) }
            return step
        }
    }

    /// Certificates, open ports and members that come or go change files and containers under the same manifest.
    private var isInTransition: Bool {
        !situation.closing.isEmpty || !situation.leaving.isEmpty || !draft.new.isEmpty
            || !situation.unknownNodes.isEmpty || situation.observed.migrationMonitor != nil
            || draft.steps.contains { $0.action.task is GiveCertificates && !$0.isRenewal }
    }

    private func differences(of action: Action, since apply: LastApply) -> [String] {
        switch action {
        case .files(.write, let paths, let node):
            paths.filter { isNewDefault(inFile: $0, on: node, apply) }
        case .container(.reload, let address, .component):
            situation.blueprint.loaded(by: address, formerPlaces: []).map(\.path)
                .filter { isNewDefault(inFile: $0, on: address.node, apply) }
        case .container(_, let address, _): fields(of: address, apply).map(\.name)
        default: []
        }
    }

    private func isNewDefault(inFile path: String, on node: NodeName, _ apply: LastApply) -> Bool {
        guard path != Project.composePath else {
            return (situation.node(node)?.containers ?? []).contains {
                !fields(of: ContainerAddress($0.service, on: node), apply).isEmpty
            }
        }
        return situation.blueprint.file(path, on: node)?.content.isSensitive == false
            && isOutdated(path, on: node, apply)
    }

    /// Whether a file is as the apply left it, and this version renders other lines.
    private func isOutdated(_ path: String, on node: NodeName, _ apply: LastApply) -> Bool {
        guard let file = situation.blueprint.file(path, on: node),
            var shown = situation.node(node)?.files[path], isUntouched(path, apply)
        else { return false }
        shown.mode = file.mode
        return FileDifference(situation).change(file, shown) != nil
    }

    private func isUntouched(_ path: String, _ apply: LastApply) -> Bool {
        apply.changedAt[path].map { $0 <= apply.endedAt } ?? false
    }

    private func fields(of address: ContainerAddress, _ apply: LastApply) -> [ContainerField] {
        guard case .present(let live, let pending) = situation.standing(address),
            let spec = situation.blueprint.spec(address), live.managedBy != nil,
            live.createdAt.map({ $0 <= apply.endedAt }) == true
        else { return [] }
        let (node, fields) = (address.node, (situation.inPlace[address] ?? pending).map(\.field))
        // If the files already define the container as it should be, an apply has left its recreation for later.
        let entries = [
            situation.node(node)?.composeText,
            situation.blueprint.file(Project.composePath, on: node)?.content.reveal(),
        ].map { FileWords.entries(of: $0 ?? "")[spec.composeService.rawValue] }
        let isRedefined = entries[0] != entries[1] && isUntouched(Project.composePath, apply)
        let share = ContainerField.label(MemberParameters.label)
        return fields.filter { field in
            switch field {
            // `docker update` changes limits, and the others follow the server's docker or memory.
            case .memory, .cpus, .logging, .startInterval, share: false
            case .fence: isRedefined || isOutdated(Fence.path, on: node, apply)
            case .environment(Spilo.variables.configuration):
                !fields.contains(share) && live.memberSettings != spec.memberSettings
                    && isOutdated(EnvironmentFile.path(spec.service), on: node, apply)
            case .environment(let name) where spec.environment[name]?.isSensitive == true:
                live.variable(name) == nil
                    && isOutdated(EnvironmentFile.path(spec.service), on: node, apply)
            default: isRedefined
            }
        }
    }
}

extension Action {
    /// The server on which this action replaces a file or a container's definition.
    var nodeOfDefinition: NodeName? {
        switch self {
        case .files(.write, _, let node): node
        case .container(.recreate, let address, _), .container(.reload, let address, _):
            address.node
        default: nil
        }
    }
}

extension Blueprint {
    /// A digest of what this version renders from a manifest for empty servers, without secrets. It depends only on
    /// the manifest and on the program.
    static func rendering(of desired: Desired) -> String? {
        let empty = Observed.empty(desired.nodes.map(\.name))
        guard
            let blueprint = try? Blueprint(
                topology: Topology(placing: desired, asSeenIn: empty), secrets: nil)
        else { return nil }
        let files = blueprint.files.sorted { $0.key < $1.key }.flatMap(\.value)
            .flatMap { [$0.path, FileSpec.meaning(of: $0.content.reveal())] }
        let variables = blueprint.containers.sorted { $0.key < $1.key }.flatMap { _, spec in
            spec.environment.map { "\($0)=\($1)" }.sorted()
        }
        return Digest.sha256((files + variables).joined(separator: "\n").utf8).hexadecimal
    }
}
