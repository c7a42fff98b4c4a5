import Alternatives
import Assessment
import Capacity
package import ClusterAnswers
import Dataset
package import Documents
import Findings
import ModelFile
import ModelSources
import Parallelism
import Planning
package import Requests
import SavedText
import Scenarios
import Settings
import Sizing
import Studies
import Survival
package import SystemModel
import WhatIfAnswers

/// Finds out whether a cluster is large enough, and which sizes it needs.
package struct CapacityRequest {
    package typealias Measurement = (demand: Demand, directives: [String])

    /// The time to size for, in months from now.
    package var months = 0.0
    /// True with `--fail-on full`.
    package var isGate = false
    /// False leaves out the events and their breaking points, so that no option is checked for harm.
    package var simulatesEvents = true
    /// Only the brief screen will be shown.
    package var isBrief: Bool = false
    /// The risks that the user accepts. They apply to the simulated events.
    package var risks = Gate()
    /// Measures a live cluster. It gets the workload from the files, and returns it with the measured values.
    package var measure: ((Demand) throws -> Measurement)?
    /// The options that choose the workload, for the command that reproduces the result.
    package var arguments: [String] = []
    private let options: StudyOptions

    package init(_ options: StudyOptions) { self.options = options }

    private var input: ClusterInput { options.input }

    /// Returns the result, and the conditions of `--fail-on full`, which are evaluated even without that option.
    package func answer() throws -> (answer: Answer<CapacityResult>, conditions: [GateCondition]) {
        let (loaded, measured) = try load()
        input.host.willSimulate(context: "It happened in capacity of \(input.name) with --seed \(options.seed).")
        let model = try Self.capacityModel(of: loaded)
        let plan = CapacityPlan(
            model, seed: UInt64(options.seed), runCount: options.runCount, months: months, isBrief: isBrief,
            shouldStop: options.shouldStop)
        let basis = OrderBasis(plan, months: months, shouldStop: options.shouldStop)
        var headline = CapacityHeadline(
            plan: plan, months: months, replaced: valuesReplacedByHistory(in: model.demand), unordered: basis.doubts)
        headline.largest = LargestWorkloadText(model)?.withTraffic(seed: plan.seed, shouldStop: options.shouldStop)
        let isDecided = headline.outcome != .unknown && basis.doubts == nil
        let study =
            loaded.isTooLargeToSimulate || !simulatesEvents || headline.largest != nil
            ? nil : options.study(total: nil) { events(of: loaded.model, within: plan.limits, $0) }
        headline.outgrownEvent = study?.breakingPoints.first { $0.factor < 1 }?.kind.rawValue
        let resyncs: [EndlessResync] = (study?.breakingPoints ?? []).compactMap {
            EndlessResync($0, model: model, months: months)
        }
        headline.endlessResync = resyncs.first
        // The search and the schedule return to the same candidates.
        let bases = AlternativeReader.Bases()
        let candidates = Memo<[String], SystemModel>(capacity: 64)
        func candidate(_ words: [String]) throws -> SystemModel {
            try candidates.value(for: words) { try read(adding: words, measured: measured, reusing: bases).model }
        }
        let verdict = { [headline] in headline.brief(from: model.demand.asOf ?? loaded.today).sentence }
        var purchase: Purchase? = options.showing(verdict, "Looking for sizes") {
            var bar: (any ProgressDisplay)? = options.progressHost.progress(total: nil, unit: "candidate")
            defer { bar?.clear() }
            var count: Int = 0
            return Purchase.decide(
                basis.plan, months: months, isDecided: isDecided, events: study?.assessment,
                shouldStop: options.shouldStop
            ) { words in
                count += 1
                bar?.show(count)
                return basis.applied(to: try candidate(words))
            }.map(basis.confirmed)
        }
        if case .nothingNeeded = purchase, headline.outgrownEvent != nil || !resyncs.isEmpty {
            purchase = .nothingNeeded(smaller: nil)
        }
        purchase = purchase.map { withoutUnsafeShrinking($0, for: model.demand) }
        let sizing = purchase?.table(for: basis.plan, months: months)
        if purchase == nil, !model.lacksWorkload { input.host.report("warning: no sizes: the workload is empty") }
        var report = CapacityReport(
            headline: headline, sizing: sizing, purchase: purchase, modelPath: input.arguments,
            overrides: input.overrides,
            arguments: input.arguments + arguments + ["--runs", "\(options.runCount)", "--seed", "\(options.seed)"],
            inputs: loaded.inputFiles(scenario: nil), loaded: loaded,
            study: study, simulatesOnlyLosses: study != nil && isBrief && plan.limits.lacksMostMemory)
        if !isBrief, let purchase {
            report.growthCases = GrowthCases(
                basis: basis, months: months, start: model.demand.asOf ?? loaded.today, shouldStop: options.shouldStop,
                read: candidate
            ).all(besides: purchase)
        }
        report.placementFix = report.fatalLoss.flatMap(fix(for:))
        let order = purchase.map {
            OrderText(
                purchase: $0, plan: basis.plan, months: months, isDecided: isDecided, omitsLimits: basis.doubts != nil,
                start: model.demand.asOf ?? loaded.today,
                failingEvents: report.failingEvents, breakingPoints: report.eventLimits,
                resyncRemedy: headline.decisiveResync?.remedy)
        }
        let conditions = report.headline.conditions
        let result: CapacityResult = try result(of: report, order, model: model, conditions: conditions)
        let orderPlan: OrderPlan? = purchase?.followed.flatMap { OrderPlan($0, today: model, options) }
        var patch: PlannedPatch = patch(of: report.resizing, order: orderPlan, for: loaded)
        if let reason = report.reasonForAdvice { patch.omission = reason + (patch.omission.map { " \($0)" } ?? "") }
        return (Answer(result: result, patch: patch, isComplete: !input.host.isInterrupted), conditions)
    }

    private func withoutUnsafeShrinking(_ purchase: Purchase, for demand: Demand) -> Purchase {
        guard case .nothingNeeded(_?) = purchase, demand.lacksMemoryPeaks else { return purchase }
        input.host.report(
            "warning: smaller sizes may do, but the measurement lacks used_memory_peak: run rehearse import again")
        return .nothingNeeded(smaller: nil)
    }

    private func result(
        of report: CapacityReport, _ text: OrderText?, model: CapacityModel, conditions: [GateCondition]
    )
        throws -> CapacityResult
    {
        let cache: CacheSummary? =
            model.lacksWorkload ? nil : CacheText(model, limits: report.plan.limits, months: months)?.summary
        // An interrupted search may have missed the best order.
        let text: OrderText? = input.host.isInterrupted ? nil : text
        let order: CapacityOrder? = text?.order
        let next: String = try nextCommand(after: order, isCache: cache != nil, report.headline)
        // A measured workload is today's, so it has not grown since a stated date.
        let grownSince: CivilDate? = measure == nil ? model.demand.grownSince : nil
        return report.result(
            summary: report.summary(with: order.flatMap { text?.brief($0) }, next: next), order: order,
            cures: text?.cures ?? [], cache: cache, grownSince: grownSince, gate: isGate ? GateResult(conditions) : nil,
            isInterrupted: input.host.isInterrupted)
    }

    private func nextCommand(after order: CapacityOrder?, isCache: Bool, _ headline: CapacityHeadline) throws -> String
    {
        var words: [String] = headline.plan.model.lacksWorkload ? LargestWorkloadText.example : ["-o", "wide"]
        if let shards = headline.decisiveResync?.shards, !input.overrides.contains(where: { $0.hasPrefix("shards=") }) {
            words = ["--set", "shards=\(shards)"]
        } else if order?.outcome == .needed, try input.draft()?.changesObjects != true {
            words = ["--patch", "fix"]
        } else if !headline.decidingSettings.isEmpty {
            words = (isGate ? ["--fail-on", "full"] : []) + headline.decidingSettings.flatMap { ["--set", $0] }
        } else if order?.outcome == .later, months == 0, !isCache {
            words = ["--in", "12months"]
        } else if let smaller = order?.smaller?.set {
            words = smaller.flatMap { ["--set", $0] }
        }
        return input.followUp("capacity", arguments + words)
    }

    /// If one plan can't carry out the order, the patch has only its sizes. That plan waits for the workers too.
    private func patch(of resizing: Resizing?, order: OrderPlan?, for loaded: LoadedModel) -> PlannedPatch {
        let hardware: OrderedHardware? = order?.hardware
        let sizes: (proposal: Proposal, omission: String?)? = resizing?.proposal(for: loaded, wait: hardware?.wait)
        var reader: FilePatchReader = input.patchReader(of: loaded)
        if let hardware {
            reader = FilePatchReader(loaded.replacingModel(by: hardware.added(to: loaded.model)), reader.rereader) {
                hardware.added(to: $0.withLayout(forScenario: nil).model)
            }
        }
        return PlannedPatch(
            fixes: [sizes?.proposal].compactMap(\.self), reader: reader, input: input,
            preview: .init(command: "capacity", options: arguments), omission: sizes?.omission, order: order)
    }

    /// The fix that `what-if` names for a loss. Its search takes longer than all the rest, so the brief screen only has
    /// the command.
    private func fix(for loss: FaultKind) -> String? {
        guard !isBrief else { return "For a fix, run what-if \(loss.rawValue)." }
        var usual: StudyOptions = options
        usual.requestedRuns = nil
        return (try? EventFix.advice(for: loss, usual)).map { "Try what-if \($0.words) \(loss.rawValue)." }
    }

    /// The amounts that the user has written in a file, but that the history overrides.
    private func valuesReplacedByHistory(in demand: Demand) -> [Environment.Provenance] {
        guard let use = demand.historyUse, !use.values.isEmpty else { return [] }
        var files: ModelInput = input.forReader
        files.overrides = []
        return ((try? ModelReader.read(files))?.demand?.provenance ?? []).filter {
            use.values.contains($0.path) && [.guess, .statedMeasurement].contains(ValueOrigin($0.source))
        }
    }

    /// - Throws: if the input has no workload that can be sized.
    private static func capacityModel(of loaded: LoadedModel) throws -> CapacityModel {
        // This throws if a directive that sizing needs is invalid.
        _ = try loaded.sizingDirectives()
        if loaded.model.workload?.isSizeKnown != true, let demand = loaded.demand, demand.history != nil,
            !demand.ignoredDays.isEmpty,
            HistoryForecast(demand) == nil
        {
            throw ModelError([
                Diagnostic(
                    at: loaded.demandLocation, "no workload",
                    "demand.ignoreDays leaves out every day of the history", instead: "leave out fewer days")
            ])
        }
        guard let model = CapacityModel(loaded.model) else {
            throw ModelError([
                Diagnostic(
                    at: loaded.demandLocation, "no workload", "the number of keys, reads and writes is not set",
                    instead: "add --set demand.keys=2M, pass a file with --demand, or measure a live cluster with "
                        + "--from HOST:PORT")
            ])
        }
        guard model.demand.peak.factor == 1 || model.demand.reads.value + model.demand.writes.value > 0 else {
            throw ModelError([
                Diagnostic(
                    at: loaded.demandLocation, "no requests at the peak",
                    "a peak is a multiple of the normal load, and the workload has neither reads nor writes",
                    instead: "measure while clients are active, or set demand.reads and demand.writes")
            ])
        }
        return model
    }

    /// Simulates the events that depend on the workload, and finds the workload at which each one fails (its breaking
    /// point). If the command is interrupted, the partial study is returned.
    private func events(of model: SystemModel, within limits: [LimitForecast], _ usual: Effort) -> OverviewStudy {
        // With the overview's runs, both commands give an event the same verdict.
        let effort: Effort = usual.adaptive(upTo: SampleSize(model).runCount)
        var study = OverviewStudy(Assessment(ClusterState(risks.declared(for: model)), effort).using(limits))
        if isBrief, limits.lacksMostMemory {
            try? study.simulate(study.kindsWithBreakingPoint.filter { $0 == .loseWorker || $0 == .loseZone })
            return study
        }
        try? study.simulate(study.kindsWithBreakingPoint)
        if isBrief, let distant = try? distantBreakingPoints(of: study, within: limits) {
            study.add(distant)
        } else {
            try? study.findBreakingPoints()
        }
        return study
    }

    /// The breaking points from a few runs each, if all are too distant for the brief screen; otherwise nil.
    private func distantBreakingPoints(of study: OverviewStudy, within limits: [LimitForecast]) throws
        -> [BreakingPoint]?
    {
        guard let demand = study.assessment.model.workload?.demand else { return nil }
        let later: Demand = demand.largest(within: max(months, Purchase.outlook))
        let growth: Double = max(
            1, later.keys.value / max(1, demand.keys.value), later.requests / max(1, demand.requests))
        guard let first = limits.filter({ $0.limit.kind == .hard }).map(\.factor).min(), first > 4 * growth else {
            return nil
        }
        let points: [BreakingPoint] = try study.breakingPoints(of: FaultKind.allCases)
        return points.allSatisfy { $0.factor >= 0.9 * first } ? points : nil
    }

    /// The model and the workload, which comes from the named file, the model's own file, or a live cluster. A live
    /// cluster's directives are treated as part of the model. The user's settings override both.
    private func load() throws -> (loaded: LoadedModel, measured: Measurement?) {
        // Read the model first, so that typos are reported before a live cluster is queried.
        let loaded = try read(measured: nil)
        reportWarnings(of: loaded)
        guard let measure else { return (loaded, nil) }
        // Relative settings such as `traffic=10x` have already been converted to `demand.` keys in the draft.
        let converted = try input.draft()?.overrides.filter { $0.hasPrefix("demand.") } ?? []
        // A peak and a hot key are ratios, which hold for any measurement.
        if !converted.allSatisfy({
            $0.hasPrefix("demand.peak") || $0.hasPrefix("demand.hotKey") || $0.hasPrefix("demand.server.")
        }) {
            throw UsageError(
                "--from measures the workload only after --set is read, so write absolute keys such as "
                    + "demand.writes=5k, or save the workload with rehearse import first")
        }
        var measured = try measure(loaded.demand ?? DemandReader.read(overrides: []))
        let changesStorage = input.overrides.contains { $0.hasPrefix("storage=") }
        if changesStorage, measured.demand.origin(of: "server.fsyncTime") != .option {
            measured.demand.server.fsyncTime = 0
            measured.demand.provenance.removeAll { $0.path == "server.fsyncTime" }
            measured.demand.provenance.append(.init(path: "server.fsyncTime", value: "0s", source: "--set"))
        }
        if changesStorage { measured.demand.forgetMeasuredStorage() }
        // The measurement shows better which part of a history's memory is not keys.
        measured.demand.historyUse?.fixedMemory = 0
        let live = try read(measured: measured)
        measured.demand.historyUse?.fixedMemory = live.demand?.historyUse?.fixedMemory ?? 0
        return (live, measured)
    }

    /// Reads the cluster as another command would that has these further `--set` options.
    private func read(
        adding words: [String] = [], measured: Measurement?, reusing bases: AlternativeReader.Bases = .init()
    ) throws -> LoadedModel {
        var readerInput = input.forReader
        readerInput.isForSizing = true
        readerInput.overrides += words
        readerInput.observed = measured?.directives ?? []
        let draft = try AlternativeReader.draft(for: readerInput, reusing: bases)
        let loaded = try AlternativeReader.read(readerInput, with: draft)
        var sized: LoadedModel = loaded.workload == nil ? loaded.replacingDemand(by: Demand()) : loaded
        if let measured {
            let live = loaded.replacingDemand(by: measured.demand)
            sized = draft.map { live.measured(on: $0.today.model, movesSlots: $0.movesSlots) } ?? live
        }
        let derived: LoadedModel = sized.withDataset
        return draft.map { derived.notingUnknownPeaks(measuredOn: $0.today.model) } ?? derived
    }

    private func reportWarnings(of loaded: LoadedModel) {
        let pendingPodWarnings = UnschedulablePods.warnings(of: loaded.model, path: input.forReader.location)
        for warning in loaded.warnings + pendingPodWarnings { input.host.report("warning: \(warning)") }
    }
}
