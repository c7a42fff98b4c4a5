import Statistics
import SystemModel
import Testing

@testable import Advice

struct TriedChangeTests {
    @Test("A gain that the judge of advise does not see is advised only for a question that advise does not ask")
    func gainByChance() throws {
        let model = try Models.load("six-processes")
        let proposal = Proposal(kind: .lazyFlush, title: "change nothing", model: model, files: FileChange())
        let gain = Measure(
            name: "downtime", unit: .duration, isBetterWhenSmaller: true, before: Estimate(exactly: 11e9),
            after: Estimate(exactly: 9e9))
        let tried = [TriedChange(proposal: proposal, change: BestChange(title: proposal.title, measure: gain))]
        let effort = Effort(replications: ChangeSearch.least, seed: 1, workers: 2)
        #expect(TriedChange.best(of: tried, isAskedByAdvise: true, for: model, nil, effort) == nil)
        #expect(TriedChange.best(of: tried, for: model, nil, effort.limited(to: 1))?.title == "change nothing")
    }
}
