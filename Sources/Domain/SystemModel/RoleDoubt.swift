/// The possible effects of losing a machine when the roles are unknown.
package struct RoleDoubt: Sendable, Equatable {
    /// Machines that may hold so many masters that no replica can be promoted after their loss.
    package private(set) var maybeMajority: [String] = []
    /// Machines that can hold a master and all its replicas.
    package private(set) var maybeShard: [String] = []
    /// It is unknown whether masters have replicas; if they have none, the loss of any machine is fatal.
    package let mayLackReplicas: Bool
    /// Masters that a machine may hold without being fatal.
    package let mostMasters: Int
    package let masters: Int
    /// There are so few machines that one of them holds more than that, whatever the roles are.
    package let isOneFatal: Bool

    /// Nil if the roles are known, or if the placement is unknown too.
    package init?(_ model: SystemModel) {
        guard model.evidence.roles.source == .assumed, let situation = model.placedPods else { return nil }
        masters = model.shape.masters
        mayLackReplicas = model.shape.isReplicated && !model.evidence.roles.knowsReplicas
        mostMasters = masters - situation.quorum
        isOneFatal = masters > mostMasters * Set(situation.machines.compactMap(\.self)).count
        var machines: [String] = []
        for case let machine? in situation.machines where !machines.contains(machine) { machines.append(machine) }
        let fewest = situation.shards.map(\.count).min() ?? 0
        for machine in machines.sorted() {
            let own = situation.machines.indices.filter { situation.machines[$0] == machine }
            let shards = situation.shards.count { !Set($0).isDisjoint(with: own) }
            // If the shards are unknown, any servers may form one.
            let (leading, isWhole) =
                model.evidence.roles.knowsShards
                ? (shards, situation.shards.contains { $0.count > 1 && Set($0).isSubset(of: own) })
                : (min(own.count, masters), fewest > 1 && own.count >= fewest)
            if leading > mostMasters { maybeMajority.append(machine) }
            if isWhole { maybeShard.append(machine) }
        }
    }

    /// No loss of a machine depends on the roles.
    package var isNone: Bool { maybeMajority.isEmpty && maybeShard.isEmpty }

    package var machines: [String] { Array(Set(maybeMajority + maybeShard)).sorted() }
}
