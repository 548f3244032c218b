import Glibc

/// What a program has for a terminal: its kind, as `TERM` names it, and its size.
package struct Terminal: Sendable {
    package var kind: String
    package var size: TerminalSize
    package init(kind: String, size: TerminalSize) {
        self.kind = kind
        self.size = size
    }
}

/// In characters.
package struct TerminalSize: Equatable, Sendable {
    package var columns: Int32
    package var rows: Int32
    package init(columns: Int32, rows: Int32) {
        self.columns = columns
        self.rows = rows
    }
}

/// Descriptors of ours that a program on a server is joined to.
package struct Streams: Sendable {
    /// `nil`: the program has no input.
    package var input: Int32?
    /// `nil`, also for `errors`: the answer has the last 16 KiB.
    package var output: Int32?
    /// With a terminal, errors are a part of the output.
    package var errors: Int32?
    /// Gets the size of the output so far, at most every five seconds.
    package var progress: (@Sendable (Int64) -> Void)?
    package init(input: Int32? = 0, output: Int32? = 1, errors: Int32? = 2) {
        self.input = input
        self.output = output
        self.errors = errors
    }
}

extension SSHConnection {
    /// Runs a program on the server, joined to descriptors of ours until it ends. Bytes go as they are,
    /// and only as fast as the slower side takes them.
    ///
    /// - Parameters:
    ///   - limit: for its start.
    ///   - mark: as for `execute`.
    /// - Returns: its ending, and no output unless it has not begun.
    /// - Throws: `.system` also when a descriptor of ours failed, so that not all went through.
    package func converse(
        _ command: String, terminal: Terminal?, _ streams: Streams, limit: Duration, mark: String?
    ) async throws(ExecutionFailure) -> CommandAnswer {
        let main: Descriptor.Pair
        let errors: Descriptor.Pair
        do throws(SSHError) {
            main = try Descriptor.Pair()
            errors = try Descriptor.Pair()
        } catch {
            throw ExecutionFailure(mayHaveStarted: false, error: error)
        }
        // An input that fails before there is a channel would find none to close.
        let (opening, channel) = AsyncStream<Void>.makeStream()
        async let input: Void = feed(main, from: streams.input, after: opening)
        let begin = OwnBeginning(after: mark, within: limits.beforeCommand)
        async let output = deliver(
            main.near, to: streams.output, from: begin, for: main.far, progress: streams.progress)
        async let complaints = deliver(errors.near, to: streams.errors, from: begin, for: main.far)
        let result: Result<CommandAnswer, ExecutionFailure>
        do throws(ExecutionFailure) {
            let answer = try await run { id, continuation in
                channel.finish()
                return Pump(
                    id: id,
                    .program(command, main.far, errors: errors.far, terminal: terminal),
                    limit: limit, report: { continuation.resume(returning: $0) })
            }
            result = .success(answer)
        } catch {
            result = .failure(error)
        }
        // What has arrived can still be read at the near ends.
        main.far.hangUp()
        errors.far.hangUp()
        channel.finish()
        let (written, told) = (await output, await complaints)
        await input
        var answer = try result.get()
        if let failure = written.failure ?? told.failure {
            throw ExecutionFailure(mayHaveStarted: true, error: failure)
        }
        answer.hasBegun = written.hasBegun
        (answer.output, answer.errors) = (written.early, told.early)
        return answer
    }

    /// The terminals here have another size by now.
    package func resize(_ size: TerminalSize) {
        for pump in pumps + waiting where pump.hasTerminal { pump.newSize = size }
        turn()
    }

    private func feed(
        _ pair: Descriptor.Pair, from input: Int32?, after opening: AsyncStream<Void>
    ) async {
        for await _ in opening {}
        let failure = await BlockingWork.shared.run { pair.near.send(allOf: input) }
        if let failure { end(pair.far, failure) }
    }

    private func deliver(
        _ near: Descriptor, to output: Int32?, from begin: OwnBeginning, for program: Descriptor,
        progress: (@Sendable (Int64) -> Void)? = nil
    ) async -> Delivery {
        let delivery = await BlockingWork.shared.run {
            Delivery(of: near, to: output, from: begin, progress: progress)
        }
        if let failure = delivery.failure { end(program, failure) }
        return delivery
    }

    /// The program's channel is closed: a part of its data would look like all of it.
    private func end(_ program: Descriptor, _ failure: SSHError) {
        abandon(failure) { $0.local === program }
        turn()
    }
}

/// What became of a program's output.
private struct Delivery: Sendable {
    /// What came instead of the mark, or the end of an output that has no descriptor.
    private(set) var early: [UInt8] = []
    private(set) var hasBegun: Bool
    private(set) var failure: SSHError?

    /// Writes all that is the program's own, until the other end hangs up.
    init(
        of near: Descriptor, to output: Int32?, from begin: OwnBeginning,
        progress: ((Int64) -> Void)?
    ) {
        var (total, reported): (Int64, _) = (0, ContinuousClock.now)
        var begin = begin
        hasBegun = begin.index != nil
        var bytes: [UInt8] = []
        while failure == nil {
            switch near.read(appendingTo: &bytes, atMost: 1 << 16) {
            case .moved: break
            case .wouldBlock:
                wait(for: POLLIN, on: near.number)
                continue
            case .ended, .failed: return
            }
            if !hasBegun {
                early += bytes
                bytes = []
                begin.search(early)
                if let index = begin.index {
                    hasBegun = true
                    bytes = Array(early[index...])
                    early = []
                } else if begin.isOverdue {
                    failure = .tooMuchOutput(limit: begin.limit)
                }
            }
            if let output {
                write(bytes, to: output)
            } else if hasBegun {
                early = Array((early + bytes).suffix(16 << 10))
            }
            total += Int64(bytes.count)
            if let progress, reported.duration(to: .now) > .seconds(5) {
                reported = .now
                progress(total)
            }
            bytes.removeAll(keepingCapacity: true)
        }
    }

    private mutating func write(_ bytes: [UInt8], to output: Int32) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = unsafe rest.withUnsafeBytes {
                unsafe Glibc.write(output, $0.baseAddress, $0.count)
            }
            if count >= 0 {
                rest = rest.dropFirst(count)
            } else if errno == EAGAIN {
                wait(for: POLLOUT, on: output)
            } else if errno != EINTR {
                failure = .fromErrno("writing the command's output")
                return
            }
        }
    }
}

extension Descriptor {
    /// Sends what can be read from `input`, and its end, for as long as the other end is there.
    ///
    /// - Returns: why `input` could not be read to its end.
    fileprivate func send(allOf input: Int32?) -> SSHError? {
        var bytes = [UInt8](repeating: 0, count: 1 << 16)
        while let input {
            var ready = [
                pollfd(fd: input, events: Int16(POLLIN), revents: 0),
                pollfd(fd: number, events: 0, revents: 0),
            ]
            _ = unsafe poll(&ready, 2, -1)
            // The program has ended.
            if ready[1].revents != 0 { return nil }
            let count = unsafe bytes.withUnsafeMutableBytes {
                unsafe Glibc.read(input, $0.baseAddress, $0.count)
            }
            if count < 0, errno == EINTR || errno == EAGAIN { continue }
            if count < 0 { return .fromErrno("reading the command's input") }
            if count == 0 { break }
            var rest = bytes[..<count]
            while !rest.isEmpty {
                switch send(rest) {
                case .moved(let sent): rest = rest.dropFirst(sent)
                case .wouldBlock: wait(for: POLLOUT, on: number)
                case .ended, .failed: return nil
                }
            }
        }
        endWriting()
        return nil
    }
}

private func wait(for events: Int32, on descriptor: Int32) {
    var ready = pollfd(fd: descriptor, events: Int16(events), revents: 0)
    _ = unsafe poll(&ready, 1, -1)
}
