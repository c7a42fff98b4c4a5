import Advice
import ArgumentParser
import Clients
import Reports

/// The whole cluster on one screen: what `rehearse CLUSTER` means.
struct OverviewCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "overview",
        abstract: "Show on one screen what a cluster survives, for how long writes stop, and what helps most.",
        discussion: """
            This is the default command. Each event has a line, the worst first; harmless events share one line. With
            --fail-on a pipeline fails if the cluster does not survive an event.

              rehearse my.yaml
              rehearse my.yaml --client go-redis
              rehearse my.yaml --fail-on lose-worker,drain:5s
              rehearse my.yaml --patch fix
            """.flowing)

    @OptionGroup var options: StudyOptions

    @Option(
        name: .customLong("client"),
        help: ArgumentHelp(
            "The application's client library; repeatable. By default some of each kind.", valueName: "preset"))
    var clients: [String] = []

    @Option(
        name: .customLong("fail-on"),
        help: ArgumentHelp(
            "Exit with 2 if one of these events is not survived or exceeds its limit. Comma-separated, each with "
                + "an optional downtime limit, as in lose-worker:15s,drain.", valueName: "events"))
    var failOn: String?

    @Option(help: ArgumentHelp("A file of such conditions, one a line: lose-worker: 15s", valueName: "file"))
    var policy: String?

    @Option(
        help: ArgumentHelp(
            "Repeat until the median downtime of each event has this precision, as in 5%.", valueName: "width"))
    var precision: String?

    @OptionGroup var patch: PatchOptions

    /// More replications would take too long to change a figure.
    private static let mostReplications = 25_600

    private var width: Double? {
        precision.flatMap { text in
            text.hasSuffix("%") ? Double(text.dropLast()).map { $0 / 100 } : Double(text)
        }
    }

    func validate() throws {
        if let precision, !(0.001...1).contains(width ?? 0) {
            throw ValidationError("--precision \(precision) is not from 0.1% to 100%")
        }
        for name in clients where ClientBehaviour.preset(named: name) == nil {
            throw ValidationError("no client \"\(name)\": rehearse clients --help lists them")
        }
    }

    func run() throws {
        try options.system.refuseScenario()
        let gate = try Gate(failOn, file: policy)
        if patch.folder != nil, OverviewSurvey(options: options, clients: []).choices.count > 1 {
            throw ValidationError("--patch writes one cluster's files: add --set environment.redis.statefulSet=NAME")
        }
        var options = options
        // A few replications miss what happens one time in ten, and a gate must not.
        if !gate.conditions.isEmpty { options = options.thorough }
        var reports = try OverviewSurvey(options: options, clients: clients).reports()
        while let width, !reports.allSatisfy({ $0.isKnown(within: width) }), reports.allSatisfy(\.study.isComplete),
            options.replications < Self.mostReplications
        {
            options.replications = 2 * (reports.map(\.replications).max() ?? options.replications)
            reports = try OverviewSurvey(options: options, clients: clients).reports()
        }
        let overview = OverviewDocument(reports: reports, options: options, gate: gate)
        let document = overview.document
        if options.output.output.format == .table {
            let stream = ResultStream()
            for line in OverviewText(document.result, replications: overview.replications, width: Console.width).lines {
                stream.line(line)
            }
            stream.flush()
            try options.output.reporting.writer()?.write(document)
        } else {
            try options.output.give(document)
        }
        if let only = reports.first, reports.count == 1 { try patch.write(only.study.steps, of: only.loaded) }
        guard reports.allSatisfy(\.study.isComplete) else {
            Console.error("interrupted: the page covers only what was simulated so far")
            throw ExitCode(Interruption.exitStatus)
        }
        try gate.check(reports)
    }
}
