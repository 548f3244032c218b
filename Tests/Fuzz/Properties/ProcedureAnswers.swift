import Core

/// The properties of what the programs of a migration print. Any answer that is accepted can be reported.
enum MigrationPromises {
    static func check(_ bytes: [UInt8]) throws {
        let survey = try reading("a survey", as: AnswerProblem.self) {
            try MigrationSurvey(output: bytes)
        }
        try promise(survey?.statusLines.isEmpty != true, "a status without lines")
        _ = try reading("slots", as: AnswerProblem.self) { try MigrationMonitor(output: bytes) }
        let progress = try reading("progress", as: AnswerProblem.self) {
            try CopyProgress(output: bytes)
        }
        try promise(progress?.line(since: progress).isEmpty != true, "progress without a line")
    }
}

/// The properties of what the programs of a major upgrade print.
enum UpgradePromises {
    static func check(_ bytes: [UInt8]) throws {
        _ = try reading("directories", as: AnswerProblem.self) { try VersionedData.list(in: bytes) }
        _ = try reading("a survey", as: AnswerProblem.self) { try UpgradeSurvey(output: bytes) }
        try promise(
            Rehearsal(printed: bytes)?.lines.isEmpty != true, "a rehearsal without a report")
    }
}
