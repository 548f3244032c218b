@testable import LibYAML
import Testing

@Suite("Text that is no YAML")
struct AdviceTests {
    @Test(
        "what it mostly comes from must be said",
        arguments: [
            ("a: 1\nb:2\nc: 3\n", "line 2 needs a space after its colon"),
            ("a: b: c\n", "a value that contains a colon followed by a space needs quotes"),
            ("a: 1\n  b: 2\n", "check the indentation of this line"),
            ("a: 1\n<<<<<<< HEAD\nb: 2\n=======\n", "resolve the merge conflict here"),
            ("a: 1\nb:2\n  c: 3\n", "line 2 needs a space after its colon"),
            ("a: 1\nb: \"x\n", "the quote that starts here is not closed"),
            ("a: {{ n }}\n", "render the template first; a value that begins with { needs quotes"),
            ("a: \"x\nb: 1\nc: \"d\"\n", "check that the quote that starts here is closed"),
            ("a: [1, 2\nb: 3\n", "check that all earlier brackets and quotes are closed"),
            ("a:\n\t- 1\n", "indent with spaces, not tabs"),
            ("```yaml\na: 1\n```\n", "remove the Markdown code fence in line 1"),
            ("a: 1\n```\n", "remove the Markdown code fence in line 2"),
            (
                "a: 1\nb:\u{a0}2\nc: 3\n",
                "replace the no-break space (U+00A0) in line 2 with an ordinary space"
            ),
            (
                "a:\u{a0}1\nb: 2\n",
                "replace the no-break space (U+00A0) in line 1 with an ordinary space"
            ),
        ])
    func advice(text: String, hint: String) {
        #expect(YAMLStream.parse(Array(text.utf8)).problems.map(\.hint) == [hint])
    }

    @Test(
        "an open quote must be found by libyaml's lines and characters",
        arguments: [
            ("a: 1\rb: \"x\rc: 1\rd: \"e\"\n", 2, 4),
            ("a: 1\r\nb: \"x\r\nc: 1\r\nd: \"e\"\r\n", 2, 4),
            ("a: 1\u{2028}b: \"x\u{85}c: 1\nd: \"e\"\n", 2, 4),
            ("e\u{301}: \"x\nc: 1\nd: \"e\"\n", 1, 5),
            ("\u{feff}b: \"x\nc: 1\nd: \"e\"\n", 1, 4),
        ])
    func place(text: String, line: Int, column: Int) {
        let problem = YAMLStream.parse(Array(text.utf8)).problems.first
        #expect(problem?.hint == "check that the quote that starts here is closed")
        #expect(problem?.mark == YAMLMark(line: line, column: column))
    }
}
