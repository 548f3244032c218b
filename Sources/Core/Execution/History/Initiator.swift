/// On whose behalf an apply runs. The history stores it as one text, in the field `actor`.
package enum Initiator: Equatable, Sendable {
    /// The person who triggered a CI pipeline.
    case person(String)
    /// The controller, with the person whose approval it acted on.
    case controller(approvedBy: String?)

    private static let controllerName = "matriarch watch"
    private static let approval = controllerName + ", approved by "

    /// Decodes the stored text.
    package init(stored text: String) {
        self =
            if text == Self.controllerName {
                .controller(approvedBy: nil)
            } else if text.hasPrefix(Self.approval) {
                .controller(approvedBy: String(text.dropFirst(Self.approval.count)))
            } else {
                .person(text)
            }
    }

    /// The text that is stored and printed.
    package var text: String {
        switch self {
        case .person(let name): name
        case .controller(nil): Self.controllerName
        case .controller(let approver?): Self.approval + approver
        }
    }
}

extension ApplyRecord {
    /// The person who approved this apply of the controller; `nil` for any other apply.
    var approvedBy: String? {
        if case .controller(let approver)? = author.actor { approver } else { nil }
    }
}
