/// A shell program from a file under `Sources`. Its parameters are shell variables, which its header lists.
struct ServerProgram {
    private let code: String

    /// Leaves out lines that are comments, because a command has to fit into one SSH packet.
    init(_ source: [UInt8]) {
        let lines = source.split(separator: UInt8(ascii: "\n")).filter {
            !$0.drop { $0 == UInt8(ascii: " ") }.starts(with: "# ".utf8)
        }
        code = lines.map { String(decoding: $0, as: UTF8.self) + "\n" }.joined()
    }

    /// The program, preceded by one quoted assignment for each parameter. Secrets belong on standard input instead.
    func text(with parameters: KeyValuePairs<String, any CustomStringConvertible>) -> String {
        Self.assignments(parameters) + code
    }

    static func assignments(_ parameters: KeyValuePairs<String, any CustomStringConvertible>)
        -> String
    {
        parameters.map { name, value in
            guard let word = try? ShellWord.quote(value.description) else {
                return "echo 'the parameter \(name) contains a NUL byte' >&2; exit 64\n"
            }
            return "\(name)=\(word)\n"
        }.joined()
    }
}

extension String {
    /// A shell script without its comments and indentation, for the probe, which has to fit into one SSH packet.
    var minified: String {
        utf8.split(separator: UInt8(ascii: "\n")).map { $0.drop { $0 == UInt8(ascii: " ") } }
            .filter { !$0.starts(with: "# ".utf8) }.map {
                String(decoding: $0, as: UTF8.self) + "\n"
            }.joined()
    }
}
