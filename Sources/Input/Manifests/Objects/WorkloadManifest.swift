import Kubernetes
import SavedText

/// Reads the manifests of StatefulSets, other workloads, Services and ConfigMaps.
enum WorkloadManifest {
    /// More pods than this in one StatefulSet are treated as a typo.
    static let replicaLimit = 5000

    static func statefulSet(_ object: ManifestFields) -> StatefulSet {
        let metadata = Metadata(of: object)
        var set = StatefulSet(namespace: metadata.namespace, name: metadata.name, uid: metadata.uid)
        if let spec = object.child("spec") {
            set.replicas = spec.integer("replicas", in: 0...replicaLimit) ?? 1
            if let ordinals = spec.child("ordinals") {
                set.firstNumber = ordinals.integer("start") ?? 0
                ordinals.finish()
            }
            set.serviceName = spec.text("serviceName") ?? ""
            set.podManagementPolicy = spec.value("podManagementPolicy", PodManagementPolicy.self) ?? .orderedReady
            if let strategy = spec.child("updateStrategy") { readUpdateStrategy(strategy, into: &set) }
            set.minReadySeconds = spec.integer("minReadySeconds") ?? 0
            if let template = spec.child("template") { set.template = PodManifest.template(template) }
            // Only old API versions allow a StatefulSet without a selector, and they default it to the pods' labels.
            set.selector = spec.selector("selector") ?? LabelSelector(matchLabels: set.template.labels)
            set.volumeClaimTemplates = spec.children("volumeClaimTemplates").map { template in
                template.skip("apiVersion", "kind")
                let claim = VolumeManifest.claim(template)
                template.finish()
                return claim
            }
            spec.finish()
        }
        refuseMisplacedClaims(in: object)
        object.skip("status")
        return set
    }

    /// Claim templates that are indented too little or too much would leave the pods without their volumes.
    private static func refuseMisplacedClaims(in object: ManifestFields) {
        let template: YAMLNode? = object.node["spec"]?["template"]
        let parents: [YAMLNode?] = [object.node, template, template?["spec"]]
        let containers: [YAMLNode] = template?["spec"]?["containers"]?.elements ?? []
        for entry in (parents + containers).flatMap({ $0?.entries ?? [] }) where entry.key == "volumeClaimTemplates" {
            object.notes.log.error(
                at: entry.keyLocation, "volumeClaimTemplates is not directly under the StatefulSet's spec",
                "Kubernetes has no such field here, so the pods would get no volumes",
                instead: "indent it like replicas and template")
        }
    }

    private static func readUpdateStrategy(_ fields: ManifestFields, into set: inout StatefulSet) {
        let type = fields.text("type") ?? "RollingUpdate"
        let rolling = fields.child("rollingUpdate")
        let partition = rolling?.integer("partition") ?? 0
        if let maxUnavailableText = rolling?.value("maxUnavailable")?.kubectlText {
            // A percentage of the pods is rounded down, but not to zero (getStatefulSetMaxUnavailable).
            var count = Int(maxUnavailableText)
            if maxUnavailableText.hasSuffix("%"), let percent = Int(maxUnavailableText.dropLast()) {
                count = set.replicas * min(max(percent, 0), 100) / 100
            }
            set.maxUnavailable = max(1, count ?? 1)
        }
        rolling?.finish()
        fields.finish()
        switch type {
        case "OnDelete": set.updateStrategy = .onDelete
        case "Recreate": set.updateStrategy = .recreate
        default: set.updateStrategy = .rollingUpdate(partition: partition)
        }
    }

    /// Reads a Deployment, ReplicaSet or ReplicationController. The scheduler uses their selectors to spread pods.
    static func other(_ object: ManifestFields, kind: OtherWorkload.Kind) -> OtherWorkload {
        let metadata = Metadata(of: object)
        let spec = object.child("spec")
        // A ReplicationController's selector is a plain mapping of labels.
        let selector =
            kind == .replicationController
            ? spec?.labels("selector").map { LabelSelector(matchLabels: $0) } : spec?.selector("selector")
        let replicas = spec?.integer("replicas") ?? 1
        // These are read later if its pods turn out to be servers.
        spec?.skip("template", "strategy", "minReadySeconds", "revisionHistoryLimit", "progressDeadlineSeconds")
        spec?.finish()
        object.skip("status")
        return OtherWorkload(
            kind: kind, namespace: metadata.namespace, name: metadata.name, replicas: replicas,
            selector: selector ?? LabelSelector())
    }

    static func service(_ object: ManifestFields) -> Service {
        let metadata = Metadata(of: object)
        var service = Service(namespace: metadata.namespace, name: metadata.name)
        if let spec = object.child("spec") {
            service.selector = spec.labels("selector")
            service.isHeadless = spec.text("clusterIP") == "None"
            service.kind = spec.value("type", Service.Kind.self) ?? .clusterIP
            service.ports = spec.children("ports").map { port in
                let number = port.integer("port", in: 1...65_535) ?? 0
                // A named target port means the container's port of that name; its number isn't modelled.
                let target = port.value("targetPort")?.kubectlInteger
                let servicePort = ServicePort(
                    name: port.text("name") ?? "", port: number, targetPort: target,
                    nodePort: port.integer("nodePort", in: 1...65_535))
                port.skip("protocol")
                port.finish()
                return servicePort
            }
            spec.finish()
        }
        object.skip("status")
        return service
    }

    static func configMap(_ object: ManifestFields) -> ConfigMap {
        let metadata = Metadata(of: object)
        object.skip("binaryData")
        return ConfigMap(namespace: metadata.namespace, name: metadata.name, data: object.labels("data") ?? [:])
    }
}
