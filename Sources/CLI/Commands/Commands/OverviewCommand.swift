import ArgumentParser
import ClusterAnswers
import Documents
import Requests
import SavedText

/// The overview of a cluster on one screen, which `rehearse CLUSTER` runs.
struct OverviewCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "overview",
        abstract: "Show which failures stop writes, for how long, and the fixes.",
        discussion: """
            EXAMPLES
              # Show every failure of a cluster, from a dump and its roles
              rehearse cluster.yaml nodes.txt
              # Write a report that includes a year's availability
              rehearse cluster.yaml nodes.txt --slo 99.95% --report cluster.html
              # Fail in CI if a lost worker or a drain stops writes for too long
              rehearse cluster.yaml nodes.txt --fail-on lose-worker,drain:5s
              # Write the fixes to a folder
              rehearse cluster.yaml nodes.txt --patch fix

            This is the default command. It prints the events that need attention, and a plan. With --fail-on, the exit
            status is 2 if the cluster does not survive an event, and 3 if the input is not enough to decide.
            """.reflowed + "\n\nThe IDs of the events, for --fail-on, --goal and --accept:\n" + Gate.eventList)

    @OptionGroup var options: StudyArguments<GateFormats>

    @OptionGroup var libraries: ClientOptions

    @Option(
        help: ArgumentHelp(
            "An availability objective, such as 99.95%, for the year and the plan. It does not affect the exit status.",
            valueName: "percent"))
    var slo: String?

    @OptionGroup var gate: GateOptions

    @OptionGroup var planning: PlanOptions

    @Option(
        help: ArgumentHelp(
            "Add runs until the median downtime of each event has this precision, as in 5%.", valueName: "width"))
    var precision: String?

    @Flag(help: "Skip the fixes and the client libraries. With --fail-on or --policy, simulate only the gate's events.")
    var noAdvice = false

    @OptionGroup var patch: PatchOptions

    @OptionGroup var work: WorkOption

    private var clients: [String] { libraries.presets }

    /// `--precision` as a fraction; nil if it is absent or not a number.
    private var relativePrecision: Double? {
        precision.flatMap { text in
            text.hasSuffix("%") ? Double(text.dropLast()).map { $0 / 100 } : Double(text)
        }
    }

    func validate() throws {
        if let precision, !(0.001...1).contains(relativePrecision ?? 0) {
            throw ValidationError("--precision \(precision) is not from 0.1% to 100%")
        }
        try AvailabilityTarget.validate(slo)
        try gate.validate(options.output.output.format)
        if noAdvice, patch.folder != nil {
            throw ValidationError("--patch writes the fixes, which --no-advice skips: give only one")
        }
        if noAdvice, planning.conditions != nil || !planning.steps.isEmpty {
            throw ValidationError("--goal, --with and --skip change the plan, which --no-advice skips: give only one")
        }
    }

    /// Translates the command line into the study to run. The gate is the set of --fail-on and --policy conditions.
    private func survey() throws -> OverviewSurvey {
        try options.system.refuseScenario()
        let conditions = try gate.read().accepting(planning.accepted)
        let objective = slo.flatMap(AvailabilityTarget.fraction)
        let request = try planning.request(gate: conditions, objective: objective)
        let scopeWithoutAdvice: OverviewSurvey.Scope = conditions.isEmpty ? .events : .gate
        let input = try options.system.input(
            isQuiet: options.progress.isQuiet, isBrief: options.output.output.format == .table)
        var survey = OverviewSurvey(
            options: try options.values(for: input), scope: noAdvice ? scopeWithoutAdvice : .everything)
        survey.gate = conditions
        survey.isStrict = gate.strict
        survey.counts = try gate.eventCounts()
        survey.clients = clients
        survey.objective = objective
        survey.request = request
        survey.precision = relativePrecision
        survey.keepsExamples = try options.output.reporting.file.map(ReportWriter.Form.init) == .html
        survey.isBrief = options.output.output.format == .table && options.output.reporting.file == nil
        survey.arguments = arguments
        survey.gateArguments = (gate.policy.map { ["--policy", $0] } ?? []) + (gate.strict ? ["--strict"] : [])
        let acceptsLostKeys: Bool = try Gate().accepting(planning.accepted).acceptedLostKeys != nil
        if acceptsLostKeys {
            survey.gateArguments += ["--accept", AcceptedRisk.lostKeys]
        }
        return survey
    }

    func run() throws {
        let survey = try survey()
        // `choices` has one entry for each Redis cluster in the input.
        if patch.folder != nil, survey.choices.count > 1 {
            throw ValidationError("--patch writes one cluster's files: add --set environment.redis.statefulSet=NAME")
        }
        if options.system.demand.history.source != nil, survey.choices.count > 1 {
            throw ValidationError("--history describes one cluster: add --set environment.redis.statefulSet=NAME")
        }
        let screen = ScreenInParts()
        // The events are printed as soon as they are known, while the plan is still being simulated.
        let answer = try survey.answer { cluster in
            guard options.output.output.format == .table else { return }
            screen.append(
                cluster.eventLines(settings: options.system.overrides, width: Console.width).map(Console.render))
        }
        try patch.write(answer.patch) { folder in
            try show(answer.result.naming(patchFolder: folder), on: screen)
            work.report(survey.options)
        }
        guard answer.isComplete else {
            Console.error("interrupted: the answer covers only what was simulated so far")
            throw ExitCode(Interruption.exitStatus)
        }
        try ExpectationStatus.check(answer.result.gate?.conditions ?? [])
    }

    /// The options that affect the result, for the command that reproduces it.
    private var arguments: [String] {
        var arguments: [String] = []
        arguments.appendOption("--slo", slo)
        arguments.appendOption("--fail-on", gate.failOn)
        arguments.appendOption("--policy", gate.policy)
        arguments.appendOption("--counts", gate.counts)
        arguments.appendOption("--runs", options.requestedRuns.map(String.init))
        arguments.appendOption("--precision", precision)
        arguments.appendOption("--client", each: clients)
        arguments += planning.arguments
        if gate.strict { arguments.append("--strict") }
        if noAdvice { arguments.append("--no-advice") }
        return arguments
    }

    private func show(_ result: OverviewResult, on screen: ScreenInParts) throws {
        guard options.output.output.format == .table else {
            return try options.output.emit(result, isWide: true) { _, stream in
                stream.write(JUnit.text(of: result.gate?.conditions ?? [], isComplete: result.complete))
            }
        }
        // The events may be on the screen already.
        let settings: [String] = options.system.overrides
        let known: Int =
            screen.isEmpty ? 0 : result.clusters[0].eventLines(settings: settings, width: Console.width).count
        screen.append(Array(Console.lines(of: result.document.text(isWide: false)).dropFirst(known)))
        try options.output.reporting.writer()?.write(result)
    }
}
