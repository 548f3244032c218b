import Adapters
import Core

/// Adds variables to a manifest's `secretsFile`, as plain text or through SOPS.
struct SecretsFileEditor {
    private enum State {
        case absent
        case plain(endsWithNewline: Bool)
        case encrypted(SOPSFile)
    }

    private let path: String
    private let state: State
    private let sops = SOPS(environment: SSHUser.current().facts.environment)

    /// A file that cannot be read must not be mistaken for one that lacks every secret.
    init(path: String) throws(Failure) {
        self.path = path
        guard LocalFile.isFile(path) else {
            guard !LocalFile.isSpecial(path) else {
                throw Failure(
                    "\(path.safeForTerminal) is not a regular file, so no secret can be added")
            }
            state = .absent
            return
        }
        let bytes = try LocalFile.read(path)
        do {
            if let file = SOPSFile(bytes) {
                _ = try sops.decrypt(file)
                state = .encrypted(file)
                return
            }
            if SOPSFile.Format(ofEncryptedFile: path) != nil { throw SOPSFile.notEncrypted }
            _ = try SecretsFile(bytes)
        } catch {
            throw Failure("\(path) \(error)".safeForTerminal)
        }
        state = .plain(endsWithNewline: bytes.isEmpty || bytes.last == UInt8(ascii: "\n"))
    }

    /// Whether the file is encrypted, or will be when it is created.
    static func isEncrypted(_ path: String) -> Bool {
        SOPSFile.Format(ofEncryptedFile: path) != nil
            || LocalFile.isFile(path) && (try? LocalFile.read(path)).flatMap(SOPSFile.init) != nil
    }

    func add(_ variables: [(name: String, value: Secret)], of cluster: ClusterName) throws(Failure)
    {
        let values = Dictionary(variables.map { ($0.name, $0.value) }) { first, _ in first }
        let lines = variables.map { SecretsFile.line(assigning: $0.value, to: $0.name).reveal() }
            .joined()
        switch (state, SOPSFile.Format(ofEncryptedFile: path)) {
        case (.encrypted(let file), _):
            try write { () throws(SOPS.Failure) in try sops.add(values, to: file) }
        case (.absent, let format?):
            let directory = ManifestFiles.folder(of: path)
            try LocalFile.makeFolder(directory)
            let absolute = RelativePath.joined(
                LocalFile.real(directory) ?? directory,
                String(path.split(separator: "/").last ?? ""))
            try write { () throws(SOPS.Failure) in
                try sops.create(values, as: format, at: absolute, in: directory)
            }
        case (.absent, nil):
            let heading =
                "# The secrets of the cluster \(cluster). Back this file up, and never commit it.\n"
            try PlainSecretFile.append(heading + lines, to: path, isNew: true)
        case (.plain(let endsWithNewline), _):
            try PlainSecretFile.append(
                (endsWithNewline ? "" : "\n") + lines, to: path, isNew: false)
        }
    }

    private func write(_ encrypt: () throws(SOPS.Failure) -> SOPSFile) throws(Failure) {
        let file: SOPSFile
        do { file = try encrypt() } catch { throw Failure("\(path) \(error)".safeForTerminal) }
        // Through a link, only the renaming of a complete file keeps the existing secrets safe.
        try LocalFile.write(file.bytes, to: LocalFile.real(path) ?? path)
    }
}
