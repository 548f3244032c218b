/// A Python program from files under `Sources`, for a container of the PostgreSQL image. It travels as the first line
/// of standard input, so nothing is written to the container, and its request appears in no process list.
struct PythonProgram {
    private let modules: [JSONValue]

    /// - Parameter modules: in the order in which they import each other. The last one is the program.
    init(_ modules: KeyValuePairs<String, [UInt8]>) {
        self.modules = modules.map { .strings([$0, String(decoding: $1, as: UTF8.self)]) }
    }

    /// The command inside the container. Input that was cut short is no valid JSON, so nothing of it runs.
    static let command =
        "python3 -I -B -c "
        + ShellWord.quoted(
            """
            import json, sys, types
            given = json.loads(sys.stdin.buffer.readline())
            for name, source in given['modules']:
                module = sys.modules[name] = types.ModuleType(name)
                exec(compile(source, name, 'exec'), vars(module))
            if given['request']:
                module.main(given['request'])
            """)

    /// - Parameter request: the argument for the program's function `main`, unless the program runs on import.
    func input(request: JSONValue = .null) -> String {
        JSONValue.object(["modules": .array(modules), "request": request]).canonicalText + "\n"
    }
}
