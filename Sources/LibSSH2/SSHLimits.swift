/// What one connection may cost, so that no server holds up the others. The integers are bytes.
/// docs/operate/security.md lists it for people.
///
/// How long a login or a command may take is said with each of them.
package struct SSHLimits: Sendable {
    /// What is read of it before the other connections have their turn.
    package var turn = 64 << 10
    /// What comes before the login is done: a greeting, keys, a notice.
    package var beforeLogin = 256 << 10
    /// What may come after the login while no channel takes any. Channels that nobody reads at the
    /// moment fill their windows, of 2 MiB each.
    package var unasked = 64 << 20
    /// What libssh2 may keep. Many small packets count for more than they hold.
    package var memory = 64 << 20
    /// What the login shell's start-up files may write before a command begins.
    package var beforeCommand = 1 << 20
    /// Output and errors of all commands that run at the same time.
    package var output = 64 << 20
    /// What may come through a tunnel in answer to one request.
    package var answer = 32 << 20
    /// How long to hear nothing before the other side is asked for a sign of life.
    package var silence = Duration.seconds(5)
    /// How long a tunnel that the server cannot connect may delay the channels that wait behind it.
    package var tunnelStall = Duration.seconds(1)
    /// The shortest timeout for a reconnection, however fast the previous login was.
    package var shortestReconnect = Duration.seconds(3)

    package init() {}
}
