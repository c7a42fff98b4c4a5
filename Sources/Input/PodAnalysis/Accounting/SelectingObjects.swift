package import InputFields
package import Kubernetes
package import Manifests
package import SavedText
package import SystemModel

/// Reports two problems with selectors: objects of kinds that are not simulated but may apply to the servers' pods, and
/// selectors of PodDisruptionBudgets and scheduling rules that match no pod.
package struct SelectingObjects {
    package private(set) var notes = Notes()
    private let deployment: KubernetesDeployment
    /// The labels of each server's pod.
    private let labels: [Labels]

    /// Kinds that other readers account for, or whose selector only names their own pods.
    private static let modelledKinds: Set<String> = [
        "Pod", "Service", "StatefulSet", "Deployment", "ReplicaSet", "ReplicationController", "DaemonSet", "Job",
        "PodDisruptionBudget", "PersistentVolumeClaim", "ConfigMap", "Secret", "Node", "PersistentVolume", "CronJob",
        "RedisCluster", "ValkeyCluster", "ValkeyNode", "HelmRelease", "Application", "CustomResourceDefinition",
    ]
    /// These only collect metrics or logs.
    private static let harmlessKinds: Set<String> = [
        "PodMonitor", "ServiceMonitor", "VMPodScrape", "VMServiceScrape", "PodMonitoring", "ClusterPodMonitoring",
        "PodLogs", "Telemetry",
    ]
    /// Suffixes of the kinds that are assumed to apply to all pods if they have none of the `selectorKeys`.
    fileprivate static let namespaceWideKinds = [
        "NetworkPolicy", "PeerAuthentication", "AuthorizationPolicy", "Sidecar",
    ]
    fileprivate static let selectorKeys = ["selector", "podSelector", "endpointSelector", "workloadSelector"]

    package init(_ objects: [ListedObject], _ deployment: KubernetesDeployment) {
        self.deployment = deployment
        labels = deployment.serverLabels
        for object in objects where Self.isUnmodelled(object) && object.selectsServers(of: deployment, labels: labels) {
            notes.doubt(
                object.key.reference,
                "\(object.key.kind) \(object.key.name) may apply to the servers, and is not modelled",
                of: object.key.reference, at: object.node.location)
        }
        // Open connections outlive a new policy, so a running cluster does not prove that a restarted pod can connect.
        for object in objects where object.key.kind == "UnlistedObjects" {
            notes.doubt(
                object.key.name, "kubectl may not list them, and one may affect a restarted pod",
                of: object.key.name, at: object.node.location, affecting: .restarts)
        }
        warnOfIdleSelectors(objects)
    }

    static func isUnmodelled(_ object: ListedObject) -> Bool {
        !modelledKinds.contains(object.key.kind) && !NetworkPolicies.isKubernetesPolicy(object) && !isHarmless(object)
    }

    fileprivate static func isHarmless(_ object: ListedObject) -> Bool {
        // In this mode a VerticalPodAutoscaler only makes recommendations.
        harmlessKinds.contains(object.key.kind) || object.node["spec"]?["updatePolicy"]?["updateMode"]?.text == "Off"
    }

    // MARK: Selectors that select nothing

    private mutating func warnOfIdleSelectors(_ objects: [ListedObject]) {
        let templateLabels = objects.compactMap { $0.node["spec"]?["template"]?["metadata"]?["labels"] }.map(
            Labels.init(node:))
        let labelsOfAllPods = labels + deployment.objects.pods.map(\.labels) + templateLabels
        func warnIfUnmatched(_ node: YAMLNode?, _ subject: String, _ object: ListedObject) {
            guard let node, !labelsOfAllPods.contains(where: LabelSelector(node).matches) else { return }
            let selector: String = PrintableText.line(of: deployment.serverSelector.option)
            let advice: String = "if it is meant for the servers, use \(selector)"
            notes.advise(
                at: node.location, "\(subject) selects no pod in the input", "it does not apply to the servers",
                instead: advice)
            notes.findings.append(
                Finding(
                    .idleSelector, .warning, object.key.reference, "\(subject) selects no pod in the input",
                    advice: advice
                ))
        }
        for object in objects where (object.key.namespace ?? deployment.roster.namespace) == deployment.roster.namespace
        {
            if object.key.kind == "PodDisruptionBudget", isNamedAfterServers(object) {
                warnIfUnmatched(object.node["spec"]?["selector"], "the PodDisruptionBudget", object)
            }
            guard object.key.isWorkload, deployment.roster.sets.contains(where: { $0.name == object.key.name }) else {
                continue
            }
            let spec = object.node["spec"]?["template"]?["spec"]
            for term in (spec?["affinity"]?["podAntiAffinity"]?.entries ?? []).flatMap({ $0.value.elements ?? [] }) {
                warnIfUnmatched((term["podAffinityTerm"] ?? term)["labelSelector"], "an anti-affinity term", object)
            }
            for constraint in spec?["topologySpreadConstraints"]?.elements ?? [] {
                warnIfUnmatched(constraint["labelSelector"], "a topology spread constraint", object)
            }
        }
    }

    /// The input often lacks the pods of other applications, and their PDBs must not be pointed at the servers. The
    /// name of a Helm release is no evidence, because all applications of the release share it.
    private func isNamedAfterServers(_ budget: ListedObject) -> Bool {
        let selector: YAMLNode? = budget.node["spec"]?["selector"]
        let labels: [YAMLNode] = (selector?["matchLabels"]?.entries ?? [])
            .filter { !$0.key.hasSuffix("instance") && $0.key != "release" }.map(\.value)
        let listed: [YAMLNode] = (selector?["matchExpressions"]?.elements ?? []).flatMap {
            $0["values"]?.elements ?? []
        }
        let names: [String] = [budget.key.name] + (labels + listed).compactMap(\.text)
        let hints: [String] = ["redis", "valkey"] + deployment.roster.sets.map(\.name)
        return names.contains { name in hints.contains { name.contains($0) || $0.hasPrefix(name) } }
    }
}

extension KubernetesDeployment {
    /// The labels of each server's pod.
    package var serverLabels: [Labels] { roster.seats.indices.map { roster.pod($0, version: version).labels } }
}

extension Labels {
    package init(node: YAMLNode) { self.init((node.entries ?? []).map { ($0.key, $0.value.text ?? "") }) }
}

extension LabelSelector {
    /// Reads a selector of an object that has no reader of its own. Invalid requirements are left out.
    package init(_ node: YAMLNode) {
        let requirements = (node["matchExpressions"]?.elements ?? []).compactMap { entry in
            entry["operator"]?.text.flatMap(LabelRequirement.Operator.init).map { relation in
                LabelRequirement(
                    key: entry["key"]?.text ?? "", operator: relation,
                    values: entry["values"]?.elements?.compactMap(\.text) ?? [])
            }
        }
        self.init(matchLabels: node["matchLabels"].map(Labels.init(node:)) ?? [:], matchExpressions: requirements)
    }
}

extension ListedObject {
    /// Whether an object of any kind applies to the servers, whose pods have these labels. It tries the fields that
    /// common custom resources use: a reference to a workload, or a label selector.
    package func selectsServers(of deployment: KubernetesDeployment, labels: [Labels]) -> Bool {
        let spec = self.node["spec"]
        let namespace = deployment.roster.namespace
        let selectedNamespaces =
            spec?["selector"]?["namespaces"]?.elements?.compactMap(\.text) ?? [self.key.namespace ?? namespace]
        guard selectedNamespaces.contains(namespace) else { return false }
        if let target = (spec?["scaleTargetRef"] ?? spec?["targetRef"] ?? spec?["workloadRef"])?["name"]?.text {
            return deployment.roster.sets.contains { $0.name == target }
        }
        guard let selectorNode = SelectingObjects.selectorKeys.lazy.compactMap({ spec?[$0] }).first else {
            return SelectingObjects.namespaceWideKinds.contains(where: self.key.kind.hasSuffix)
        }
        let entries =
            (selectorNode["labelSelectors"] ?? selectorNode["labels"] ?? selectorNode["matchLabels"] ?? selectorNode)
            .entries ?? []
        let requiredLabels = entries.compactMap { entry -> (String, String)? in
            // Cilium puts a label's source before its key (`k8s:app`), and selects by labels that pods don't have.
            let key = String(entry.key.split(separator: ":").last ?? "")
            guard let value = entry.value.text, !key.hasPrefix("io.kubernetes."), !key.hasPrefix("io.cilium.") else {
                return nil
            }
            return (key, value)
        }
        var selector = LabelSelector(selectorNode)
        selector.matchLabels = Labels(requiredLabels)
        return labels.contains(where: selector.matches)
    }

    /// It only collects metrics or logs, or makes recommendations.
    package var onlyObserves: Bool { SelectingObjects.isHarmless(self) }
}
