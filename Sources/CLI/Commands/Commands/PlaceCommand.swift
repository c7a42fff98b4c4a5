import ArgumentParser
import ClusterAnswers
import Documents
import Kubernetes
import Requests
import SavedText

/// Shows where the scheduler puts pods.
struct PlaceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "place",
        abstract: "Predict which workers the pods are scheduled on.",
        discussion: """
            EXAMPLES
              rehearse place cluster.yaml nodes.txt
              rehearse place models/two-nodes-six-pods
              rehearse place -f objects.yaml --explain

            With a model, shows the probability of each pod placement, of a master sharing a worker with its replica,
            and of each distribution of the masters. The result is exact if all of the scheduler's random choices can be
            enumerated, and sampled otherwise.

            With -f, schedules the one pod that has no worker yet. Add --explain to see every filter result and score
            for each worker. The file is kubectl's YAML for nodes,ns,pods,svc,sts,rs,rc,pv,pvc,sc in all namespaces
            (-A). The scheduler is that of v1.17 or of the current release, whichever is closer to the workers' kubelet
            version (default: v1.17).
            """.reflowed)

    static let maxTrials = 1_000_000

    @Argument(
        help: "Files with the output of kubectl get -o yaml and CLUSTER NODES (- for stdin), or a model directory.")
    var model: [String] = []

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "A file of Kubernetes objects instead of a model; - is standard input.", valueName: "objects"))
    var file: String?

    @OptionGroup(title: "Input") var chart: ChartOptions

    @Option(help: ChartOptions.valuesHelp, completion: .file())
    var values: [String] = []

    @Flag(help: "With -f: print every filter result and score, not only the chosen worker.")
    var explain = false

    @Option(
        name: [.long, .customLong("runs")], parsing: .unconditional,
        help: "Sample this many placements instead of enumerating them all, 1 to 1000000.")
    var trials: Int?

    @OptionGroup var random: RandomOptions

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "Override a setting. With -f, only kubernetes=1.17|current. Repeatable.", valueName: "key=value"))
    var overrides: [String] = []

    @OptionGroup var progress: QuietOption

    @OptionGroup var output: OutputOptions<DetailedFormats>

    func validate() throws {
        try chart.validate(values: values, paths: model)
        if file != nil, chart.namespace != nil { throw ValidationError("--namespace does not apply to -f OBJECTS") }
        let hasModel = !model.isEmpty || chart.chart != nil
        let placesOnePod = file != nil
        guard hasModel != placesOnePod else {
            throw ValidationError(
                "specify the cluster's files or a model directory, or use -f OBJECTS to place one pod")
        }
        if let trials, !(1...PlaceCommand.maxTrials).contains(trials) {
            throw ValidationError("--trials \(trials) is out of range: use 1 to \(PlaceCommand.maxTrials)")
        }
        if explain, file == nil { throw ValidationError("--explain needs -f OBJECTS, with the one pod to place") }
        if trials != nil, file != nil { throw ValidationError("--trials needs a model: -f places a single pod once") }
    }

    func run() throws {
        if let file {
            let result = try PodPlacementResult.answer(
                file, version: requestedVersion(), seed: random.seed, host: Terminal())
            try output.emit(result, isWide: explain)
        } else {
            let input = try ClusterInput(
                model.map(ShippedModels.path), overrides: overrides, chart: chart.source(values: values),
                deploying: chart.deploying(values: values), host: Terminal())
            let result = try PlaceResult.answer(input, trials: trials, seed: random.seed)
            if result.exact, random.given != nil {
                IgnoredOptions.warn(about: "--seed", because: "the result is exact; add --trials to sample it")
            }
            try output.emit(result)
        }
    }

    /// The version from the last `--set kubernetes=VERSION`; nil without one. Throws for any other --set.
    private func requestedVersion() throws -> KubernetesVersion? {
        var version: KubernetesVersion?
        for text in overrides {
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2, parts[0] == "kubernetes",
                let parsedVersion = KubernetesVersion(rawValue: String(parts[1]))
            else {
                let validOptions = KubernetesVersion.allCases.map { "--set kubernetes=\($0.rawValue)" }.joined(
                    separator: " or ")
                throw ModelError([
                    Diagnostic(
                        at: .option(text), "not a setting of place -f",
                        "only the scheduler's version can be set with -f",
                        instead: "use \(validOptions)")
                ])
            }
            version = parsedVersion
        }
        return version
    }
}
