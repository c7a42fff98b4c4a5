import Assessment
import Availability
import Documents
import Findings
import InputFields
import ModelFile
import ModelSources
import Planning
import Requests
import Studies
import Survival
import Synchronization
import SystemModel

/// The simulations of an overview. Those that the table of events needs come first, and the others run side by side.
extension OverviewSurvey {
    /// A step that changes neither the headline nor the events' lines.
    private enum LaterStep {
        case availability, plan, breakingPoints, year, clients, findings, examples, storage, drills

        var name: String {
            switch self {
            case .availability, .year: "a year"
            case .plan: "the plan"
            case .breakingPoints: "breaking points"
            case .clients: "client libraries"
            case .findings: "findings"
            case .storage: "slower storage"
            case .drills: "drills"
            case .examples: "replays for the page"
            }
        }
    }

    /// Adds the result of a step to a report. Steps run on several threads, so they only read the report. Their
    /// additions are applied afterwards, on one thread and in a fixed order.
    private typealias Addition = @Sendable (inout OverviewReport) -> Void

    /// Whether `--slo` or `--fail-on` requires an availability.
    private var hasAvailabilityTarget: Bool { objective != nil || !gate.availabilityTargets.isEmpty }

    /// The later steps in their starting order. The yearly forecast comes before the plan, which takes longest, so that
    /// an interruption is unlikely to lose the forecast.
    private func laterSteps(_ loaded: LoadedModel) -> [LaterStep] {
        var steps: [LaterStep] = []
        let model: SystemModel = loaded.model
        if hasAvailabilityTarget {
            steps.append(.availability)
        } else if scope != .gate, onlyEvents == nil {
            steps.append(.year)
        }
        if scope == .everything { steps += [.plan, .clients, .findings] }
        if scope == .everything, StorageLimits.applies(to: model) { steps.append(.storage) }
        if scope == .everything, loaded.modelFiles.contains(where: RecordingFiles.isOne) { steps.append(.drills) }
        let isDatasetSizeUnknown = model.workload?.isSizeKnown == false
        if findsBreakingPoints, scope != .gate || isDatasetSizeUnknown { steps.append(.breakingPoints) }
        // The replay of one run of a large cluster would have thousands of lines.
        if keepsExamples, !SampleSize(model).isLarge { steps.append(.examples) }
        return steps
    }

    private func kindsToSimulate(in state: ClusterState) -> [FaultKind] {
        if scope == .gate { return gate.kinds(in: state) }
        return onlyEvents ?? FaultKind.allCases
    }

    /// Runs all simulations, and adds their results. After an interruption, the report has the finished steps.
    ///
    /// - Parameters:
    ///   - overrides: the `--set` options, with which the planner reads its patches back.
    ///   - onEvents: called once the events are final, before the later steps begin.
    func complete(_ report: inout OverviewReport, _ overrides: [String], onEvents: (OverviewReport) -> Void)
        throws(Interrupted)
    {
        let assessment = report.study.assessment
        report.pending = kindsToSimulate(in: assessment.state).filter(report.study.hasEvents)
        let later = laterSteps(report.loaded)
        var stepCount = report.pending.count + later.count
        // The gate and the search for manual recoveries are one step each.
        if !gate.conditions.isEmpty { stepCount += 1 }
        if scope != .gate { stepCount += 1 }
        let progress = StepCounter(total: stepCount, host: options.progressHost)
        // Findings need no simulation, so an interrupted overview has them too.
        var lacksFindings = later.contains(.findings)
        defer { if lacksFindings { report.problems = Self.problems(report.loaded) } }
        try addEvents(to: &report, progress)
        onEvents(report)

        let withEvents = report
        let outlook = YearOutlook(assessment)
        let additions = assessment.effort.finishedResults(of: later) { step in
            progress.begin(step.name)
            defer { progress.end(step.name) }
            return try addition(of: step, to: withEvents, outlook, overrides)
        }
        // An interrupted step has no addition.
        for case let add? in additions { add(&report) }
        if additions.contains(where: { $0 == nil }) { throw Interrupted() }
        lacksFindings = false
        try addYearAfterPlan(to: &report)
    }

    /// Judges the gate, simulates the pending events, and finds the manual recovery from those that stay down.
    private func addEvents(to report: inout OverviewReport, _ progress: StepCounter) throws(Interrupted) {
        let state = report.study.assessment.state
        if !gate.conditions.isEmpty {
            progress.begin("the gate")
            report.requirements = try gate.judge(report.study.assessment)
        }
        if let limit = gate.clientLimit {
            let clientGate = ClientGate(limit: Double(limit), named: clients)
            report.clientCondition = try clientGate.condition(report.study.assessment, report.evidence)
        }
        defer {
            let simulated = report.study.results
            report.pending.removeAll { simulated[$0] != nil }
        }
        for kind in report.pending where timedEvents.map({ $0.isEmpty || $0.contains(kind) }) == true {
            try report.study.assessment.sampleTail(of: kind)
        }
        try report.study.simulate(report.pending) { progress.begin($0.phrase(in: state)) }
        // An event that is too slow for the gate becomes WARN. The events must have been simulated for that.
        report.study.apply(report.requirements)
        // The line of an event that fails with a full dataset names the size at which it does.
        let failingIfFull = report.study.events.filter { $0.result.failureIfFull != nil }.map(\.kind)
        report.study.add(try report.study.breakingPoints(of: failingIfFull))
        guard scope != .gate else { return try report.study.findInterventions(for: []) }
        progress.begin("manual recovery")
        // After a restart of all pods, the repair of a huge cluster takes longer to simulate than all events together.
        let skipsRestart: Bool = onlyEvents == nil && SampleSize(state.model).isHuge
        try report.study.findInterventions(for: explainedEvents.filter { !skipsRestart || $0 != .restartAll })
        progress.endAll()
    }

    /// Runs one step.
    ///
    /// - Parameter withEvents: the report with its events, but without any later step.
    private func addition(
        of step: LaterStep, to withEvents: OverviewReport, _ outlook: YearOutlook?, _ overrides: [String]
    )
        throws(Interrupted) -> Addition
    {
        let today = withEvents.study.assessment
        switch step {
        case .availability:
            let study = today.hasYear ? try AvailabilityStudy(today, years: nil) : nil
            return { [targets = gate.availabilityTargets, objective] report in
                report.availability = (targets, study)
                report.year = study?.expected
                report.objective = objective ?? targets.max()
            }
        case .plan: return try plan(for: withEvents, outlook, overrides)
        case .breakingPoints:
            let finishedKinds = withEvents.study.breakingPoints.map(\.kind)
            let points = try withEvents.study.breakingPoints(
                of: FaultKind.allCases.filter { !finishedKinds.contains($0) })
            return { $0.study.add(points) }
        case .year:
            let year = try outlook?.forecast()
            return { $0.year = year }
        case .clients:
            let forecasts = ClientForecasts(today, named: clients)
            let recoveries = try forecasts.afterHang()
            let waits = try forecasts.waits(in: .rollingRestart)?.clients
            return { report in
                report.applications = recoveries
                report.restartWaits = waits
            }
        case .findings:
            let problems = Self.problems(withEvents.loaded)
            return { $0.problems = problems }
        case .drills:
            let drills: [ClusterOverview.Drill] = ClusterOverview.Drill.all(of: withEvents.loaded)
            return { $0.drills = drills }
        case .storage:
            let limits: StorageLimits? = try StorageLimits(today)
            return { $0.storageLimits = limits }
        case .examples:
            let examples = try today.effort.concurrently(withEvents.study.events) {
                ClusterOverview.Example(of: $0.result, in: today)
            }
            return { $0.examples = examples }
        }
    }

    private func plan(for withEvents: OverviewReport, _ outlook: YearOutlook?, _ overrides: [String])
        throws(Interrupted) -> Addition
    {
        let today: Assessment = withEvents.study.assessment
        let reader = options.input.replacing(overrides: overrides).patchReader(
            of: withEvents.loaded, vouched: gate.vouched, clients: clients,
            rates: { [counts] in counts.map($0.withRates) ?? $0 })
        let planner = Planner(today, goal: request.goal, year: outlook, reader: reader)
        let (plan, restartWaits) = try planner.plan(isBrief: isBrief) { fixes, after -> [ClientWait]?? in
            guard !fixes.isEmpty else { return .some(nil) }
            do {
                return .some(try ClientForecasts(after, named: clients).waits(in: .rollingRestart)?.clients)
            } catch {
                return nil
            }
        }
        guard let waits = restartWaits else { throw Interrupted() }
        let planReport = PlanReport(plan: plan, today: today, reader: reader, conditions: request.conditions)
        return { report in
            report.restartWaitsAfterPlan = waits
            report.study.add(plan)
            report.plan = planReport
        }
    }

    private static func problems(_ loaded: LoadedModel) -> [Finding] {
        loaded.findings.filter { $0.severity == .problem }
    }

    /// Adds the yearly downtime that the plan saves. It is forecast by the same method as today's year, or the savings
    /// would not add up.
    private func addYearAfterPlan(to report: inout OverviewReport) throws(Interrupted) {
        guard report.plan?.plan.steps.isEmpty == false, let before = report.year else { return }
        if let study = report.availability.study {
            try report.plan?.addSavings(in: study)
        } else {
            try report.plan?.addSavings(since: before)
        }
    }
}

/// Numbers the steps of a study as they begin, and shows the oldest that is still running.
private final class StepCounter: Sendable {
    private struct State {
        var begun: Int = 0
        /// The names of the unfinished steps, the oldest first.
        var running: [String] = []
    }
    private let total: Int
    private let host: any StudyHost
    private let state = Mutex(State())

    init(total: Int, host: any StudyHost) {
        self.total = total
        self.host = host
    }

    func begin(_ name: String) {
        state.withLock { state in
            state.begun += 1
            state.running.append(name)
            host.show(.step(state.begun, of: total, name: name))
        }
    }

    func end(_ name: String) {
        state.withLock { state in
            state.running.removeAll { $0 == name }
            if let oldest = state.running.first { host.show(.step(state.begun, of: total, name: oldest)) }
        }
    }

    func endAll() { state.withLock { $0.running = [] } }
}
