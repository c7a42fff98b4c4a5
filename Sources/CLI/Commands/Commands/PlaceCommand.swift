import ArgumentParser
import Kubernetes
import ModelFile
import Randomness
import SavedText
import SystemModel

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

    @OptionGroup var chart: ChartOptions

    @Option(help: ChartOptions.valuesHelp, completion: .file())
    var values: [String] = []

    @Flag(help: "With -f: print every filter result and score, not only the chosen worker.")
    var explain = false

    @Option(parsing: .unconditional, help: "Sample this many placements instead of enumerating them all, 1 to 1000000.")
    var trials: Int?

    @OptionGroup var random: RandomOptions

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "Override a setting. With -f, only kubernetes=1.17|current. Repeatable.", valueName: "key=value"))
    var overrides: [String] = []

    @OptionGroup var output: OutputOptions<ListingFormats>

    func validate() throws {
        try chart.validate(values: values)
        guard (model.isEmpty && chart.chart == nil) != (file == nil) else {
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
            try placeOne(file)
        } else {
            let (paths, source) = (model.map(ShippedModels.path), chart.source(values: values))
            try source?.register(beside: paths)
            try placeAll(paths + [source?.word].compactMap(\.self))
        }
    }

    // MARK: A model

    private func placeAll(_ paths: [String]) throws {
        var reporter = WarningReporter()
        let loaded = try reporter.read(paths, overrides)
        guard case .kubernetes(let deployment) = loaded.model.deployment else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: paths[0]), "nothing to place",
                    "this model's servers are processes on hosts, not pods",
                    instead: "use a model with manifests in kubernetes/")
            ])
        }
        let study = deployment.placementStudy
        let distribution =
            trials.map { study.distribution(trials: $0, seed: UInt64(random.seed), limit: 0) }
            ?? study.likely(seed: UInt64(random.seed))
        let report = PlacementReport(
            model: loaded.model, version: deployment.version, roster: deployment.roster, distribution: distribution,
            seed: random.seed, envelope: envelope(of: loaded, paths))
        try output.emit(report.result)
    }

    private func envelope(of loaded: LoadedModel, _ paths: [String]) -> ResultEnvelope {
        let drawn = trials.map { ["--trials", "\($0)", "--seed", "\(random.seed)"] } ?? []
        return ResultEnvelope("place", arguments: paths + drawn, loaded: loaded, scenario: nil, settings: overrides)
    }

    // MARK: One pod

    private func placeOne(_ path: String) throws {
        let requested = try requestedVersion()
        let (objects, warnings) = try ObjectsFile.read(path)
        for warning in warnings { Console.error("warning: \(warning)") }
        let rules =
            requested.map { SchedulerRules(version: $0, reason: "chosen with --set") } ?? .nearest(to: objects.nodes)
        let version = rules.version
        let pod = try PlaceCommand.unboundPod(of: objects, path)
        PlaceCommand.warn(of: pod, in: objects, path, version)
        let scheduler = Scheduler(version: version)
        let decision = scheduler.evaluate(pod: pod, in: objects, explainingAll: true)
        var rng = RandomStream(seed: UInt64(random.seed), replication: 0, purpose: .scheduler, entity: 0)
        let report = DecisionReport(
            pod: pod, rules: rules, decision: decision, chosen: scheduler.choose(decision, random: &rng))
        try output.emit(report.result, isWide: explain)
    }

    /// Warns about missing objects, and about fields that the Kubernetes version ignores.
    private static func warn(of pod: Pod, in objects: ClusterObjects, _ path: String, _ version: KubernetesVersion) {
        if version == .v117, !pod.spec.topologySpreadConstraints.isEmpty {
            Console.error(
                "warning: \(pod.name): its topologySpreadConstraints are ignored, as in v1.17 (the feature gate "
                    + "EvenPodsSpread is enabled from v1.18); use --set kubernetes=current to apply them")
        }
        if version == .current, objects.namespaces.isEmpty,
            (objects.pods + [pod]).contains(where: \.spec.needsNamespaces)
        {
            Console.error(
                "warning: an affinity selects namespaces by labels, and "
                    + "\(ObjectsFile.displayName(path)) has no Namespace: "
                    + "assuming that it selects none; add the output of kubectl get ns -o yaml")
        }
        if let owner = objects.missingController(of: pod, version) {
            Console.error(
                "warning: \(pod.name): its \(owner.kind) \(owner.name) is not in \(ObjectsFile.displayName(path)): its "
                    + "selector is missing from the spreading score; add the output of kubectl get "
                    + "\(owner.kind.lowercased()) -n \(pod.namespace) -o yaml")
        }
    }

    /// The pod that is not bound to a worker. There must be exactly one.
    private static func unboundPod(of objects: ClusterObjects, _ path: String) throws -> Pod {
        let pods = objects.pods.filter { ($0.nodeName ?? "").isEmpty && !$0.isFinished }
        if pods.count == 1 { return pods[0] }
        let names = pods.prefix(3).map(\.name).joined(separator: ", ")
        throw ModelError([
            Diagnostic(
                at: .start(of: ObjectsFile.displayName(path)),
                pods.isEmpty ? "no pod to place" : "\(pods.count) pods to place, \(names) among them",
                "exactly one pod without spec.nodeName is needed",
                instead: pods.isEmpty ? "add the Pending pod" : "set spec.nodeName on the others")
        ])
    }

    private func requestedVersion() throws -> KubernetesVersion? {
        var version: KubernetesVersion?
        for text in overrides {
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2, parts[0] == "kubernetes", let named = KubernetesVersion(rawValue: String(parts[1]))
            else {
                let legal = KubernetesVersion.allCases.map { "--set kubernetes=\($0.rawValue)" }.joined(
                    separator: " or ")
                throw ModelError([
                    Diagnostic(
                        at: .option(text), "not a setting of place -f",
                        "only the scheduler's version can be set with -f",
                        instead: "use \(legal)")
                ])
            }
            version = named
        }
        return version
    }
}
