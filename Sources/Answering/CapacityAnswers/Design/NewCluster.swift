import Assessment
import Capacity
import ClusterAnswers
import Design
import DesignFolders
import HelmCharts
import ModelFile
import PatchFolders
import Patching
import Requests
import Results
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
    private let request: GoalRequest
    private let settings: DesignSettings
    private let writer: DesignWriter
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

    /// A design for a measured workload is undecided if it may be too small, or if half of its shards may do.
    private func addDoubts(about best: FileEvaluator.Proof, in space: DesignSpace, to answer: inout GoalOutput) throws {
        guard let model = CapacityModel(best.written.loaded.model)?.replacingDemand(by: demand),
            model.mayHaveUndecidedLimits
        else { return }
        let text = DoubtText(model, limits: CapacityVerdict(model, seed: goalGate.seed, effort: .quick).limits)
        var doubt: String? = text.reason.map { "It may be too small: \($0)." }
        if doubt == nil, let estimated = space.designs.map(\.layout.shards).min(), estimated >= 6,
            let fewest = try designs(for: model.favourableDemand).designs.map(\.layout.shards).min(),
            2 * fewest <= estimated
        {
            doubt = (["As few as \(fewest) shards may do"] + text.decidingSteps).joined(separator: ". ") + "."
        }
        guard let doubt else { return }
        answer.result.answer += " \(doubt)"
        guard demand.isMeasured else { return }
        answer.leaveUndecided(
            best.judgement, of: model.model.name, found: "the number of shards depends on an assumption")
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
        var answer = GoalOutput(statedGoal)
        do { try search.run(judge: &evaluator) } catch is Interrupted { answer.result.interrupted = true }
        answer.result.header.platform = .kubernetes
        answer.result.rejected = search.rejections.filter { $0 != search.obstacle }.map { .init($0) }
        answer.result.notes = [workloadNote] + assumptions.map { "Assumed: \($0.text)" }
        if let best = evaluator.proofs.first {
            describe(best, safer: evaluator.proofs.dropFirst().first, in: &answer)
            try addDoubts(about: best, in: space, to: &answer)
            if request.months ?? 0 > 0, !settings.inputs.demand.unknownGrowths.isEmpty {
                answer.result.answer += " Whether it lasts is unknown: state the growth, as in --set growth=5%/month."
                answer.leaveUndecided(
                    best.judgement, of: best.written.loaded.model.name, found: "the growth is unknown")
            }
            if answer.isInterrupted { answer.result.notes.append("Interrupted during the search for a safer design.") }
        } else if answer.isInterrupted {
            describe(unproven: evaluator.screened, in: &answer)
        } else if let obstacle = search.obstacle {
            answer.refuse(because: obstacle)
            describe(obstacle, in: &answer.result)
        }
        if search.skipped > 0 {
            let designs = Phrase.count(search.skipped, "design")
            let verb = search.skipped == 1 ? "was" : "were"
            let note: String =
                "To save time, \(designs) that might also qualify \(verb) not simulated. "
                + "Choose one with --set shards, replicas and workers."
            answer.result.notes.append(note)
            answer.result.brief?.append(AnswerNote(.but, note))
        }
        answer.result.provenance = provenance(evaluator.proofs.first?.written)
        return answer
    }

    private func describe(_ obstacle: Rejection, in result: inout DesignResult) {
        let stated: [String] = settings.fixed.keys
        var fixes: [String] = stated.isEmpty ? [] : ["leave out --set \(Phrase.list(stated, "or"))"]
        var reason: String = "With \(obstacle.subject), \(obstacle.reason)."
        result.answer = "No design can handle the workload."
        if let condition = obstacle.condition {
            result.answer = "No candidate design \(obstacle.isUndecided ? "is known to meet" : "meets") \(condition)."
            reason = "Not \(obstacle.subject): \(obstacle.reason)."
            if !request.isDefault { fixes.append("relax --goal") }
        } else if demand.hotKey > 0 {
            fixes.append("split the hot key")
        }
        if fixes.isEmpty { fixes = ["split the workload over several clusters"] }
        let fix: String = Phrase.sentence(fixes.joined(separator: ", or ").capitalizedFirst)
        let brief: [AnswerNote] = [AnswerNote(.why, reason), AnswerNote(.fix, fix)] + assumptions
        result.brief = brief
        result.notes = [workloadNote] + brief.map(\.text)
    }

    // MARK: The answer

    private func describe(_ best: FileEvaluator.Proof, safer: FileEvaluator.Proof?, in answer: inout GoalOutput) {
        let design = best.design
        answer.accept(best.judgement)
        answer.result.designs = [.init(design, conditions: best.judgement.conditions, as: .cheapest)]
        if let safer {
            answer.result.designs.append(.init(safer.design, conditions: safer.judgement.conditions, as: .safer))
        }
        let text = DesignText(design: design, model: best.written.loaded.model, demand: demand, months: request.months)
        var cautions: [String] = best.written.notes
        if goalGate.gate.isEmpty {
            cautions.append("No failure was simulated.")
        } else if goal.isSpotChecked(design) {
            let limits: String = goalGate.gate.texts.map { $0.contains(":") ? $0 : "\($0):45s" }.joined(separator: ",")
            cautions.append("A few runs can miss a slow failover: --goal \(limits) tests the p99.")
        }
        let brief: [AnswerNote] = assumptions + text.notes + cautions.map { AnswerNote(.but, $0) }
        answer.result.answer = text.headline
        answer.result.brief = brief
        answer.result.notes = [workloadNote] + brief.map(\.text)
        if let saferDesign = safer?.design {
            answer.result.notes.append(
                "The next safer design \(Phrase.list(saferDesign.gains(over: design))). To get it, add "
                    + DesignSettings.options(choosing: saferDesign.layout))
        }
        guard let folder = request.patchFolder else {
            var words: [String] = arguments
            if goalGate.seed == 1 { words.replace(["--seed", "1"], with: [String]()) }
            answer.result.next = CommandText.suggestion(
                "capacity", words + ["--patch", "new"], request.input.overrides)
            return
        }
        answer.result.next = "rehearse apply \(Phrase.shellQuoted(folder))"
        let checkArguments =
            writer.form.arguments(reading: folder) + ["--policy", "\(folder)/\(Gate.policyName)", "--no-advice"]
        answer.files = best.written.files
        answer.instructions = [
            "\(folder): \(answer.files.map(\.path).joined(separator: ", "))",
            "To check the goal in CI: \(CommandText.of("overview", checkArguments, []))",
            "To create the cluster: rehearse apply \(Phrase.shellQuoted(folder))",
        ]
    }

    /// - Parameter design: the cheapest design that is not ruled out, if it has passed the quick test.
    private func describe(unproven design: ClusterDesign?, in answer: inout GoalOutput) {
        answer.result.outcome = .undecided
        guard let design else {
            answer.result.answer = "Interrupted before any design passed."
            return
        }
        answer.result.designs = [.init(design, conditions: [], as: .cheapest)]
        answer.result.answer =
            "Interrupted. The best design so far has \(design.layout.summary). It passed a quick test, but the whole "
            + "gate has not confirmed it."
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

/// Judges a design by writing its files and reading them back.
private struct FileEvaluator: DesignEvaluator {
    struct Proof {
        let design: ClusterDesign
        let written: DesignWriter.Written
        let judgement: GoalGate.Judgement
    }

    let writer: DesignWriter
    var gate: GoalGate
    let goal: Goal
    let host: any StudyHost
    /// The designs that have passed: the cheapest, and then the safer one.
    var proofs: [Proof] = []
    /// The design that `prove` is judging. It stays set after an interruption, as the best design so far.
    var screened: ClusterDesign?
    /// The latest files, which the proof reuses after the quick test.
    var lastWritten: (design: ClusterDesign, written: DesignWriter.Written)?

    mutating func screen(_ design: ClusterDesign) throws -> Shortfall? {
        if goal.isSpotChecked(design) { return nil }
        let model = try files(of: design).loaded.model
        return try Self.shortage(of: model, seed: gate.seed) ?? gate.screen(model)
    }

    /// The limit for which `capacity --fail-on full` would reject the files.
    private static func shortage(of model: SystemModel, seed: UInt64) -> Shortfall? {
        guard let capacity = CapacityModel(model) else { return nil }
        // `DesignSpace` has judged the latency, on which the replicas have an effect only if they serve reads.
        var exceeded: LimitUse? = capacity.limits(capacity.demand).first { $0.kind != .eviction && $0.ratio > 1 }
        if exceeded == nil, capacity.demand.replicaReads > 0,
            let first = CapacityVerdict(capacity, seed: seed, effort: .quick).limits.mostUrgent, first.isExceeded
        {
            exceeded = first.limit
        }
        return exceeded.map {
            Shortfall(condition: "its workload", finding: $0.shortage, cause: .other, isUndecided: false)
        }
    }

    mutating func prove(_ design: ClusterDesign) throws -> Shortfall? {
        let written = try files(of: design)
        if let shortage = Self.shortage(of: written.loaded.model, seed: gate.seed) { return shortage }
        screened = design
        let judgement: GoalGate.Judgement =
            try goal.isSpotChecked(design)
            ? gate.spotCheck(written.loaded.model, policy: written.policy)
            : gate.prove(written.loaded.model, policy: written.policy)
        if judgement.shortfall == nil { proofs.append(Proof(design: design, written: written, judgement: judgement)) }
        screened = nil
        return judgement.shortfall
    }

    private mutating func files(of design: ClusterDesign) throws -> DesignWriter.Written {
        host.show(.step(2, of: 2, name: "\(design.layout.servers) pods on \(design.layout.workers) workers"))
        if let lastWritten, lastWritten.design == design { return lastWritten.written }
        let written = try writer.write(design)
        lastWritten = (design, written)
        return written
    }
}

extension DesignResult.Design {
    fileprivate init(_ design: ClusterDesign, conditions: [OverviewResult.Condition], as role: Role) {
        let layout = design.layout
        let sizes = design.sizes
        self.init(role: role)
        shards = layout.shards
        replicasPerMaster = layout.replicas
        workers = layout.workers
        zones = layout.zones
        nodeTimeoutMs = Int(design.nodeTimeout)
        workerCores = Int(design.worker.cores.rounded(.up))
        workerGiB = Int((design.worker.bytes / 0x1p30).rounded(.up))
        workerCPU = design.worker.cpu
        workerMemory = design.worker.memory
        machineCores = design.worker.machine?.cores
        machineGiB = design.worker.machine?.gibibytes
        podsAfterDrain = design.movesPods ? design.maxPodsPerWorker : nil
        memoryRequest = ClusterDesign.quantity(sizes.memoryRequest)
        memoryLimit = ClusterDesign.quantity(sizes.memoryLimit)
        maxmemory = ClusterDesign.quantity(design.maxMemory)
        cpuRequest = design.cpu
        volume = design.volume
        hook = layout.replicas > 0
        disruptionBudget = design.hasDisruptionBudget
        failback = design.hasFailback
        self.conditions = conditions
    }
}
