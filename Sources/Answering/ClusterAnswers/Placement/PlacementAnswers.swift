import Documents
package import Kubernetes
import Manifests
import ModelFile
import Randomness
package import Requests
import SavedText
import SystemModel

extension PlaceResult {
    /// - Parameter trials: the number of placements to sample; nil to enumerate them if that is possible.
    package static func answer(_ input: ClusterInput, trials: Int?, seed: Int) throws -> Self {
        let loaded = try input.load()
        guard case .kubernetes(let deployment) = loaded.model.deployment else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: input.paths[0]), "nothing to place",
                    "this model's servers are processes on hosts, not pods",
                    instead: "use a model with manifests in kubernetes/")
            ])
        }
        let study = deployment.placementStudy
        let distribution =
            trials.map { study.distribution(trials: $0, seed: UInt64(seed), limit: 0) }
            ?? study.likely(seed: UInt64(seed))
        let samplingOptions = trials.map { ["--trials", "\($0)", "--seed", "\(seed)"] } ?? []
        let envelope = ResultEnvelope(
            "place", arguments: input.arguments + samplingOptions, loaded: loaded, scenario: nil,
            settings: input.overrides)
        return PlacementReport(
            model: loaded.model, version: deployment.version, roster: deployment.roster, distribution: distribution,
            seed: seed, envelope: envelope
        ).result
    }
}

extension PodPlacementResult {
    /// Schedules the one pod in a file of objects that has no worker yet.
    package static func answer(_ path: String, version requested: KubernetesVersion?, seed: Int, host: any StudyHost)
        throws -> Self
    {
        let (objects, warnings) = try ObjectsFile.read(path)
        for warning in warnings { host.report("warning: \(warning)") }
        let rules =
            requested.map { SchedulerRules(version: $0, reason: "chosen with --set") } ?? .nearest(to: objects.nodes)
        let version = rules.version
        let pod = try unboundPod(of: objects, path)
        warn(of: pod, in: objects, path, version, host)
        let scheduler = Scheduler(version: version)
        let decision = scheduler.evaluate(pod: pod, in: objects, explainingAll: true)
        var random = RandomStream(seed: UInt64(seed), runNumber: 0, purpose: .scheduler, entity: 0)
        let report = DecisionReport(
            pod: pod, rules: rules, decision: decision, chosen: scheduler.choose(decision, random: &random))
        return report.result
    }

    /// Warns about missing objects, and about fields that the Kubernetes version ignores.
    private static func warn(
        of pod: Pod, in objects: ClusterObjects, _ path: String, _ version: KubernetesVersion, _ host: any StudyHost
    ) {
        if version == .v117, !pod.spec.topologySpreadConstraints.isEmpty {
            host.report(
                "warning: \(pod.name): its topologySpreadConstraints are ignored, as in v1.17 (the feature gate "
                    + "EvenPodsSpread is enabled from v1.18); use --set kubernetes=current to apply them")
        }
        if version == .current, objects.namespaces.isEmpty,
            (objects.pods + [pod]).contains(where: \.spec.needsNamespaces)
        {
            host.report(
                "warning: an affinity selects namespaces by labels, and "
                    + "\(ObjectsFile.displayName(path)) has no Namespace: "
                    + "assuming that it selects none; add the output of kubectl get ns -o yaml")
        }
        if let owner = objects.missingController(of: pod, version) {
            host.report(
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
}
