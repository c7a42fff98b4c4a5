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
        abstract: "Say where pods land, and how likely.",
        discussion: """
            EXAMPLES
              rehearse place models/two-nodes-six-pods
              rehearse place cluster.yaml nodes.txt
              kubectl get nodes,ns,pods,svc,sts,rs,rc,pv,pvc,sc -A -o yaml | rehearse place -f - --explain

            With a model: the probability of each placement of its pods, of a master beside its own replica, and of
            each split of the masters. Exact if all of the scheduler's random choices can be enumerated, otherwise
            estimated from trials.

            With -f: objects as kubectl get -o yaml prints them; the one pod that is bound to no node is placed, and
            every filter's verdict and every score on every node is printed. The scheduler is that of v1.17 or of the
            current release, whichever is nearer to what the nodes report as their kubelet's version (v1.17 if none
            does).
            """.flowing)

    static let mostTrials = 1_000_000

    @Argument(
        help: "What kubectl get -o yaml and CLUSTER NODES printed, as files or piped in (-), or a model's directory.")
    var model: [String] = []

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "A file of Kubernetes objects instead of a model; - is standard input.", valueName: "objects"))
    var file: String?

    @OptionGroup var chart: ChartOptions

    @Option(help: ChartOptions.valuesHelp, completion: .file())
    var values: [String] = []

    @Flag(help: "Print every filter's verdict and every score, not only the choice.")
    var explain = false

    @Option(parsing: .unconditional, help: "Draw this many placements instead of enumerating them all, 1 to 1000000.")
    var trials: Int?

    @OptionGroup var random: RandomOptions

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "Change the model; with -f only kubernetes=1.17|current. Repeatable.", valueName: "key=value"))
    var overrides: [String] = []

    @OptionGroup var output: AnswerOptions<ListingFormats>

    func validate() throws {
        try chart.validate(values: values)
        guard (model.isEmpty && chart.chart == nil) != (file == nil) else {
            throw ValidationError("name the cluster's files or its model's directory; or, to place one pod, -f OBJECTS")
        }
        if let trials, !(1...PlaceCommand.mostTrials).contains(trials) {
            throw ValidationError("--trials \(trials) is not in 1...\(PlaceCommand.mostTrials)")
        }
        if explain, file == nil { throw ValidationError("--explain needs -f OBJECTS, with the one pod to place") }
        if trials != nil, file != nil { throw ValidationError("--trials needs a model: one pod is placed once") }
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
        var teller = WarningTeller()
        let loaded = try teller.read(paths, overrides)
        guard case .kubernetes(let deployment) = loaded.model.deployment else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: paths[0]), "nothing to place", "this model's servers are bare processes on hosts",
                    instead: "name a model with manifests in kubernetes/")
            ])
        }
        let study = deployment.placementStudy
        let distribution =
            trials.map { study.distribution(trials: $0, seed: UInt64(random.seed), limit: 0) }
            ?? study.likely(seed: UInt64(random.seed))
        let report = PlacementReport(
            model: loaded.model, version: deployment.version, roster: deployment.roster, distribution: distribution,
            seed: random.seed, envelope: envelope(of: loaded, paths))
        try output.give(report.result)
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
            requested.map { SchedulerRules(version: $0, reason: "as --set asks") } ?? .nearest(to: objects.nodes)
        let version = rules.version
        let pod = try PlaceCommand.unboundPod(of: objects, path)
        PlaceCommand.warn(of: pod, in: objects, path, version)
        let scheduler = Scheduler(version: version)
        let decision = scheduler.evaluate(pod: pod, in: objects, explainingAll: true)
        var dice = RandomStream(seed: UInt64(random.seed), replication: 0, purpose: .scheduler, entity: 0)
        let report = DecisionReport(
            pod: pod, rules: rules, decision: decision, chosen: scheduler.choose(decision, random: &dice))
        try output.give(report.result, isWide: explain)
    }

    /// Warns about missing objects, and about fields that the Kubernetes version ignores.
    private static func warn(of pod: Pod, in objects: ClusterObjects, _ path: String, _ version: KubernetesVersion) {
        if version == .v117, !pod.spec.topologySpreadConstraints.isEmpty {
            Console.error(
                "warning: \(pod.name): its topologySpreadConstraints are ignored, as v1.17 ignores them (its feature "
                    + "gate EvenPodsSpread is on since v1.18); --set kubernetes=current follows them")
        }
        if version == .current, objects.namespaces.isEmpty,
            (objects.pods + [pod]).contains(where: \.spec.needsNamespaces)
        {
            Console.error(
                "warning: an affinity selects namespaces by labels, and \(ObjectsFile.spoken(path)) has no Namespace: "
                    + "it is taken to select none; add what kubectl get ns -o yaml prints")
        }
        if let owner = objects.missingController(of: pod, version) {
            Console.error(
                "warning: \(pod.name): its \(owner.kind) \(owner.name) is not in \(ObjectsFile.spoken(path)): its "
                    + "selector is missing from the score for spreading; add what kubectl get "
                    + "\(owner.kind.lowercased()) -n \(pod.namespace) -o yaml prints")
        }
    }

    /// The pod that is not bound to a worker. There must be exactly one.
    private static func unboundPod(of objects: ClusterObjects, _ path: String) throws -> Pod {
        let pods = objects.pods.filter { ($0.nodeName ?? "").isEmpty && !$0.isFinished }
        if pods.count == 1 { return pods[0] }
        let names = pods.prefix(3).map(\.name).joined(separator: ", ")
        throw ModelError([
            Diagnostic(
                at: .start(of: ObjectsFile.spoken(path)),
                pods.isEmpty ? "no pod to place" : "\(pods.count) pods to place, \(names) among them",
                "exactly one pod without spec.nodeName is needed",
                instead: pods.isEmpty ? "add the pod that waits for a node" : "give the others their spec.nodeName")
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
                        "only the scheduler's version can be chosen there",
                        instead: "write \(legal)")
                ])
            }
            version = named
        }
        return version
    }
}
