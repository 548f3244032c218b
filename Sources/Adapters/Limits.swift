/// How long whoever answers us may take. docs/operate/security.md lists it for people.
enum Limits {
    /// The connection, the keys and each credential may take as long as the node's `connectTimeout`.
    /// A whole login, with the look for its address and all tries, may take so many times as long.
    static let timeoutsOfLogin = 3
    /// For a tunnel to a port, once the login is done. A request has a limit of its own.
    static let tunnel = Duration.seconds(10)
    /// The most that a distant server adds to the limit of a request that only reads.
    static let distance = Duration.seconds(6)
    /// For the agent to list its keys, and to sign: a person may have to confirm that.
    static let agentKeys = Duration.seconds(5)
    static let signature = Duration.seconds(60)
}
