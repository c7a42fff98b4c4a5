import ArgumentParser
import Assessment
import Documents
import ModelSources
import PatchFolders
import Requests
import SavedText
import WhatIfAnswers

/// Compares two versions of a cluster.
struct DiffCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Compare two versions of a cluster's files and show what gets worse or better.",
        usage: "rehearse diff <old> <new> [--on <file> ...] [<options>]",
        discussion: """
            EXAMPLES
              rehearse diff main.yaml pr.yaml --on dump.yaml --on nodes.txt --fail-on worse
              rehearse diff --chart charts/redis old-values.yaml new-values.yaml --on dump.yaml --on nodes.txt
              rehearse diff dump.yaml pr.yaml --on nodes.txt     # can't see deleted objects
              rehearse diff before/ after/
              rehearse diff cluster.yaml fix                     # a folder written by --patch
              rehearse main.yaml -o json > main.json && rehearse diff main.json mine.yaml

            Shows what merging costs, and then the findings, events, sizes and the year that change, as a table in a
            terminal, and otherwise as Markdown for a pull request. -o wide lists each changed field.
            With --on, both versions of the manifests are applied to a dump of the running cluster, and
            --patch writes a plan that makes the change safely. With --chart, OLD and NEW are values files.
            """.reflowed)

    @OptionGroup var options: StudyArguments<GateFormats>

    @Option(
        help: ArgumentHelp(
            "A file of the running cluster, such as a dump or CLUSTER NODES, that both sides share. Repeatable.",
            valueName: "file"), completion: .file())
    var on: [String] = []

    @Option(
        name: .customLong("fail-on"),
        help: ArgumentHelp(
            "Exit with 2 if anything gets worse or the rollout does harm (worse), or if the rollout has more downtime "
                + "than a limit (rollout:5s, or clients:5s for client libraries), and with 3 if that is undecided. "
                + "Comma-separated.",
            valueName: "conditions"), completion: .list(["worse", "rollout:1s", "clients:5s"]))
    var failOn: [String] = []

    @OptionGroup var libraries: ClientOptions

    @Option(
        help: ArgumentHelp(
            "Accept the risk of an event, or with the ID rollout, the data that the rollout loses. Repeatable.",
            valueName: "id[: reason]"))
    var accept: [String] = []

    @Option(
        help: ArgumentHelp(
            "A policy file, for its accept and vouch lines and its limit for a rollout.", valueName: "file"),
        completion: .file())
    var policy: String?

    @OptionGroup var patch: PatchOptions

    @Option(
        help: ArgumentHelp("The number of shards after the plan. (default: from the number of pods)", valueName: "n"))
    var shards: Int?

    @Flag(help: "Assume nothing: if either input lacks the servers' health or settings, its verdicts are undecided.")
    var strict = false

    @Flag(help: "Accepted for symmetry with rehearse CLUSTER: diff never simulates fixes.")
    var noAdvice = false

    @OptionGroup var work: WorkOption

    /// Recordings apply to both versions.
    private var recordings: [String] { options.system.words.filter(RecordingFiles.areAt) }
    private var sides: [String] { options.system.words.filter { !RecordingFiles.areAt($0) } }

    func validate() throws {
        if let shards, shards < 1 || patch.folder == nil {
            throw ValidationError("--shards needs a positive number, and --patch FOLDER")
        }
        let arguments: [String] = sides
        let comparesWithDump = arguments.count == 1 && !on.isEmpty
        guard arguments.count == 2 || comparesWithDump else {
            let surplus: String = arguments.dropFirst(2).map(PrintableText.line(of:)).joined(separator: " ")
            throw ValidationError(
                (surplus.isEmpty ? "" : "\(surplus): ")
                    + "expected two clusters: rehearse diff OLD NEW. Pass the files of a dump with --on FILE. "
                    + "To try a setting on one cluster, use what-if")
        }
        let inputs = arguments + on + options.system.values + options.system.demand.arguments
        guard inputs.count(where: { $0 == "-" }) < 2 else {
            throw ValidationError("standard input can be read only once")
        }
    }

    /// Simulates both versions. `folder` has the files for --patch, and is nil if there is no plan.
    private func answer() throws -> (result: DiffResult, folder: ChangeFolder?) {
        let gate = try DiffGate(failOn: failOn, accept: accept, policy: policy, clients: libraries.presets)
        let system = options.system
        let sharedInput = try ClusterInput(
            on.map(ShippedModels.path) + recordings, overrides: system.overrides, demand: system.demand.file,
            deploying: system.chartOptions.deploying(values: system.values),
            host: Terminal(isQuiet: options.progress.isQuiet))
        let chart = system.chartOptions.source(values: system.values)
        let running = on.isEmpty ? sides.prefix(1).map(ShippedModels.path) : nil
        let values = try options.values(for: system.demand.history.added(to: sharedInput, ofCluster: running))
        defer { work.report(values) }
        var survey = DiffSurvey(
            values, sides: chart == nil ? sides.map(ShippedModels.path) : sides)
        survey.chart = chart
        survey.isStrict = strict
        survey.gate = gate
        survey.makesPlan = patch.folder != nil
        survey.shards = shards
        do { return try survey.answer() } catch is Interrupted {
            Console.error("interrupted before both sides were simulated: there is nothing to compare")
            throw ExitCode(Interruption.exitStatus)
        }
    }

    func run() throws {
        let (result, folder) = try answer()
        // Scripts post the output as a comment, so it is Markdown unless a person reads it.
        let format = options.output.output.format
        let asksForTable: Bool = options.output.output.given == .table
        let isPipedText: Bool = format.isText && !asksForTable && !StandardStream.output.isTerminal
        if format == .markdown || isPipedText {
            let stream = ResultStream()
            for line in result.comment(isWide: format == .wide) { stream.line(line) }
            stream.flush()
            try options.output.reporting.writer()?.write(result)
        } else {
            try options.output.emit(comparison: result)
        }
        let reasonForNoPlan = result.clusters.compactMap(\.noPlan).first
        if let path = patch.folder {
            let defaultReason = result.gone.isEmpty ? "no server changes" : "the change deletes the cluster"
            let reason = reasonForNoPlan ?? defaultReason
            ExitDeadline.lift()
            Console.error(try folder?.write(to: path) ?? "--patch: nothing was written: \(reason)")
        }
        for condition in result.gate?.conditions ?? [] where condition.verdict != .passed {
            let isDowntimeLimit = condition.id == "rollout" || condition.id.hasPrefix(Gate.clientsID)
            guard isDowntimeLimit else { continue }
            Console.error(
                "\(condition.verdict.rawValue): the limit is \(condition.allowed). \(condition.found)")
        }
        try ExpectationStatus.check(result.gate?.conditions ?? [])
        if reasonForNoPlan != nil { throw ExitCode.failure }
    }
}
