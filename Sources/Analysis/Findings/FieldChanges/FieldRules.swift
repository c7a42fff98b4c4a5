import Manifests
import ModelFile
import PodAnalysis
import SavedText

/// One row of the table that classifies a changed manifest field as harmless, simulated, harmful or not understood.
/// `classify` applies the first matching row, and a field without one is not understood. `FieldAccount` may then
/// replace the class with that of a worse `Consequence`.
struct FieldRule: Sendable {
    typealias Judge = @Sendable (VersionPair, FieldDifference) -> FieldClass

    private let scopes: [String]
    private let patterns: [[String]]
    private let judge: Judge

    /// Both lists are separated by whitespace.
    ///
    /// - Parameter scopes: kinds of object, or `*` for any kind. `pod` is a workload's pod spec, `server` its Redis
    ///   container, and `sidecar` any other container.
    /// - Parameter fields: path prefixes within the scope, without list items. `*` is any key, and `-` matches the
    ///   addition or deletion of the whole object.
    /// - Parameter judge: gets the two versions (`$0` in the table) and the changed field (`$1`).
    private init(_ scopes: String, _ fields: String, judge: @escaping Judge) {
        self.scopes = scopes.split(separator: " ").map(String.init)
        patterns = fields.split(whereSeparator: \.isWhitespace).map { $0.split(separator: ".").map(String.init) }
        self.judge = judge
    }

    private init(_ scopes: String, _ fields: String, _ fixed: FieldClass) {
        self.init(scopes, fields) { _, _ in fixed }
    }

    private static let workloads: String = "StatefulSet Deployment"
    private static let operatorResources: String = "RedisCluster ValkeyCluster"
    private static let containers: String = "server sidecar"

    private static let table: [FieldRule] = [
        FieldRule("Node Pod", "*", .simulated),
        FieldRule("*", "apiVersion metadata.name metadata.namespace", .harmless("it only identifies the object")),
        FieldRule(
            "*", "status metadata.uid metadata.resourceVersion metadata.generation metadata.creationTimestamp",
            .harmless("the cluster sets it")),
        FieldRule("*", "metadata.labels metadata.annotations") { $0.judgeLabel($1) },

        FieldRule(
            workloads, "- spec.replicas spec.ordinals spec.updateStrategy spec.strategy spec.minReadySeconds",
            .simulated),
        FieldRule(
            workloads, "spec.selector spec.serviceName spec.podManagementPolicy spec.volumeClaimTemplates", .simulated),
        FieldRule(
            workloads, "spec.revisionHistoryLimit spec.progressDeadlineSeconds",
            .harmless("it only concerns the history and the status")),
        FieldRule(workloads, "spec.persistentVolumeClaimRetentionPolicy") { $0.judgeRetention($1) },
        FieldRule(workloads, "spec.template.metadata") { $0.judgeLabel($1) },

        FieldRule(
            "pod", "affinity nodeSelector tolerations topologySpreadConstraints terminationGracePeriodSeconds",
            .simulated),
        FieldRule("pod", "containers initContainers priorityClassName", .simulated),
        FieldRule("pod", "volumes") { $0.judgeVolume($1) },
        FieldRule("pod", "serviceAccountName serviceAccount automountServiceAccountToken enableServiceLinks") {
            versions, _ in versions.judgeAPIAccess()
        },
        FieldRule("pod", "imagePullSecrets") { $0.judgePullSecret($1) },
        FieldRule("pod server", "securityContext.runAsUser") { versions, _ in versions.judgeFileOwner() },
        FieldRule(
            "pod", "securityContext.sysctls",
            .notUnderstood("a kubelet refuses the sysctls that it was not told to allow")),
        FieldRule(
            "pod server sidecar", "securityContext.*.localhostProfile securityContext.seLinuxOptions",
            .notUnderstood("it may deny the server its files or system calls")),
        FieldRule("pod server sidecar", "securityContext", .simulated),

        FieldRule(containers, "name ports volumeMounts workingDir", .simulated),
        FieldRule(containers, "resources") { $0.judgeResource($1) },
        FieldRule(
            containers, "terminationMessagePath terminationMessagePolicy resizePolicy stdin tty",
            .harmless("it does not affect a running server")),
        FieldRule(containers, "imagePullPolicy") { $0.judgePullPolicy($1) },
        FieldRule("server", "image envFrom", .simulated),
        FieldRule("server", "command args lifecycle livenessProbe readinessProbe startupProbe") { $0.judgeScript($1) },
        FieldRule("server", "env") { $0.judgeVariable($1) },
        FieldRule("sidecar", "image command args env envFrom restartPolicy") { $0.judgeScript($1) },
        FieldRule("sidecar", "livenessProbe readinessProbe startupProbe") { $0.judgeSidecarProbe($1) },

        FieldRule("ConfigMap", "- data") { $0.judgeConfigMap($1) },
        FieldRule("Secret", "- data stringData") { $0.judgeSecret($1) },
        FieldRule("ConfigMap Secret", "immutable type", .harmless("the contents stay")),
        FieldRule(
            "Service", "- spec.selector spec.ports spec.type spec.clusterIP spec.publishNotReadyAddresses", .simulated),
        FieldRule(
            "Service", "spec.sessionAffinity spec.sessionAffinityConfig spec.trafficDistribution",
            .harmless("any server can redirect a client")),
        FieldRule("PodDisruptionBudget NetworkPolicy", "- spec", .simulated),
        FieldRule("ServiceAccount", "- automountServiceAccountToken secrets") { versions, _ in versions.judgeAPIAccess()
        },
        FieldRule("ServiceAccount", "imagePullSecrets") { $0.judgePullSecret($1) },
        FieldRule("Namespace PersistentVolume PersistentVolumeClaim StorageClass PriorityClass", "-") {
            $0.judgeExistence($1)
        },
        FieldRule("PersistentVolume", "spec.capacity spec.accessModes", .simulated),
        FieldRule("PersistentVolume", "spec.persistentVolumeReclaimPolicy") { $0.judgeRetention($1) },
        FieldRule("PersistentVolumeClaim", "spec.resources") { $0.judgeClaimSize($1) },
        FieldRule(
            "StorageClass PriorityClass", "allowVolumeExpansion description",
            .harmless("it changes no pod and no volume")),

        FieldRule(operatorResources, "spec.TLS spec.tls spec.networking.tls", .tlsChange),
        FieldRule(operatorResources, "spec.acl spec.users spec.kubernetesConfig.redisSecret", .passwordChange),
        FieldRule(operatorResources, "spec.imagePullSecrets spec.*.imagePullSecrets") { $0.judgePullSecret($1) },
        FieldRule(operatorResources, "spec.*.imagePullPolicy") { $0.judgePullPolicy($1) },
        FieldRule(operatorResources, "spec.podSecurityContext.runAsUser spec.podSecurityContext.fsGroup") {
            versions, _ in
            versions.judgeFileOwner()
        },
        FieldRule(
            operatorResources, "spec.*.reclaimPolicy spec.*.keepAfterDelete spec.*.persistentVolumeClaimRetentionPolicy"
        ) { $0.judgeRetention($1) },
        FieldRule(
            operatorResources, "spec.redisExporter spec.exporter spec.serviceAccountName",
            .harmless("the servers don't depend on it")),
        FieldRule(operatorResources, "spec.resources spec.*.resources") { $0.judgeResource($1) },
        FieldRule(operatorResources, "spec.env") { $0.judgeVariable($1) },
        FieldRule(
            operatorResources,
            """
            spec.clusterSize spec.shards spec.replicas spec.image spec.config spec.redisConfig
            spec.storage spec.persistence spec.persistenceEnabled spec.podDisruptionBudget spec.scheduling
            spec.affinity spec.nodeSelector spec.tolerations spec.topologySpreadConstraints spec.priorityClassName
            spec.terminationGracePeriodSeconds spec.sidecars spec.clusterVersion spec.*.image
            spec.*.replicas spec.*.affinity spec.*.nodeSelector spec.*.tolerations spec.*.pdb
            spec.*.topologySpreadConstraints spec.*.redisConfig spec.*.readinessProbe spec.*.livenessProbe
            spec.*.terminationGracePeriodSeconds spec.*.updateStrategy spec.*.minReadySeconds
            """, .simulated),
    ]

    /// The class of a difference, and the part of its path by which a policy file can declare it harmless.
    static func classify(_ field: FieldDifference, in versions: VersionPair) -> (
        fieldClass: FieldClass, subject: FieldPath
    ) {
        // `AppliedForm` treats any value of these two fields as the default, so `isEquivalent` proves nothing.
        if field.isEquivalent, !["imagePullPolicy", "serviceAccount"].contains(field.path.parts.last) {
            return (.harmless("it has no effect of its own"), field.path)
        }
        if [versions.old, versions.new].allSatisfy({ $0.all[field.object.key]?.onlyObserves != false }) {
            return (.harmless("the object only observes the servers"), field.path)
        }
        let (scope, depth) = scope(of: field, in: versions)
        let keys = field.path.parts.isEmpty ? ["-"] : Array(field.path.keys.dropFirst(depth))
        let rules = table.lazy.filter { $0.scopes.contains(scope) || ($0.scopes == ["*"] && depth == 0) }
        func matches(_ pattern: [String]) -> Bool {
            keys.starts(with: pattern) { key, wanted in key == wanted || wanted == "*" }
        }
        for rule in rules {
            guard let pattern = rule.patterns.first(where: matches) else { continue }
            // Each label, annotation and file is a subject of its own.
            let namesEntry = ["metadata", "labels", "annotations", "data", "stringData"].contains(pattern.last)
            let subject = namesEntry ? field.path : field.path.prefix(keys: depth + pattern.count)
            return (rule.judge(versions, field), subject)
        }
        return (.notUnderstood("its effect is not modelled"), field.path.prefix(keys: max(2, depth + 1)))
    }

    /// The scope of a field's rule, and the number of keys that lead to it.
    private static func scope(of field: FieldDifference, in versions: VersionPair) -> (name: String, depth: Int) {
        let podSpecPath = WorkloadPath.podSpec
        guard field.object.key.isWorkload, field.path.parts.starts(with: podSpecPath) else {
            return (field.object.key.kind, 0)
        }
        guard field.container != nil else { return ("pod", podSpecPath.count) }
        return (versions.isOfServer(field) ? "server" : "sidecar", podSpecPath.count + 1)
    }
}
