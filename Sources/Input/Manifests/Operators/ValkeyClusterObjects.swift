import SavedText
import SystemModel

/// The objects that valkey-operator creates for a ValkeyCluster. Comments name the Go files and functions that each
/// part mirrors, in internal/controller of version 0.5.
struct ValkeyClusterObjects {
    private enum WorkloadType: String, CaseIterable {
        case statefulSet = "StatefulSet"
        case deployment = "Deployment"
    }

    private enum BudgetMode: String, CaseIterable {
        case cluster = "Cluster"
        case disabled = "Disabled"
    }

    private let resource: OperatorResource
    private let spec: ManifestFields
    private let running: [YAMLNode]
    private let workloadType: WorkloadType
    private let scheduling: ValkeyScheduling
    private let containers: ValkeyContainers
    private let tlsSecret: YAMLNode?
    /// The spec of each server's claim; nil without persistence.
    private let claim: YAMLDraft?

    init(_ resource: OperatorResource, _ spec: ManifestFields, running: [YAMLNode]) {
        self.resource = resource
        self.spec = spec
        self.running = running
        workloadType = spec.value("workloadType", WorkloadType.self) ?? .statefulSet
        scheduling = ValkeyScheduling(spec, of: resource)
        tlsSecret = Self.tlsSecret(spec)
        containers = ValkeyContainers(resource, spec, hasTLS: tlsSecret != nil)
        claim = spec.child("persistence").map(Self.claim)
    }

    /// The field has moved: `tls.certificate` in 0.4, `networking.tls.certificate` in 0.5, and after that
    /// `networking.tls.certificates.server`.
    private static func tlsSecret(_ spec: ManifestFields) -> YAMLNode? {
        let networking = spec.child("networking")
        defer { networking?.finishResource() }
        guard let tls = networking?.child("tls") ?? spec.child("tls") else { return nil }
        let source = tls.child("certificates")?.child("server") ?? tls.child("certificate")
        if source == nil { tls.require("certificate", example: "{secretName: NAME}") }
        source?.require("secretName", example: "NAME")
        tls.finishResource()
        return source?.value("secretName")
    }

    /// valkeynode_resources.go, buildValkeyNodePVC.
    private static func claim(_ persistence: ManifestFields) -> YAMLDraft {
        persistence.require("size", example: "10Gi")
        let claim: YAMLDraft = [
            "accessModes": ["ReadWriteOnce"], "storageClassName": .copied(persistence.value("storageClassName")),
            "resources": ["requests": ["storage": .copied(persistence.value("size"))]],
        ]
        persistence.skip("reclaimPolicy")
        persistence.finishResource()
        return claim.placed(at: persistence.node)
    }

    private var name: String { "valkey-\(resource.name)" }

    private var selector: YAMLDraft { .mapping([(ManagedResource.clusterLabel, .text(resource.name))]) }

    /// Also logs errors and marks the spec's fields as read, so call it before `spec.finishResource()`.
    func objects() -> [YAMLNode] {
        spec.require("shards", example: "3")
        let shards = spec.integer("shards", in: 1...1000) ?? 0
        let replicas = spec.integer("replicas", in: 0...100) ?? 0
        spec.skip("imagePullSecrets", "podSecurityContext", "users")
        refuseImpossiblePersistence()
        // valkeycluster_controller.go, upsertService.
        let service: YAMLDraft = ["clusterIP": "None", "selector": selector, "ports": [["port": "6379"]]]
        var objects = [configMap(), resource.object("Service", name: name, [("spec", service)])] + budget()
        let grace = gracePeriod()
        guard shards * (1 + replicas) <= WorkloadManifest.replicaLimit else {
            spec.notes.log.error(
                at: spec.node.location, "\(shards * (1 + replicas)) servers",
                "at most \(WorkloadManifest.replicaLimit) are read", instead: "write fewer shards or replicas")
            return []
        }
        for shard in 0..<shards {
            for node in 0...replicas { objects += server(shard: shard, node: node, grace: grace) }
        }
        return objects
    }

    /// The validation rules of ValkeyClusterSpec (api/v1alpha1/valkeycluster_types.go).
    private func refuseImpossiblePersistence() {
        let location = (spec.node["persistence"] ?? spec.node).location
        if claim != nil, workloadType == .deployment {
            spec.notes.log.error(
                at: location, "persistence with workloadType Deployment", "the API server rejects it",
                instead: "delete workloadType")
        }
        // The running pods must have a claim exactly if the spec asks for persistence.
        guard let volumes = running.lazy.compactMap({ $0["spec"]?["template"]?["spec"]?["volumes"]?.elements }).first,
            volumes.contains(where: { $0["persistentVolumeClaim"] != nil }) != (claim != nil)
        else { return }
        spec.notes.log.error(
            at: location, "persistence is \(claim == nil ? "removed from" : "added to") a running ValkeyCluster",
            "the API server rejects that change",
            instead: "create a new cluster, and pass its resource without the running objects")
    }

    /// valkeycluster_controller.go, effectiveGracePeriodSeconds.
    private func gracePeriod() -> Int {
        guard resource.release.has(.gracePeriod) else { return 30 }
        if let given = spec.integer("terminationGracePeriodSeconds", in: 1...Int(Int32.max)) { return given }
        let timeoutMilliseconds =
            spec.node["config"]?["cluster-manual-failover-timeout"]?.text.flatMap { Int32($0) } ?? 5000
        // The timeout is rounded up to seconds, plus a margin of 10 s.
        return max(30, (Int(timeoutMilliseconds) + 999) / 1000 + 10)
    }

    /// valkeycluster_pdb.go, reconcilePodDisruptionBudget. Early versions had a text in place of the mapping.
    private func budget() -> [YAMLNode] {
        guard resource.release.has(.budget) else { return [] }
        let field = spec.value("podDisruptionBudget")
        if let text = field?.text {
            if text == BudgetMode.disabled.rawValue { return [] }
        } else if let fields = spec.child("podDisruptionBudget") {
            defer { fields.finishResource() }
            if fields.value("mode", BudgetMode.self) == .disabled { return [] }
        }
        let budget: YAMLDraft = ["maxUnavailable": "1", "selector": ["matchLabels": selector]]
        return [resource.object("PodDisruptionBudget", name: name, [("spec", budget.placed(at: field))])]
    }

    /// valkeynode_resources.go: valkeyNodeLabels, buildValkeyNodePodTemplateSpec, buildValkeyNodeStatefulSet and
    /// buildValkeyNodeDeployment.
    private func server(shard: Int, node: Int, grace: Int) -> [YAMLNode] {
        let serverName = "\(name)-\(shard)-\(node)"
        let labels: YAMLDraft = [
            "app.kubernetes.io/name": "valkey", "app.kubernetes.io/instance": "\(resource.name)-\(shard)-\(node)",
            "app.kubernetes.io/component": "valkey-node", "app.kubernetes.io/part-of": "valkey",
            "app.kubernetes.io/managed-by": "valkey-operator", ManagedResource.clusterLabel: .text(resource.name),
            ManagedResource.shardLabel: .number(shard), ManagedResource.nodeLabel: .number(node),
        ]
        var volumes: [YAMLDraft] = [
            ["name": "scripts", "configMap": ["name": .text(name), "defaultMode": .number(0o755)]],
            ["name": "valkey-conf", "configMap": ["name": .text(name)]],
            ["name": "users-acl", "secret": ["secretName": "internal-\(resource.name)-acl"]],
        ]
        if let tlsSecret { volumes.append(["name": "tls-certs", "secret": ["secretName": .copied(tlsSecret)]]) }
        var claims: [YAMLNode] = []
        if let claim {
            volumes.append(["name": "data", "persistentVolumeClaim": ["claimName": "\(serverName)-data"]])
            claims.append(resource.object("PersistentVolumeClaim", name: "\(serverName)-data", [("spec", claim)]))
        } else {
            volumes.append(["name": "data", "emptyDir": [:]])
        }
        let pod = scheduling.podSpec(
            [
                ("containers", .list(YAMLDraft.copies(containers.all))), ("volumes", .list(volumes)),
                ("terminationGracePeriodSeconds", .number(grace)),
                ("securityContext", .copied(spec.node["podSecurityContext"])),
            ], shard: shard, node: node, at: resource.node.location)
        let isStatefulSet = workloadType == .statefulSet
        let workload: YAMLDraft = [
            "replicas": "1", "selector": ["matchLabels": labels],
            "serviceName": isStatefulSet ? .text(serverName) : .absent,
            "strategy": isStatefulSet ? .absent : ["type": "Recreate"],
            "template": ["metadata": ["labels": labels], "spec": .copied(pod)],
        ]
        return claims + [resource.object(workloadType.rawValue, name: serverName, [("spec", workload)])]
    }

    /// config.go, renderServerConfig: the operator's directives come last, so they win.
    private func configMap() -> YAMLNode {
        let base = baseConfig
        var lines: [YAMLDraft] = []
        // Validates the field, and marks it as read.
        _ = spec.labels("config")
        for entry in (spec.node["config"]?.entries ?? []).sorted(by: { $0.key < $1.key }) {
            let line = "\(entry.key) \(entry.value.text ?? "")"
            guard let operatorLine = base.first(where: { $0.hasPrefix(entry.key.lowercased() + " ") }) else {
                lines.append(.copied(YAMLDraft.text(line).node(at: entry.keyLocation)))
                continue
            }
            guard operatorLine != line else { continue }
            spec.notes.warn(
                Diagnostic(
                    at: entry.keyLocation, "\(YAMLNode.shortened(entry.key)) in spec.config has no effect",
                    "the operator writes \(YAMLNode.shortened(operatorLine)) after it", instead: "delete the line"
                ).advisory)
        }
        return resource.configMap(
            name, file: "valkey.conf", lines: lines + base.map(YAMLDraft.text), others: ValkeyContainers.scripts)
    }

    /// config.go, getBaseConfig and buildManagedConfig. A running ConfigMap shows those of the operator's version.
    private var baseConfig: [String] {
        var lines = [
            "aclfile /config/users/users.acl", "dir /data", "cluster-config-file /data/nodes.conf",
            "cluster-enabled yes", "protected-mode no", "cluster-node-timeout 2000",
        ]
        if resource.release.has(.validityFactor) {
            lines += ["cluster-allow-replica-migration no", "cluster-replica-validity-factor 0"]
        }
        if resource.release.has(.shutdownHandover) { lines.append("shutdown-on-sigterm failover") }
        let text = running.lazy.compactMap { $0["data"]?["valkey.conf"]?.text }.first ?? ""
        let runningBaseLines = text.split(separator: "\n").drop { $0 != "# Base Config" }.dropFirst()
        if !runningBaseLines.isEmpty {
            lines = runningBaseLines.filter { !$0.hasPrefix("tls-") && $0 != "port 0" }.map(String.init)
        }
        guard tlsSecret != nil else { return lines }
        return lines + [
            "tls-port 6379", "port 0", "tls-cluster yes", "tls-replication yes", "tls-cert-file /tls/tls.crt",
            "tls-key-file /tls/tls.key", "tls-ca-cert-file /tls/ca.crt", "tls-auth-clients optional",
        ]
    }
}
