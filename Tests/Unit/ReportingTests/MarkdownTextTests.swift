@testable import Core
import Foundation
import TestProcesses
import Testing

/// GitHub and GitLab look for mentions, references and links in all text but code.
@Suite("Text in Markdown")
struct MarkdownTextTests {
    /// Each would notify somebody, link to something, or be markup.
    private static let alive = [
        "@octocat", "(@org/team),", "#123", "GH-123", "gh-7", "org/repo#1", "org/repo@abcdef1",
        "!12",
        "group/project!12", "%3", "%\"1.0\"", "&5", "~label", "~\"a", "$12", "^alert#1",
        "*iteration:1",
        "abcdef1", "0123456789abcdef0123456789abcdef01234567", "PROJ-12", "www.example.org",
        "https://example.org/x", "ftp://x.y", "mailto:a@b.example", "a@b.example", "smb://x/y",
        "[a](b)", "![a](b)", "<https://x.y>", "<b>x</b>", "<script>", "&amp;", "*a*", "_a_", "**",
        "`", "``",
        "a`b`", "a|b", "|", "\\", "\\@octocat", ":tada:", "~~a~~", "$`a`$", "{+a+}", "[[a]]",
        "[^1]", "/close",
        "1.", "-", "+", "#", "###", ">", "---", "===", "```", "<!--", "#1|@a`#2`",
        "`@a #1`", "`a  b` `c`", "`a | b | c`", "`a b", "x`@a b`@c", "`a `b",
    ]

    @Test("ordinary words are not changed, so that a plan reads well")
    func ordinary() {
        for text in [
            "postgres-2: switch over to postgres-1, then recreate (on hil-1)",
            "environment.TZ  (none) → UTC", "Ada said \"no\"; 95% of it isn't there!",
            "ports 5436, 8011", "",
            "takes 1.5 GiB, e.g. in env/postgres.env",
        ] {
            #expect(text.inMarkdown == text)
        }
        #expect("image a/b:4.0, now".inMarkdown == "image `a/b:4.0`, now")
    }

    @Test("whatever could be a mention, a reference, a link or markup is code", arguments: alive)
    func code(text: String) {
        for text in [text, "a \(text) b", "(\(text))", "\"\(text)\".", "\(text): x"] {
            let outside = text.inMarkdown.replacing(#/`[^`]+`/#, with: "")
                .replacing("&#96;", with: "").replacing("&#124;", with: "")
            #expect(
                outside.allSatisfy { $0.isLetter || $0.isNumber || " ()\"',.:;?!%".contains($0) },
                "\(text.inMarkdown)")
            #expect(!outside.contains(#/[!%:]\w|[a-z0-9]{3}/#), "\(text.inMarkdown)")
        }
    }

    /// Its words were code each by itself, so that nobody could copy the line.
    @Test("a command between backticks stays in one piece")
    func commands() {
        let line = "echo '[db.example]:22 ssh-ed25519 AAAA+/=' >> /root/.ssh/known_hosts"
        #expect("add it: `\(line)`.".inMarkdown == "add it: &#96;`\(line)`&#96;.")
    }

    private static let parser = "/usr/bin/cmark-gfm"

    @Test(
        "GitHub's own parser shows each text as it was, and finds nothing in it",
        .needs(parser))
    func parsed() throws {
        let texts =
            Self.alive + ["a \(Self.alive.joined(separator: " ")) b", Self.alive.joined()]
        let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).md")
        try Data(texts.map(Self.document).joined(separator: Self.border).utf8).write(to: path)
        defer { try? FileManager.default.removeItem(at: path) }
        let extensions = ["table", "autolink", "strikethrough"].flatMap { ["-e", $0] }
        let page = try Running([Self.parser, "--unsafe"] + extensions + [path.path]).end().output
        let parts = page.components(separatedBy: "<p>next</p>")
        #expect(parts.count == texts.count)
        for (text, html) in zip(texts, parts) {
            #expect(Self.tags(of: html).isSubset(of: Self.ours), "\(text): \(html)")
            // Copied from the page, it is what it was.
            let shown = Self.shown(html).components(separatedBy: text).count - 1
            #expect(shown == 7, "\(text): \(html)")
        }
    }

    private static let border = "\nnext\n\n"

    /// A text wherever a plan has some.
    private static func document(_ text: String) -> String {
        """
        ### \(text.inMarkdown)

        - **\(text.inMarkdown)**
        - \(text.inMarkdown)

        | a | b |
        |---|---|
        | \(text.inMarkdown) | \(text.inMarkdown)<br>c |

        <details><summary>\(text.asCodeInHTML)</summary>

        \(text.inMarkdown)

        </details>

        """
    }

    private static let ours: Set = [
        "h3", "ul", "li", "strong", "table", "thead", "tbody", "tr", "th", "td", "details",
        "summary",
        "code", "p", "br",
    ]

    private static func tags(of html: String) -> Set<String> {
        Set(html.matches(of: #/<\/?([a-z0-9]+)/#).map { String($0.1) })
    }

    private static func shown(_ html: String) -> String {
        html.replacing(#/<[^>]*>/#, with: "").replacing("&lt;", with: "<").replacing(
            "&gt;", with: ">"
        )
        .replacing("&quot;", with: "\"").replacing("&#39;", with: "'").replacing("&amp;", with: "&")
    }
}
