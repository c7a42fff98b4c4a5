import ArgumentParser
import Assessment
import ClusterAnswers
import Documents
import Requests
import SavedText

/// Simulates years of failures and maintenance on one cluster.
struct AvailabilityCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "availability",
        abstract:
            "Forecast a year's downtime by cause, and check an SLO.",
        discussion: """
            EXAMPLES
              rehearse availability my.yaml --slo 99.95%
              rehearse availability my.yaml --set environment.rates.workerUpgrade=1/month
              rehearse availability my.yaml --fail-on availability:99.95% --no-advice
              rehearse availability my.yaml --patch fix

            Only masters vote, and nothing moves a master back after a failover, so a cluster that is safe today rarely
            stays safe. This command simulates years of failures, worker upgrades and rolling restarts.
            Rates have published defaults; set your own under environment.rates, or use the counts from rehearse watch.
            """.reflowed)

    @OptionGroup var options: StudyArguments<GateFormats>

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

    @OptionGroup var work: WorkOption

    func validate() throws {
        try AvailabilityTarget.validate(slo)
        if let years, !(10...1_000_000).contains(years) {
            throw ValidationError("--years \(years) must be between 10 and 1000000")
        }
        try gate.validate(options.output.output.format)
        if noAdvice, patch.folder != nil { throw ValidationError("--patch needs the fixes: remove --no-advice") }
    }

    func run() throws {
        try options.system.refuseScenario()
        let conditions = try gate.read().accepting(planning.accepted)
        let objective = slo.flatMap(AvailabilityTarget.fraction)
        let plan = try planning.request(gate: conditions, objective: objective)
        let studyOptions = try options.values()
        defer { work.report(studyOptions) }
        var request = AvailabilityRequest(studyOptions)
        request.gate = conditions
        request.isStrict = gate.strict
        request.counts = try gate.eventCounts()
        request.objective = objective
        request.years = years
        request.arguments = arguments
        request.plan = noAdvice ? nil : plan
        request.patchFolder = patch.folder
        do {
            // A table is printed in two parts: the forecast as soon as it is known, and the fixes later.
            let screen = options.output.output.format == .table ? ScreenInParts() : nil
            let answer = try request.answer { screen?.append(Console.lines(of: TerminalPage($0.screenBeforePlan))) }
            try show(answer, on: screen)
        } catch let failure as AvailabilityRequest.NoYear {
            Console.error("no forecast for a year: \(failure.condition.found). Run rehearse CLUSTER to see the fix.")
            if options.output.output.format == .junit { ResultStream.print(JUnit.text(of: [failure.condition])) }
            throw ExitCode(conditions.isEmpty ? ExpectationStatus.undecided : ExpectationStatus.missed)
        } catch is Interrupted {
            Console.error("interrupted before the forecast was complete")
            throw ExitCode(Interruption.exitStatus)
        }
    }

    /// - Parameter screen: nil for the formats that are printed in one piece.
    private func show(_ answer: Answer<AvailabilityResult>, on screen: ScreenInParts?) throws {
        let result: AvailabilityResult = answer.result
        if let screen {
            screen.complete(with: Console.lines(of: result.document.text(isWide: false)))
            try options.output.reporting.writer()?.write(result)
        } else {
            try options.output.emit(result) { _, stream in stream.write(JUnit.text(of: result.gate?.conditions ?? [])) }
        }
        try patch.write(answer.patch)
        guard answer.isComplete else {
            Console.error("interrupted: the answer covers only what was simulated so far")
            throw ExitCode(Interruption.exitStatus)
        }
        try ExpectationStatus.check(result.gate?.conditions ?? [])
    }

    /// The options that affect the result, for the command that reproduces it.
    private var arguments: [String] {
        var arguments: [String] = []
        arguments.appendOption("--slo", slo)
        arguments.appendOption("--years", years.map(String.init))
        arguments.appendOption("--counts", gate.counts)
        return arguments + planning.arguments
    }
}
