@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("matriarch explain", .ownThreads)
struct ExplainTests {
    private let sample = ProblemCode(
        "disk-sample", "A disk is full", kinds: [.disk],
        cause: "The volume has no free space left. See docs/repair/runbook.md.",
        remedy: "First run `matriarch status` and then:\n  df -h /var/lib/docker /var/log /home")

    @Test("prose is wrapped, and commands are not")
    func text() {
        #expect(
            ProblemReference.text(of: sample, width: 28) == """
                disk-sample: A disk is full

                Cause
                  The volume has no free
                  space left. See
                  docs/repair/runbook.md.

                Remedy
                  First run
                  `matriarch status` and
                  then:
                    df -h /var/lib/docker /var/log /home

                Kind in alerts and metrics: disk

                """)
    }

    @Test("Markdown has links to pages, and commands as code blocks")
    func markdown() {
        #expect(
            ProblemReference.markdown(of: sample) == """
                ### disk-sample

                A disk is full. Kind: [`disk`](#kind-disk).

                **Cause.** The volume has no free space left. See [repair/runbook.md](repair/runbook.md).

                **Remedy.** First run `matriarch status` and then:

                    df -h /var/lib/docker /var/log /home

                """)
    }

    @Test("a code, a kind and the list of all codes need no manifest")
    func lookup() throws {
        let code = try Program.run("explain", "server-unreachable")
        #expect(code.status == 0)
        #expect(code.output == ProblemReference.text(of: .serverUnreachable, width: 79))
        #expect(try Program.run("explain", "unseen").output.contains("\n  server-unreachable  "))
        let all = try Program.run("explain").output
        for code in ProblemReference.codes + [.checkTestWrite, .checkTestWriteReplicated] {
            #expect(all.contains("\n  \(code.id)  "), "\(code)")
        }
    }

    @Test("JSON is an array of codes")
    func json() throws {
        let output = try Program.run("explain", "server-unreachable", "--format", "json").output
        let codes = try #require(try JSONText.value(of: output.utf8).array)
        #expect(codes.map { $0["code"]?.string } == ["server-unreachable"])
        #expect(codes.first?["remedy"]?.string == ProblemCode.serverUnreachable.remedy)
    }

    @Test("a misspelled code gets a suggestion")
    func misspelled() throws {
        let outcome = try Program.run("explain", "server-unreachble")
        #expect(outcome.status == 64)
        #expect(
            outcome.errors == """
                matriarch: there is no problem code server-unreachble; did you mean server-unreachable?
                Run 'matriarch explain --help' for usage.

                """)
    }

    @Test("the reference page has exactly one anchor for each code and each kind")
    func anchors() throws {
        let page = try Program.run("explain", "--format", "markdown").output
        let anchors = page.split(separator: "\n").filter { $0.hasPrefix("#") }.map { heading in
            heading.drop { $0 == "#" || $0 == " " }.lowercased().replacing(":", with: "")
                .replacing(" ", with: "-")
        }
        let kinds = Concern.Kind.allCases.map { "kind-\($0.rawValue)" }
        for anchor in ProblemReference.codes.map(\.id) + kinds {
            #expect(anchors.count { $0 == anchor } == 1, "\(anchor)")
        }
    }
}
