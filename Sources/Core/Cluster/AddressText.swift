extension String {
    /// Whether docker can bind a port to it: an address in digits, not a host name.
    package var isAddressLiteral: Bool { NetworkAddress(self) != .name }

    /// The eight numbers of an IPv6 address; `nil`: it is none.
    var numbersOfIPv6: [UInt16]? {
        guard utf8.contains(UInt8(ascii: ":")) else { return nil }
        let halves = split(separator: "::", omittingEmptySubsequences: false).map {
            $0.split(separator: ":").flatMap(Self.numbers)
        }
        guard let first = halves.first else { return nil }
        let last = halves.dropFirst().first ?? []
        let zeros = 8 - first.count - last.count
        guard halves.count == 2 ? zeros > 0 : zeros == 0 else { return nil }
        return first + Array(repeating: 0, count: zeros) + last
    }

    /// `fd00`, or `10.0.0.1` at the end of an address.
    private static func numbers(_ part: Substring) -> [UInt16] {
        let bytes = part.split(separator: ".").compactMap { UInt8($0) }.map(UInt16.init)
        guard part.contains("."), bytes.count == 4 else {
            return UInt16(part, radix: 16).map { [$0] } ?? []
        }
        return [bytes[0] << 8 | bytes[1], bytes[2] << 8 | bytes[3]]
    }
}
