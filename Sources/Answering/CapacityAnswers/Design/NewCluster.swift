import Assessment
import Capacity
import ClusterAnswers
import Documents
import HelmCharts
import Indirection
import ModelFile
import PatchFolders
import Patching
import Requests
import Runbook
import Scenarios
import Settings
import Sizing
import Survival
import SystemModel
import Wording

/// `capacity --goal` without a cluster: finds the cheapest new cluster that meets the goal, and writes its files.
///
/// `DesignSearch` proposes designs from the cheapest up, and `FileEvaluator` tests them with the `GoalGate`.
struct NewCluster {
    @Indirect private var request: GoalRequest
    @Indirect private var settings: DesignSettings
    @Indirect private var writer: DesignWriter
    private let goalGate: GoalGate
    /// The goal as the user gave it, without the limits of `withLimits`.
    private let statedGoal: GoalGate

    /// A design that is still undecided after this many runs is rejected: the user's own gate would seldom pass it.
    private static let maxRuns = 600

    init(_ request: GoalRequest, _ gate: GoalGate) throws {
        let settings = try DesignSettings(request)
        let form: any DesignForm
        if let chart = request.chart {
            form = try ChartForm(settings, chart: chart, host: request.input.host)
        } else {
            form = try ManifestForm(settings)
        }
        if RedisCLI(form.sample.model).isRedis4 {
            throw UsageError("--goal: a new cluster needs Redis 5 or later, or Valkey")
        }
        var gate = gate
        if request.isDefault, settings.fixed.replicas == 0 {
            let risks: [String] = request.accepted + ["lose-worker: it has no replicas"]
            gate = GoalGate(try Gate().accepting(risks), request.options)
        }
        statedGoal = gate
        if settings.fixed.nodeTimeout == nil, !gate.gate.isEmpty {
            gate = GoalGate(try Self.withLimits(gate.gate).accepting(request.accepted), request.options)
        }
        gate.maxRuns = Self.maxRuns
        self.request = request
        self.settings = settings
        goalGate = gate
        writer = DesignWriter(form: form, settings: settings, gate: gate.gate, months: request.months)
    }

    /// A failure's default limit is three node timeouts, so it would tighten with each shorter one that the search
    /// tries. A failure without a stated limit gets that of the longest timeout instead.
    private static func withLimits(_ gate: Gate) throws -> Gate {
        let seconds: Int64 = 3 * DesignSpace.defaultTimeouts[0] / 1000
        let texts: [String] = gate.texts.map { FaultKind(rawValue: $0)?.isPlanned == false ? "\($0):\(seconds)s" : $0 }
        return try Gate(texts.joined(separator: ","), file: nil, option: "--goal")
    }

    /// The workload at the requested time, and at its peak.
    private var demand: Demand { settings.inputs.demand.atPeak.after(months: request.months ?? 0) }

    private var goal: Goal {
        Goal(
            events: goalGate.gate.conditions.map { ($0.kind, $0.limit) },
            hasLimits: statedGoal.gate.texts.contains { FaultKind(rawValue: $0)?.isPlanned != false })
    }

    private func designs(for demand: Demand) throws -> DesignSpace {
        let sample: LoadedModel = writer.form.sample
        return DesignSpace(
            like: sample.model, directives: try sample.sizingDirectives(), demand: demand, fixed: settings.fixed,
            latency: LatencyCheck(seed: goalGate.seed)
        ) { request.input.host.show(.step(1, of: 2, name: "latency of \($0) shards")) }
    }

    /// The sentence that the design may be too small, or that half of its shards may do.
    private func doubt(about best: FileEvaluator.Proof, in space: DesignSpace) throws -> String? {
        guard let model = CapacityModel(best.written.loaded.model)?.replacingDemand(by: demand),
            model.mayHaveUndecidedLimits
        else { return nil }
        let text = DoubtText(model, limits: CapacityVerdict(model, seed: goalGate.seed, effort: .quick).limits)
        if let reason = text.reason { return "It may be too small: \(reason)." }
        guard let estimated = space.designs.map(\.layout.shards).min(), estimated >= 6,
            let fewest = try designs(for: model.favourableDemand).designs.map(\.layout.shards).min(),
            2 * fewest <= estimated
        else { return nil }
        return (["As few as \(fewest) shards may do"] + text.decidingSteps).joined(separator: ". ") + "."
    }

    func answer() throws -> GoalOutput {
        let space: DesignSpace = try designs(for: demand)
        if space.designs.isEmpty, space.tooSmall.isEmpty {
            throw UsageError(
                "--set zones: no layout matches these numbers. The worker count must be a multiple of the zone count "
                    + "or equal the server count, and each zone needs a server")
        }
        var evaluator = FileEvaluator(writer: writer, gate: goalGate, goal: goal, host: request.input.host)
        var search = DesignSearch(space, goal: goal)
        var isInterrupted: Bool = false
        do { try search.run(judge: &evaluator) } catch is Interrupted { isInterrupted = true }
        let best: FileEvaluator.Proof? = evaluator.proofs.first
        var found: Conclusion = Conclusion(outcome: .unmet, answer: "")
        if let best {
            found = try conclusion(best, safer: evaluator.proofs.dropFirst().first, in: space)
        } else if isInterrupted {
            found = conclusion(unproven: evaluator.screened)
        } else if let obstacle = search.obstacle {
            found = conclusion(obstacle)
        }
        let skipped: [String] = search.skipped > 0 ? [Self.note(onSkipped: search.skipped)] : []
        var notes: [String] = found.brief.isEmpty ? assumptions.map { "Assumed: \($0.text)" } : found.brief.map(\.text)
        if let saferNote = found.saferNote { notes.append(saferNote) }
        if isInterrupted, best != nil { notes.append("Interrupted during the search for a safer design.") }
        let result: DesignResult = DesignResult(
            header: ResultHeader(
                format: DesignResult.format, version: ResultHeader.currentVersion, platform: .kubernetes),
            seed: statedGoal.seed, proofSeed: best?.judgement.seed, goal: statedGoal.gate.texts, outcome: found.outcome,
            interrupted: isInterrupted, answer: found.answer, designs: found.designs,
            rejected: search.rejections.filter { $0 != search.obstacle }.map { .init($0) }, obstacle: found.obstacle,
            gate: found.gate, notes: [workloadNote] + notes + skipped,
            brief: found.brief.isEmpty ? [] : found.brief + skipped.notes(.but), next: best == nil ? nil : nextCommand,
            patch: best == nil ? nil : request.patchFolder, provenance: provenance(best?.written))
        guard let files = best?.written.files, let folder = request.patchFolder else {
            return GoalOutput(result: result)
        }
        return GoalOutput(result: result, files: files, instructions: instructions(for: files, in: folder))
    }

    // MARK: The answer

    /// The part of the result that depends on how the search has ended.
    private struct Conclusion {
        let outcome: DesignResult.Outcome
        let answer: String
        var designs: [DesignResult.Design] = []
        var obstacle: DesignResult.Rejection?
        var gate: GateResult?
        var brief: [AnswerNote] = []
        var saferNote: String?
    }

    private func conclusion(_ obstacle: Rejection) -> Conclusion {
        let stated: [String] = settings.fixed.keys
        var fixes: [String] = stated.isEmpty ? [] : ["leave out --set \(Phrase.list(stated, "or"))"]
        var reason: String = "With \(obstacle.subject), \(obstacle.reason)."
        var answer: String = "No design can handle the workload."
        if let condition = obstacle.condition {
            answer = "No candidate design \(obstacle.isUndecided ? "is known to meet" : "meets") \(condition)."
            reason = "Not \(obstacle.subject): \(obstacle.reason)."
            if !request.isDefault { fixes.append("relax --goal") }
        } else if demand.hotKey > 0 {
            fixes.append("split the hot key")
        }
        if fixes.isEmpty { fixes = ["split the workload over several clusters"] }
        let fix: String = Phrase.sentence(fixes.joined(separator: ", or ").capitalizedFirst)
        return Conclusion(
            outcome: .init(obstacle), answer: answer, obstacle: .init(obstacle),
            brief: [AnswerNote(.why, reason), AnswerNote(.fix, fix)] + assumptions)
    }

    private func conclusion(_ best: FileEvaluator.Proof, safer: FileEvaluator.Proof?, in space: DesignSpace) throws
        -> Conclusion
    {
        let (design, model): (ClusterDesign, SystemModel) = (best.design, best.written.loaded.model)
        let text = DesignText(design: design, model: model, demand: demand, months: request.months)
        var cautions: [String] = best.written.notes
        if goalGate.gate.isEmpty {
            cautions.append("No failure was simulated.")
        } else if goal.isSpotChecked(design) {
            let limits: String = goalGate.gate.texts.map { $0.contains(":") ? $0 : "\($0):45s" }.joined(separator: ",")
            cautions.append("A few runs can miss a slow failover: --goal \(limits) tests the p99.")
        }
        var answer: String = text.headline
        // The design meets the goal's conditions, but it may be unknown whether it holds its workload.
        var unknown: String?
        if let doubt = try doubt(about: best, in: space) {
            answer += " \(doubt)"
            if demand.isMeasured { unknown = "the number of shards depends on an assumption" }
        }
        if request.months ?? 0 > 0, !settings.inputs.demand.unknownGrowths.isEmpty {
            answer += " Whether it lasts is unknown: state the growth, as in --set growth=5%/month."
            unknown = "the growth is unknown"
        }
        let undecided: [GateCondition] = [unknown].compactMap(\.self).map {
            GateCondition(id: "full", cluster: model.name, verdict: .undecided, found: $0, allowed: "nothing is full")
        }
        var designs: [DesignResult.Design] = [.init(design, conditions: best.judgement.conditions, as: .cheapest)]
        if let safer { designs.append(.init(safer.design, conditions: safer.judgement.conditions, as: .safer)) }
        let saferNote: String? = safer.map {
            "The next safer design \(Phrase.list($0.design.gains(over: design))). To get it, add "
                + DesignSettings.options(choosing: $0.design.layout)
        }
        return Conclusion(
            outcome: unknown == nil ? .met : .undecided, answer: answer, designs: designs,
            gate: GateResult(passed: unknown == nil, conditions: best.judgement.conditions + undecided),
            brief: assumptions + text.notes + cautions.notes(.but), saferNote: saferNote)
    }

    /// - Parameter design: the cheapest design that is not ruled out, if it has passed the quick test.
    private func conclusion(unproven design: ClusterDesign?) -> Conclusion {
        guard let design else {
            return Conclusion(outcome: .undecided, answer: "Interrupted before any design passed.")
        }
        let answer: String =
            "Interrupted. The best design so far has \(design.layout.summary). It passed a quick test, but the whole "
            + "gate has not confirmed it."
        return Conclusion(outcome: .undecided, answer: answer, designs: [.init(design, conditions: [], as: .cheapest)])
    }

    /// The command that writes the design's files, or that applies them once they are written.
    private var nextCommand: String {
        if let folder = request.patchFolder { return "rehearse apply \(Phrase.shellQuoted(folder))" }
        var words: [String] = arguments
        if goalGate.seed == 1 { words.replace(["--seed", "1"], with: [String]()) }
        return CommandText.suggestion("capacity", words + ["--patch", "new"], request.input.overrides)
    }

    private func instructions(for files: [PatchFolder.File], in folder: String) -> [String] {
        let checkArguments: [String] =
            writer.form.arguments(reading: folder) + ["--policy", "\(folder)/\(Gate.policyName)", "--no-advice"]
        return [
            "\(folder): \(files.map(\.path).joined(separator: ", "))",
            "To check the goal in CI: \(CommandText.of("overview", checkArguments, []))",
            "To create the cluster: \(nextCommand)",
        ]
    }

    private static func note(onSkipped count: Int) -> String {
        "To save time, \(Phrase.count(count, "design")) that might also qualify \(count == 1 ? "was" : "were") not "
            + "simulated. Choose one with --set shards, replicas and workers."
    }

    private var workloadNote: String {
        let demand = demand
        func count(_ value: Double) -> String { Digits.grouped(Int(min(value, 1e18).rounded())) }
        let amounts = [
            "\(count(demand.keys.value)) keys", "\(count(demand.writes.value)) writes/s",
            "\(count(demand.reads.value)) reads/s",
        ]
        var time = request.later.map { " after \($0)" } ?? ""
        if !demand.grows { time = "" }
        if demand.peak.factor > 1 { time = " at the peak\(time)" }
        let meanValueBytes: Double = demand.values.reduce(0) { sum, kind in
            sum + kind.share * kind.elements * kind.size.mean
        }
        return
            "Sized for \(Phrase.list(amounts))\(time), with values of \(Phrase.bytes(meanValueBytes)) on average, on "
            + "\(writer.form.sample.model.engine.rawValue). Latencies and failure rates are estimates."
    }

    /// The defaults that could change the design, each with the option that replaces it.
    private var assumptions: [AnswerNote] {
        let target: Demand.Expectations = demand.expectations
        let main: [(applies: Bool, text: String)] = [
            (
                demand.provenance.contains { $0.path == "values" && ValueOrigin($0.source) == .omitted },
                "Values have 100 B: set value-size."
            ),
            (settings.splitsTraffic, "20 % of the requests write: set reads and writes."),
            (demand.requests == 0, "There are no requests: set traffic."),
            (demand.requests > 0 && demand.peak.factor == 1, "Traffic is never higher: set peak."),
        ]
        let routine: [(applies: Bool, text: String)] = [
            (request.isDefault && !goalGate.gate.isEmpty, "No zone fails: add --goal lose-zone."),
            (request.later == nil, "Nothing grows: add --in 12months --set growth=5%/month."),
            (
                demand.requests > 0 && !target.isStated,
                "A p99 latency of \(Phrase.duration(target.latency * 1e9)) is enough: set demand.expect.latency.p99."
            ),
        ]
        return main.filter(\.applies).map { AnswerNote(.assumed, $0.text) }
            + routine.filter(\.applies).map { AnswerNote(.assumed, $0.text).routine }
    }

    /// The options that repeat the answer, apart from `--set`.
    private var arguments: [String] {
        var arguments: [String] = []
        if let source = request.chart {
            arguments += ["--chart", source.chart] + source.valuesFiles.flatMap { ["--values", $0] }
        }
        if let release = request.release { arguments += ["--release", release] }
        if let namespace = request.namespace { arguments += ["--namespace", namespace] }
        return arguments + request.arguments
    }

    /// The inputs and assumptions of the result. `written` has the best design's files, if there is such a design.
    private func provenance(_ written: DesignWriter.Written?) -> ResultProvenance {
        let workloadAssumptions = demand.provenance.map {
            Assumption(subject: "demand.\($0.path)", value: $0.value, source: $0.source, kind: .init(source: $0.source))
        }
        // Make the paths relative to the folder from which the design's files were read back.
        let modelAssumptions = (written?.loaded.assumptions ?? []).map { assumption in
            let folder = "\(written?.folder ?? "")/"
            return Assumption(
                subject: assumption.subject, value: assumption.value.replacing(folder, with: ""),
                source: assumption.source.replacing(folder, with: ""), kind: assumption.kind)
        }
        let charts = writer.form.createsCluster ? writer.form.sample.inputFiles(scenario: nil) : []
        return ResultEnvelope(
            "capacity", arguments: arguments, inputs: charts + settings.inputs.files,
            settings: request.input.overrides, assumptions: workloadAssumptions + modelAssumptions,
            evidence: SimulatorLimitations.evidence(for: writer.form.sample.model)
        ).provenance
    }
}

extension DesignResult.Design {
    fileprivate init(_ design: ClusterDesign, conditions: [GateCondition], as role: Role) {
        let layout = design.layout
        let sizes = design.sizes
        self.init(
            role: role, shards: layout.shards, replicasPerMaster: layout.replicas, workers: layout.workers,
            zones: layout.zones, nodeTimeoutMs: Int(design.nodeTimeout),
            workerCores: Int(design.worker.cores.rounded(.up)),
            workerGiB: Int((design.worker.bytes / 0x1p30).rounded(.up)), workerCPU: design.worker.cpu,
            workerMemory: design.worker.memory, machineCores: design.worker.machine?.cores,
            machineGiB: design.worker.machine?.gibibytes,
            podsAfterDrain: design.movesPods ? design.maxPodsPerWorker : nil,
            memoryRequest: ClusterDesign.quantity(sizes.memoryRequest),
            memoryLimit: ClusterDesign.quantity(sizes.memoryLimit), maxmemory: ClusterDesign.quantity(design.maxMemory),
            cpuRequest: design.cpu, volume: design.volume, hook: layout.replicas > 0,
            disruptionBudget: design.hasDisruptionBudget, failback: design.hasFailback, conditions: conditions)
    }
}
