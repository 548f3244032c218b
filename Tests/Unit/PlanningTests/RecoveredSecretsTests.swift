import Testing

@testable import Core

@Suite("Secrets that are read back from the servers") struct RecoveredSecretsTests {
    private func cluster() throws -> RunningCluster {
        let manifest = try Scenario.parts(of: ImpactTable.text(of: "cluster.yaml"))[0]
        return try #require(RunningCluster(.object(manifest)))
    }

    @Test("every recovered value is right, and only the CA's secret and roles' passwords are lost")
    func values() throws {
        let cluster = try cluster()
        let desired = cluster.desired
        let found = try RecoveredSecrets(desired, in: try cluster.observed(for: desired))
        #expect(found.secrets.values.allSatisfy { cluster.secrets[$0.key] == $0.value })
        let lost = Set(desired.neededSecrets.keys).subtracting(found.secrets.values.keys)
        #expect(lost == desired.postgres.catalog.secretNames.union([TLS.secret]))
        #expect(found.loss(of: TLS.secret).hasPrefix("the secret authority is gone for good"))
    }

    @Test("one server does not decide a value, and an unreachable one does not make a secret lost")
    func doubt() throws {
        let cluster = try cluster()
        let (desired, name) = (cluster.desired, cluster.desired.postgres.superuserSecret)
        var observed = try cluster.observed(for: desired)
        let node = desired.nodes[0].name
        observed.nodes[node] = observed.nodes[node]?.map { server in
            var server = server
            for index in server.containers.indices {
                server.containers[index].environment[Spilo.variables.superuserPassword] =
                    ObservedText("other")
            }
            return server
        }
        let divided = try RecoveredSecrets(desired, in: observed)
        #expect(
            divided.secrets[name] == nil
                && divided.loss(of: name).hasPrefix("the servers have different values"))
        observed.nodes[node] = .unreachable("timed out")
        #expect(
            try RecoveredSecrets(desired, in: observed).loss(of: "app").contains(
                "\(node) could not be read"))
    }
}
