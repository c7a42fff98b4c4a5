import ArgumentParser
import Assessment
import CapacityAnswers
import ClusterAnswers
import Documents
import LiveModel
import RedisClient
import Requests
import SystemModel

/// Reports whether a cluster is large enough, and which sizes it needs.
struct CapacityCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "capacity",
        abstract: "Size a cluster for its workload and find its limits.",
        discussion: """
            EXAMPLES
              # Find out what to order for the next year, and write a report
              rehearse capacity models/growing-shop --in 12months --report capacity.html
              # Measure the workload on a live cluster
              rehearse capacity cluster.yaml --from 10.0.0.7:6379
              # State the workload yourself
              rehearse capacity cluster.yaml --set data=50GB --set traffic=200k
              # Design a new cluster that survives the loss of a zone
              rehearse capacity --set demand.keys=40M --goal lose-zone:15s --patch new

            Sizes memory, CPU, volumes, shards and workers, and shows when each reaches its limit. The workload (keys,
            sizes, reads, writes and growth) comes from MODEL/demand.yaml or --demand. Use --set demand.PATH to change
            it, such as demand.peak=4x for the busiest hour. For the schema, see `rehearse man measuring`.

            If a limit is reached within --in, the answer has a schedule of changes. Without a workload, it says how
            much the cluster holds. demand.headroom sets an order's margin (default 10%), and demand.leadTime the time
            for a delivery. With demand.prices, the cheapest option comes first.

            --from measures the workload on a live cluster. It sends only read-only commands: INFO, LATENCY HISTOGRAM,
            CONFIG GET, CLUSTER NODES, CLIENT LIST, MEMORY MALLOC-STATS, and for a sample of random keys TYPE, MEMORY
            USAGE, STRLEN, HLEN, LLEN, SCARD, ZCARD and DUMP. The minimal ACL is:

              ACL SETUSER rehearse on >PASSWORD ~* +cluster|nodes +info +config|get \\
                +randomkey +select +type +memory|usage +memory|malloc-stats +strlen \\
                +hlen +llen +scard +zcard +dump +latency|histogram +client|list \\
                +ping +hello +auth

            DUMP measures how well values compress in a snapshot. It reads values of up to 16 KiB, at most 1 MB per
            master, and only their length is kept. Without +dump, snapshots are sized with no compression.

            For the hit rate of an LRU cache, it first reads the idle times of about 12,000 keys. That needs +scan,
            +object|idletime and +pttl. From 7.2 on, +client|no-touch keeps the samples from refreshing a cache's keys.

            To keep the user across restarts, run ACL SAVE, or CONFIG REWRITE if no aclfile is configured.

            The exit status is 2 if the workload does not fit at its peak, 3 if that is unknown because the workers'
            resources or a part of the measurement are missing, and 0 otherwise. With --fail-on full, the check covers
            the whole period of --in. For saved replies, see `rehearse man measuring`.
            """.reflowed)

    /// The exit status if the current workload exceeds a hard limit.
    static let doesNotFit: Int32 = 2
    static let maxRuns = 1000

    @OptionGroup var input: OptionalModel

    /// The cluster's files and overrides. `system.words`, the positional arguments, may be empty with --goal.
    var system: ModelOptions { input.options }

    @Option(
        help: ArgumentHelp(
            "Find the cheapest new cluster that meets these --fail-on conditions, such as "
                + "lose-zone:15s,availability:99.95%. With a model, find the smallest change that meets them. "
                + "See rehearse man capacity.",
            valueName: "conditions"))
    var goal: String?

    @Option(help: ArgumentHelp("Measure the workload on a live cluster.", valueName: "host:port"))
    var from: [ServerAddress] = []

    @Option(help: ArgumentHelp("With --from: time between the two readings, 1s to 1h.", valueName: "duration"))
    var watch = DurationArgument(nanoseconds: 5_000_000_000)

    @Option(help: ArgumentHelp("With --from: random keys to sample per master, 0 to 10000.", valueName: "keys"))
    var sample = 200

    @Option(
        name: .customLong("in"),
        help: ArgumentHelp("Size for the workload after this time, such as 12months or 2y.", valueName: "time"))
    var later: String?

    enum Condition: String, ExpressibleByArgument, CaseIterable { case full }

    @Option(
        name: .customLong("fail-on"),
        help: ArgumentHelp("Exit with status 2 if any limit is reached within --in.", valueName: "condition"))
    var failOn: Condition?

    @Option(name: .runs, help: ArgumentHelp("Number of runs under load, 2 to 1000.", valueName: "n"))
    var runCount = 8

    @Option(
        name: .customLong("accept"),
        help: ArgumentHelp("Count events that only lose keys as survived, as for a cache.", valueName: "lost-keys"))
    var accepted: [String] = []

    @OptionGroup var random: RandomOptions

    @OptionGroup var threads: ThreadOptions

    @OptionGroup var progress: QuietOption

    @OptionGroup var output: OutputOptions<GateFormats>

    @OptionGroup var connection: ConnectionArguments

    @OptionGroup var steps: StepOptions

    @OptionGroup var patch: PatchOptions

    @OptionGroup var work: WorkOption

    /// A workload without a cluster asks for a design.
    private var hasOnlyWorkload: Bool {
        system.words.isEmpty && system.chartOptions.chart == nil && from.isEmpty && failOn == nil
            && (!system.overrides.isEmpty || input.demand.file != nil)
    }

    func validate() throws {
        if goal == nil, !hasOnlyWorkload { try system.validate() }
        let plansChange: Bool = goal != nil && !system.words.isEmpty
        if !steps.isEmpty, !plansChange {
            throw ValidationError("--with and --skip change a plan: add a cluster and --goal")
        }
        if !accepted.allSatisfy({ $0.hasPrefix(AcceptedRisk.lostKeys) }) {
            throw ValidationError("capacity can accept only lost keys: write --accept \(AcceptedRisk.lostKeys)")
        }
        if goal != nil, failOn != nil { throw ValidationError("--goal is already a gate: remove --fail-on") }
        if goal != nil, !from.isEmpty {
            throw ValidationError(
                "--goal can't be used with --from: run rehearse import, then pass its folder or demand.yaml")
        }
        guard (2...CapacityCommand.maxRuns).contains(runCount) else {
            throw ValidationError(
                "--runs \(runCount) is out of range: use 2 to \(CapacityCommand.maxRuns)")
        }
        if let later, MonthsArgument(later) == nil {
            throw ValidationError("--in \(later) is not a valid period: use a number with d, w, months or y, up to 50y")
        }
        guard (0...10_000).contains(sample) else {
            throw ValidationError("--sample \(sample) is out of range: use 0 to 10000")
        }
        guard (1_000_000_000...3_600_000_000_000).contains(watch.nanoseconds) else {
            throw ValidationError("--watch is out of range: use 1s to 1h")
        }
    }

    func run() throws {
        if goal != nil || hasOnlyWorkload { return try run(goal: goal) }
        let options = StudyOptions(
            try system.input(isQuiet: progress.isQuiet), runs: runCount, seed: random.seed, threads: threads.count)
        var request = CapacityRequest(options)
        request.months = later.flatMap(MonthsArgument.init)?.months ?? 0
        request.isGate = failOn != nil
        request.isBrief = output.output.format == .table && output.reporting.file == nil
        request.arguments = workloadOptions
        request.risks = try Gate().accepting(accepted)
        if !from.isEmpty { request.measure = measure }
        let (answer, conditions) = try request.answer()
        let result: CapacityResult = answer.result
        try patch.write(answer.patch) { folder in
            try output.emit(result.naming(patchFolder: folder)) { _, stream in stream.write(JUnit.text(of: conditions))
            }
            work.report(options)
        }
        if Interruption.isRequested {
            Console.error("interrupted: the results under load and for the largest load are incomplete")
            throw ExitCode(Interruption.exitStatus)
        }
        for condition in result.gate?.conditions ?? [] where condition.verdict != .passed {
            Console.error("--fail-on full: \(condition.verdict.rawValue): \(condition.found)")
        }
        try ExpectationStatus.check(result.gate?.conditions ?? [])
        switch result.fits {
        case true?: return
        case false?: throw ExitCode(CapacityCommand.doesNotFit)
        case nil: throw ExitCode(ExpectationStatus.undecided)
        }
    }

    /// Designs a new cluster that meets the goal or, if a cluster is given, finds the smallest change that does.
    private func run(goal: String?) throws {
        let designsNewCluster = system.words.isEmpty
        if designsNewCluster, system.chartOptions.chart == nil, !system.values.isEmpty {
            throw ValidationError("--values needs --chart PATH")
        }
        if designsNewCluster, let option = input.demand.history.arguments.first {
            throw ValidationError("\(option) needs the cluster that it describes: add its files")
        }
        let cluster: ClusterInput
        if designsNewCluster {
            cluster = try ClusterInput(
                [], overrides: system.overrides, demand: input.demand.file, host: Terminal(isQuiet: progress.isQuiet))
        } else {
            try system.validate()
            cluster = try system.input(isQuiet: progress.isQuiet)
        }
        let options = StudyOptions(cluster, seed: random.seed, threads: threads.count)
        defer { work.report(options) }
        var request = GoalRequest(goal, options)
        request.later = later
        request.patchFolder = patch.folder
        request.accepted = accepted
        request.steps = try steps.goal()
        request.stepArguments = steps.arguments
        request.chart = system.chartOptions.source(values: system.values)
        request.release = system.chartOptions.release
        request.namespace = system.chartOptions.namespace
        do { try show(request.answer()) } catch is Interrupted {
            Console.error("interrupted before the goal was decided: nothing was written")
            throw ExitCode(Interruption.exitStatus)
        }
    }

    /// Writes the --patch files, prints the answer to --goal, and exits with the status of its outcome.
    private func show(_ answer: GoalOutput) throws {
        let result: DesignResult = answer.result
        if let folder = result.patch {
            ExitDeadline.lift()
            try answer.write(to: folder)
        }
        try output.emit(result) { _, stream in
            stream.write(JUnit.text(of: result.testCases, isComplete: !result.interrupted))
        }
        if patch.folder != nil {
            let reasonIfUnmet = result.interrupted ? "no design is confirmed" : "nothing meets the goal"
            let reason = result.outcome == .met ? "no change is needed" : reasonIfUnmet
            let lines = result.patch != nil ? answer.instructions : ["--patch: \(reason), so nothing was written"]
            lines.forEach { Console.error($0) }
        }
        if result.interrupted {
            Console.error("interrupted: the answer covers only the designs that were simulated so far")
            throw ExitCode(Interruption.exitStatus)
        }
        switch result.outcome {
        case .met: return
        case .unmet: throw ExitCode(ExpectationStatus.missed)
        case .undecided: throw ExitCode(ExpectationStatus.undecided)
        }
    }

    /// The options that affect the result, for the command that reproduces it.
    private var workloadOptions: [String] {
        var arguments = from.flatMap { ["--from", "\($0)"] }
        if !from.isEmpty { arguments += ["--watch", watch.defaultValueDescription, "--sample", "\(sample)"] }
        arguments.appendOption("--in", later)
        arguments.appendOption("--accept", each: accepted)
        return arguments
    }

    /// Measures the live cluster of --from. Returns `base` with the measured values, and the servers' settings.
    private func measure(_ base: Demand) throws -> (demand: Demand, directives: [String]) {
        let seeds = from
        let options = try connection.options()
        let count = sample
        let time = Duration.nanoseconds(watch.nanoseconds)
        let reading = try AsynchronousWork.run {
            try await ClusterReading.read(seeds, options: options, watch: time, sample: count)
        }
        reading.problems.forEach { Console.error($0) }
        let live = LiveDemand(reading)
        live.disagreements.forEach { Console.error($0) }
        return (live.replacing(base), live.directives)
    }
}
