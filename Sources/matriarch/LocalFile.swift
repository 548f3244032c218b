import Adapters
import CShims
import Core
import Glibc

/// Files of the user's machine, with errors that name them.
enum LocalFile {
    /// More than any manifest, plan or observation has.
    private static let largest = 64 << 20

    static func read(_ path: String) throws(Failure) -> [UInt8] {
        let descriptor = path == "-" ? dup(0) : unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure("cannot be read", path) }
        defer { close(descriptor) }
        let bytes: [UInt8]
        do throws(LocalFileFailure) {
            bytes = try LocalFiles.read(descriptor, limit: largest)
        } catch {
            throw failure("cannot be read", path, error.code)
        }
        guard bytes.count <= largest else {
            throw Failure("\(path.safeForTerminal) is larger than \(largest >> 20) MiB")
        }
        return bytes
    }

    /// What a saved file holds.
    static func read<Content>(
        _ path: String, as content: (String) throws(UnreadableFile) -> Content
    ) throws(Failure) -> Content {
        let text = String(decoding: try read(path), as: UTF8.self)
        do throws(UnreadableFile) {
            return try content(text)
        } catch {
            throw Failure("\(path.safeForTerminal): \(error.text)")
        }
    }

    /// All or nothing, readable by the user alone. What is there and no regular file (`/dev/null`, a
    /// pipe, a link) stays, and is written into.
    static func write(_ text: String, to path: String) throws(Failure) {
        try write(Array(text.utf8), to: path)
    }

    /// The same of bytes.
    static func write(_ bytes: [UInt8], to path: String) throws(Failure) {
        if path == "-" { return Console.write(bytes) }
        if isSpecial(path) {
            let descriptor = unsafe open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
            guard descriptor >= 0 else { throw failure("cannot be written", path) }
            let isWhole = write(bytes, to: descriptor)
            guard close(descriptor) == 0, isWhole else {
                throw failure("cannot be written", path)
            }
            return
        }
        let file = try NewFile(path)
        guard write(bytes, to: file.descriptor) else {
            defer { file.discard() }
            throw failure("cannot be written", path)
        }
        try file.keep()
    }

    /// A descriptor that only adds to the file, which the user alone can read where it is new. It stays
    /// open as long as the program runs.
    static func appending(to path: String) throws(Failure) -> Int32 {
        let descriptor = unsafe open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw failure("cannot be written", path) }
        return descriptor
    }

    /// - Returns: whether all of it was written.
    @discardableResult
    static func write(_ whole: [UInt8], to descriptor: Int32) -> Bool {
        var bytes = whole[...]
        while !bytes.isEmpty {
            let count = unsafe bytes.withUnsafeBytes {
                unsafe Glibc.write(descriptor, $0.baseAddress, $0.count)
            }
            if count < 0, errno == EINTR || errno == EAGAIN { continue }
            guard count > 0 else { return false }
            bytes = bytes.dropFirst(count)
        }
        return true
    }

    /// A regular file is there, or a link to one: writing would replace what it holds.
    static func isFile(_ path: String) -> Bool { kind(of: path) == S_IFREG }

    /// Something is there, and it is no regular file.
    static func isSpecial(_ path: String) -> Bool {
        ![nil, S_IFREG].contains(kind(of: path, followingLinks: false))
    }

    static func isFolder(_ path: String) -> Bool { kind(of: path) == S_IFDIR }

    /// `nil`: nothing is there.
    private static func kind(of path: String, followingLinks: Bool = true) -> mode_t? {
        var status = stat()
        let code = unsafe followingLinks ? stat(path, &status) : lstat(path, &status)
        return code == 0 ? status.st_mode & S_IFMT : nil
    }

    /// From the root on. Links are left as they are.
    static func absolute(_ path: String) -> String {
        let whole = path.hasPrefix("/") ? path : "\(Repository.currentFolder)/\(path)"
        return "/" + whole.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
    }

    /// The absolute path without links; `nil` if nothing is there.
    static func real(_ path: String) -> String? {
        guard let resolved = unsafe realpath(path, nil) else { return nil }
        defer { unsafe free(resolved) }
        return unsafe String(cString: resolved)
    }

    /// With those above it.
    static func makeFolder(_ path: String) throws(Failure) {
        guard !isFolder(path) else { return }
        try makeFolder(ManifestFiles.folder(of: path))
        guard unsafe mkdir(path, 0o700) == 0 else { throw failure("cannot be created", path) }
    }

    /// The first part of a path that is a symbolic link.
    static func link(in path: String) -> String? {
        var part = ""
        for name in path.split(separator: "/", omittingEmptySubsequences: false) {
            part += name
            if kind(of: part, followingLinks: false) == S_IFLNK { return part }
            part += "/"
        }
        return nil
    }

    /// Names in a folder, sorted, without hidden ones.
    static func names(in folder: String) throws(Failure) -> [String] {
        guard let handle = unsafe opendir(folder) else {
            throw failure("cannot be read", folder)
        }
        defer { unsafe closedir(handle) }
        var names: [String] = []
        while let entry = unsafe readdir(handle) {
            let name = unsafe String(cString: matriarch_name(entry))
            if !name.hasPrefix(".") { names.append(name) }
        }
        return names.sorted()
    }

    static func failure(
        _ what: String, _ path: String, _ code: Int32 = errno
    ) -> Failure {
        Failure("\(path.safeForTerminal): \(what): \(unsafe String(cString: strerror(code)))")
    }
}
