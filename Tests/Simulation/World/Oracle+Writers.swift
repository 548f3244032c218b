@testable import Core

/// What an apply may cost clients, where nothing goes wrong by itself meanwhile.
extension Oracle {
    /// A switchover or a restart in place, which take three seconds here, and a pooler that is slow to pause.
    static let longestPause = Duration.seconds(4)
    static let longestWait = longestPause + .seconds(4)

    /// - Parameter announced: the worst that its plan said of a step.
    mutating func judge(_ felt: Felt, announced: Disruption, at now: Duration) {
        if felt.lostRows > 0, announced < .dataLoss {
            note("S6: \(felt.lostRows) confirmed rows are lost", at: now)
        }
        guard announced < .outage else { return }
        if felt.pauses > 0, announced < .writePause {
            note("writes paused for \(felt.withoutWrites), and the plan did not say so", at: now)
        } else if felt.withoutWrites > Self.longestPause * felt.pauses {
            note("\(felt.withoutWrites) without writes, in \(felt.pauses) pauses", at: now)
        }
        if felt.failed > 0 { note("S15: \(felt.failed) transactions failed at poolers", at: now) }
        if felt.longestWait > Self.longestWait {
            note("S15: a client waited for \(felt.longestWait) at a pooler", at: now)
        }
    }
}

extension Process {
    /// The same as `run`, in a world without faults: what clients feel meanwhile is its doing.
    func runInCalm() async -> End {
        let world = controller.world
        let wereServed = world.look {
            $0.writers.felt = Felt()
            return $0.writers.areServed
        }
        var end = await run()
        world.look { world in
            end.felt = world.writers.felt
            if wereServed { world.oracle.judge(end.felt, announced: end.announced, at: world.now) }
        }
        return end
    }
}
