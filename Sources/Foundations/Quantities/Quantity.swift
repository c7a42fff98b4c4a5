/// A number or a yes-or-no result of a run, with its name in results.
///
/// Statistics, expectations, sweeps and rare events all use these, so that a name means the same everywhere.
/// The horizon is the end of the simulated time.
package enum Quantity: Sendable, Hashable, RawRepresentable, CaseIterable {
    /// A replica was promoted.
    case promoted
    /// At the horizon every slot accepts writes and every running server's cluster_state is ok.
    case recovered
    /// Recovered, but some master that had replicas has none, or some pod is missing.
    case withoutReplica, withoutPod
    /// The time in which at least one slot refuses writes; infinite if it had not ended at the horizon.
    case anySlotUnserved
    /// The write downtime of the worst slots; infinite if it had not ended at the horizon.
    case worstSlotUnserved
    /// When the milestone was reached, after the fault; infinite if it never was.
    case milestone(Milestone)
    /// Any other measurement of a run, such as the number of promotions.
    case figure(Figure)

    package static let allCases: [Quantity] =
        [.promoted, .recovered, .withoutReplica, .withoutPod, .anySlotUnserved, .worstSlotUnserved]
        + Milestone.allCases.map(Quantity.milestone)
        + Figure.allCases.map(Quantity.figure)

    package enum Kind: Sendable {
        /// Yes or no.
        case event
        /// ns; infinite if it never ended or happened.
        case duration
        /// A count, or a mean of counts.
        case amount
    }

    package var kind: Kind {
        switch self {
        case .promoted, .recovered, .withoutReplica, .withoutPod: .event
        case .anySlotUnserved, .worstSlotUnserved, .milestone: .duration
        case .figure(let figure): figure.kind
        }
    }

    /// The figure that it is, or is derived from.
    package var figure: Figure? {
        switch self {
        case .promoted: .promotions
        case .figure(let figure): figure
        case .recovered, .withoutReplica, .withoutPod, .anySlotUnserved, .worstSlotUnserved, .milestone: nil
        }
    }

    // MARK: Names

    /// The path in results: `milestones.healed`.
    package var rawValue: String {
        switch self {
        case .promoted: "probabilities.promoted"
        case .recovered: "probabilities.recovered"
        case .withoutReplica: "probabilities.withoutReplica"
        case .withoutPod: "probabilities.withoutPod"
        case .anySlotUnserved: "outage.anySlot"
        case .worstSlotUnserved: "outage.worstSlot"
        case .milestone(let milestone): "milestones.\(milestone.name)"
        case .figure(let figure): figure.name
        }
    }

    package init?(rawValue: String) {
        guard let quantity = Quantity.allCases.first(where: { $0.rawValue == rawValue }) else { return nil }
        self = quantity
    }

    /// Aliases for the quantities: the names of a sample's fields.
    package static let aliases: [(name: String, quantity: Quantity)] = [
        ("promoted", .promoted), ("recovered", .recovered), ("withoutReplica", .withoutReplica),
        ("withoutPod", .withoutPod), ("anySlotUnserved", .anySlotUnserved),
        ("worstSlotUnserved", .worstSlotUnserved),
    ]

    /// The quantity of that name or alias.
    package init?(named name: String) {
        let aliased = Quantity.aliases.first { $0.name == name }?.quantity
        guard let quantity = Quantity(rawValue: name) ?? aliased else { return nil }
        self = quantity
    }

    /// The name without the group it belongs to: `healed` of `milestones.healed`.
    package var shortName: String { rawValue.split(separator: ".").last.map(String.init) ?? rawValue }

    // MARK: Words

    /// The title in charts.
    package var title: String {
        switch self {
        case .promoted: "A replica is promoted"
        case .recovered: "The cluster has recovered at the end"
        case .withoutReplica: "A master has no replica at the end"
        case .withoutPod: "A pod is missing at the end"
        case .anySlotUnserved: "Write downtime"
        case .worstSlotUnserved: "Write downtime of the worst shard"
        case .milestone(let milestone): "Time until \(milestone.phrase)"
        case .figure(let figure): figure.phrase
        }
    }

    /// A sentence for a nonzero value. `cases` says which runs it describes: "on average".
    package func sentence(_ value: String, _ cases: String) -> String {
        switch self {
        case .promoted, .withoutReplica, .withoutPod: "\(title) in \(value) of runs"
        case .recovered: "The cluster has recovered by the end in \(value) of runs"
        case .anySlotUnserved: "At least one slot refuses writes for \(value) \(cases)"
        case .worstSlotUnserved: "The worst shard refuses writes for \(value) \(cases)"
        case .milestone, .figure: "\(title) \(cases): \(value)"
        }
    }

    /// The sentence for a value of 0.
    package var sentenceForNone: String {
        switch self {
        case .promoted: "No replica is promoted"
        case .recovered: "The cluster never recovers by the end"
        case .withoutReplica: "No master is without a replica at the end"
        case .withoutPod: "No pod is missing at the end"
        case .anySlotUnserved: "There is no downtime"
        case .worstSlotUnserved: "No shard has downtime"
        case .milestone(let milestone): "No delay until \(milestone.phrase)"
        case .figure(let figure): figure.phraseForNone
        }
    }
}
