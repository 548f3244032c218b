/// Takes secrets out of texts that come from elsewhere: what a server's programs say may repeat what
/// they were given (S10).
///
/// It knows the values that it was made with, however a text escapes them, and finds other passwords
/// by their place: in an address, beside a telling name, in SQL.
package struct Redactor: Sendable {
    /// In bytes. A shorter value would be found in ordinary words.
    package static let shortest = 6
    /// In bytes, of what a cut left of one.
    private static let shortestPart = 4
    /// What stands for what was cut.
    private static let mark = Array("…".utf8)

    private let forms: [[UInt8]]
    /// The forms by their first four bytes, which is the least that a text has of one.
    private let formsByStart: [UInt32: [[UInt8]]]
    /// Each four bytes that one has in it: what a cut left begins with some.
    private let pieces: Pieces

    package init(_ secrets: Secrets) {
        let values = secrets.values.values.map { $0.reveal() }
        let parts = values.flatMap(SecretParts.of)
        forms = Set((values + parts).flatMap(Self.forms)).filter { $0.count >= Self.shortest }
        formsByStart = Dictionary(grouping: forms) { $0.piece(at: 0) }
        pieces = Pieces(of: forms)
    }

    /// As it is, in a web form, in base64, and of several lines each long one. Other ways to write it
    /// are undone in the text.
    private static func forms(of value: String) -> [[UInt8]] {
        guard value.utf8.count >= shortest else { return [] }
        var forms = [Array(value.utf8)] + base64(value)
        if value.contains(" ") { forms.append(Array(value.replacing(" ", with: "+").utf8)) }
        // In a URL, the rest of a password with an @ is taken for the host. A whole URL has a real host there.
        if let sign = value.utf8.firstIndex(of: UInt8(ascii: "@")), !value.holds("://") {
            forms.append(Array(value.utf8[sign...].dropFirst()))
        }
        let lines = value.split(whereSeparator: \.isNewline)
        if lines.count > 1 { forms += lines.filter { $0.utf8.count >= 12 }.map { Array($0.utf8) } }
        return forms
    }

    /// Also within a longer text, as in `Authorization: Basic`: that has one of three forms, and the
    /// signs at its ends depend on what is beside it.
    private static func base64(_ value: String) -> [[UInt8]] {
        (0..<3).flatMap { shift -> [[UInt8]] in
            let before = [UInt8](repeating: 0, count: shift)
            let text = Array(Base64.encode(before + Array(value.utf8), padded: false).utf8)
                .dropFirst([0, 2, 3][shift])
            let isWhole = (shift + value.utf8.count).isMultiple(of: 3)
            return (isWhole ? [text] : [text, text.dropLast()]).flatMap { form in
                [Array(form), form.map { $0 == 0x2b ? 0x2d : $0 == 0x2f ? 0x5f : $0 }]
            }
        }
    }

    /// Whether the text has one of the values that the redactor was made with.
    func containsValue(_ text: String) -> Bool {
        !forms.isEmpty
            && Unescaped.readings(of: Array(text.utf8)).contains { !places(in: $0).isEmpty }
    }

    /// The text with `(sensitive)` for each secret, and for what a cut left of one: its beginning
    /// before a "…", its end after one.
    package func redact(_ text: String) -> String {
        let bytes = Array(text.utf8)
        guard bytes.count >= Self.shortestPart else { return text }
        var found = PasswordPlaces.find(in: bytes)
        if !forms.isEmpty {
            for reading in Unescaped.readings(of: bytes) { found += places(in: reading) }
        }
        guard !found.isEmpty else { return text }
        var (out, copied) = ([UInt8](), 0)
        for place in found.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if place.lowerBound > copied || out.isEmpty {
                out += bytes[copied..<place.lowerBound]
                out += Secret.placeholder.utf8
            }
            copied = max(copied, place.upperBound)
        }
        return String(decoding: out + bytes[copied...], as: UTF8.self)
    }

    private func places(in text: Unescaped) -> [Range<Int>] {
        var (found, position) = ([Range<Int>](), 0)
        while position < text.bytes.count {
            let length = secretLength(at: position, of: text.bytes)
            if length > 0 { found.append(text.origin(of: position..<position + length)) }
            position += max(length, 1)
        }
        return found
    }

    /// Of the longest secret, or part of one beside a cut, that begins there; 0 where none does.
    private func secretLength(at position: Int, of bytes: [UInt8]) -> Int {
        guard position + Self.shortestPart <= bytes.count else { return 0 }
        var longest = 0
        let start = bytes.piece(at: position)
        if pieces.mayHave(start) {
            for form in formsByStart[start] ?? [] where form.count > longest {
                let length = Self.common(form, from: 0, bytes, from: position)
                let isCut =
                    length >= Self.shortestPart
                    && bytes[(position + length)...].starts(with: Self.mark)
                if length == form.count || isCut { longest = max(longest, length) }
            }
        }
        guard bytes[position] != Self.mark[0], position >= Self.mark.count,
            bytes[position - 1] == Self.mark[2], bytes[position - 2] == Self.mark[1],
            bytes[position - 3] == Self.mark[0]
        else { return longest }
        return max(longest, endLength(at: position, of: bytes))
    }

    /// Of the longest end of a secret after a cut, which may have left a part of an escape, too.
    private func endLength(at position: Int, of bytes: [UInt8]) -> Int {
        var longest = 0
        for skipped in 0...5 {
            let start = position + skipped
            guard start + Self.shortestPart <= bytes.count,
                bytes[position..<start].allSatisfy(\.isOfName)
            else { break }
            guard pieces.mayHave(bytes.piece(at: start)) else { continue }
            for form in forms {
                for first in form.indices.dropLast(Self.shortestPart - 1)
                where form[first] == bytes[start] && skipped + form.count - first > longest {
                    let length = Self.common(form, from: first, bytes, from: start)
                    if length == form.count - first { longest = max(longest, skipped + length) }
                }
            }
        }
        return longest
    }

    private static func common(
        _ form: [UInt8], from first: Int, _ bytes: [UInt8], from start: Int
    ) -> Int {
        let most = min(form.count - first, bytes.count - start)
        var length = 0
        while length < most, form[first + length] == bytes[start + length] { length += 1 }
        return length
    }
}

/// A bit for each, which others may share. A set took most of a plan's time where there were many secrets.
private struct Pieces {
    private var words: [UInt64]

    init(of forms: [[UInt8]]) {
        words = Array(repeating: 0, count: 1 + forms.reduce(0) { $0 + $1.count } / 2)
        for form in forms {
            var piece: UInt32 = 0
            for (index, byte) in form.enumerated() {
                piece = piece << 8 | UInt32(byte)
                guard index >= 3 else { continue }
                let bit = bit(of: piece)
                words[bit >> 6] |= 1 << UInt64(bit & 63)
            }
        }
    }

    func mayHave(_ piece: UInt32) -> Bool {
        let bit = bit(of: piece)
        return words[bit >> 6] >> UInt64(bit & 63) & 1 == 1
    }

    private func bit(of piece: UInt32) -> Int {
        Int(
            (UInt64(piece) &* 0x9E37_79B9_7F4A_7C15).multipliedFullWidth(
                by: UInt64(words.count * 64)
            ).high)
    }
}

extension [UInt8] {
    fileprivate func piece(at index: Int) -> UInt32 {
        UInt32(self[index]) << 24 | UInt32(self[index + 1]) << 16 | UInt32(self[index + 2]) << 8
            | UInt32(self[index + 3])
    }
}
