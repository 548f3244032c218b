import Core

/// Reads the files that one manifest extends, and only from the manifest's repository.
final class BaseFiles {
    /// On standard input, this line comes before each file that the previous one extends.
    private static let separator = Array("\n--- # extends\n".utf8)

    /// The manifest itself.
    let own: [UInt8]
    /// The contents of the files that have been read, in their order.
    private(set) var contents: [[UInt8]] = []
    private let manifest: String
    private let followsLinks: Bool
    private let attached: [[UInt8]]

    init(of manifest: String, _ bytes: [UInt8], followsLinks: Bool = true) {
        let parts =
            manifest == "-"
            ? bytes.split(separator: Self.separator, omittingEmptySubsequences: false).map(
                Array.init)
            : [bytes]
        (own, attached) = (parts[0], Array(parts.dropFirst()))
        (self.manifest, self.followsLinks) = (manifest, followsLinks)
    }

    func read(_ relative: String) -> Result<BaseFile, BaseFile.Unusable> {
        Result { () throws(BaseFile.Unusable) in
            let folder = ManifestFiles.folder(of: manifest)
            let path = RelativePath.joined(folder, relative)
            let bytes = try manifest == "-" ? nextAttached() : read(path, from: folder)
            contents.append(bytes)
            return BaseFile(path: path, bytes: bytes)
        }
    }

    private func nextAttached() throws(BaseFile.Unusable) -> [UInt8] {
        guard contents.count < attached.count else {
            throw .init(
                "is not on standard input; pipe the output of matriarch render --merged instead")
        }
        return attached[contents.count]
    }

    private func read(_ path: String, from folder: String) throws(BaseFile.Unusable) -> [UInt8] {
        guard ManifestFiles.isManifest(path) else { throw .init("is not a .yaml or .yml file") }
        let root = Self.root(around: folder)
        let outside = BaseFile.Unusable(
            root.isRepository
                ? "is outside of the repository"
                : "is outside of \(root.path), and the manifest is not in a git repository")
        guard let real = LocalFile.real(path) else {
            // Whether a file outside of the repository exists is not revealed.
            let parent = LocalFile.real(ManifestFiles.folder(of: path)) ?? LocalFile.absolute(path)
            throw Self.contains(root.path, RelativePath.normalized(parent))
                ? .init("does not exist (as \(path))") : outside
        }
        guard Self.contains(root.path, real) else { throw outside }
        guard followsLinks || LocalFile.link(in: path) == nil else {
            throw .init("is a symbolic link, which --without-secrets does not follow")
        }
        guard LocalFile.isFile(real) else { throw .init("is not a regular file") }
        do throws(Failure) {
            return try LocalFile.read(path)
        } catch {
            throw .init("cannot be read (\(error.lines.joined(separator: " ")))")
        }
    }

    /// Without a repository, the current directory stands for it if the manifest is below it.
    private static func root(around folder: String) -> (path: String, isRepository: Bool) {
        let real = LocalFile.real(folder) ?? folder
        if let repository = Repository(around: real) { return (repository.workTree, true) }
        let current = Repository.currentFolder
        return (current != "/" && contains(current, real) ? current : real, false)
    }

    private static func contains(_ directory: String, _ path: String) -> Bool {
        path.split(separator: "/").starts(with: directory.split(separator: "/"))
    }
}
