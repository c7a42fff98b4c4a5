package import Kubernetes
package import SavedText

/// Deployments, ReplicaSets and ReplicationControllers whose pods are servers.
package enum DeploymentManifest {
    /// Converts the workload to a StatefulSet of server pods.
    package static func servers(_ workload: OtherWorkload, _ node: YAMLNode, _ notes: ManifestNotes) -> StatefulSet {
        let path = workload.kind.rawValue
        var set = StatefulSet(
            namespace: workload.namespace, name: workload.name, uid: node["metadata"]?["uid"]?.text ?? "",
            replicas: workload.replicas, selector: workload.selector, podManagementPolicy: .parallel)
        set.controller = .deployment
        guard let spec = node["spec"].flatMap({ ManifestFields($0, "\(path).spec", notes) }) else { return set }
        set.replicas = spec.integer("replicas", in: 0...WorkloadManifest.replicaLimit) ?? 1
        set.minReadySeconds = spec.integer("minReadySeconds") ?? 0
        if let template = spec.child("template") { set.template = PodManifest.template(template) }
        // Before apps/v1, the selector defaulted to the template's labels.
        if set.selector.isEmpty { set.selector.matchLabels = set.template.labels }
        guard workload.kind == .deployment else {
            set.updateStrategy = .onDelete
            return set
        }
        let strategy = DeploymentStrategy(node["spec"], replicas: set.replicas)
        set.maxUnavailable = max(1, strategy.unavailable)
        return set
    }
}

/// How a Deployment replaces its pods when their template changes.
package struct DeploymentStrategy {
    let isRecreate: Bool
    /// How many pods may be down before their replacements are Ready; with 0 a new pod starts first.
    package let unavailable: Int

    /// Percentages round up for maxSurge and down for maxUnavailable. If both are 0, one pod may be unavailable
    /// (deployment/util/deployment_util.go, ResolveFenceposts).
    package init(_ spec: YAMLNode?, replicas: Int) {
        let strategy = spec?["strategy"]
        isRecreate = strategy?["type"]?.text == "Recreate"
        func amount(_ key: String, roundsUp: Bool) -> Int {
            let text = strategy?["rollingUpdate"]?[key]?.kubectlText ?? "25%"
            guard text.hasSuffix("%") else { return Int(text) ?? 0 }
            let percent = min(max(Int(text.dropLast()) ?? 25, 0), 100)
            return (replicas * percent + (roundsUp ? 99 : 0)) / 100
        }
        let maxUnavailable = amount("maxUnavailable", roundsUp: false)
        if isRecreate {
            unavailable = replicas
        } else if maxUnavailable == 0, amount("maxSurge", roundsUp: true) == 0 {
            unavailable = 1
        } else {
            unavailable = maxUnavailable
        }
    }
}

extension StatefulSet {
    /// Whether a pod belongs to a Deployment, ReplicaSet or ReplicationController: its name is NAME-HASH-RANDOM or
    /// NAME-RANDOM, and its owner is NAME-HASH or NAME.
    package func ownsPod(_ pod: Pod) -> Bool {
        guard controller == .deployment, pod.namespace == namespace else { return false }
        let generatedName = pod.controller?.name ?? pod.name
        if generatedName == name { return true }
        guard generatedName.hasPrefix(name + "-") else { return false }
        let rest = generatedName.dropFirst(name.count + 1).split(separator: "-", omittingEmptySubsequences: false)
        if let owner = pod.controller { return rest.count == 1 && owner.kind == "ReplicaSet" }
        // Kubernetes draws five characters from this alphabet for a generated name.
        return rest.count <= 2 && rest.last?.count == 5
            && rest.joined().allSatisfy { "bcdfghjklmnpqrstvwxz2456789".contains($0) }
    }
}
