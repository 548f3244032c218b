@testable import Core
import Foundation
import TestCluster

/// One of two sites, with one server and one member. Its Patroni acts at once, and its WAL is a list of rows.
struct SimulatedSite {
    let name: ClusterName
    /// `nil`: the data directory is empty.
    var rows: [Int]? = []
    var dataAside: [[Int]] = []
    var hasContainer = true
    var isContainerRunning = true
    /// Only while Patroni is paused does PostgreSQL stay down in a running container.
    var isPostgresStopped = false
    var hasPower = true
    /// Whether Matriarch reaches it. Clients and the other site may still do so.
    var hasSSH = true
    var hasFenceNote = false

    // Patroni's dynamic configuration.
    var isStandby: Bool
    var isPaused = false
    var record = SiteRecord(in: nil)

    var member: MemberName { name == "east" ? "postgres-1" : "west-1" }
    var isReachable: Bool { hasPower && hasSSH }
    var isUp: Bool { hasPower && hasContainer && isContainerRunning }
    var serves: Bool { isUp && !isPostgresStopped && rows != nil }
    var isWritable: Bool { serves && !isStandby }

    mutating func resume() { (isPaused, isPostgresStopped) = (false, false) }

    private var configuration: JSONValue {
        .object([
            Sites.standbyKey: isStandby ? .object(["port": .int(5433)]) : .null,
            "pause": .bool(isPaused),
            SiteRecord.key: .object([
                "promoted_at": .int(record.promotedAt), "switching": .bool(record.isSwitching),
                "final_position": record.finalPosition.map { .int($0) } ?? .null,
            ]),
        ])
    }

    /// What site_state.sh prints, after the real parser.
    func reading(isStreaming: Bool) throws -> Reading<JSONValue> {
        guard isReachable else { return .unreachable("the connection timed out") }
        var lines = hasContainer ? ["member c0ffee \(isUp ? "running" : "exited") \(member)"] : []
        if hasContainer, rows != nil {
            lines += ["saved \(configuration.canonicalText)", "system 7"]
        }
        if isUp { lines.append("config \(configuration.canonicalText)") }
        if serves {
            let status = JSONValue.object([
                "role": .string(isStandby ? "standby_leader" : "primary"),
                "server_version": .int(170_011),
                "replication_state": isStreaming ? .string("streaming") : .null,
            ])
            lines += ["patroni \(status.canonicalText)", "recovery [\(isStandby), 100, 101]"]
        }
        let members = SiteMember.all(in: Array(lines.joined(separator: "\n").utf8))
        return .known(try JSONText.value(of: JSONEncoder().encode(members)))
    }

    /// Changes the observation of a healthy cluster into that of this site.
    func show(in observed: inout Observed, of desired: Desired) {
        let node = desired.nodes[0].name
        observed.nodes[node] = observed.nodes[node]?.map { server in
            var server = server
            for index in server.containers.indices
            where server.containers[index].service == member.service {
                server.containers[index].state = isUp ? .running : .exited
            }
            if !hasContainer { server.containers.removeAll { $0.service == member.service } }
            if hasFenceNote {
                server.files[FenceMember.note.path] = ObservedFile("true\n", mode: 0o644)
            }
            return server
        }
        observed.members[member] = observed.members[member]?.map { answer in
            var answer = answer
            (answer.role, answer.isPaused) = (isStandby ? .standbyLeader : .leader, isPaused)
            if !serves { (answer.role, answer.state) = (.undetermined, .stopped) }
            return answer
        }
        observed.configuration = .known(desired.postgres.configuration.merged(with: configuration))
        guard !isUp else { return }
        observed.members = hasContainer ? [member: .unreachable("connection refused")] : [:]
        (observed.views, observed.configuration) = ([:], nil)
    }
}
