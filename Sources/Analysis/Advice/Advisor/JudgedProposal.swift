package import Assessment
import Statistics
import SystemModel

/// A proposal that was compared with the cluster as it is.
package struct JudgedProposal {
    package internal(set) var proposal: Proposal
    package internal(set) var measures: [Measure]
    /// The assessment of the changed model.
    package let after: Assessment
    /// Problems that the cluster has only after the change.
    package internal(set) var problems: [String] = []
    /// A zone that becomes fatal in place of another one, as a clause; nil if there is none.
    package internal(set) var tradeOff: String?
    /// Its position in the sequence of steps, from 1; nil if other steps make it redundant.
    package internal(set) var step: Int?
    /// It was also compared on the faults that it is not meant for.
    var isComplete = false
    /// The year with the change; nil if it is not forecast.
    package internal(set) var year: YearOutlook?
    /// Seconds of downtime that it saves in a year, by which it is ranked.
    var saving = 0.0

    /// Whether it is advised because it keeps the cluster safe over time.
    var isDriftFix: Bool { measures.contains { $0.dependsOn == "rates" } }

    package enum Verdict: String, Sendable {
        case helps
        /// Some measures improve and others get worse.
        case costs = "helps at a price"
        case useless = "makes no difference shown"
        case harms

        /// The verdict for a change that helps only under an unverified condition.
        package func conditional(_ condition: String) -> String {
            "would help\(self == .costs ? " at a price" : "") if \(condition)"
        }
    }

    package var verdict: Verdict {
        // Never recommend a change that `check` would then report as a problem.
        guard problems.isEmpty else { return .harms }
        let verdict = Verdict(measures)
        return verdict == .helps && tradeOff != nil ? .costs : verdict
    }

    package var isAdvised: Bool { verdict == .helps || verdict == .costs }

    /// A CPU limit below one core is not a mistake, so more CPU is mentioned only if it makes a difference.
    var isWorthReporting: Bool { proposal.kind != .moreProcessor || verdict != .useless }

    /// The measures that get worse, the most serious first.
    package var tradeOffs: [Measure] {
        let worse = measures.filter { $0.effect == .worse }
        // Something that no longer completes outweighs something that takes longer.
        return Measure.drains(hanging: worse) + worse.filter(\.affectsSurvival)
            + worse.filter { !$0.affectsSurvival && $0.unit == .share }
            + worse.filter { !$0.affectsSurvival && $0.unit != .share }
    }
}

extension JudgedProposal.Verdict {
    /// No gain makes up for surviving fewer faults.
    init(_ measures: [Measure]) {
        let survival = measures.filter(\.affectsSurvival).map(\.effect)
        let regresses = measures.contains { $0.mustNotRegress && $0.effect == .worse }
        let (isBetter, isWorse) = (
            measures.contains { $0.effect == .better }, measures.contains { $0.effect == .worse }
        )
        if regresses || survival.contains(.worse) && !survival.contains(.better) {
            self = .harms
            return
        }
        switch (isBetter, isWorse) {
        case (true, true): self = .costs
        case (true, false): self = .helps
        case (false, true): self = .harms
        case (false, false): self = .useless
        }
    }
}

extension [JudgedProposal] {
    /// Sorted by gain: first whether a fault is survived at all, then downtime.
    var bestFirst: [JudgedProposal] {
        func rank(_ judged: JudgedProposal) -> [Double] {
            func gain(_ measures: [Measure]) -> Double { measures.reduce(0) { $0 + $1.gain } }
            let verdictRank: Double
            if judged.isAdvised {
                verdictRank = 0
            } else if judged.verdict == .useless {
                verdictRank = 1
            } else {
                verdictRank = 2
            }
            let kindRank: Double = judged.proposal.kind.isFundamental ? 0 : 1
            let survivalGain = gain(judged.measures.filter(\.affectsSurvival))
            let costRank: Double = judged.verdict == .costs ? 1 : 0
            let downtimeGain = gain(judged.measures.filter { $0.unit == .duration })
            return [verdictRank, kindRank, -survivalGain, costRank, -downtimeGain]
        }
        return enumerated().map { (rank: rank($0.element) + [Double($0.offset)], element: $0.element) }
            .sorted { $0.rank.lexicographicallyPrecedes($1.rank) }.map(\.element)
    }
}

extension Measure {
    /// The improvement beyond sampling noise. Fractions count as they are; durations count in seconds, up to an hour.
    fileprivate var gain: Double {
        guard effect != .none else { return 0 }
        func value(_ value: Double) -> Double { unit == .duration ? Swift.min(value, 3600e9) / 1e9 : value }
        let difference = value(after.value) - value(before.value)
        return isBetterWhenSmaller ? -difference : difference
    }
}
