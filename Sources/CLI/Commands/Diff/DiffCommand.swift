import ArgumentParser
import Reports
import Results
import SavedText

/// Compares two versions of a cluster.
struct DiffCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Compare two versions of a cluster's files and show what gets worse or better.",
        usage: "rehearse diff <old> <new> [--on <file> ...] [<options>]",
        discussion: """
            Lists new and resolved findings, events that get worse or better, and the change over a year, as Markdown
            for a pull request. With --on, both versions of the manifests are applied to a dump of the running cluster,
            and the cluster is simulated after the rollout. With --chart, OLD and NEW are values files.

              rehearse diff main.yaml pr.yaml --on dump.yaml --on nodes.txt --fail-on worse
              rehearse diff --chart charts/redis old-values.yaml new-values.yaml --on dump.yaml --on nodes.txt
              rehearse diff dump.yaml pr.yaml --on nodes.txt     # can't see deleted objects
              rehearse diff before/ after/
              rehearse diff cluster.yaml fix                     # a folder written by --patch
              rehearse main.yaml -o json > main.json && rehearse diff main.json mine.yaml
            """.reflowed)

    enum Threshold: String, ExpressibleByArgument, CaseIterable { case worse }

    @OptionGroup var options: GateStudyOptions

    @Option(
        help: ArgumentHelp(
            "A file of the running cluster, such as a dump or CLUSTER NODES, that both sides share. Repeatable.",
            valueName: "file"), completion: .file())
    var on: [String] = []

    @Option(
        name: .customLong("fail-on"),
        help: ArgumentHelp(
            "Exit with 2 if anything gets worse, and with 3 if that is undecided.", valueName: "worse"))
    var failOn: Threshold?

    @Flag(help: "Assume nothing: if either input lacks the servers' health or settings, its verdicts are undecided.")
    var strict = false

    @Flag(help: "Accepted for symmetry with rehearse CLUSTER: diff never simulates fixes.")
    var noAdvice = false

    func validate() throws {
        let words = options.system.words
        let comparesWithDump = words.count == 1 && !on.isEmpty
        guard words.count == 2 || comparesWithDump else {
            throw ValidationError(
                "expected two clusters: rehearse diff OLD NEW. Pass the files of a dump with --on FILE")
        }
        guard (words + on + options.system.values).count(where: { $0 == "-" }) < 2 else {
            throw ValidationError("standard input can be read only once")
        }
    }

    func answer() throws -> DiffResult {
        result(of: try DiffSurvey(options: options, on: on, isStrict: strict).comparison())
    }

    func run() throws {
        let result = try answer()
        if options.output.output.format.isText {
            let stream = ResultStream()
            for line in result.markdown { stream.line(line) }
            stream.flush()
            try options.output.reporting.writer()?.write(result)
        } else {
            try options.output.emit(result) { _, stream in stream.write(JUnit.text(of: result.conditions)) }
        }
        try Gate.check(result.gate?.conditions ?? [])
    }

    private func result(of comparison: DiffSurvey.Comparison) -> DiffResult {
        let (system, sides) = (options.system, comparison.overviews)
        let chart = system.chartOptions.source(values: system.values).map { " \($0.word)" } ?? ""
        let gone = comparison.gone.map { "\($0): only in the old files." }
        var result = DiffResult(
            format: DiffResult.format, version: Rehearse.version, roles: comparison.roles,
            command: ResultEnvelope.command("diff", system.words + on.flatMap { ["--on", $0] }, system.overrides)
                + chart,
            seed: UInt64(options.random.seed), replications: sides.map(\.replications).min() ?? options.replications,
            old: system.words.count == 2 ? system.words[0] : on[0], new: system.words[system.words.count - 1],
            answer: (comparison.clusters.map { "\($0.headline) \($0.rest)" } + gone).joined(separator: " "),
            clusters: comparison.clusters, gone: comparison.gone, added: comparison.added,
            basis: ResultBasis(joining: sides.compactMap { $0.basis.provenance(command: $0.command) }))
        guard failOn != nil else { return result }
        let conditions = result.conditions
        result.gate = .init(passed: conditions.allSatisfy { $0.verdict == .passed }, conditions: conditions)
        return result
    }
}
