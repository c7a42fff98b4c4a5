import Alternatives
import Assessment
import Capacity
import Dataset
import ModelFile
package import Requests
package import Results
import SavedText
import Studies
import Survival
import SystemModel
import Wording

/// `what-if`: reads a cluster with and without some changes, and compares the end states as `diff` does.
///
/// For each cluster in the input, `answer` parses the question, builds its `AlternativeCluster`s, simulates each as a
/// `WhatIfSide`, and compares it with today's cluster. A chain is one event of the question, or several that are
/// joined by `then`. An alternative's `description.events` has one ID for each chain, in the same order.
package struct WhatIfSurvey {
    private static let maxCorrections: Int = 8
    private static let repairedRolesAssumption: String =
        "today's roles are made safe too, so the first column is better than your cluster is now"

    private let options: StudyOptions
    /// The question as command-line arguments, such as `timeout=2s` and `drain`.
    private let words: [String]
    package var gate = DiffGate()
    package var isStrict: Bool = false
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
        survey.gate = gate.vouching
        return survey
    }

    /// The command line that asks another question about the same cluster.
    package func command(_ words: [String]) -> String {
        CommandText.followUp(
            "what-if", options.input.paths + words + options.input.demandOption + arguments, options.input.overrides)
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
        let runsOption = options.requestedRuns.map { ["--runs", "\($0)"] } ?? []
        let input = options.input
        var result = DiffResult(
            format: DiffResult.format, version: ResultHeader.currentVersion,
            roles: DiffSurvey.roles(query: reports.first?.envelope.header.roles?.query, use: "and pass that file too"),
            command: CommandText.of(
                "what-if", input.paths + words + input.demandOption + runsOption + gate.arguments, input.overrides),
            seed: UInt64(options.seed), replications: overviewSurvey.runCount(of: reports), old: input.name,
            new: words.joined(separator: " "), answer: clusters.byName.map(\.summary).joined(separator: " "),
            clusters: clusters, gone: [],
            added: [], basis: ResultBasis(joining: reports.map(\.envelope.provenance)))
        result.gate = gate.judge(result)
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
        // A gate, a plan and a question about particular events get all their runs.
        let mayStopEarly: Bool = gate.isEmpty && !makesPlan && baseline.question.chains.isEmpty
        if mayStopEarly, let firstRuns = try FirstRuns.simulate(all.map(\.loaded), with: overviewSurvey) {
            for index in all.indices { all[index].firstRuns = firstRuns[index] }
        }
        var pending: ArraySlice<WhatIfSide.Results> = try all[0].simulate(
            and: Array(all.dropFirst()), with: overviewSurvey, sets: sets)[...]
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
        let loaded = try reporter.readForSimulation(input)
        let reading = try Self.read(words, about: loaded, input)
        let question = reading.question
        let alternatives = try addingSteps(of: question, to: reading.alternatives)
        // If every alternative also gets safer roles, the baseline gets them too. Roles can be fixed without the
        // change, so the change must not get the credit for them.
        let safeRoles = alternatives.allSatisfy(\.hasSaferRoles) ? loaded.model.repairedRoles : nil
        let baseline = safeRoles.map { loaded.replacingModel(by: loaded.model.placed($0)) } ?? loaded
        let baselineSide = WhatIfSide(baseline, question)
        let sides = alternatives.map { WhatIfSide($0.loaded, question) }
        let sideEffects = SideEffects(of: question, today: baseline, overviewSurvey, sets: sets)
        let isPossible = alternatives.map { $0.description.obstacle == nil }
        let (today, simulated) = try simulate(baselineSide, and: sides, isPossible: isPossible, sets: sets)
        let tradeOffs = today.map { TradeOffs(today: $0, alternatives: simulated.compactMap(\.self)) }
        var comparison = Comparison(reports: ([today] + simulated).compactMap { $0?.report })
        for (index, alternative) in alternatives.enumerated() {
            // An impossible alternative keeps this empty result, with its obstacle in the description.
            var cluster = DiffResult.Cluster(
                name: loaded.model.name, headline: "", rest: "", changes: [], unchanged: 0, stillDown: 0)
            cluster.alternative = alternative.description
            var headline = WhatIfHeadline()
            if let tradeOffs, let results = simulated[index] {
                cluster = try options.study(total: nil) { _ in
                    try compare(alternative, sides: (baselineSide, sides[index]), results, tradeOffs)
                }
                if question.hasChange, !question.chains.isEmpty {
                    cluster.alternative?.otherRegressions = try sideEffects.regressions(in: alternative.loaded).filter {
                        gate.reason(forAccepting: $0.id) == nil
                    }
                }
                let consequences = Consequences(today: tradeOffs.today, alternative: results)
                add(consequences, of: alternative, question, to: &cluster)
                cluster.notes?.insert(contentsOf: sides[index].lagNotes(with: results), at: 0)
                if index == isPossible.lastIndex(of: true) {
                    let search = FixSearch(
                        options: options, input: input, today: loaded, words: alternative.words, command: command,
                        gate: gate.vouching)
                    try addNextStep(to: &cluster, of: alternative, results, search)
                }
                headline = WhatIfHeadline(today: tradeOffs.today, alternative: results)
                headline.hasSaferRoles = alternative.hasSaferRoles && safeRoles == nil
                if safeRoles != nil { cluster.alternative?.assumptions.append(Self.repairedRolesAssumption) }
            }
            if let words = alternative.nextWords { cluster.alternative?.next = command(words) }
            cluster.headline = "\(cluster.name): \(headline.text(of: cluster))."
            if makesPlan {
                comparison.folder = try WhatIfFolder.make(
                    for: alternative, in: &cluster, vouched: gate.vouching.vouched, options)
            }
            comparison.clusters.append(cluster)
        }
        return comparison
    }

    /// Adds the consequences, and the command that deals with the worst of them.
    private func add(
        _ consequences: Consequences, of alternative: AlternativeCluster, _ question: WhatIfQuestion,
        to cluster: inout DiffResult.Cluster
    ) {
        // A plan states the cost of its own rollout.
        if !makesPlan, let note = consequences.transition(by: alternative) {
            cluster.notes?.insert(note, at: 0)
        }
        let ids: [String] = alternative.description.events
        EventDescriptions(
            today: consequences.today, alternative: consequences.alternative, events: ids, hasChange: question.hasChange
        ).add(
            to: &cluster)
        cluster.notes?.insert(contentsOf: question.hints, at: 0)
        if consequences.exceededLimit != nil { cluster.alternative?.next = alternative.capacityCommand }
    }

    /// Adds the best fix to an answer about one event, and a `NextStep` to an answer about all events.
    private func addNextStep(
        to cluster: inout DiffResult.Cluster, of alternative: AlternativeCluster, _ results: WhatIfSide.Results,
        _ search: FixSearch
    )
        throws
    {
        guard cluster.alternative?.next == nil, !makesPlan else { return }
        let events: [DiffResult.Figure] = (cluster.figures ?? []).filter { $0.kind == .event }
        if let event = results.onlyEvent, let diagnosis = events.first?.after.diagnosis {
            let fix: EventFix? = try options.study(total: nil) { _ in
                try search.fix(for: event.result, diagnosis, in: event.assessment)
            }
            // An event that is survived matters less than the harm that the change does elsewhere.
            let cost: DiffResult.Figure? = cluster.costsToExplain.first { $0.kind == .load }
            let advice: String? = cluster.harmClause.map { "Avoid this change if you can: \($0)." } ?? cost?.advice
            let missesTarget: Bool = cost.flatMap(cluster.standing) == .worse
            if fix?.command == nil || missesTarget, diagnosis.kind != .failure, let advice {
                cluster.alternative?.fix = EventFix(text: advice)
                return
            }
            cluster.alternative?.fix = fix
            cluster.alternative?.next = fix?.command
        } else if cluster.alternative?.events.isEmpty == true {
            let isUndecided: Bool = alternative.isAboutLoad && results.report.doubt != nil
            let step = NextStep(
                after: cluster, alternative, limits: results.report.limits, isUndecided: isUndecided, command: command)
            cluster.alternative?.fix = step.advice.map { EventFix(text: $0) }
            cluster.alternative?.next = step.command
        }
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

    /// The libraries that fare worse than the servers in one of the planned events that the answer shows.
    private func clientNote(about events: [String], in report: OverviewReport) throws(Interrupted) -> String? {
        guard let kind = ClientEvent.plannedKinds.last(where: { events.contains($0.rawValue) }),
            let waits = try ClientForecasts(report.study.assessment, named: gate.clients).waits(in: kind),
            let slow = ClientWaitText.sentence(waits.clients.pairs, downtime: waits.downtime)
        else { return nil }
        return "The time of \(kind.rawValue) is the servers'. \(slow)"
    }

    /// The rows about load come first if the question is about load.
    private func addLoad(
        _ load: LoadFigures, comparedWith today: LoadFigures, isAsked: Bool, to cluster: inout DiffResult.Cluster
    ) {
        let figures = today.figures(with: load)
        let others = (cluster.figures ?? []).map { today.ignoringNoise(in: $0, comparedWith: load) }
        cluster.figures = isAsked ? figures + others : others + figures
        let baseline = cluster.alternative?.peak == nil ? "today" : "at the peak"
        if let note = today.note(on: figures, of: load, isAsked: isAsked, baseline: baseline) {
            cluster.notes?.insert(note, at: 0)
        }
        guard var missedTarget = today.missedTarget(in: load) else { return }
        missedTarget.accepted = gate.reason(forAccepting: missedTarget.id)
        cluster.changes.insert(missedTarget, at: 0)
    }

    /// The alternative's figures under load, and how its events and limits differ from today's. Without a change, it
    /// has no figures of its own.
    private static func difference(
        of results: WhatIfSide.Results, _ description: DiffResult.Alternative, from tradeOffs: TradeOffs, gate: DiffGate
    ) -> (load: LoadFigures?, diff: ClusterDiff) {
        let hasChange: Bool = !description.label.isEmpty
        let load: LoadFigures? = hasChange ? LoadFigures(results, near: tradeOffs.load) : nil
        return (load, ClusterDiff(from: tradeOffs.today.diffSide, to: results.diffSide, gate: gate))
    }

    /// Compares the simulated `results` of an alternative with today's, which are in `tradeOffs.today`.
    private func compare(
        _ alternative: AlternativeCluster, sides: (old: WhatIfSide, new: WhatIfSide), _ results: WhatIfSide.Results,
        _ tradeOffs: TradeOffs
    ) throws(Interrupted) -> DiffResult.Cluster {
        let finished = results.report.study.assessment.effort.finishedResults(
            of: { [gate, description = alternative.description] in
                Self.difference(of: results, description, from: tradeOffs, gate: gate)
            },
            and: { try tradeOffs.figures(with: results) })
        guard case (let load, var diff)? = finished.0, let tradeOffFigures = finished.1 else { throw Interrupted() }
        // Only the end states are compared, so it is unknown whether pods restart.
        diff.affectsServers = nil
        diff.unknown += alternative.unknown
        diff.notes += NFSWaits.notes(on: sides.new.loaded.model, comparedWith: sides.old.loaded.model)
        diff.notes += alternative.notes
        for (index, id) in alternative.description.events.enumerated() {
            guard let error = sides.old.error(inChain: index) ?? sides.new.error(inChain: index) else { continue }
            // If the change adds or removes NFS, an NFS fault on one side only is a real difference, not a gap.
            let isNFSFault = sides.old.needsNFS(inChain: index) || sides.new.needsNFS(inChain: index)
            if isNFSFault, sides.old.loaded.model.isOnNFS != sides.new.loaded.model.isOnNFS { continue }
            diff.leaveOut(id, because: "\(error.word) is simulated on one side only: \(error.reason).")
        }
        // If both sides are caches, a row shows when they begin to evict.
        if let cacheNote = results.diffSide.overview.cache, tradeOffs.today.diffSide.overview.cache == nil {
            diff.notes.append(cacheNote)
        }
        let shownEventIDs =
            diff.changes.filter { $0.becomesUndecided != true }.map(\.id) + alternative.description.events
        if let note = try clientNote(about: shownEventIDs, in: results.report) { diff.notes.append(note) }
        var cluster = diff.result
        // Keep today's name: a generated name may include the number of StatefulSets, which the change can alter.
        cluster.name = sides.old.loaded.model.name
        cluster.figures? += tradeOffFigures
        var description = alternative.description
        let newAssumptions = sides.new.assumptions
        let onlyToday = sides.old.assumptions.filter { !newAssumptions.contains($0) }.map { "today \($0)" }
        for clause in newAssumptions + onlyToday where !description.assumptions.contains(clause) {
            description.assumptions.append(clause)
        }
        description.missing = results.diffSide.overview.missing?.map(\.text) ?? []
        if let peak = sides.old.loaded.model.workload?.demand.peak.factor, peak > 1 {
            description.peak = peak
            let size =
                "\(description.label.isEmpty ? "" : "without the change ")\(Phrase.factor(peak))x the normal load"
            description.assumptions.append("the figures are for the peak (\(size))")
        }
        if let history = sides.old.loaded.demand?.historyClause { description.assumptions.append(history) }
        cluster.alternative = description
        if let load {
            addLoad(load, comparedWith: tradeOffs.load, isAsked: sides.new.question.isAboutLoad, to: &cluster)
        }
        return cluster
    }
}
