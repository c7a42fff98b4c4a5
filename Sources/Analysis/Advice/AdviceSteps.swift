import RedisCluster
import Statistics
package import SystemModel

/// The advice as a sequence. Each change is simulated again on top of the earlier ones, and dropped if it gains nothing
/// there.
package struct AdviceSteps: Sendable {
    /// Each step, judged with the earlier steps applied.
    package private(set) var inTurn: [JudgedProposal] = []

    package var all: [Proposal] { inTurn.map(\.proposal) }
    /// The most serious cost of each step.
    package var prices: [Measure?] { inTurn.map(\.prices.first) }

    init() {}

    /// - Parameter judged: the best first; those that are steps are numbered.
    init(_ judged: inout [JudgedProposal], _ plan: AdvicePlan, _ effort: Effort) {
        guard let first = judged.firstIndex(where: \.isAdvised) else { return }
        judged[first].step = 1
        inTurn = [judged[first]]
        let later = judged.indices.filter { $0 > first && judged[$0].isAdvised }
        let most = SampleSize(plan.model).steps
        guard most > 1, !later.isEmpty, all[0].insteadOf == nil,
            var figures = judged[first].figures ?? CaseFigures(all[0].model, effort)
        else { return }
        for index in later where all.count < most {
            let wanted = judged[index].proposal
            // The commands must match the roles after the earlier steps.
            let again =
                wanted.kind == .nodeTimeout
                ? wanted.onTop(of: figures.model)
                : plan.after(all[all.count - 1]).proposals.first { $0.kind == wanted.kind }
            // A timeout's false failovers stay its price, or its gain.
            let judge = Judge(
                before: figures, effort: effort, known: judged[index].measures.filter { $0.restsOn != nil })
            guard let again, again.insteadOf == nil, let next = judge.figures(again), next.judged.isAdvised
            else { continue }
            inTurn.append(next.judged)
            judged[index].step = inTurn.count
            inTurn[inTurn.count - 1].step = inTurn.count
            figures = next.after
        }
    }

    /// The combined file changes of all steps.
    package var files: FileChange { all.reduce(FileChange()) { $0 + $1.files } }
}

extension Proposal {
    /// A setting is the same whatever else has changed.
    fileprivate func onTop(of changed: SystemModel) -> Proposal {
        let timeout = model.conf.nodeTimeout
        return Proposal(
            kind: kind, title: title, model: changed.configured { $0.conf.nodeTimeout = timeout }, files: files,
            commands: commands, apply: apply)
    }
}

extension [JudgedProposal] {
    /// Sorted by gain: first whether a fault is survived at all, then downtime.
    var bestFirst: [JudgedProposal] {
        func rank(_ judged: JudgedProposal) -> [Double] {
            func gain(_ measures: [Measure]) -> Double { measures.reduce(0) { $0 + $1.gain } }
            return [
                judged.isAdvised ? 0 : judged.verdict == .useless ? 1 : 2, judged.proposal.kind.isFundamental ? 0 : 1,
                -gain(judged.measures.filter(\.isVital)), judged.verdict == .costs ? 1 : 0,
                -gain(judged.measures.filter { $0.unit == .duration }),
            ]
        }
        return enumerated().map { (rank: rank($0.element) + [Double($0.offset)], element: $0.element) }
            .sorted { $0.rank.lexicographicallyPrecedes($1.rank) }.map(\.element)
    }

    /// The steps in order, followed by the alternatives.
    var stepsFirst: [JudgedProposal] {
        filter { $0.step != nil } + filter { $0.step == nil && $0.isAdvised } + filter { !$0.isAdvised }
    }
}

extension Measure {
    /// How much better it is beyond chance: shares as they are, durations in seconds and no longer than an hour.
    fileprivate var gain: Double {
        guard effect != .none else { return 0 }
        func value(_ value: Double) -> Double { unit == .duration ? Swift.min(value, 3600e9) / 1e9 : value }
        let difference = value(after.value) - value(before.value)
        return isBetterWhenSmaller ? -difference : difference
    }
}
