/// By bytes, as settings and commands are compared. The standard library searches by characters, which
/// takes a hundred times as long.
extension String {
    package func holds(_ word: String) -> Bool {
        utf8Span.span.place(of: word.utf8Span.span, from: 0) != nil
    }

    /// At every place of the word.
    func with(_ other: String, inPlaceOf word: String) -> String {
        let (text, sought) = (utf8Span.span, word.utf8Span.span)
        guard !sought.isEmpty, var place = text.place(of: sought, from: 0) else { return self }
        let bytes = Array(utf8)
        var kept: [UInt8] = []
        var end = 0
        while true {
            kept += bytes[end..<place]
            kept += other.utf8
            end = place + sought.count
            guard let next = text.place(of: sought, from: end) else { break }
            place = next
        }
        return String(decoding: kept + bytes[end...], as: UTF8.self)
    }
}

extension Span<UInt8> {
    fileprivate func place(of word: Span<UInt8>, from start: Int) -> Int? {
        guard !word.isEmpty else { return start }
        let (first, last) = (word[0], count - word.count)
        var place = start
        while place <= last {
            if self[place] == first {
                var length = 1
                while length < word.count, self[place + length] == word[length] { length += 1 }
                if length == word.count { return place }
            }
            place += 1
        }
        return nil
    }
}
