import Alternatives
import Assessment
import ClusterAnswers
import ModelFile
package import Requests
package import Results
import SavedText
import Studies
import Survival
import SystemModel

/// `what-if`: reads a cluster with and without some changes, and compares the end states as `diff` does.
///
/// For each cluster in the input, `answer` parses the question, builds its `AlternativeCluster`s, simulates each as a
/// `WhatIfSide`, and compares it with today's cluster. A chain is one event of the question, or several that are
/// joined by `then`. An alternative's `description.events` has one ID for each chain, in the same order.
package struct WhatIfSurvey {
    private static let maxCorrections: Int = 8

    private var options: StudyOptions
    /// The question as command-line arguments, such as `timeout=2s` and `drain`.
    private let words: [String]
    package var gate = DiffGate()
    package var isStrict: Bool = false
    /// Only the brief screen will be shown.
    package var isBrief: Bool = false
    /// Whether `--patch` was given.
    package var makesPlan: Bool = false
    /// The options that a suggested command keeps.
    package var arguments: [String] = []

    /// The results for one cluster of the input.
    private struct Comparison {
        var clusters: [DiffResult.Cluster] = []
        var reports: [OverviewReport] = []
        var folder: WhatIfFolder?
    }

    package init(_ options: StudyOptions, words: [String]) {
        self.options = options
        self.words = words
    }

    private var overviewSurvey: OverviewSurvey {
        var survey = OverviewSurvey(options: options, scope: .events)
        survey.isStrict = isStrict
        survey.isBrief = isBrief
        survey.gate = gate.vouching
        return survey
    }

    /// The command line that asks another question about the same cluster.
    package func command(_ words: [String]) -> String {
        options.input.followUp("what-if", words + arguments + options.samplingArguments)
    }

    /// A corrected question to suggest after an error; empty if none is found. Correcting one mistake may reveal
    /// another, so this repeats until the question is valid.
    package func corrected(after first: QuestionError) -> [String] {
        var words = first.correctedWords
        let input = options.input.replacing(overrides: overviewSurvey.overrides(choosing: overviewSurvey.choices[0]))
        for _ in 0..<Self.maxCorrections where !words.isEmpty {
            do {
                _ = try Self.read(words, about: input.read(), input)
                return words
            } catch {
                guard let next = error as? QuestionError, next.correctedWords != words else { break }
                words = next.correctedWords
            }
        }
        return []
    }

    /// Reads all alternatives, and checks that each event can happen to one of them or to today's cluster.
    private static func read(_ words: [String], about today: LoadedModel, _ input: ClusterInput) throws -> (
        question: WhatIfQuestion, alternatives: [AlternativeCluster]
    ) {
        let question = try WhatIfQuestion.parse(words, about: today)
        let alternatives = try question.alternatives(to: today).map {
            try AlternativeCluster($0, of: question, today: today, input: input)
        }
        let sides = ([today] + alternatives.map(\.loaded)).map { WhatIfSide($0, question) }
        for chain in question.chains.indices where sides.allSatisfy({ $0.error(inChain: chain) != nil }) {
            if let error = sides[0].error(inChain: chain) { throw error }
        }
        return (question, alternatives)
    }

    /// - Throws: a `QuestionError` if a word can't be used.
    package func answer() throws -> (result: DiffResult, folder: WhatIfFolder?) {
        let clusterChoices = overviewSurvey.choices
        guard clusterChoices.count == 1 || !makesPlan else {
            throw UsageError("--patch writes one cluster's files: add --set environment.redis.statefulSet=NAME")
        }
        let comparisons = try clusterChoices.map(comparison(choosing:))
        let clusters = comparisons.flatMap(\.clusters)
        let reports: [OverviewReport] = comparisons.flatMap(\.reports)
        let runsOption: [String] = options.samplingArguments
        let input = options.input
        var result = DiffResult(
            format: DiffResult.format, version: ResultHeader.currentVersion,
            roles: DiffSurvey.roles(query: reports.first?.envelope.header.roles?.query, use: "and pass that file too"),
            command: CommandText.of(
                "what-if", input.paths + words + input.flags + runsOption + gate.arguments, input.overrides),
            seed: UInt64(options.seed), replications: overviewSurvey.runCount(of: reports), old: input.name,
            new: words.joined(separator: " "), answer: clusters.byName.map(\.summary).joined(separator: " "),
            clusters: clusters, gone: [],
            added: [], basis: ResultBasis(joining: reports.map(\.envelope.provenance)))
        result.gate = gate.judge(result)
        options.reportRaisedRuns(to: result.replications)
        return (result, comparisons[0].folder)
    }

    /// The baseline is simulated once for all alternatives, and only if one of them is possible.
    private func simulate(_ baseline: WhatIfSide, and sides: [WhatIfSide], isPossible: [Bool], sets: [String]?) throws
        -> (today: WhatIfSide.Results?, alternatives: [WhatIfSide.Results?])
    {
        guard isPossible.contains(true) else { return (nil, sides.map { _ in nil }) }
        let hasChange: Bool = baseline.question.hasChange
        let changedSides: [WhatIfSide] = hasChange ? zip(sides, isPossible).filter(\.1).map(\.0) : []
        var all: [WhatIfSide] = [baseline] + changedSides
        func simulateAll() throws -> [WhatIfSide.Results] {
            try all[0].simulate(and: Array(all.dropFirst()), with: overviewSurvey, sets: sets)
        }
        // A gate, a plan and a question about particular events get all their runs.
        let mayStopEarly: Bool = gate.isEmpty && !makesPlan && baseline.question.chains.isEmpty
        let firstRuns: [FirstRuns]? =
            mayStopEarly ? try FirstRuns.simulate(all.map(\.loaded), with: overviewSurvey) : nil
        for index in all.indices { all[index].firstRuns = firstRuns?[index] }
        var results: [WhatIfSide.Results] = try simulateAll()
        // So does an event that seems to get worse, or the answer could contradict the gate.
        let mayRegress: Bool = results.dropFirst().contains {
            OverviewDifference.mayRegress(from: results[0].diffSide.overview, to: $0.diffSide.overview)
        }
        let isVague: Bool = results.flatMap(\.report.study.events).contains { FirstRuns.leftMedianOpen(of: $0.result) }
        if firstRuns != nil, mayRegress || isVague {
            for index in all.indices {
                all[index].firstRuns = FirstRuns(assessment: results[index].report.study.assessment)
            }
            results = try simulateAll()
        }
        var pending: ArraySlice<WhatIfSide.Results> = results[...]
        let today: WhatIfSide.Results? = pending.popFirst()
        let simulated: [WhatIfSide.Results?] = isPossible.map { isPossible in
            guard isPossible else { return nil }
            return hasChange ? pending.popFirst() : today
        }
        return (today, simulated)
    }

    /// Compares every alternative with today's version of one cluster.
    ///
    /// - Parameter sets: the StatefulSets that select the cluster; nil if the input has only one.
    private func comparison(choosing sets: [String]?) throws -> Comparison {
        let input = options.input.replacing(overrides: overviewSurvey.overrides(choosing: sets))
        var reporter = WarningReporter(host: options.host)
        reporter.otherVersions = nil
        let loaded = try reporter.readForSimulation(input)
        let reading = try Self.read(words, about: loaded, input)
        var survey = self
        survey.options.isComparison = reading.question.hasChange
        let alternatives = try survey.addingSteps(of: reading.question, to: reading.alternatives)
        reporter.otherVersions = alternatives.map(\.loaded)
        reporter.warn(loaded.warnings)
        return try survey.compare(alternatives, of: reading.question, with: loaded, input, sets: sets)
    }

    private func compare(
        _ alternatives: [AlternativeCluster], of question: WhatIfQuestion, with loaded: LoadedModel,
        _ input: ClusterInput, sets: [String]?
    ) throws -> Comparison {
        let asked = AskedCluster(
            today: loaded, input: input, survey: overviewSurvey, sets: sets, gate: gate, arguments: arguments)
        let repaired: LoadedModel? = asked.repairedBaseline(for: alternatives)
        let baseline = WhatIfSide(repaired ?? loaded, question)
        let sides = alternatives.map { WhatIfSide($0.loaded, question) }
        let isPossible = alternatives.map { $0.description.obstacle == nil }
        let (today, simulated) = try simulate(baseline, and: sides, isPossible: isPossible, sets: sets)
        let tradeOffs = today.map {
            TradeOffs(today: $0, alternatives: simulated.compactMap(\.self), asked: question.chains.map(\.text))
        }
        let compared: [ComparedAlternative] = try alternatives.enumerated().map { index, alternative in
            guard let tradeOffs, let results = simulated[index] else {
                return ComparedAlternative(impossible: alternative, name: loaded.model.name)
            }
            let comparison = AlternativeComparison(
                alternative: alternative, sides: (baseline, sides[index]), results: results, tradeOffs: tradeOffs,
                gate: gate, hasRepairedBaseline: repaired != nil, makesPlan: makesPlan)
            let cluster: DiffResult.Cluster = try options.study(total: nil) { _ in try comparison.cluster() }
            return ComparedAlternative(alternative: alternative, cluster: cluster, sides: (tradeOffs.today, results))
        }
        var comparison = Comparison(
            clusters: compared.map(\.cluster), reports: ([today] + simulated).compactMap { $0?.report })
        if makesPlan {
            comparison.folder = try WhatIfFolder.make(
                for: alternatives[0], in: &comparison.clusters[0], vouched: gate.vouching.vouched, options)
        } else {
            for (index, step) in try NextStep.all(after: compared, question, asked).enumerated() {
                comparison.clusters[index].alternative?.fix = step?.fix
                comparison.clusters[index].alternative?.next = step?.command
                if let chosen = step?.chosen { comparison.clusters[chosen].alternative?.isNext = true }
            }
        }
        return comparison
    }

    private func addingSteps(of question: WhatIfQuestion, to alternatives: [AlternativeCluster]) throws
        -> [AlternativeCluster]
    {
        let needsChange = makesPlan || gate.failsOnWorse
        guard question.hasChange || !needsChange else {
            throw UsageError(
                "--patch and --fail-on worse need a change, such as timeout=2s. Options of --set apply to both sides")
        }
        guard alternatives.count == 1 || !makesPlan else {
            throw UsageError("--patch writes one alternative: give one value")
        }
        return try alternatives.map { withoutSteps in
            var alternative = withoutSteps
            try alternative.addSteps(of: question, gate: gate.vouching, options)
            return alternative
        }
    }

}
