import Assessment
import ClusterAnswers
import ModelFile
import Requests
import Studies
import SystemModel

/// Simulates today's cluster and the alternatives of one `what-if` question, and compares each alternative with today.
struct AlternativeStudy {
    let asked: AskedCluster
    /// Of several designs, any one: only its events count, and whether it has a change.
    let question: WhatIfQuestion
    /// Whether `--patch` was given.
    let makesPlan: Bool

    /// One for each alternative. Today's cluster is simulated once for all of them, and only if one can run.
    func compare(_ alternatives: [AlternativeCluster]) throws -> [ComparedAlternative] {
        func impossible(_ alternative: AlternativeCluster) -> ComparedAlternative {
            ComparedAlternative(impossible: alternative, name: asked.today.model.name)
        }
        let possible: [Int] = alternatives.indices.filter { alternatives[$0].description.obstacle == nil }
        guard !possible.isEmpty else { return alternatives.map(impossible) }

        let repaired: LoadedModel? = asked.repairedBaseline(for: alternatives)
        let baseline = WhatIfSide(repaired ?? asked.today, question)
        let sides: [WhatIfSide] = possible.map { WhatIfSide(alternatives[$0].loaded, alternatives[$0].question) }
        // Without a change, the alternative is today's cluster, and shares its results.
        let results: [WhatIfSide.Results] = try simulate(question.hasChange ? [baseline] + sides : [baseline])
        let today: WhatIfSide.Results = results[0]
        let changed: [WhatIfSide.Results] = question.hasChange ? Array(results.dropFirst()) : sides.map { _ in today }
        let tradeOffs = TradeOffs(today: today, alternatives: changed, asked: question.chains.map(\.text))

        return try alternatives.enumerated().map { index, alternative in
            guard let side = possible.firstIndex(of: index) else { return impossible(alternative) }
            let comparison = AlternativeComparison(
                alternative: alternative, sides: (baseline, sides[side]), results: changed[side], tradeOffs: tradeOffs,
                gate: asked.gate, hasRepairedBaseline: repaired != nil, makesPlan: makesPlan,
                isOneOfSeveral: alternatives.count > 1)
            return try asked.options.study(total: nil) { _ in try comparison.compare() }
        }
    }

    /// The results of the sides, of which today's is the first. To answer sooner, an event may stop after its first
    /// runs if these already compare clearly.
    private func simulate(_ sides: [WhatIfSide]) throws -> [WhatIfSide.Results] {
        // A gate, a plan and a question about particular events get all their runs.
        let mayStopEarly: Bool = asked.gate.isEmpty && !makesPlan && question.chains.isEmpty
        guard mayStopEarly, let firstRuns = try FirstRuns.simulate(sides.map(\.loaded), with: asked.survey) else {
            return try simulate(sides, continuing: nil)
        }
        let early: [WhatIfSide.Results] = try simulate(sides, continuing: firstRuns)
        guard Self.needsAllRuns(early) else { return early }
        return try simulate(sides, continuing: early.map { FirstRuns(assessment: $0.report.study.assessment) })
    }

    /// - Parameter firstRuns: the runs that each side has already.
    private func simulate(_ sides: [WhatIfSide], continuing firstRuns: [FirstRuns]?) throws -> [WhatIfSide.Results] {
        var sides: [WhatIfSide] = sides
        for index in sides.indices { sides[index].firstRuns = firstRuns?[index] }
        return try sides[0].simulate(and: Array(sides.dropFirst()), with: asked.survey, sets: asked.sets)
    }

    /// Whether a median is still vague, or an event seems to get worse. With fewer runs than a gate takes, the answer
    /// could then contradict the gate.
    private static func needsAllRuns(_ results: [WhatIfSide.Results]) -> Bool {
        let mayRegress: Bool = results.dropFirst().contains {
            OverviewDifference.mayRegress(from: results[0].diffSide.overview, to: $0.diffSide.overview)
        }
        let isVague: Bool = results.flatMap(\.report.study.events).contains { FirstRuns.leftMedianOpen(of: $0.result) }
        return mayRegress || isVague
    }
}
