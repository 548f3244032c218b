import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// etcd's own word on who may come back.
    @Suite(.serialized) struct EtcdMembersTests {
        @Test("etcd from three members to one and back to three must end, with empty data")
        func threeToOneToThree() throws {
            try Lab.lab("up", "three")
            let three = try Manifest.three()
            if try Matriarch.plan(three).status != 0 { try Matriarch.apply(three) }
            let one = try three.replacing("    etcd-2: { node: node-2 }\n", "")
                .replacing("    etcd-3: { node: node-3 }\n", "")
            try Matriarch.apply(one)
            let starts = try membersOfPostgres()
            #expect(try members() == ["etcd-1"])
            #expect(try volumes("node-2") == "lab_etcd-2")
            // One server's word is all there is for what is deleted on the two others.
            let back = try Matriarch.apply(three, "--accept", "data-loss")
            #expect(back.output.contains("discard its old data"))
            #expect(try members() == ["etcd-1", "etcd-2", "etcd-3"])
            #expect(try membersOfPostgres() == starts, "another list of etcd restarts no Postgres")
        }

        private func membersOfPostgres() throws -> [String: [String: String]] {
            try Lab.allStarts().mapValues { $0.filter { $0.key.hasPrefix("postgres-") } }
        }

        /// Each is healthy with the others alone, and the first to be recreated waited for that.
        @Test("etcd whose members are all down and differ must come back in one apply")
        func allDown() throws {
            try Lab.lab("up", "three")
            let three = try Manifest.three()
            if try Matriarch.plan(three).status != 0 { try Matriarch.apply(three) }
            for server in Lab.servers {
                let id = try Lab.container("etcd-\(server.suffix(1))", on: server)
                try Lab.ssh(server, "docker kill \(id)")
            }
            let image = "  image: \(Images.etcd)\n"
            let changed = try three.replacing(
                image, image + "  environment: { ETCD_LOG_LEVEL: warn }\n")
            let outcome = try Matriarch.run("apply", try changed.write(), "--yes")
            // Patroni elects a leader only once etcd is there, and until then lab is said to be down.
            #expect(outcome.output.contains("Done: 6 steps"), "\(outcome.text)")
            try Lab.until("nothing is left to do or to complain of") {
                try Matriarch.plan(changed).status == 0
            }
            #expect(try members() == ["etcd-1", "etcd-2", "etcd-3"])
            try Matriarch.apply(three)
        }

        /// It was to be started, for ever.
        @Test("a member of etcd whose data is gone must join anew in one apply")
        func lostData() throws {
            try Lab.lab("up", "three")
            let three = try Manifest.three()
            if try Matriarch.plan(three).status != 0 { try Matriarch.apply(three) }
            let id = try Lab.container("etcd-2", on: "node-2")
            try Lab.ssh(
                "node-2",
                """
                folder=$(docker volume inspect -f '{{.Mountpoint}}' lab_etcd-2) && docker stop \(id) &&
                    rm -rf "${folder:?}"/* && docker start \(id)
                """)
            try Lab.until("it fails again and again") {
                try Matriarch.plan(three).output.contains("its data is gone")
            }
            try Matriarch.apply(three)
            #expect(try members() == ["etcd-1", "etcd-2", "etcd-3"])
            #expect(try Matriarch.plan(three).status == 0)
        }

        /// What was advised blocked all members at once, and freed nothing.
        @Test("an etcd whose database is full must take writes again after one apply")
        func full() throws {
            try Lab.lab("up", "three")
            let image = "  image: \(Images.etcd)\n"
            let small = try Manifest.three().replacing(
                image,
                image + "  environment: { ETCD_QUOTA_BACKEND_BYTES: 16777216 }\n")
            try Matriarch.apply(small)
            let etcd = "docker exec -i \(try Lab.container("etcd-1", on: "node-1")) etcdctl"
            try Lab.ssh(
                "node-1",
                "for i in $(seq 30); do head -c 1000000 /dev/zero | tr '\\0' x |"
                    + " \(etcd) put junk > /dev/null 2>&1 || exit 0; done; exit 1")
            _ = try Matriarch.run("apply", try small.write(), "--yes")
            try Lab.ssh("node-1", "\(etcd) del junk")
            #expect(try Lab.ssh("node-1", "\(etcd) alarm list").isEmpty)
            try Lab.until("Patroni has a leader, and nothing is left to do") {
                try Matriarch.plan(small).status == 0
            }
            try Matriarch.apply(try Manifest.three())
        }

        /// Those that vote, by etcd's own list.
        private func members() throws -> [String] {
            let list = try Lab.ssh(
                "node-1",
                "docker exec $(docker ps -q -f label=com.docker.compose.service=etcd-1)"
                    + " etcdctl member list")
            var voters: [String] = []
            for line in list.split(separator: "\n") {
                let fields = line.components(separatedBy: ", ")
                guard fields.count == 6, fields[1] == "started", fields[5] == "false" else {
                    continue
                }
                voters.append(fields[2])
            }
            return voters.sorted()
        }

        private func volumes(_ node: String) throws -> String {
            try Lab.ssh(node, "docker volume ls -q -f name=etcd")
                .trimmingCharacters(in: .whitespacesAndNewlines)
        }
    }
}
