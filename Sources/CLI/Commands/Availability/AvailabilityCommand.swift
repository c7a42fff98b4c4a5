import Advice
import ArgumentParser
import Assessment
import Availability
import ModelFile
import Results
import SavedText
import Survival
import SystemModel

/// Simulates years of failures and maintenance on one cluster.
struct AvailabilityCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "availability",
        abstract:
            "Forecast a year: exposure to fatal failures, downtime by cause, and the chance of meeting an SLO.",
        discussion: """
            Only masters vote, and nothing moves a master back after a failover, so a cluster that is safe today rarely
            stays safe. This command simulates years of failures, worker upgrades and rolling restarts.
            Rates have published defaults; set your own under environment.rates, or use the counts from rehearse watch.

              rehearse availability my.yaml --slo 99.95%
              rehearse availability my.yaml --set environment.rates.workerUpgrade=1/month
              rehearse availability my.yaml --fail-on availability:99.95% --no-advice
              rehearse availability my.yaml --patch fix
            """.reflowed)

    @OptionGroup var options: GateStudyOptions

    @Option(help: ArgumentHelp("An availability objective, such as 99.95%.", valueName: "percent"))
    var slo: String?

    @OptionGroup var gate: GateOptions

    @OptionGroup var planning: PlanOptions

    @Option(
        help: ArgumentHelp("Years to simulate, 10 to 1000000. The default is up to 5000, fewer for large clusters."))
    var years: Int?

    @Flag(help: "Don't simulate fixes.")
    var noAdvice = false

    @OptionGroup var patch: PatchOptions

    func validate() throws {
        if let slo, AvailabilityTarget.fraction(slo) == nil {
            throw ValidationError(
                "--slo \(PrintableText.line(of: slo)): \(AvailabilityTarget.expectation), as in 99.95%")
        }
        if let years, !(10...1_000_000).contains(years) {
            throw ValidationError("--years \(years) must be between 10 and 1000000")
        }
        try gate.validate(options.output.output.format)
        if noAdvice, patch.folder != nil { throw ValidationError("--patch needs the fixes: remove --no-advice") }
    }

    func run() throws {
        try options.system.refuseScenario()
        let conditions = try gate.read()
        let request = try planning.request(gate: conditions, objective: slo.flatMap(AvailabilityTarget.fraction))
        let (loaded, counts) = (try options.system.loadForSimulation(), try gate.eventCounts())
        let reader = options.system.patchReader(of: loaded, counts: counts)
        let state = ClusterState(
            loaded.model(withRates: counts).vouching(for: conditions.vouched), isStrict: gate.strict)
        guard state.hasYear else {
            Console.error(
                "no forecast for a year: \(AvailabilityGate.obstacle(state)). Run rehearse CLUSTER to see the fix.")
            if options.output.output.format == .junit { writeFailure(of: state) }
            throw ExitCode(conditions.isEmpty ? ExpectationStatus.undecided : ExpectationStatus.missed)
        }
        let options = options.withDefaultRuns(to: loaded.model)
        let report = options.study(total: nil) { effort in
            try? self.report(reader, Assessment(state, effort), conditions, request, options)
        }
        guard let report else {
            Console.error("interrupted before the forecast was complete")
            throw ExitCode(Interruption.exitStatus)
        }
        var result = report.result
        result.patch = patch.folder
        try options.output.emit(result) { _, stream in stream.write(JUnit.text(of: result.gate?.conditions ?? [])) }
        try patch.write(report.plan?.plan.fixes ?? [], reader, from: options.system)
        try Gate.check(result.gate?.conditions ?? [])
    }

    private func writeFailure(of state: ClusterState) {
        let condition = OverviewResult.Condition(
            id: AvailabilityGate.id, cluster: state.model.name, verdict: .failed,
            found: AvailabilityGate.obstacle(state), allowed: "-")
        let stream = ResultStream()
        stream.write(JUnit.text(of: [condition]))
        stream.flush()
    }

    private func report(
        _ reader: FilePatchReader, _ assessment: Assessment, _ conditions: Gate, _ request: PlanRequest,
        _ options: GateStudyOptions
    ) throws(Interrupted) -> AvailabilityReport {
        let target = slo.flatMap(AvailabilityTarget.fraction)
        var report = AvailabilityReport(
            study: try AvailabilityStudy(assessment, years: years), loaded: reader.loaded, options: options,
            arguments: arguments,
            target: target ?? conditions.availabilityTargets.max(), gate: conditions,
            requirements: try conditions.judge(assessment))
        guard !noAdvice else { return report }
        let plan = try Planner(assessment, goal: request.goal, reader: reader).plan()
        if !plan.steps.isEmpty { report.withFixes = try report.study.expected(afterChangeTo: plan.after) }
        report.plan = PlanReport(
            plan: plan, today: assessment, reader: reader, conditions: request.conditions,
            years: report.withFixes.map { (report.study.expected, $0) })
        return report
    }

    /// The options that affect the result, for the command that reproduces it.
    private var arguments: [String] {
        let pairs = [("--slo", slo), ("--years", years.map(String.init)), ("--counts", gate.counts)]
        return pairs.flatMap { name, value in value.map { [name, $0] } ?? [] } + planning.arguments
    }
}
