/// The first cycle that can be reached from `starts`, with its first element repeated at the end.
///
/// The search keeps its own stack, because a chain can be as long as the manifest.
func firstCycle<Vertex: Hashable>(from starts: [Vertex], edges: (Vertex) -> [Vertex]) -> [Vertex]? {
    var path: [Vertex] = []
    var unvisited = [starts[...]]
    var isOnPath: [Vertex: Bool] = [:]
    while !unvisited.isEmpty {
        guard let next = unvisited[unvisited.count - 1].popFirst() else {
            unvisited.removeLast()
            if let finished = path.popLast() { isOnPath[finished] = false }
            continue
        }
        if isOnPath[next] == true { return Array(path.drop { $0 != next }) + [next] }
        guard isOnPath[next] == nil else { continue }
        isOnPath[next] = true
        path.append(next)
        unvisited.append(edges(next)[...])
    }
    return nil
}

/// A cycle for a message, such as `a → b → a`. The middle of a long cycle is left out.
func describe(cycle names: [String]) -> String {
    let shown =
        names.count > 10
        ? names.prefix(4) + ["(\(names.count - 6) more)"] + names.suffix(2) : names[...]
    return shown.joined(separator: " → ")
}
