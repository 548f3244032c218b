import Adapters
import CShims
import Core
import Glibc

/// Writes secrets as plain text, to files that only the user can read and that git ignores.
enum PlainSecretFile {
    /// Adds text to a file that only the user can read, after making sure that git ignores the file.
    static func append(_ text: String, to path: String, isNew: Bool) throws(Failure) {
        try LocalFile.makeFolder(ManifestFiles.folder(of: path))
        try keepOutOfGit(path)
        let flags = O_WRONLY | O_APPEND | O_CLOEXEC | (isNew ? O_CREAT | O_EXCL : 0)
        let descriptor = unsafe open(path, flags, 0o600)
        guard descriptor >= 0 else { throw LocalFile.failure("cannot be written", path) }
        defer { close(descriptor) }
        var status = stat()
        guard unsafe fstat(descriptor, &status) == 0, status.st_mode & S_IROTH == 0 else {
            throw Failure(
                "no secret was added, because every user can read \(path); run chmod 600 \(path)")
        }
        let size = lseek(descriptor, 0, SEEK_END)
        guard LocalFile.write(Array(text.utf8), to: descriptor), fsync(descriptor) == 0 else {
            let failure = LocalFile.failure("cannot be written", path)
            // A partial line would later be read as a shorter secret.
            _ = isNew ? unsafe unlink(path) : ftruncate(descriptor, size)
            throw failure
        }
    }

    /// Call this before a secret is written to a file.
    static func keepOutOfGit(_ path: String) throws(Failure) {
        try refuseTracked(path)
        try ignoreInGit(path)
    }

    /// A `.gitignore` entry does not keep a file out of the next commit if git already tracks it.
    private static func refuseTracked(_ path: String) throws(Failure) {
        // A link may be tracked, as long as its target is not.
        let target = LocalFile.real(path) ?? path
        let folder = ManifestFiles.folder(of: target)
        guard Repository(around: folder) != nil else { return }
        switch GitIndex.tracks(String(target.split(separator: "/").last ?? ""), in: folder) {
        case true?:
            throw Failure(
                "no secret was added, because git tracks \(path). Name another file in the manifest, or run:"
                    + " git rm --cached \(target)", ending: .refused)
        case nil:
            Console.warn([
                "git could not be asked whether it tracks \(path); check that before you commit"
            ])
        case false?: break
        }
    }

    /// Lists the file in the `.gitignore` of its directory, which may become a repository only later.
    private static func ignoreInGit(_ path: String) throws(Failure) {
        let file = ManifestFiles.folder(of: path) + "/.gitignore"
        let name = (path.split(separator: "/").last ?? "").map {
            "\\*?[ ".contains($0) ? "\\\($0)" : "\($0)"
        }
        let line = "/" + name.joined()
        let text =
            LocalFile.isFile(file) ? String(decoding: try LocalFile.read(file), as: UTF8.self) : ""
        guard !text.split(whereSeparator: \.isNewline).contains(where: { $0 == line }) else {
            return
        }
        let descriptor = try LocalFile.appending(to: file)
        defer { close(descriptor) }
        let start = text.last?.isNewline == false ? "\n" : ""
        guard LocalFile.write(Array((start + line + "\n").utf8), to: descriptor) else {
            throw LocalFile.failure("cannot be written", file)
        }
    }
}
