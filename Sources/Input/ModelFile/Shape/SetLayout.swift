import Kubernetes
import PodAnalysis
import Settings
import SystemModel

/// Infers the masters and the shards from the labels and names of StatefulSets and pods.
///
/// A seat identifies a pod by its StatefulSet and ordinal.
///
/// The first kind of evidence that applies is used: shard numbers, role hints in labels or names, or one StatefulSet
/// per shard. The arrays `seats` and `roleHints` of the private initialisers are parallel.
struct SetLayout {
    /// The evidence that the layout rests on.
    enum Basis: Equatable {
        /// Labels or names give the role of every pod. The text names them, for messages.
        case roles(String)
        /// Each StatefulSet is a shard, and its first pod is the master.
        case shards
        /// Nothing distinguishes the pods.
        case none
    }

    let basis: Basis
    /// All pods, with the known masters first. A pod's index here is its server's number.
    let order: [PodRoster.Seat]
    /// The number of masters; 0 if it is unknown.
    let masters: Int
    /// For each replica, in the sequence of `order`, the index of its master in `order`.
    let pairing: [Int]
    /// An operator's labels on the pods give their current roles.
    private(set) var hasCurrentRoles = false
    /// StatefulSets, labels or names show which pods form a shard.
    private(set) var knowsShards = false

    /// - Parameters:
    ///   - pods: Pod objects, which may have more labels than their template.
    ///   - stated: the number of masters that the user specified.
    init(_ sets: [StatefulSet], pods: [Pod], stated: Int?) {
        let seats = sets.indices.flatMap { set in
            (0..<sets[set].replicas).map { PodRoster.Seat(set: set, ordinal: $0) }
        }
        let podObjects = Self.podObjects(of: seats, sets, pods)
        // OT-Container-Kit's operator makes every leader a master, even if there are no followers.
        let areAllLeaders = sets.filter { $0.replicas > 0 }.allSatisfy { set in
            set.template.labels["redis_setup_type"] == "cluster" && set.template.labels["role"] == "leader"
        }
        // The name and template of a lone StatefulSet are the same for all pods, so they don't tell roles apart.
        let isOnlySet = sets.count == 1 && !areAllLeaders
        let roleHints = seats.indices.map { Self.role(of: podObjects[$0], sets[seats[$0].set], isOnlySet: isOnlySet) }
        let hasMaster = roleHints.contains { $0?.role == .master }
        let hasReplica = roleHints.contains { $0?.role == .replica }
        let hasRoleHints = roleHints.allSatisfy { $0 != nil } && hasMaster && (areAllLeaders || hasReplica)
        let labels = zip(seats, podObjects).map { seat, pod in
            sets[seat.set].template.labels.merging(pod?.labels ?? [:])
        }
        let hasCurrentRoles =
            hasRoleHints
            && seats.indices.allSatisfy { Self.currentRole(of: podObjects[$0], sets[seats[$0].set]) != nil }
        if let numbers = ShardNumbers(sets, seats, labels), stated == nil || stated == numbers.shards {
            self.init(seats, numbers, roleHints)
            knowsShards = true
        } else if hasRoleHints, sets.count == 1, let layout = SetLayout(created: seats, roleHints) {
            self = layout
        } else {
            self.init(seats, sets, roleHints, hasRoleHints: hasRoleHints, stated: stated)
            knowsShards = basis == .shards
        }
        self.hasCurrentRoles = hasCurrentRoles
    }

    /// Uses the roles alone, or else treats the StatefulSets as shards.
    private init(
        _ seats: [PodRoster.Seat], _ sets: [StatefulSet], _ roleHints: [SetRole.RoleHint?], hasRoleHints: Bool,
        stated: Int?
    ) {
        // An election needs at least three shards. A single-pod StatefulSet is a server, unless its name says shard.
        let areShards = sets.allSatisfy { $0.replicas > 1 } || sets.allSatisfy(\.hasShardName)
        let isZoned = !sets.allSatisfy(\.hasShardName) && StatefulSet.areZonal(sets)
        let isSharded = sets.count >= 3 && areShards && !isZoned && (stated == nil || stated == sets.count)
        guard hasRoleHints || isSharded else {
            // With one StatefulSet per zone, masters are assumed to be spread over all zones.
            let alternatingZones = seats.sorted { ($0.ordinal, $0.set) < ($1.ordinal, $1.set) }
            basis = .none
            order = isZoned ? alternatingZones : seats
            masters = 0
            pairing = []
            return
        }
        basis = hasRoleHints ? .roles(Self.evidenceText(roleHints.compactMap(\.self))) : .shards
        func isMaster(_ index: Int) -> Bool {
            hasRoleHints ? roleHints[index]?.role == .master : seats[index].ordinal == 0
        }
        let sortedSeatIndices = seats.indices.sorted {
            (seats[$0].ordinal, seats[$0].set) < (seats[$1].ordinal, seats[$1].set)
        }
        let masterSeats = sortedSeatIndices.filter(isMaster).map { seats[$0] }
        let replicaSeats = sortedSeatIndices.filter { !isMaster($0) }.map { seats[$0] }
        let hasOneMasterPerSet = sets.indices.allSatisfy { set in masterSeats.count { $0.set == set } == 1 }
        order = masterSeats + replicaSeats
        masters = masterSeats.count
        pairing = replicaSeats.enumerated().map { index, seat in
            // A replica follows the master of its StatefulSet if each has one. Otherwise the masters take turns.
            guard hasOneMasterPerSet else { return index % masterSeats.count }
            return masterSeats.firstIndex { $0.set == seat.set } ?? 0
        }
    }

    /// The shape with this layout's pairing, if the number of masters matches.
    func paired(_ shape: ClusterShape) -> ClusterShape {
        masters == shape.masters ? shape.with(masterOfEach: pairing) : shape
    }

    /// Uses numbered shards. The master of each is the server that is marked as such, or else its first server.
    private init(_ seats: [PodRoster.Seat], _ numbers: ShardNumbers, _ roleHints: [SetRole.RoleHint?]) {
        let sortedSeatIndices = seats.indices.sorted {
            (numbers.positions[$0].node, numbers.positions[$0].shard, $0)
                < (numbers.positions[$1].node, numbers.positions[$1].shard, $1)
        }
        let masterIndices = (0..<numbers.shards).compactMap { shard in
            let members = sortedSeatIndices.filter { numbers.positions[$0].shard == shard }
            let markedAsMaster = members.filter { roleHints[$0]?.role == .master }
            return markedAsMaster.count == 1 ? markedAsMaster[0] : members.first
        }
        let replicaIndices = sortedSeatIndices.filter { !masterIndices.contains($0) }
        let roleEvidence = masterIndices.lazy.compactMap { roleHints[$0]?.by }.first
        basis = .roles([numbers.phrase, roleEvidence].compactMap(\.self).joined(separator: " and "))
        order = (masterIndices + replicaIndices).map { seats[$0] }
        masters = masterIndices.count
        pairing = replicaIndices.map { numbers.positions[$0].shard }
    }

    /// For a single StatefulSet whose current roles are known. Shards are assumed to be as redis-cli created them,
    /// possibly with another master by now. Nil if the roles don't fit that.
    private init?(created seats: [PodRoster.Seat], _ roleHints: [SetRole.RoleHint?]) {
        let masterCount = roleHints.count { $0?.role == .master }
        guard seats.count % masterCount == 0 else { return nil }
        let shape = ClusterShape(masters: masterCount, replicasPerMaster: seats.count / masterCount - 1)
            .asCreatedByRedisCLI
        let shardOfSeat = seats.indices.map { shape.master(of: $0) ?? $0 }
        let masterIndices = (0..<masterCount).compactMap { shard in
            seats.indices.first { shardOfSeat[$0] == shard && roleHints[$0]?.role == .master }
        }
        guard masterIndices.count == masterCount else { return nil }
        let replicaIndices = seats.indices.filter { !masterIndices.contains($0) }
        basis = .roles(Self.evidenceText(roleHints.compactMap(\.self)))
        order = (masterIndices + replicaIndices).map { seats[$0] }
        masters = masterCount
        pairing = replicaIndices.map { shardOfSeat[$0] }
    }

    /// The Pod object of each seat, if there is one.
    private static func podObjects(of seats: [PodRoster.Seat], _ sets: [StatefulSet], _ pods: [Pod]) -> [Pod?] {
        guard !pods.isEmpty else { return seats.map { _ in nil } }
        let byName = Dictionary(pods.map { ("\($0.namespace)/\($0.name)", $0) }) { first, _ in first }
        return seats.map { byName["\(sets[$0.set].namespace)/\(sets[$0.set].podName(ordinal: $0.ordinal))"] }
    }

    /// An operator's labels on a live pod give its current role; the template gives its initial role.
    private static func role(of pod: Pod?, _ set: StatefulSet, isOnlySet: Bool) -> SetRole.RoleHint? {
        currentRole(of: pod, set) ?? (isOnlySet ? nil : SetRole.roleHint(by: set))
    }

    private static func currentRole(of pod: Pod?, _ set: StatefulSet) -> SetRole.RoleHint? {
        let addedLabels = pod?.labels.entries.filter { set.template.labels[$0.key] != $0.value } ?? []
        return SetRole.roleHint(by: Labels(addedLabels.map { (key: $0.key, value: $0.value) }))
    }

    /// The evidence for the master role and for the replica role.
    private static func evidenceText(_ roleHints: [SetRole.RoleHint]) -> String {
        [SetRole.master, .replica].compactMap { role in roleHints.first { $0.role == role }?.by }.joined(
            separator: " and ")
    }

    /// The StatefulSets scaled to the shape's pod count; nil if it is unknown which of them grows.
    static func scaled(_ sets: [StatefulSet], to shape: ClusterShape) -> [StatefulSet]? {
        var scaled = sets
        if sets.count == 1 {
            scaled[0].replicas = shape.nodes
            return scaled
        }
        let roles = sets.map { SetRole.roleHint(by: $0)?.role }
        let masterSets = roles.count { $0 == .master }
        let replicaSets = roles.count { $0 == .replica }
        let allSetsHaveRoles = masterSets > 0 && replicaSets > 0 && masterSets + replicaSets == sets.count
        let replicaCount = shape.nodes - shape.masters
        if allSetsHaveRoles, shape.masters % masterSets == 0, replicaCount % replicaSets == 0 {
            for index in scaled.indices {
                scaled[index].replicas =
                    roles[index] == .master ? shape.masters / masterSets : replicaCount / replicaSets
            }
            return scaled
        }
        // The remaining layouts are one StatefulSet per server, and one per shard.
        if sets.count == shape.nodes, sets.allSatisfy({ $0.replicas == 1 }) { return sets }
        guard shape.masters == sets.count else { return nil }
        for index in scaled.indices { scaled[index].replicas = 1 + shape.replicasPerMaster }
        return scaled
    }
}
