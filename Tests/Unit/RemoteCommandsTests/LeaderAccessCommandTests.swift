@testable import Core
import Foundation
import TestProcesses
import Testing

@Suite("A member tries to copy the leader, from inside its container", .ownThreads)
struct LeaderAccessCommandTests {
    /// A container whose `psql` gets so many connections.
    private func ask(_ connections: Int) throws -> (access: LeaderAccess, calls: [String]) {
        let scratch = try Scratch()
        try scratch.write(
            """
            postgresql:
              authentication:
                replication: {username: standby, password: "it's s3cret", sslmode: require}
            """, to: "postgres.yml")
        try scratch.program(
            "docker", "shift 4; PGHOME='\(scratch.path)'; export PGHOME; exec \"$@\"")
        try scratch.program(
            "psql",
            """
            [ "$PGPASSWORD" = "it's s3cret" ] || exit 9
            if [ "$(grep -c '^-XqAtw' '\(scratch.path)/calls')" -gt \(connections) ]; then
                echo "psql: error: connection to server at \\"10.0.0.11\\", port 5432 failed: FATAL:  no more" >&2
                exit 2
            fi
            read -r question
            [ "$question" = "IDENTIFY_SYSTEM;" ] && echo "7721774994981838885|1|0/3000060|"
            cat
            """)
        let leader = ViewMember(
            name: "postgres-1", role: .leader, state: .running, host: "10.0.0.11", port: 5432)
        let question = try #require(
            LeaderAccess.question(
                of: "postgres-3", in: "4f1c", on: "node-3", ClusterView(members: [leader])))
        let shell = try #require(Shell.all.first)
        let answer = try shell.run(try question.script.get(), path: scratch.path)
        #expect(answer.status == 0)
        return (
            try LeaderAccess(Array(answer.output.utf8), from: "postgres-1"), try scratch.calls()
        )
    }

    @Test("two connections stand side by side, with the login of Patroni's own settings")
    func connected() throws {
        let (access, calls) = try ask(2)
        #expect(access == LeaderAccess(leader: "postgres-1", connections: 2))
        #expect(
            calls.last
                == "-XqAtw -d host='10.0.0.11' port='5432' user='standby' replication='true'"
                + " connect_timeout='6' sslmode='require'")
        #expect(!calls.joined().contains("s3cret"))
    }

    @Test("what the leader refuses is told in its words")
    func refused() throws {
        #expect(
            try ask(1).access
                == LeaderAccess(
                    leader: "postgres-1", connections: 1, complaint: "FATAL: no more"))
    }
}
