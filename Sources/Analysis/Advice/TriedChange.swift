import SystemModel

/// A proposal, and what came of it where it was tried on one question.
struct TriedChange {
    let proposal: Proposal
    /// Nil if it does not help with that question.
    let change: BestChange?

    /// The best one that harms nothing else: what helps with one question may make another one worse. Nil if there is
    /// none, or if interrupted.
    ///
    /// - Parameter isAskedByAdvise: `advise` measures the same figure, and its judge then decides whether a change
    ///   helps, given enough replications. Two tests on different replications would disagree about small gains.
    static func best(
        of tried: [TriedChange], isAskedByAdvise: Bool = false, for model: SystemModel, _ reader: ChangeReader?,
        _ effort: Effort
    ) -> BestChange? {
        var left = tried
        let effort = effort.limited(to: ChangeSearch.least)
        let needsGain = isAskedByAdvise && effort.replications == ChangeSearch.least
        var judge: Judge?
        while let best = BestChange.best(of: left.compactMap(\.change)) {
            guard let index = left.firstIndex(where: { $0.change?.title == best.title }) else { return nil }
            if judge == nil {
                judge = CaseFigures(model, effort).map { Judge(before: $0, effort: effort, reader: reader) }
            }
            let proposal = left[index].proposal
            guard let judged = needsGain ? judge?.judge(proposal) : judge?.judgeAll(proposal) else { return nil }
            if needsGain ? judged.isAdvised : judged.verdict != .harms {
                var change = best
                change.price = judged.prices.first
                change.proposal = proposal
                return change
            }
            left.remove(at: index)
        }
        return nil
    }
}
