import Foundation
import Testing

extension Trait where Self == ConditionTrait {
    /// Skips tests unless `scripts/with-lab` has reserved the lab for them. A machine has one lab, and two runs
    /// would change each other's servers.
    static var ownLab: Self {
        .enabled(
            if: ProcessInfo.processInfo.environment["MATRIARCH_LAB_IS_OURS"] != nil,
            "needs the lab, which `make lab-test SUITE=NAME` starts")
    }
}
