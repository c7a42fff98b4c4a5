import ArgumentParser
import ClusterAnswers
import Documents
import FoundationEssentials
import JSON
import Kubernetes
import LiveModel
import ModelFile
import RedisText
import Requests
import Runbook
import SavedText
import SystemModel
import WhatIfAnswers

/// Shows how a model was interpreted, and reports findings.
struct CheckCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check a model for problems and show how it was read.",
        discussion: """
            EXAMPLES
              rehearse check cluster.yaml nodes.txt
              rehearse check models/two-nodes-six-pods
              rehearse check my-cluster --verbose                  # list every estimate and assumption
              rehearse check my-cluster -o sarif > findings.sarif  # findings with their source lines
              rehearse check my-cluster --fail-on problem          # exit with status 2 on any problem
            """.reflowed)

    @OptionGroup var system: ModelOptions

    @OptionGroup var progress: QuietOption

    @OptionGroup var output: OutputOptions<FindingFormats>

    @Option(
        name: .customLong("fail-on"),
        help: ArgumentHelp(
            "Exit with status 2 on a finding of this severity or higher, or 3 if missing input may hide one.",
            valueName: "severity"))
    var failOn: FindingGate?

    @Flag(help: "List every assumption, estimate and ignored field, and explain every finding, as -o wide does.")
    var verbose = false

    @Flag(help: "Skip the check, and print a starter environment.yaml with every relevant setting.")
    var starter = false

    /// For `kubectl rehearse`, which queries each of these servers.
    @Flag(help: .hidden)
    var serversToAsk = false

    /// For `kubectl rehearse`, which appends the result to its objects.
    @Flag(help: .hidden)
    var timeFsyncs: Bool = false

    func validate() throws {
        if starter, failOn != nil { throw ValidationError("--starter runs no checks: remove --fail-on") }
    }

    func run() throws {
        let input = try system.input(isQuiet: progress.isQuiet)
        if timeFsyncs { return try Self.printLatency(of: input.read().model, input) }
        let loaded = try input.load()
        if serversToAsk {
            let stream = ResultStream()
            for line in Self.serversToAsk(in: loaded.model) { stream.line(line) }
            stream.flush()
            return
        }
        if starter { return ResultStream.print(try StarterEnvironment.text(of: loaded)) }
        let options = StudyOptions(input, threads: ThreadOptions.cores)
        let answer = try CheckAnswer(loaded, from: input, gate: failOn) {
            try EventFix.advice(for: $0, options).map { "\($0.title). In what-if, that is: \($0.words)" }
        }
        try output.emit(answer.result, isWide: verbose) { format, stream in
            guard format == .sarif else { return stream.write(JUnit.text(of: answer.conditions)) }
            JSONWriter(output: stream).write(answer.sarif)
        }
        guard answer.scenarioErrors.isEmpty else { throw ModelError(answer.scenarioErrors) }
        // The page may have gone to a file, so the reason for status 3 goes to standard error.
        for condition in answer.result.gate?.conditions ?? [] where condition.verdict == .undecided {
            Console.error("undecided: \(condition.found)")
            for command in condition.needs.compactMap(\.command) { Console.error("  to decide: \(command)") }
        }
        try ExpectationStatus.check(answer.result.gate?.conditions ?? [])
    }

    private static func printLatency(of model: SystemModel, _ input: ClusterInput) throws {
        let probe = PodStorageProbe(model, kubectl: ["kubectl"] + (input.host.kubectlOptions ?? []))
        guard probe.seconds > 0 else { return }
        Console.error("Timing the servers' fsyncs for up to \(probe.seconds) s.")
        let today: CivilDate = .current()
        guard let document = try AsynchronousWork.run({ await probe.measure(on: today) }) else {
            return Console.error("the storage's latency is still an estimate: \(PodStorageProbe.obstacle)")
        }
        ResultStream.print(document)
    }

    /// One line each for the namespace, redis-cli's options, the login command, the fields of INFO and the directives.
    /// Then a line with the pod and container of each running server. Empty for bare processes.
    /// packaging/kubectl-rehearse parses this output.
    private static func serversToAsk(in model: SystemModel) -> [String] {
        guard case .kubernetes(let deployment) = model.deployment else { return [] }
        let roster = deployment.roster
        let cli = RedisCLI(model)
        let access = [cli.options().map { "\($0) " }.joined(), cli.loginLine ?? ""]
        let directives = Set(ServerReport.directiveNames + TunableDirectives.names).sorted()
        let questions = [ServerReport.infoFields, directives].map { $0.joined(separator: " ") }
        // The logs of the servers that are down matter too.
        let wantsAll: Bool = ProcessInfo.processInfo.environment["REHEARSE_ALL_SERVERS"] != nil
        let running = (0..<model.shape.nodes).filter { wantsAll || model.servers[$0].health.value != .down }
        return [roster.namespace] + access + questions
            + running.map { server in
                let kind = roster.set(of: server).controller == .deployment ? "deploy/" : ""
                return "\(kind)\(roster.name(of: server)) \(deployment.container(of: server).name)"
            }
    }
}

extension FindingGate: ExpressibleByArgument {}
