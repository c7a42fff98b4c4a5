import Advice
import Assessment
import Availability
import Capacity
import Clients
import Findings
import ModelFile
import Survival
import SystemModel

/// Reads and assesses the clusters of an input, for `rehearse CLUSTER` and `diff`.
package struct OverviewSurvey {
    /// How much is simulated.
    package enum Scope {
        /// Only the gate's events.
        case gate
        /// All events, and the operator's actions that end them.
        case events
        /// Also the fixes and the client libraries.
        case everything
    }

    var options: StudyOptions
    let scope: Scope
    package var gate = Gate()
    package var isStrict = false
    package var counts: EventCounts?
    /// Names of client presets. If empty, some of each kind are used.
    package var clients: [String] = []
    /// The availability objective of `--slo`, a fraction.
    package var objective: Double?
    package var request = PlanRequest()
    /// Whether to keep a run of each event, for a page.
    package var keepsExamples = false
    /// The options that affect the result, for the command that reproduces it.
    package var arguments: [String] = []

    /// The options that a gate for a green cluster must keep.
    package var gateArguments: [String] = []
    /// Runs are added until each median is known within this fraction.
    package var precision: Double?

    package init(options: StudyOptions, scope: Scope) { (self.options, self.scope) = (options, scope) }

    /// More runs would take too long to change a figure.
    private static let maxRuns = 25_600
    private static let defaultClients = ["jedis", "go-redis", "lettuce", "node-redis"]

    /// The workloads of each cluster; nil if there is one, or one was chosen.
    package var choices: [[String]?] {
        let hasChoice = options.input.overrides.contains { $0.hasPrefix("environment.redis.statefulSet") }
        let clusters = hasChoice ? [] : ModelReader.clusters(in: options.input.forReader)
        return clusters.isEmpty ? [nil] : clusters
    }

    /// The `--set` options, plus one that selects one of several clusters by its workloads.
    func overrides(choosing sets: [String]?) -> [String] {
        let names = sets.map { $0.count == 1 ? $0[0] : "[\($0.joined(separator: ", "))]" }
        return options.input.overrides + (names.map { ["environment.redis.statefulSet=\($0)"] } ?? [])
    }

    /// Studies each cluster of the input. There is a patch only if the input has one cluster.
    package func answer() throws -> Answer<OverviewResult> {
        var (survey, reports) = (self, try reports())
        while let precision, !reports.allSatisfy({ $0.isKnown(within: precision) }), reports.allSatisfy(\.isComplete),
            survey.options.runCount < Self.maxRuns
        {
            survey.options.requestedRuns = 2 * (reports.map(\.study.assessment.effort.runCount).max() ?? 1)
            reports = try survey.reports()
        }
        let plan = reports.count == 1 ? reports[0].plan : nil
        return Answer(
            result: survey.result(of: reports),
            patch: plan.map { PlannedPatch(fixes: $0.plan.fixes, reader: $0.reader, input: options.input) },
            isComplete: reports.allSatisfy(\.isComplete))
    }

    func reports() throws -> [OverviewReport] {
        try choices.map { sets in
            var reporter = WarningReporter(host: options.host)
            return report(
                of: try reporter.readForSimulation(options.input.replacing(overrides: overrides(choosing: sets))),
                sets: sets)
        }
    }

    /// - Parameter sets: the workloads that select one of several clusters.
    func report(of loaded: LoadedModel, sets: [String]?) -> OverviewReport {
        let overrides = overrides(choosing: sets)
        let limits = loaded.capacityLimits
        let state = ClusterState(loaded.model(withRates: counts).vouching(for: gate.vouched), isStrict: isStrict)
        let size = SampleSize(loaded.model)
        let options = options.withDefaultRuns(to: loaded.model)
        options.host.show(
            .firstVerdicts(lines: { EarlyVerdicts.lines(state, name: loaded.model.name) }, isSlow: size.isHuge))
        let envelope = ResultEnvelope(
            "overview", arguments: options.input.arguments, loaded: loaded, scenario: nil, settings: overrides)
        return options.study(total: nil) { effort in
            var report = OverviewReport(
                loaded: loaded, envelope: envelope, limits: limits,
                study: OverviewStudy(Assessment(state, effort)))
            if scope == .everything { report.problems = loaded.findings.filter { $0.severity == .problem } }
            report.accepted = request.accepted
            report.command = ResultEnvelope.next("overview", options.input.arguments + gateArguments, overrides)
            report.isGateOnly = scope == .gate
            report.isComplete = (try? complete(&report, overrides)) != nil
            return report
        }
    }

    /// The parts of a study, in their order.
    private enum Step {
        case gate, availability
        case events(FaultKind)
        case breakingPoints, recoveries, year, fixes, clients, examples

        func name(in state: ClusterState) -> String {
            switch self {
            case .gate: "the gate"
            case .availability, .year: "a year"
            case .events(let kind): kind.words(in: state)
            case .breakingPoints: "breaking points"
            case .recoveries: "manual recovery"
            case .fixes: "the plan"
            case .clients: "client libraries"
            case .examples: "replays for the page"
            }
        }
    }

    private func steps(simulating kinds: [FaultKind], _ model: SystemModel) -> [Step] {
        var steps: [Step] = gate.conditions.isEmpty ? [] : [.gate]
        if objective != nil || !gate.availabilityTargets.isEmpty { steps.append(.availability) }
        steps += kinds.map(Step.events)
        if scope != .gate || model.workload?.isSizeKnown == false { steps.append(.breakingPoints) }
        if scope != .gate { steps += [.recoveries, .year] }
        if scope == .everything { steps += [.fixes, .clients] }
        // A story of a large cluster has thousands of lines.
        if keepsExamples, !SampleSize(model).isLarge { steps.append(.examples) }
        return steps
    }

    private func complete(_ report: inout OverviewReport, _ overrides: [String]) throws(Interrupted) {
        let (assessment, loaded) = (report.study.assessment, report.loaded)
        let kinds = scope == .gate ? gate.kinds(in: assessment.state) : FaultKind.allCases
        report.pending = kinds.filter(report.study.hasEvents)
        let steps = steps(simulating: report.pending, loaded.model)
        let outlook = YearOutlook(assessment)
        for (index, step) in steps.enumerated() {
            options.host.show(.step(index + 1, of: steps.count, name: step.name(in: assessment.state)))
            switch step {
            case .gate: report.requirements = try gate.judge(assessment)
            case .availability:
                let study = assessment.state.hasYear ? try AvailabilityStudy(assessment, years: nil) : nil
                (report.availability, report.year) = ((gate.availabilityTargets, study), study?.expected)
                report.objective = objective ?? gate.availabilityTargets.max()
            case .events(let kind):
                try report.study.simulate([kind])
                report.pending.removeFirst()
            case .breakingPoints: try report.study.findBreakingPoints()
            case .recoveries: try report.study.findInterventions()
            case .year: if report.year == nil { report.year = try outlook?.forecast() }
            case .fixes: try addPlan(to: &report, outlook, overrides)
            case .clients: report.applications = try applications(loaded.model, assessment.effort)
            case .examples: report.examples = report.study.events.map { .init(of: $0.result, in: assessment) }
            }
        }
    }

    private func addPlan(to report: inout OverviewReport, _ outlook: YearOutlook?, _ overrides: [String])
        throws(Interrupted)
    {
        let reader = options.input.replacing(overrides: overrides).patchReader(of: report.loaded, counts: counts)
        let today = report.study.assessment
        let plan = try Planner(today, goal: request.goal, year: outlook, reader: reader).plan()
        // Both years must come from the same method, or the savings would not add up.
        let study = plan.steps.isEmpty ? nil : report.availability.study
        let after = try study?.expected(afterChangeTo: plan.after) ?? plan.year
        report.study.add(plan)
        report.plan = PlanReport(
            plan: plan, today: today, reader: reader, conditions: request.conditions,
            years: report.year.flatMap { before in after.map { (before, $0) } })
    }

    private func applications(_ model: SystemModel, _ effort: Effort) throws(Interrupted) -> [ClientStudy.Row] {
        let chosen = (clients.isEmpty ? Self.defaultClients : clients).compactMap(ClientBehaviour.preset(named:))
        let size = SampleSize(model)
        let study = ClientStudy(
            model, ClientFaults(model).ofMaster, clients: chosen, effort.limited(to: size.isHuge ? 1 : size.comparisons)
        )
        guard study.isComplete else { throw Interrupted() }
        // Clients connect to the servers' addresses; going through the Service makes little difference.
        return chosen.compactMap { client in study.rows.first { $0.client.name == client.name } }
    }

    func result(of reports: [OverviewReport]) -> OverviewResult {
        let (clusters, conditions) = (reports.map(\.overview), reports.flatMap(\.conditions))
        let isComplete = reports.allSatisfy(\.isComplete)
        let passed = isComplete && conditions.allSatisfy { $0.verdict == .passed }
        return OverviewResult(
            header: ResultHeader(format: OverviewResult.format, version: ResultHeader.currentVersion),
            command: ResultEnvelope.command("overview", options.input.arguments + arguments, options.input.overrides),
            seed: UInt64(options.seed),
            replications: reports.map(\.study.assessment.effort.runCount).min() ?? options.runCount,
            complete: isComplete, answer: clusters.map { "\($0.name): \($0.headline)." }.joined(separator: " "),
            clusters: clusters, gate: gate.isEmpty ? nil : .init(passed: passed, conditions: conditions),
            basis: ResultBasis(joining: reports.map(\.envelope.provenance)))
    }
}
