import CSSH2
import Glibc

/// Owns one libssh2 channel. `free` gives it back; a channel that was not freed goes with its
/// session.
@safe final class Channel {
    private let pointer: OpaquePointer
    /// The connection lets go of its channels before it lets go of the session.
    private unowned let session: Session

    init(_ pointer: OpaquePointer, of session: Session) {
        unsafe self.pointer = pointer
        self.session = session
    }

    enum Stream: Int32 { case output = 0, errors = 1 }

    /// A terminal for the program that is started next, of the kind that `TERM` names.
    func requestTerminal(_ kind: String, _ size: TerminalSize) throws(SSHError) -> Progress {
        let code = unsafe libssh2_channel_request_pty_ex(
            pointer, kind, UInt32(kind.utf8.count), nil, 0, size.columns, size.rows, 0, 0)
        return try session.progress(Int(code), "asking for a terminal")
    }

    func resizeTerminal(_ size: TerminalSize) throws(SSHError) -> Progress {
        let code = unsafe libssh2_channel_request_pty_size_ex(
            pointer, size.columns, size.rows, 0, 0)
        return try session.progress(Int(code), "setting the terminal size")
    }

    func start(_ command: String) throws(SSHError) -> Progress {
        let code = unsafe libssh2_channel_process_startup(
            pointer, "exec", 4, command, UInt32(command.utf8.count))
        return try session.progress(Int(code), "starting the command")
    }

    /// Appends what has arrived on `stream`, up to 64 KiB.
    ///
    /// - Returns: how many bytes; `nil` means again.
    func read(_ stream: Stream, appendingTo bytes: inout [UInt8]) throws(SSHError) -> Int? {
        let count = unsafe withUnsafeTemporaryAllocation(byteCount: 1 << 16, alignment: 1) {
            buffer in
            let room = unsafe buffer.bindMemory(to: CChar.self)
            let count = unsafe libssh2_channel_read_ex(
                pointer, stream.rawValue, room.baseAddress, room.count)
            if count > 0 { unsafe bytes.append(contentsOf: buffer[0..<count]) }
            return count
        }
        return try session.progress(count, "reading") == .done ? count : nil
    }

    /// How many bytes have come and wait to be read.
    var unread: Int {
        var count: UInt = 0
        _ = unsafe libssh2_channel_window_read_ex(pointer, &count, nil)
        return Int(count)
    }

    /// - Returns: how many bytes were taken; `nil` means again, with the same slice.
    func write(_ bytes: ArraySlice<UInt8>) throws(SSHError) -> Int? {
        let count = unsafe bytes.withUnsafeBufferPointer { buffer in
            unsafe buffer.withMemoryRebound(to: CChar.self) { buffer in
                unsafe libssh2_channel_write_ex(pointer, 0, buffer.baseAddress, buffer.count)
            }
        }
        return try session.progress(count, "writing") == .done ? count : nil
    }

    func sendEnd() throws(SSHError) -> Progress {
        guard session.hasRoomForPacket() else { return .again }
        return try session.progress(
            Int(unsafe libssh2_channel_send_eof(pointer)), "ending the input")
    }

    /// The other side sends nothing more, and all it sent has been read.
    var hasEnded: Bool { unsafe libssh2_channel_eof(pointer) == 1 }

    /// Only once it `hasEnded`: waits for the other side to close, which follows the exit status.
    func waitClosed() throws(SSHError) -> Progress {
        try session.progress(
            Int(unsafe libssh2_channel_wait_closed(pointer)), "waiting for the channel to close")
    }

    func close() throws(SSHError) -> Progress {
        // It ends the input first, if that is still open.
        guard session.hasRoomForPacket() else { return .again }
        return try session.progress(Int(unsafe libssh2_channel_close(pointer)), "closing a channel")
    }

    /// Nothing else may be called after it is done.
    func free() throws(SSHError) -> Progress {
        try session.progress(Int(unsafe libssh2_channel_free(pointer)), "freeing a channel")
    }

    /// How the command ended. A killed one has exit status 0 in libssh2, so the signal goes first.
    var ending: CommandEnding {
        var name: UnsafeMutablePointer<CChar>?
        var length = 0
        let code = unsafe libssh2_channel_get_exit_signal(
            pointer, &name, &length, nil, nil, nil, nil)
        if code == 0, let text = unsafe name {
            defer { unsafe session.release(text) }
            return unsafe .signalled(String(cString: text))
        }
        return .exited(unsafe libssh2_channel_get_exit_status(pointer))
    }
}

/// How a remote command ended.
package enum CommandEnding: Equatable, Sendable {
    case exited(Int32)
    /// `TERM`, `KILL`, … without `SIG`.
    case signalled(String)
}
