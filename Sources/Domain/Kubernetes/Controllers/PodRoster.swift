/// The pods of one or several StatefulSets of one namespace.
///
/// A pod is identified in two ways. Its `Seat` is its StatefulSet and its ordinal in that set. Its "number" is an index
/// in `0..<count` across all sets. An `Int` parameter named `pod` is a number.
package struct PodRoster: Sendable, Equatable {
    /// A pod's set and ordinal.
    package struct Seat: Sendable, Equatable {
        /// Index into `sets`.
        package var set: Int
        package var ordinal: Int

        package init(set: Int, ordinal: Int) {
            self.set = set
            self.ordinal = ordinal
        }
    }

    /// Each set's replica count equals its number of pods in the roster.
    package private(set) var sets: [StatefulSet]
    /// Indexed by pod number.
    package private(set) var seats: [Seat]
    /// The number of each pod, by set and ordinal.
    private var numbersBySetAndOrdinal: [[Int]]

    /// A roster of one set, in which pod numbers equal ordinals.
    package init(_ set: StatefulSet) {
        self.init([set], order: (0..<max(set.replicas, 0)).map { Seat(set: 0, ordinal: $0) })
    }

    /// - Parameter order: lists each pod of the sets exactly once.
    package init(_ sets: [StatefulSet], order: [Seat]) {
        self.sets = sets
        seats = order
        numbersBySetAndOrdinal = sets.map { Array(repeating: 0, count: max($0.replicas, 0)) }
        for (number, seat) in order.enumerated() { numbersBySetAndOrdinal[seat.set][seat.ordinal] = number }
    }

    package var count: Int { seats.count }
    package var namespace: String { sets[0].namespace }
    package var names: [String] { seats.indices.map(name(of:)) }

    package func set(of pod: Int) -> StatefulSet { sets[seats[pod].set] }

    package func name(of pod: Int) -> String { sets[seats[pod].set].podName(ordinal: seats[pod].ordinal) }

    package func number(set: Int, ordinal: Int) -> Int { numbersBySetAndOrdinal[set][ordinal] }

    /// Pod numbers in creation order: within each set, the lowest ordinal first.
    var creationOrder: [Int] {
        var nextOrdinalBySet = Array(repeating: 0, count: sets.count)
        return seats.map { seat in
            defer { nextOrdinalBySet[seat.set] += 1 }
            return numbersBySetAndOrdinal[seat.set][nextOrdinalBySet[seat.set]]
        }
    }

    /// Nil if no set has a pod of that name.
    package func number(ofPod name: String) -> Int? {
        for (index, set) in sets.enumerated() {
            guard let ordinal = set.ordinal(ofPod: name), ordinal < numbersBySetAndOrdinal[index].count else {
                continue
            }
            return numbersBySetAndOrdinal[index][ordinal]
        }
        return nil
    }

    /// True for a pod that one of the sets has, or had when it was larger.
    package func owns(_ pod: Pod) -> Bool {
        pod.namespace == namespace && sets.contains { $0.ordinal(ofPod: pod.name) != nil }
    }

    /// The pod as its controller creates it.
    package func pod(_ number: Int, version: KubernetesVersion) -> Pod {
        sets[seats[number].set].pod(ordinal: seats[number].ordinal, version: version)
    }

    /// The total number of replicas that the controllers of a PDB's pods want (disruption.go, getExpectedScale).
    package func expected(under budget: PodDisruptionBudget, version: KubernetesVersion) -> Int {
        var total = 0
        for set in sets where budget.covers(set.pod(ordinal: 0, version: version)) { total += set.replicas }
        return total
    }

    /// Selects the pods of all sets: by the labels common to their selectors, or else by pod name.
    package var selector: LabelSelector {
        guard sets.count > 1 else { return sets[0].selector }
        var selector = LabelSelector()
        for key in sets[0].selector.matchLabels.entries.map(\.key) {
            let values = sets.compactMap { $0.selector.matchLabels[key] }
            guard values.count == sets.count else { continue }
            if values.allSatisfy({ $0 == values[0] }) {
                selector.matchLabels[key] = values[0]
            } else {
                selector.matchExpressions.append(LabelRequirement(key: key, operator: .isIn, values: values))
            }
        }
        if selector.isEmpty {
            let name = "statefulset.kubernetes.io/pod-name"
            selector.matchExpressions = [LabelRequirement(key: name, operator: .isIn, values: names)]
        }
        return selector
    }

    // MARK: Changes

    /// Applies a change to every set. The change must not alter the number of pods.
    package mutating func changeSets(_ change: (inout StatefulSet) -> Void) {
        for index in sets.indices { change(&sets[index]) }
    }

    /// Adds a pod to the given pod's set; it gets the next number.
    package mutating func grow(like pod: Int) {
        let set = seats[pod].set
        numbersBySetAndOrdinal[set].append(seats.count)
        seats.append(Seat(set: set, ordinal: sets[set].replicas))
        sets[set].replicas += 1
    }
}
