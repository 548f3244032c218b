import CSSH2
import CShims
import Glibc

/// How one call to libssh2 ended: `again` has to be repeated, with the same arguments, once the
/// socket allows.
enum Progress { case done, again }

/// Owns one libssh2 session in non-blocking mode and the socket under it.
///
/// Not `Sendable`: it lives inside one `SSHConnection`.
@safe final class Session {
    private let pointer: OpaquePointer
    private let traffic: UnsafeMutablePointer<matriarch_ssh_traffic>
    let socket: Descriptor
    private let limits: SSHLimits

    private static let started: Int32 = libssh2_init(0)

    /// The version of the library that is loaded, as `1.10.0`.
    static var libraryVersion: String {
        guard let text = unsafe libssh2_version(0) else { return "?" }
        return unsafe String(cString: text)
    }

    init(socket: Descriptor, limits: SSHLimits) throws(SSHError) {
        let traffic = UnsafeMutablePointer<matriarch_ssh_traffic>.allocate(capacity: 1)
        unsafe traffic.initialize(
            to: matriarch_ssh_traffic(
                received: 0, turn: Int64(limits.turn), end: UInt64(limits.beforeLogin), held: 0,
                room: Int64(limits.memory)))
        guard Self.started == 0, let pointer = unsafe matriarch_ssh_session(traffic) else {
            unsafe traffic.deallocate()
            throw .library(operation: "starting libssh2", code: -6, text: "no session")
        }
        unsafe self.pointer = pointer
        unsafe self.traffic = traffic
        self.socket = socket
        self.limits = limits
        unsafe libssh2_session_set_blocking(pointer, 0)
    }

    deinit {
        // The channels still open are closed by session_free: on a socket that is shut those
        // messages fail at once instead of asking to be called again.
        socket.hangUp()
        // Nothing more is read.
        unsafe traffic.pointee.end = 0
        var attempts = 0
        while unsafe libssh2_session_free(pointer) == LIBSSH2_ERROR_EAGAIN, attempts < 100 {
            attempts += 1
        }
        unsafe traffic.deallocate()
    }

    /// Bytes received so far.
    var received: UInt64 { unsafe traffic.pointee.received }

    /// The calls that follow may read the socket again.
    func beginTurn() { unsafe traffic.pointee.turn = Int64(limits.turn) }

    /// The login is done, or what was asked for has come: more may come before the next of it.
    func allowMore() { unsafe traffic.pointee.end = received + UInt64(limits.unasked) }

    /// The last call left a packet half sent: until the same call has been repeated to its end, no
    /// other call may be made on this session.
    var isBlockedSending: Bool {
        if awaitsRoom { return true }
        return unsafe libssh2_session_block_directions(pointer) & LIBSSH2_SESSION_BLOCK_OUTBOUND
            != 0
    }

    private var awaitsRoom = false

    /// Whether a small packet can be sent in one call. If not, the session counts as blocked until this is asked again.
    ///
    /// libssh2 recognizes a repeated call by its packet's address. It builds the end-of-file packet on the stack, so
    /// repeating that call from another depth fails, and ends the connection.
    func hasRoomForPacket() -> Bool {
        awaitsRoom = !socket.isWritable
        return !awaitsRoom
    }

    func progress(_ code: Int, _ operation: String) throws(SSHError) -> Progress {
        if code >= 0 { return .done }
        if code == Int(LIBSSH2_ERROR_EAGAIN) { return .again }
        throw failure(operation, Int32(clamping: code))
    }

    func failure(_ operation: String, _ code: Int32) -> SSHError {
        let isOverEnd = unsafe traffic.pointee.received >= traffic.pointee.end
        if isOverEnd || code == LIBSSH2_ERROR_ALLOC { return .flooded }
        var text: UnsafeMutablePointer<CChar>?
        var length: Int32 = 0
        let last = unsafe libssh2_session_last_error(pointer, &text, &length, 0)
        let words = unsafe text.map { unsafe String(cString: $0) } ?? ""
        return .library(
            operation: operation, code: code,
            text: last == code && !words.isEmpty ? words : "failed")
    }

    /// Gives back what libssh2 allocated for us.
    func release(_ memory: UnsafeMutableRawPointer) { unsafe libssh2_free(pointer, memory) }

    private var lastCode: Int { unsafe Int(libssh2_session_last_errno(pointer)) }

    /// Host key algorithms to ask for, best first.
    func preferHostKeys(_ algorithms: [String]) throws(SSHError) {
        guard !algorithms.isEmpty else { return }
        let list = algorithms.joined(separator: ",")
        let code = unsafe libssh2_session_method_pref(pointer, LIBSSH2_METHOD_HOSTKEY, list)
        _ = try progress(Int(code), "choosing the host key algorithms \(list)")
    }

    func handshake() throws(SSHError) -> Progress {
        try progress(
            Int(unsafe libssh2_session_handshake(pointer, socket.number)), "key exchange")
    }

    /// The server's public host key as the protocol encodes it.
    var hostKey: [UInt8]? {
        var length = 0
        var kind: Int32 = 0
        guard let key = unsafe libssh2_session_hostkey(pointer, &length, &kind) else { return nil }
        return unsafe UnsafeBufferPointer(start: key, count: length).map(UInt8.init(bitPattern:))
    }

    /// The methods that the server would still accept, as `publickey,password`; `nil` means again.
    func acceptedMethods(user: String) throws(SSHError) -> String? {
        let list = unsafe libssh2_userauth_list(pointer, user, UInt32(user.utf8.count))
        if let list = unsafe list { return unsafe String(cString: list) }
        if unsafe libssh2_userauth_authenticated(pointer) != 0 { return "none" }
        return try progress(lastCode, "asking for the accepted methods") == .done ? "" : nil
    }

    /// - Parameter publicKey: as in a `.pub` file; spares libssh2 one decryption of the private key.
    func authenticate(
        user: String, privateKey: [UInt8], publicKey: String?, passphrase: String?
    ) throws(SSHError) -> Progress {
        // Before 1.11 libssh2 reads it up to a NUL byte, whatever its length is said to be.
        let code = unsafe (privateKey + [0]).withUnsafeBufferPointer { key in
            unsafe key.withMemoryRebound(to: CChar.self) { key in
                unsafe libssh2_userauth_publickey_frommemory(
                    pointer, user, user.utf8.count, publicKey, publicKey?.utf8.count ?? 0,
                    key.baseAddress, privateKey.count, passphrase)
            }
        }
        return try progress(Int(code), "public key")
    }

    /// - Parameter request: collects what has to be signed, and hands over the signature once it is
    ///   there; the call says `again` in between.
    func authenticate(
        user: String, publicKey: [UInt8], signing request: SigningRequest
    ) throws(SSHError) -> Progress {
        var context: UnsafeMutableRawPointer? = unsafe Unmanaged.passUnretained(request).toOpaque()
        let code = unsafe libssh2_userauth_publickey(
            pointer, user, publicKey, publicKey.count,
            { _, signature, length, data, count, context in
                guard let context = unsafe context?.pointee, let data = unsafe data,
                    let signature = unsafe signature, let length = unsafe length
                else { return -1 }
                let request = unsafe Unmanaged<SigningRequest>.fromOpaque(context)
                    .takeUnretainedValue()
                let bytes = unsafe Array(UnsafeBufferPointer(start: data, count: count))
                switch request.answer(bytes) {
                case .pending: return LIBSSH2_ERROR_EAGAIN
                case .refused: return -1
                case .signed(let answer):
                    guard let copy = unsafe malloc(max(1, answer.count)) else { return -1 }
                    unsafe copy.copyMemory(from: answer, byteCount: answer.count)
                    unsafe signature.pointee = copy.assumingMemoryBound(to: UInt8.self)
                    unsafe length.pointee = answer.count
                    return 0
                }
            }, &context)
        return try progress(Int(code), "public key")
    }

    /// Asks the other side for a sign of life, or only gives one, for the firewalls on the way.
    func keepAlive(wantsAnswer: Bool) throws(SSHError) {
        // libssh2 forgets the rest of what it could not send at once, and the connection would be of no use.
        guard socket.isWritable else { return }
        unsafe libssh2_keepalive_config(pointer, wantsAnswer ? 1 : 0, 2)
        var next: Int32 = 0
        _ = try progress(Int(unsafe libssh2_keepalive_send(pointer, &next)), "keepalive")
    }

    func disconnect() -> Progress {
        let code = unsafe libssh2_session_disconnect_ex(
            pointer, SSH_DISCONNECT_BY_APPLICATION, "done", "")
        return code == LIBSSH2_ERROR_EAGAIN ? .again : .done
    }

    /// A channel that runs a command; `nil` means again.
    func openSession() throws(SSHError) -> Channel? {
        unsafe try opened(
            libssh2_channel_open_ex(pointer, "session", 7, 2 << 20, 32768, nil, 0),
            "opening a channel")
    }

    /// A channel to a TCP port as the server reaches it; `nil` means again.
    func openForward(to host: String, port: UInt16) throws(SSHError) -> Channel? {
        unsafe try opened(
            libssh2_channel_direct_tcpip_ex(pointer, host, Int32(port), "127.0.0.1", 0),
            "connecting to \(host) port \(port) from the server")
    }

    private func opened(_ channel: OpaquePointer?, _ operation: String) throws(SSHError) -> Channel?
    {
        if let channel = unsafe channel { return unsafe Channel(channel, of: self) }
        guard try progress(min(lastCode, -1), operation) == .done else { return nil }
        return nil
    }
}

/// A signature that somebody else makes (the agent), between two calls of libssh2.
final class SigningRequest {
    enum Answer { case pending, refused, signed([UInt8]) }
    private(set) var data: [UInt8]?
    private var signature: [UInt8]?
    private var isRefused = false

    var isPending: Bool { data != nil && signature == nil && !isRefused }
    func sign(_ signature: [UInt8]?) {
        self.signature = signature
        isRefused = signature == nil
    }

    fileprivate func answer(_ data: [UInt8]) -> Answer {
        self.data = data
        if let signature { return .signed(signature) }
        return isRefused ? .refused : .pending
    }
}
