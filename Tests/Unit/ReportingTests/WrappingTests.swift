import Testing

@testable import Core

@Suite("Lines for narrow terminals")
struct WrappingTests {
    @Test("a line that is too wide goes on below its last column, colours aside")
    func column() {
        let line = "haproxy     node-1, node-2: writes to postgres-1, reads from postgres-2"
        #expect(
            line.wrapped(to: 50) == """
                haproxy     node-1, node-2: writes to postgres-1,
                            reads from postgres-2
                """)
        let painted = "\u{1b}[1mhaproxy\u{1b}[0m" + line.dropFirst(7)
        #expect(painted.wrapped(to: 50).hasSuffix("\n            reads from postgres-2"))
        #expect(painted.wrapped(to: 80) == painted)
    }

    @Test("a last column without room begins further left, and a command stays in one piece")
    func narrow() {
        let line =
            "  ~ postgres-1                          image spilo-17:4.0-p2 to spilo-17:4.0-p3"
        #expect(line.wrapped(to: 50).split(separator: "\n")[1].hasPrefix("    "))
        #expect(line.wrapped(to: 50).split(separator: "\n").allSatisfy { $0.count <= 50 })
        let command = String(repeating: "word ", count: 12) + "matriarch plan cluster.yaml"
        #expect(command.wrapped(to: 40) == command)
        let advice =
            "it is not known: add it with `echo 'a ssh-ed25519 AAAA' >> known_hosts`, then go on"
        #expect(
            advice.wrapped(to: 40) == """
                it is not known: add it with
                  `echo 'a ssh-ed25519 AAAA' >> known_hosts`,
                  then go on
                """)
        #expect("".wrapped(to: 80) == "" && "a\n\nb\n".wrapped(to: 80) == "a\n\nb\n")
    }
}
