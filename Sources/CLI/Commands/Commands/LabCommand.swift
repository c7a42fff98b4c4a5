import ArgumentParser
import FoundationEssentials
import Lab
import ModelFile
import Quantities
import Requests
import Scenarios
import Synchronization
import SystemModel
import Wording

/// Runs a scenario on real servers, with real signals.
struct LabCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lab",
        abstract: "Run a scenario on real local clusters and record it.",
        usage: "rehearse lab [<model>] <scenario> [<options>] [-- <command> ...]",
        discussion: """
            EXAMPLES
              nice -n -10 rehearse lab kill-master --trials 3 --jobs 2 -o lab
              rehearse lab kill-master --settle 10s -- ./my-app
              sudo rehearse lab models/two-hosts packet-loss --hosts 2

            Each trial starts its own cluster on loopback addresses, creates it as redis-cli does, and lets it settle.
            It then injects the scenario's steps with real signals and records every server's view. The output directory
            gets one recording per trial, and trials.jsonl with the event times from the servers' logs, in ms after the
            fault. All processes and other files are cleaned up.

            With --hosts, the servers run in network namespaces, and nftables drops the packets of a network fault. For
            packet loss, partial cuts and flapping links, a client writes to each shard and reports how long it stalled.

            To test your own program, add it after --. It runs against the cluster during the fault and needs no
            changes, because the lab observes the requests on its connections. It gets the cluster's address in
            REDIS_URL, REDIS_HOST, REDIS_PORT and REDIS_NODES, and in place of {url}, {host}, {port} or {nodes} in its
            arguments. Its output is saved next to the recording.

            Servers inherit the lab's priority. On a busy host, raise it with nice.
            """.reflowed)

    static let standardModel = "models/six-processes"
    static let maxTrials = 100_000
    static let maxJobs = 64
    /// EX_UNAVAILABLE of sysexits.h: a cluster could not be started.
    static let unavailable: Int32 = 69

    @Argument(help: "A model without Kubernetes.", completion: ModelCompletion.words)
    var model = LabCommand.standardModel

    @Argument(
        help: ArgumentHelp("The scenario to run.", valueName: "scenario"),
        completion: ModelCompletion.words)
    var named: String?

    @Argument(
        help: ArgumentHelp("The scenario's name, after a scenario file.", valueName: "scenario"),
        completion: ModelCompletion.words)
    var last: String?

    @Argument(
        parsing: .postTerminator,
        help: ArgumentHelp("Your own program, to run during the fault.", valueName: "command"))
    var application: [String] = []

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp("Override a setting, as in `run`. Repeatable.", valueName: "key=value"),
        completion: ModelCompletion.settings)
    var overrides: [String] = []

    @Option(help: "The scenario to run.", completion: ModelCompletion.scenarios)
    var scenario: String?

    @Option(name: [.long, .customLong("runs")], help: "Number of trials, 1 to 100000.")
    var trials = 1

    @Option(help: "The server binary: a path, or a name in PATH. \(Engine.supportedVersionsText) are known to work.")
    var server = "redis-server"

    @Option(help: "Clusters to run in parallel, 1 to 64.")
    var jobs = 1

    @OptionGroup var random: RandomOptions

    @Option(name: .shortAndLong, help: ArgumentHelp("The directory for recordings and trials.jsonl.", valueName: "dir"))
    var output = "lab"

    @Option(
        help: """
            Time to wait before the fault once the cluster is healthy, plus a random time of up to one node timeout. \
            In a new cluster, pings take several node timeouts to spread out.
            """)
    var settle = DurationArgument(nanoseconds: 60_000_000_000)

    @Option(help: "Polling interval for each server, 5ms to 10s.")
    var interval = DurationArgument(nanoseconds: 50_000_000)

    @Option(help: "1, or the model's number of hosts for a network fault. That needs root, ip and nft.")
    var hosts = 1

    @Flag(help: "Add the model's storage latency to the servers' file access.")
    var slowStorage = false

    func validate() throws {
        guard (1...LabCommand.maxTrials).contains(trials) else {
            throw ValidationError("--trials \(trials) is out of range: use 1 to \(LabCommand.maxTrials)")
        }
        guard (1...LabCommand.maxJobs).contains(jobs) else {
            throw ValidationError("--jobs \(jobs) is out of range: use 1 to \(LabCommand.maxJobs)")
        }
        guard hosts >= 1 else {
            throw ValidationError("--hosts \(hosts) is out of range: use 1, or the model's number of hosts")
        }
        guard (5_000_000...10_000_000_000).contains(interval.nanoseconds) else {
            throw ValidationError("--interval must be 5ms to 10s")
        }
        guard settle.nanoseconds <= 3_600_000_000_000 else { throw ValidationError("--settle must be at most 1h") }
    }

    func run() throws {
        var reporter = WarningReporter(host: Terminal())
        // The positional arguments are [MODEL] [SCENARIO-FILE] [SCENARIO]. A lone scenario name uses the standard
        // model, but with --scenario a lone argument is the model.
        let positionals = PositionalArguments(
            [model, named, last].compactMap(\.self), ifNone: scenario == nil ? LabCommand.standardModel : nil)
        try positionals.refuseSecondScenario()
        let input = try ClusterInput(positionals.paths, overrides: overrides, host: Terminal())
        let loaded = try reporter.readForSimulation(input)
        // The lab kills real servers, so it never picks a default scenario.
        guard let name = try positionals.scenario(or: scenario) ?? (loaded.isScenarioGiven ? loaded.firstScenario : nil)
        else {
            let names = loaded.scenarioNames.joined(separator: ", ")
            throw ValidationError("no scenario given: run rehearse lab MODEL NAME with one of \(names)")
        }
        let scenario = try input.scenario(name, of: loaded)
        var options = LabOptions(output: output)
        options.trials = trials
        options.jobs = jobs
        options.seed = UInt64(random.seed)
        options.settle = settle.nanoseconds
        options.interval = interval.nanoseconds
        options.hosts = hosts
        options.slowStorage = slowStorage
        if !application.isEmpty {
            let variables = ProcessInfo.processInfo.environment.map { "\($0.key)=\($0.value)" }.sorted()
            options.application = LabApplication(command: application, environment: variables)
        }
        let binary = try ServerBinary(finding: server)
        let lab = try Lab(binary, loaded.model, scenario, options)
        Console.error(
            "\(scenario.name) on \(binary.displayName), \(Phrase.count(trials, "trial")), results in \(output)/")
        let report = LabReport()
        let finishedTrials = try AsynchronousWork.run { try await lab.run { report.show($0) } }
        if Interruption.isRequested {
            Console.error("interrupted after \(Phrase.count(report.finishedTrials, "trial")) of \(trials)")
            throw ExitCode(Interruption.exitStatus)
        }
        if options.application != nil, finishedTrials > 0,
            let forecast = ApplicationReport.forecast(
                loaded.model, scenario, on: binary.engine, seed: options.seed,
                threads: ProcessInfo.processInfo.activeProcessorCount)
        {
            report.show(forecast)
        }
        if finishedTrials < trials { throw ExitCode(LabCommand.unavailable) }
    }
}

/// Prints a line for each trial as it ends.
private final class LabReport: Sendable {
    /// The number of finished trials and the output stream, locked because trials run in parallel.
    private let state = Mutex((count: 0, stream: ResultStream(endsWithReader: true)))

    /// The number of trials reported so far.
    var finishedTrials: Int { state.withLock { $0.count } }

    func show(_ phrase: String) {
        state.withLock { state in
            state.stream.line(phrase)
            state.stream.flush()
        }
    }

    func show(_ progress: Lab.Progress) {
        switch progress {
        case .finished(let trial):
            state.withLock { state in
                state.count += 1
                state.stream.line("\(trial.recording): \(LabReport.sentence(trial.outcome))")
                if let stalls = trial.outcome.stalls { state.stream.line("  \(LabReport.sentence(stalls))") }
                if let application = trial.outcome.application {
                    state.stream.line("  Your requests: \(ApplicationReport.sentence(application))")
                }
                state.stream.flush()
            }
        case .failed(let trial, let reason, let isTriedAgain):
            Console.error("trial \(trial) \(isTriedAgain ? "will be retried" : "was abandoned"): \(reason)")
        }
    }

    private static func sentence(_ stalls: Stalls) -> String {
        func duration(_ time: Int64) -> String { Phrase.duration(Double(time) * 1000) }
        guard !stalls.spans.isEmpty else { return "No shard stalled for more than \(duration(stalls.timeout))." }
        let count = "\(Phrase.count(stalls.spans.count, "stall")) of more than \(duration(stalls.timeout))"
        let longest = stalls.spans.count > 1 ? ", the longest \(duration(stalls.longest))" : ""
        let ending = stalls.isOpen ? ", and had not resumed at the end" : ""
        return "Writes stalled for \(duration(stalls.total)) (\(count)\(longest))\(ending)."
    }

    /// Joins the actions. The two actions of a flapping link are named once.
    private static func list(_ actions: [String]) -> String {
        let isRepeated = actions.count > 2 && actions.indices.allSatisfy { actions[$0] == actions[$0 % 2] }
        guard isRepeated, actions.count % 2 == 0 else { return actions.joined(separator: ", ") }
        return "\(actions[0]), \(actions[1]) (\(actions.count / 2) times)"
    }

    /// Summarizes a trial, as in `kill process 2; promoted after 6.83 s, all servers ok after 6.88 s`. The outcome's
    /// times are in µs, and `Phrase.duration` takes ns.
    private static func sentence(_ outcome: TrialOutcome) -> String {
        let actions = list(outcome.actions.map(\.displayName))
        func after(_ time: Int64) -> String { "after \(Phrase.duration(Double(time) * 1000))" }
        let milestones = outcome.milestones
        guard let promoted = milestones[.promoted] else {
            // The milestone leaves out the servers that the fault has hit.
            let failovers = milestones.promotions == 0 ? "no failover" : Phrase.count(milestones.promotions, "failover")
            var clauses = [actions, "\(failovers) within \(Phrase.duration(Double(outcome.end) * 1000))"]
            for (process, (old, new)) in zip(outcome.before, outcome.after).enumerated() where old != new {
                clauses.append("process \(process) is \(new), and was \(old)")
            }
            return clauses.joined(separator: "; ")
        }
        let healed = milestones[.healed].map { ", all servers ok \(after($0))" } ?? ""
        return "\(actions); promoted \(after(promoted))\(healed)"
    }
}
