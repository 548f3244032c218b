import Adapters
import Core

extension RestoreCommand {
    /// Restores into the cluster of the manifest that `--as` names. The origin's servers are not contacted.
    func clone(_ original: ManifestFiles.Entry) async throws {
        var operation = operation
        (operation.manifest.named, operation.manifest.cluster) = (name, nil)
        let entry = try operation.manifest.onlyCluster()
        let origin = try await about(entry.desired.name) {
            let origin = try CloneOrigin(original.desired, for: entry.desired)
            let mask = try entry.desired.clone?.mask.map { try Self.script(at: entry.path($0)) }
            let secrets = try await Self.secrets(of: original, needing: origin.secretNames)
            try CloneOrigin.checkSeparation(
                of: entry.desired, try await entry.secrets(), from: original.desired, secrets)
            return origin.with(secrets: secrets, mask: mask)
        }
        try await operation.run(in: entry, RefreshClone(request(from: origin)).run)
    }

    /// The secrets that are needed, and the others as far as they are available without running a command.
    private static func secrets(of entry: ManifestFiles.Entry, needing names: Set<SecretName>)
        async throws -> Secrets
    {
        let all = entry.desired.neededSecrets
        var secrets = try await entry.secrets(all.filter { names.contains($0.key) })
        let others = all.filter {
            if case .command = $0.value { false } else { !names.contains($0.key) }
        }
        secrets.values.merge(await entry.resolver().survey(others).secrets.values) { first, _ in
            first
        }
        return secrets
    }

    private static func script(at path: String) throws(Failure) -> String {
        let (bytes, name) = (try LocalFile.read(path), "the masking script \(path.safeForTerminal)")
        guard bytes.count <= 1 << 20 else { throw Failure("\(name) is larger than 1 MiB") }
        guard !bytes.contains(0), let text = String(validating: bytes, as: UTF8.self) else {
            throw Failure("\(name) is not UTF-8 text; save it with the UTF-8 encoding")
        }
        // psql ends a comment at a line feed only, so a file with carriage returns alone could be one comment.
        let script = text.trimmingPrefix("\u{feff}").split(omittingEmptySubsequences: false) {
            ["\n", "\r", "\r\n"].contains($0)
        }
        guard script.contains(where: { !$0.allSatisfy(\.isWhitespace) }) else {
            throw Failure("\(name) is empty; write its statements, or remove clone.mask")
        }
        return script.joined(separator: "\n")
    }
}
