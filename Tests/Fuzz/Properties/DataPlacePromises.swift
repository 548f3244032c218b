import Core

/// The properties of a container's list of data directories.
enum DataPlacePromises {
    static func check(_ bytes: [UInt8]) throws {
        guard let places = try? DataPlace.list(in: bytes) else { return }
        try promise(places.allSatisfy { $0.path.hasPrefix("/") }, "a relative path")
        try promise(
            !places.contains { $0.description.utf8.contains { $0 < 32 } }, "a control character")
    }
}
