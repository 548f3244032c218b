/// Indexes on text are in the order that an image's glibc and ICU give it. With another order they
/// miss rows, and nothing says so. Every member reads the indexes that the leader made.
package struct Collation {
    private let situation: Situation
    /// As the steps so far leave them.
    private var orders: [MemberName: Order]
    /// Whose order counts: the leader. While nobody leads or the leader can't be seen, all of them: each was
    /// seen to when it was made.
    private let references: [MemberName]
    private let known: Set<Order>

    /// An image that has to be compared with the one that a member runs.
    struct Comparison {
        var member: MemberName
        var other: Order
    }

    init(_ situation: Situation) {
        self.situation = situation
        let orders = situation.live.keys.reduce(into: [MemberName: Order]()) { orders, name in
            orders[name] = situation.container(of: name).map { Order($0) }
        }
        self.orders = orders
        let leader = situation.health.leader.flatMap { orders[$0] == nil ? nil : $0 }
        references = leader.map { [$0] } ?? orders.keys.sorted()
        known = Set(references.compactMap { orders[$0] })
    }

    /// What has to be compared before a member gets an image that may sort otherwise than the leader's, or
    /// one that runs such an image takes over.
    mutating func comparison(before action: Action) -> Comparison? {
        let order: Order?
        switch action {
        case .container(let verb, let address, .postgres(let name))
        where [.create, .recreate].contains(verb):
            let declared = situation.blueprint.spec(address).map(Order.init)
            order = declared == orders[name] ? nil : declared
            orders[name] = declared
        case .patroni(.switchover(_, let successor)):
            // An image that its server alone speaks of is run on no other (S14).
            let declared = situation.topology.member(successor)
                .flatMap { situation.blueprint.spec($0.address) }.map(Order.init)
            order = declared == orders[successor] ? declared : nil
        default: return nil
        }
        guard let reference = references.first, let order, !known.contains(order) else {
            return nil
        }
        return Comparison(member: reference, other: order)
    }

    /// What was accepted in place of a comparison.
    static func tell(_ draft: Draft) {
        guard draft.situation.accepted.contains(.collation) else { return }
        var collation = Collation(draft.situation)
        let orders = draft.steps.compactMap { collation.comparison(before: $0.action)?.other }
        for order in Set(orders).sorted(by: { "\($0)" < "\($1)" }) {
            draft.advise(
                code: .collationChange,
                "\(order) may sort text differently. Run REINDEX in every database as soon as a"
                    + " member with this image becomes the leader")
        }
    }

    /// What decides how a member sorts text.
    package struct Order: Hashable, Sendable, CustomStringConvertible {
        /// In docker's words for it.
        var image: String
        /// With `USE_OLD_LOCALES` Spilo sorts as Ubuntu 18.04 did, whatever its own glibc is.
        var isOld = false
        package var description: String { isOld ? "\(image)+\(Self.key)" : image }

        init(_ image: ImageReference) { self.image = image.normalized }
        init(_ container: ObservedContainer) {
            image = container.image.normalized
            isOld = container.environment[Self.key]?.matches("true") ?? false
        }
        package init(_ spec: ContainerSpec) {
            image = spec.image.normalized
            if case .known(let text)? = spec.environment[Self.key] {
                isOld = text.reveal() == "true"
            }
        }
        private static let key = "USE_OLD_LOCALES"
    }
}
