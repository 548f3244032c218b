/// The vertices that can be reached from `starts`, including `starts`. The graph may have cycles.
func reachable<Vertex: Hashable>(from starts: [Vertex], edges: (Vertex) -> [Vertex]) -> Set<Vertex>
{
    var (unvisited, visited) = (starts, Set<Vertex>())
    while let next = unvisited.popLast() {
        if visited.insert(next).inserted { unvisited += edges(next) }
    }
    return visited
}
