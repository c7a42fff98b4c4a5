import Assessment
import Capacity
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
        statedGoal = gate
        if settings.fixed.nodeTimeout == nil {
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

    private func designs(for demand: Demand) throws -> DesignSpace {
        let sample: LoadedModel = writer.form.sample
        return DesignSpace(
            like: sample.model, directives: try sample.sizingDirectives(), demand: demand, fixed: settings.fixed,
            latency: LatencyCheck(seed: goalGate.seed))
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
        answer.result.outcome = .undecided
        let condition = OverviewResult.Condition(
            id: "full", cluster: model.model.name, verdict: .undecided,
            found: "the number of shards depends on an assumption", allowed: "nothing is full")
        answer.result.gate = OverviewResult.Gate(best.judgement.conditions + [condition])
    }

    func answer() throws -> GoalOutput {
        let space: DesignSpace = try designs(for: demand)
        if space.designs.isEmpty, space.tooSmall.isEmpty {
            throw UsageError(
                "--goal: no layout matches these numbers. The worker count must be a multiple of the zone count or "
                    + "equal the server count, and there can't be more workers or zones than servers")
        }
        var evaluator = FileEvaluator(
            writer: writer, gate: goalGate, bar: request.input.host.progress(total: nil, unit: "design"))
        defer { evaluator.bar?.clear() }
        let goal = Goal(events: goalGate.gate.conditions.map { ($0.kind, $0.limit) })
        var search = DesignSearch(space, goal: goal)
        var answer = GoalOutput(statedGoal)
        do { try search.run(judge: &evaluator) } catch is Interrupted { answer.result.interrupted = true }
        answer.result.header.platform = .kubernetes
        answer.result.rejected = search.rejections.filter { $0 != search.obstacle }.map { .init($0) }
        answer.result.notes = [workloadNote] + [assumptionsNote].compactMap(\.self)
        if let best = evaluator.proofs.first {
            describe(best, safer: evaluator.proofs.dropFirst().first, in: &answer)
            let claim = search.skipped > 0 ? "found" : "that meets the goal"
            // `cost` begins with the workers, cores and GiB of the whole cluster.
            let cores = best.design.cost[1]
            let gibibytes = best.design.cost[2]
            answer.result.answer =
                "The cheapest design \(claim) has \(best.design.layout.summary): \(cores) cores and \(gibibytes) GiB."
            try addDoubts(about: best, in: space, to: &answer)
            if answer.isInterrupted { answer.result.notes.append("Interrupted during the search for a safer design.") }
        } else if answer.isInterrupted {
            describe(unproven: evaluator.screened, in: &answer)
        } else if let obstacle = search.obstacle {
            answer.refuse(because: obstacle)
            answer.result.answer = Self.refusal(obstacle)
        }
        if search.skipped > 0 {
            let designs = Phrase.count(search.skipped, "design")
            let verb = search.skipped == 1 ? "was" : "were"
            answer.result.notes.append(
                "To save time, \(designs) that might also qualify \(verb) not simulated. "
                    + "Choose one with --set cluster.masters, cluster.replicas-per-master and cluster.workers.")
        }
        answer.result.provenance = provenance(evaluator.proofs.first?.written)
        return answer
    }

    private static func refusal(_ obstacle: Rejection) -> String {
        guard let condition = obstacle.condition else {
            return "No design can handle the workload. With \(obstacle.subject), \(obstacle.reason)."
        }
        let verb = obstacle.isUndecided ? "is known to meet" : "meets"
        return "No candidate design \(verb) \(condition). Not \(obstacle.subject): \(obstacle.reason)."
    }

    // MARK: The answer

    private func describe(_ best: FileEvaluator.Proof, safer: FileEvaluator.Proof?, in answer: inout GoalOutput) {
        let design = best.design
        answer.accept(best.judgement)
        answer.result.designs = [.init(design, conditions: best.judgement.conditions, as: .cheapest)]
        if let safer {
            answer.result.designs.append(.init(safer.design, conditions: safer.judgement.conditions, as: .safer))
        }
        answer.result.notes += best.written.notes
        let judgesUpgrades = goalGate.gate.conditions.contains { $0.kind == .upgradeWorkers }
        if !design.hasWorkerPerPod, design.layout.replicas > 0, !judgesUpgrades {
            answer.result.notes.append(
                "A PodDisruptionBudget would block the drain of a worker with \(design.layout.podsPerWorker) pods. "
                    + "Wait until all pods are Ready before you drain the next worker, or add upgrade-workers to the "
                    + "goal.")
        }
        if let saferDesign = safer?.design {
            answer.result.notes.append(
                "The next safer design \(Phrase.list(saferDesign.gains(over: design))). To get it, add "
                    + DesignSettings.options(choosing: saferDesign.layout))
        }
        guard let folder = request.patchFolder else {
            answer.result.notes.append("--patch FOLDER writes the files, and a plan that creates the cluster.")
            return
        }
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
        if request.later != nil, !demand.grows { time = " (no growth is set: add --set demand.growth=5%/month)" }
        if demand.peak.factor > 1 { time = " at the peak\(time)" }
        let meanValueBytes: Double = demand.values.reduce(0) { sum, kind in
            sum + kind.share * kind.elements * kind.size.mean
        }
        return
            "Sized for \(Phrase.list(amounts))\(time), with values of \(Phrase.bytes(meanValueBytes)) on average, on "
            + "\(writer.form.sample.model.engine.rawValue). Latencies and failure rates are estimates."
    }

    /// The defaults that could change the design, each with the option that replaces it.
    private var assumptionsNote: String? {
        let target: Demand.Expectations = demand.expectations
        let defaults: [(applies: Bool, text: String)] = [
            (request.isDefault, "it must survive the loss of a worker (for a zone, add --goal lose-zone)"),
            (
                demand.provenance.contains { $0.path == "values" && ValueOrigin($0.source) == .omitted },
                "values are strings of 100 B (--set value-size=1KB)"
            ),
            (settings.splitsTraffic, "20 % of the requests are writes (--set reads=9k --set writes=1k)"),
            (demand.requests == 0, "there are no requests (--set traffic=10k)"),
            (demand.requests > 0 && demand.peak.factor == 1, "this is the peak (--set peak=2x)"),
            (request.later == nil, "nothing grows (--in 12months --set growth=5%/month)"),
            (
                demand.requests > 0 && !target.isStated,
                "a p99 latency of \(Phrase.duration(target.latency * 1e9)) is enough "
                    + "(--set demand.expect.latency.p99=2ms)"
            ),
        ]
        let clauses: [String] = defaults.filter(\.applies).map(\.text)
        return clauses.isEmpty ? nil : "Assumed: \(clauses.joined(separator: "; "))."
    }

    /// The inputs and assumptions of the result. `written` has the best design's files, if there is such a design.
    private func provenance(_ written: DesignWriter.Written?) -> ResultProvenance {
        var arguments: [String] = []
        if let source = request.chart {
            arguments += ["--chart", source.chart] + source.valuesFiles.flatMap { ["--values", $0] }
        }
        if let release = request.release { arguments += ["--release", release] }
        if let namespace = request.namespace { arguments += ["--namespace", namespace] }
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
            "capacity", arguments: arguments + request.arguments, inputs: charts + settings.inputs.files,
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
    /// The designs that have passed: the cheapest, and then the safer one.
    var proofs: [Proof] = []
    /// The design that `prove` is judging. It stays set after an interruption, as the best design so far.
    var screened: ClusterDesign?
    var bar: (any ProgressDisplay)?
    var evaluationCount = 0
    /// The latest files, which the proof reuses after the quick test.
    var lastWritten: (design: ClusterDesign, written: DesignWriter.Written)?

    mutating func screen(_ design: ClusterDesign) throws -> Shortfall? {
        let model = try files(of: design).loaded.model
        return try Self.shortage(of: model, seed: gate.seed) ?? gate.screen(model)
    }

    /// The limit for which `capacity --fail-on full` would reject the files.
    private static func shortage(of model: SystemModel, seed: UInt64) -> Shortfall? {
        guard let capacity = CapacityModel(model) else { return nil }
        // `DesignSpace` has judged the latency, on which the replicas have an effect only if they serve reads.
        let limits: [LimitForecast] =
            capacity.demand.replicaReads > 0
            ? CapacityVerdict(capacity, seed: seed, effort: .quick).limits : LimitForecast.all(of: capacity)
        guard let first = limits.mostUrgent, first.isExceeded else { return nil }
        return Shortfall(condition: "its workload", finding: first.limit.shortage, cause: .other, isUndecided: false)
    }

    mutating func prove(_ design: ClusterDesign) throws -> Shortfall? {
        let written = try files(of: design)
        if let shortage = Self.shortage(of: written.loaded.model, seed: gate.seed) { return shortage }
        screened = design
        let judgement = try gate.prove(written.loaded.model, policy: written.policy)
        if judgement.shortfall == nil { proofs.append(Proof(design: design, written: written, judgement: judgement)) }
        screened = nil
        return judgement.shortfall
    }

    private mutating func files(of design: ClusterDesign) throws -> DesignWriter.Written {
        evaluationCount += 1
        bar?.show(evaluationCount)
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
        workerCores = design.worker.cores
        workerGiB = design.worker.gibibytes
        memoryRequest = ClusterDesign.quantity(sizes.memoryRequest)
        memoryLimit = ClusterDesign.quantity(sizes.memoryLimit)
        maxmemory = ClusterDesign.quantity(design.maxMemory)
        cpuRequest = design.cpu
        volume = design.volume
        hook = layout.replicas > 0
        disruptionBudget = design.hasWorkerPerPod
        failback = design.hasFailback
        self.conditions = conditions
    }
}
