package import SystemModel

/// Projects a workload from the date of its numbers (`asOf`) to the current date.
extension Demand {
    /// The amounts that can grow, with their keys in demand.yaml.
    package static var growingAmounts: [(key: String, path: WritableKeyPath<Demand, Amount>)] {
        [
            ("keys", \.keys), ("newKeys", \.newKeys), ("reads", \.reads), ("writes", \.writes),
            ("connections", \.connections),
        ]
    }

    private static let daysPerMonth: Double = 30.436_875
    /// The largest amount that a file may state. Decades of compound growth would exceed it.
    private static let largestAmount: Double = 1e12

    /// The setting `today`, which replaces the current date.
    package var statedToday: CivilDate? { provenance.first { $0.path == "today" }.flatMap { CivilDate($0.value) } }

    /// The `asOf` that the user stated, if `advanced(to:)` has since changed the amounts; otherwise nil.
    package var grownSince: CivilDate? {
        let stated = provenance.first { $0.path == "asOf" }.flatMap { CivilDate($0.value) }
        let changes = Self.growingAmounts.contains {
            self[keyPath: $0.path].growth != .none && !($0.key == "keys" && hasMeasuredGrowth)
        }
        return changes && stated != asOf ? stated : nil
    }

    /// The workload after its growth from `asOf` to today. It is unchanged unless `asOf` is in the past.
    ///
    /// An amount from `--set` is today's already, unless `--set` also gives the date. A growth that was measured
    /// for a few seconds is a warning of the future, but no evidence of the days since.
    package func advanced(to today: CivilDate?) -> Demand {
        guard let today = statedToday ?? today, let asOf, asOf < today else { return self }
        var current = after(months: Double(today.days - asOf.days) / Self.daysPerMonth)
        current.asOf = today
        current.expiring = expiring
        for (key, path) in Self.growingAmounts {
            let isTyped = origin(of: statedAmount(behind: key)) == .option && origin(of: "asOf") != .option
            let isCurrent = isTyped || (key == "keys" && hasMeasuredGrowth)
            let grown = current[keyPath: path].value
            // Zero times an overflowing growth is not a number.
            current[keyPath: path].value =
                isCurrent || grown.isNaN ? self[keyPath: path].value : min(grown, Self.largestAmount)
        }
        return current
    }
}
