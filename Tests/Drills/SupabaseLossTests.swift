import Foundation
import TestProcesses
import Testing

extension LabTests {
    /// Supabase's API as `init` declares it, with stand-ins for the services.
    @Suite(.serialized) struct SupabaseLossTests {
        @Test("the API survives a rolling update and the loss of any server")
        func serverLoss() throws {
            defer { _ = try? Lab.lab("reset", "three") }
            let child = try Child(
                Repository.root.appending(path: "Tests/Lab/supabase").path, [],
                environment: ["MATRIARCH": Repository.program], limit: .seconds(3600))
            let outcome = child.wait()
            #expect(outcome.status == 0, "\(outcome.text.suffix(8000))")
        }
    }
}
