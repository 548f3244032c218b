import CShims
import Glibc
import Core

/// Standard output and errors. A reader that went away ends no apply: what it would have read is
/// dropped.
enum Console {
    /// Who reads standard output also sees standard error, where the manifest's warnings are.
    static var isForOneReader: Bool {
        var (output, errors) = (stat(), stat())
        return unsafe fstat(1, &output) == 0 && fstat(2, &errors) == 0
            && (output.st_dev, output.st_ino) == (errors.st_dev, errors.st_ino)
    }

    enum Stream: Int32 {
        case output = 1
        case errors = 2
    }

    static func write(_ text: String, to stream: Stream = .output) {
        write(Array(text.utf8), to: stream)
    }

    static func write(_ bytes: [UInt8], to stream: Stream = .output) {
        LocalFile.write(bytes, to: stream.rawValue)
    }

    /// What a person reads, as wide as the terminal.
    static func show(_ text: String, on stream: Stream = .output) {
        let columns = isTerminal(stream) ? Int(matriarch_terminal_columns(stream.rawValue)) : 0
        write(text.wrapped(to: columns), to: stream)
    }

    /// One line each, whatever is in it.
    static func complain(_ lines: [String]) {
        write(lines.map { "matriarch: \($0.safeForTerminal)\n" }.joined(), to: .errors)
    }

    /// Prints the warnings that this command has not printed yet.
    static func warn(_ warnings: [String]) {
        complain(ShownOnce.inThisCommand.new(warnings.map { "warning: \($0)" }))
    }

    static func isTerminal(_ stream: Stream) -> Bool { isatty(stream.rawValue) == 1 }

    /// A person can be asked: questions go to the errors' stream, answers come from standard input.
    static var canAsk: Bool { isatty(0) == 1 && isTerminal(.errors) }

    /// Its cursor can be moved, also where it shows no colour.
    static var canRedraw: Bool { isTerminal(.errors) && variable("TERM") != "dumb" }

    static var columns: Int { columns(of: .errors) }

    /// The width of a stream's terminal, or 80 if the stream is not a terminal.
    static func columns(of stream: Stream) -> Int {
        let columns = Int(matriarch_terminal_columns(stream.rawValue))
        return columns > 0 ? columns : 80
    }

    static func variable(_ name: String) -> String? {
        guard let value = unsafe getenv(name) else { return nil }
        return unsafe String(cString: value)
    }

    static func answer(to question: String) -> String? {
        write(question, to: .errors)
        return readLine()
    }

    /// - Parameters:
    ///   - word: what has to be typed.
    ///   - advice: how to agree where nobody can be asked.
    ///   - refusal: what is so where something else was typed.
    static func confirm(
        _ question: String, by word: String = "yes", advice: String, orElse refusal: String
    ) throws(Failure) {
        guard canAsk else {
            throw Failure(
                "refused: there is no terminal to ask for confirmation. \(advice)", ending: .refused
            )
        }
        guard answer(to: question) == word else { throw Failure(refusal, ending: .refused) }
    }
}
