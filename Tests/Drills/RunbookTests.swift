import Testing

extension LabTests {
    /// docs/repair/runbook.md is read at 3 a.m.: each of its commands is typed here, in its order.
    @Suite(.serialized) struct RunbookTests {
        @Test("every command of the runbook does what it is there for")
        func runbook() throws {
            let manifest = try Manifest.deployed()
            let page = try Page("runbook", "operations", "recover", for: manifest)
            // What only looks is typed once. What is stopped has to start again, each time. This cluster
            // has no backups: `BackupPageTests` makes them.
            let commands = page.commands.reduce(into: [String]()) { commands, command in
                if command.hasPrefix("matriarch backup") { return }
                if Page.acts(command) || !commands.contains(command) { commands.append(command) }
            }
            #expect(commands.count > 20)
            let examples = [
                "apt-get -y upgrade && reboot": "true", "db-": "node-", "MEMBER": "postgres-3",
            ]
            for command in commands {
                let verb = command.split(separator: " ")[1]
                // Members are named as if this one led.
                if ["rebuild", "recover"].contains(verb), try Lab.leader() != "postgres-1" {
                    try page.type("matriarch switchover cluster.yaml --to postgres-1")
                }
                try page.type(command, examples)
            }
            try Matriarch.expectNoChanges(manifest)
        }
    }
}
