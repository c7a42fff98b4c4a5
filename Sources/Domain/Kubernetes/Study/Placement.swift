/// Where one pod ended up.
package enum Placement: Sendable, Hashable, CustomStringConvertible {
    case node(String)
    /// Created but unschedulable; the reason is the scheduler's event message.
    case pending(reason: String)
    /// Not created under OrderedReady, because a lower ordinal is Pending.
    case notCreated

    package var node: String? {
        if case .node(let name) = self { name } else { nil }
    }

    /// Whether the pod is Pending because no volume can be bound to one of its claims.
    package var lacksVolume: Bool {
        guard case .pending(let reason) = self else { return false }
        return reason.contains(VolumeFilter.unboundReason) || reason.contains(VolumeFilter.noVolumeReason)
    }

    package var description: String {
        switch self {
        case .node(let name): name
        case .pending: "Pending"
        case .notCreated: "-"
        }
    }
}

/// One assignment of all pods, with its probability.
package struct PlacementOutcome: Sendable, Equatable {
    /// Indexed by pod number.
    package var assignment: [Placement]
    package var probability: Double
    /// The exact probability, or the fraction of trials; nil if the exact value overflows 64 bits.
    package var fraction: Fraction?
}

/// All possible or sampled assignments, the likeliest first. Ties are ordered by node name.
package struct PlacementDistribution: Sendable {
    package let outcomes: [PlacementOutcome]
    /// Nil where the probabilities are exact.
    package let trials: Int?

    package var isExact: Bool { trials == nil }

    /// An empty distribution, for when no trial was run.
    package static let untried = PlacementDistribution(outcomes: [], trials: 0)

    init(outcomes: [PlacementOutcome], trials: Int?) {
        self.trials = trials
        self.outcomes = outcomes.sorted { left, right in
            if left.probability != right.probability { return left.probability > right.probability }
            return left.assignment.map(\.description).lexicographicallyPrecedes(right.assignment.map(\.description))
        }
    }

    /// The probability that an assignment has a property, such as a master beside its own replica.
    package func probability(where holds: ([Placement]) -> Bool) -> Double {
        let matching = outcomes.filter { holds($0.assignment) }
        return exactSum(matching)?.value ?? matching.reduce(0) { $0 + $1.probability }
    }

    /// That probability as a fraction in lowest terms; nil if it overflows 64 bits.
    package func fraction(where holds: ([Placement]) -> Bool) -> Fraction? {
        exactSum(outcomes.filter { holds($0.assignment) })
    }

    private func exactSum(_ outcomes: [PlacementOutcome]) -> Fraction? {
        var sum: Fraction? = .zero
        for outcome in outcomes {
            guard let fraction = outcome.fraction else { return nil }
            sum = sum?.plus(fraction)
        }
        return sum
    }
}
