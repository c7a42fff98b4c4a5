import Statistics
import SystemModel

/// More replications for a change that looks better, but not beyond chance.
///
/// They are as many as `advise` takes by default, so that a quick judgement does not dismiss what that one advises.
struct SecondLook {
    static let replications = AdviceStudy.enough
    /// Larger clusters are given fewer replications to save time.
    private static let mostServers = 24

    /// The measures that the replications decide; none if there was no reason to look.
    private(set) var decided: [Measure] = []

    /// Nil if interrupted.
    init?(at judged: JudgedProposal, insteadOf model: SystemModel, _ effort: Effort) {
        guard judged.verdict == .useless, judged.measures.contains(where: \.looksBetter),
            (ChangeSearch.least..<Self.replications).contains(effort.replications),
            model.shape.nodes <= Self.mostServers
        else { return }
        let (more, questions) = (effort.with(replications: Self.replications), judged.proposal.kind.questions)
        guard let before = CaseFigures(model, asking: questions, more),
            let after = CaseFigures(judged.proposal.model, asking: questions, more)
        else { return nil }
        decided = Comparison(before: before, after: after).measures.filter { $0.effect != .none }
    }

    func applied(to judged: JudgedProposal) -> JudgedProposal {
        var judged = judged
        judged.measures = judged.measures.map { measure in decided.first { $0.name == measure.name } ?? measure }
        return judged
    }
}

extension Measure {
    /// Better by a tenth, and one value is outside the other's interval. A p99 of few cases has no interval.
    var looksBetter: Bool {
        let (low, high) = isBetterWhenSmaller ? (after, before) : (before, after)
        guard low.interval.high.isFinite, low.value < 0.9 * high.value,
            unit != .duration || high.value - low.value >= Measure.negligible
        else { return false }
        return low.value < high.interval.low || high.value > low.interval.high
    }
}
