extension IdentityStage {
    /// Somebody ran another compose file, and every member went on with what is in its volumes. Matriarch's next
    /// compose.yaml would name these, and nobody would know of the data that was written before.
    func refuseOtherData() {
        let project = situation.desired.project
        var moved: [String] = []
        for member in situation.topology.members {
            guard let node = situation.node(member.node),
                let container = node.container(member.name.service),
                let source = DataPlace.memberMount(of: container)?.source,
                // Nearly always, and told sooner than the file is read.
                node.composeText?.holds("source: \(JSONValue.quote(source.description))") == false,
                let former = node.formerData(of: member.composeService, in: project),
                former != source
            else { return }
            moved.append("\(member.name) uses \(source) instead of \(former)")
        }
        guard !moved.isEmpty else { return }
        draft.block(
            code: .dataLocationChanged, project.name,
            seen: "the members' data location has changed: " + moved.joined(separator: "; "),
            expected: "the locations in \(project.directory)/\(Project.composePath)",
            remedy:
                "Choose which data to keep: docker compose was run with a different, possibly old, file. To"
                + " return to the previous data, first stop all members by running this on each"
                + " server: cd \(project.directory) && docker compose stop. Only when all are"
                + " down, run this on each server: docker compose up -d. A member that starts"
                + " earlier loses the previous data. To keep the current data instead, remove"
                + " that compose.yaml. Then try again.")
    }

    /// Somebody's own compose file would stay in force in the other folder: `docker compose up` there brings
    /// all of it back.
    func refuseOtherFolders() {
        let project = situation.desired.project
        var folders: [String: [NodeName]] = [:]
        var isAdopted = false
        for node in situation.desired.nodes.map(\.name) {
            guard let seen = situation.node(node) else { continue }
            let own = seen.containers.filter {
                $0.managedBy == nil
                    && situation.blueprint.spec(ContainerAddress($0.service, on: node)) != nil
            }
            for folder in Set(own.compactMap(\.directory)) where folder != project.directory {
                folders[folder, default: []].append(node)
                isAdopted = isAdopted || seen.files[Project.composePath]?.isSigned == true
            }
        }
        guard !isAdopted, !project.hasDeclaredDirectory, let (folder, nodes) = folders.first,
            folders.count == 1, TextRule.directory.isMet(by: folder)
        else {
            if !folders.isEmpty {
                draft.advise(
                    code: .oldComposeFiles,
                    "after the apply, remove any old compose files, because docker compose up would"
                        + " use them to bring the old containers back. Look in"
                        + " \(folders.keys.sorted().joined(separator: ", "))")
            }
            return
        }
        draft.block(
            code: .projectDirectoryMismatch, project.name,
            seen:
                "the project runs from \(folder) on \(nodes.map(\.rawValue).joined(separator: ", "))",
            expected: "the manifest's project directory, \(project.directory)",
            remedy: "Set project: { name: \(project.name), directory: \(folder) } in the manifest."
                + " With a different directory, your compose file would remain in effect alongside"
                + " the new one.")
    }
}
