import SavedText
import SystemModel

/// The objects that OT-Container-Kit's redis-operator creates for a RedisCluster. Comments name the Go files and
/// functions that each part mirrors, in internal/k8sutils of version 0.26.
struct RedisClusterObjects {
    private let resource: OperatorResource
    private let spec: ManifestFields
    private let kubernetesConfig: ManifestFields?
    private let pod: RedisClusterPod
    private let clusterSize: Int

    private static let webhookAnnotation: String = "redisclusters.redis.redis.opstreelabs.in/role-anti-affinity"

    init(_ resource: OperatorResource, _ spec: ManifestFields, running: [YAMLNode]) {
        self.resource = resource
        self.spec = spec
        spec.require("clusterSize", example: "3")
        spec.require("kubernetesConfig", example: "{image: quay.io/opstree/redis:v7.0.15}")
        clusterSize = spec.integer("clusterSize", in: 1...WorkloadManifest.replicaLimit) ?? 0
        kubernetesConfig = spec.child("kubernetesConfig")
        pod = RedisClusterPod(
            spec, kubernetesConfig, of: resource, running: running.first { $0["kind"]?.text == "StatefulSet" })
    }

    /// Also logs errors and warnings. `finishResource` comes last, because it warns of every field not read by then.
    func objects() -> [YAMLNode] {
        let leader = spec.child("redisLeader")
        let follower = spec.child("redisFollower")
        // rediscluster_types.go, GetReplicaCounts.
        let leaders = leader?.integer("replicas", in: 1...WorkloadManifest.replicaLimit) ?? clusterSize
        let followers = follower?.integer("replicas", in: 0...WorkloadManifest.replicaLimit) ?? clusterSize
        if followers > 0, followers < leaders {
            // redis.go, ExecuteRedisReplicationCommand: followers / leaders is 0, and its loop never advances.
            spec.notes.log.error(
                at: (follower?.value("replicas") ?? leader?.value("replicas") ?? spec.node).location,
                "\(followers) followers for \(leaders) leaders",
                "the operator adds no follower to the cluster if there are fewer followers than leaders",
                instead: "write redisFollower.replicas: \(leaders)")
        }
        let objects =
            objects(of: "leader", leader, count: leaders) + objects(of: "follower", follower, count: followers)
        warnOfIgnoredFields()
        spec.skip("serviceAccountName")
        kubernetesConfig?.skip("imagePullSecrets", "persistentVolumeClaimRetentionPolicy", "ignoreAnnotations")
        for fields in [kubernetesConfig, leader, follower] { fields?.finishResource() }
        return objects
    }

    private func objects(of role: String, _ fields: ManifestFields?, count: Int) -> [YAMLNode] {
        let name = "\(resource.name)-\(role)"
        // labels.go, getRedisStableLabels; redis-cluster.go, CreateRedisClusterSetup.
        let stableLabels: [(key: String, value: YAMLDraft)] = [
            ("app", .text(name)), ("redis_setup_type", "cluster"), ("role", .text(role)),
        ]
        var labels = YAMLDraft.mapping(stableLabels).node(at: resource.node.location)
        let resourceLabels = resource.node["metadata"]?["labels"]?.entries ?? []
        labels.content = .mapping(
            (labels.entries ?? []).filter { entry in !resourceLabels.contains { $0.key == entry.key } } + resourceLabels
        )
        if resource.release.has(.clusterLabel) {
            labels = labels.setting(["cluster"], to: YAMLDraft.text(resource.name).node(at: labels.location))
        }
        let selector = YAMLDraft.mapping(stableLabels.map { (key: $0.key, value: .copied(labels[$0.key])) })
        // statefulset.go, generateStatefulSetsDef.
        let statefulSetSpec: YAMLDraft = [
            "replicas": .number(count), "serviceName": "\(name)-headless", "selector": ["matchLabels": selector],
            "podManagementPolicy": .copied(spec.value("podManagementPolicy")),
            "updateStrategy": .copied(kubernetesConfig?.value("updateStrategy")),
            "minReadySeconds": .copied(kubernetesConfig?.value("minReadySeconds")),
            "template": ["metadata": ["labels": .copied(labels)], "spec": pod.spec(name: name, fields)],
            "volumeClaimTemplates": pod.claimTemplates(name: name),
        ]
        // The fields of `pdb` are read and checked even if the role has no pods.
        let budget = budget(name, role, fields?.child("pdb"))
        guard count > 0 else { return [] }
        // redis-cluster.go, CreateRedisClusterService. The other Services carry no traffic between servers.
        let service: YAMLDraft = ["clusterIP": "None", "selector": selector, "ports": [["port": .number(pod.port)]]]
        return [
            resource.object("StatefulSet", name: name, [("spec", statefulSetSpec)]),
            resource.object("Service", name: "\(name)-headless", [("spec", service)]),
        ] + budget
    }

    /// poddisruption.go, generatePodDisruptionBudgetDef.
    private func budget(_ name: String, _ role: String, _ fields: ManifestFields?) -> [YAMLNode] {
        guard let fields else { return [] }
        defer { fields.finishResource() }
        let maxUnavailable = fields.integer("maxUnavailable")
        let minAvailable = fields.integer("minAvailable")
        guard fields.boolean("enabled") else { return [] }
        let majority = clusterSize / 2 + 1
        var limit: (key: String, value: YAMLDraft) = ("minAvailable", .number(minAvailable ?? majority))
        if let maxUnavailable { limit = ("maxUnavailable", .number(maxUnavailable)) }
        let selector: YAMLDraft = ["matchLabels": ["app": .text(name), "role": .text(role)]]
        let body = YAMLDraft.mapping([limit, ("selector", selector)]).placed(at: fields.node)
        var budget = resource.object("PodDisruptionBudget", name: name, [("spec", body)])
        budget.location = fields.node.location
        return [budget]
    }

    private func warnOfIgnoredFields() {
        spec.warn(
            of: "resources", "the operator does not read it", instead: "move it to spec.kubernetesConfig.resources")
        spec.warnOfPriorityClass()
        // internal/webhook/pod_webhook.go, Handle.
        guard resource.annotation(Self.webhookAnnotation) == "true" else { return }
        spec.notes.warn(
            Diagnostic(
                at: resource.node["metadata"]?["annotations"]?[Self.webhookAnnotation]?.location
                    ?? resource.node.location,
                "the annotation role-anti-affinity",
                "it needs the operator's webhook, which is off by default, so the pods are scheduled without it",
                instead: "write podAntiAffinity under affinity of redisLeader and redisFollower"))
    }
}
