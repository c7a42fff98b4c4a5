import Advice
import ArgumentParser
import Assessment
import Clients
import Reports
import Results

/// The overview of a cluster on one screen, which `rehearse CLUSTER` runs.
struct OverviewCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "overview",
        abstract: "Show on one screen what a cluster survives, for how long writes stop, and what helps most.",
        discussion: """
            This is the default command. Each event has a line, the worst first; harmless events share one line. With
            --fail-on the exit status is 2 if the cluster does not survive an event, and 3 if the input can't decide it.

              rehearse my.yaml
              rehearse my.yaml --client go-redis
              rehearse my.yaml --fail-on lose-worker,drain:5s --no-advice
              rehearse my.yaml --patch fix
            """.reflowed)

    @OptionGroup var options: GateStudyOptions

    @Option(
        name: .customLong("client"),
        help: ArgumentHelp(
            "The application's client library; repeatable. By default some of each kind.", valueName: "preset"))
    var clients: [String] = []

    @OptionGroup var gate: GateOptions

    @Option(
        help: ArgumentHelp(
            "Repeat until the median downtime of each event has this precision, as in 5%.", valueName: "width"))
    var precision: String?

    @Flag(help: "Skip the fixes and the client libraries. With --fail-on or --policy, simulate only the gate's events.")
    var noAdvice = false

    @OptionGroup var patch: PatchOptions

    /// More runs would take too long to change a figure.
    private static let maxRuns = 25_600

    private var width: Double? {
        precision.flatMap { text in
            text.hasSuffix("%") ? Double(text.dropLast()).map { $0 / 100 } : Double(text)
        }
    }

    func validate() throws {
        if let precision, !(0.001...1).contains(width ?? 0) {
            throw ValidationError("--precision \(precision) is not from 0.1% to 100%")
        }
        try gate.validate(options.output.output.format)
        if noAdvice, patch.folder != nil { throw ValidationError("--patch writes the advice: leave out --no-advice") }
        for name in clients where ClientBehaviour.preset(named: name) == nil {
            throw ValidationError("no client \"\(name)\": rehearse clients --help lists them")
        }
    }

    func run() throws {
        try options.system.refuseScenario()
        let conditions = try gate.read()
        try options.system.renderChart()
        let scope: OverviewSurvey.Scope = !noAdvice ? .everything : conditions.isEmpty ? .events : .gate
        var survey = OverviewSurvey(
            options: options, scope: scope, gate: conditions, isStrict: gate.strict, counts: try gate.eventCounts(),
            clients: clients)
        if patch.folder != nil, survey.choices.count > 1 {
            throw ValidationError("--patch writes one cluster's files: add --set environment.redis.statefulSet=NAME")
        }
        var reports = try survey.reports()
        while let width, !reports.allSatisfy({ $0.isKnown(within: width) }), reports.allSatisfy(\.isComplete),
            survey.options.replications < Self.maxRuns
        {
            survey.options.replications = 2 * (reports.map(\.study.assessment.effort.replications).max() ?? 1)
            reports = try survey.reports()
        }
        var result = survey.result(of: reports)
        result.patch = patch.folder
        try show(result)
        if let only = reports.first, reports.count == 1 {
            try patch.write(only.study.plan.steps.map(\.proposal), of: only.loaded, from: options.system)
        }
        guard reports.allSatisfy(\.isComplete) else {
            Console.error("interrupted: the page covers only what was simulated so far")
            throw ExitCode(Interruption.exitStatus)
        }
        try Gate.check(reports.flatMap(\.conditions))
    }

    private func show(_ result: OverviewResult) throws {
        guard options.output.output.format == .table else {
            return try options.output.emit(result) { _, stream in
                stream.write(JUnit.text(of: result.gate?.conditions ?? [], isComplete: result.complete))
            }
        }
        let stream = ResultStream()
        for line in OverviewText(result, width: Console.width).lines { stream.line(line) }
        stream.flush()
        try options.output.reporting.writer()?.write(result)
    }
}
