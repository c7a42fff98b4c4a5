import Capacity
import Manifests
import RedisCluster
package import SystemModel

/// The objects of a new cluster before the safeguards are added: a ConfigMap, a Service and a StatefulSet.
package struct DesignManifests {
    private let name: String
    private let namespace: String
    private let engine: Engine

    /// The directives that the manifests depend on, or that would put a secret into them.
    package static func isReserved(_ directive: String) -> Bool {
        let names = [
            "maxmemory", "client-output-buffer-limit", "dir", "port", "cluster-enabled", "cluster-announce-ip",
            "requirepass", "masterauth", "primaryauth", "user", "aclfile", "include",
        ]
        return names.contains(directive) || directive.hasPrefix("tls-")
    }

    package init(name: String, namespace: String, engine: Engine) {
        self.name = name
        self.namespace = namespace
        self.engine = engine
    }

    /// - Parameters:
    ///   - design: nil gives six pods without sizes.
    ///   - directives: lines of redis.conf, which replace the defaults of the same name.
    package func text(of design: ClusterDesign?, directives: [(name: String, value: String)]) -> String {
        let defaults: [(name: String, value: String)] = [
            ("cluster-enabled", "yes"), ("dir", "/data"), ("appendonly", "yes"), ("save", "\"\""),
        ]
        let keptDefaults = defaults.filter { line in !directives.contains { $0.name == line.name } }
        let lines = (keptDefaults + directives).map { "\($0.name) \($0.value)" }
        let service: Fragment = [
            "clusterIP": "None", "selector": labels, "ports": [["name": "redis", "port": 6379]],
        ]
        return Fragment.file(of: [
            object("v1", "ConfigMap", "data", ["redis.conf": .script(lines)]),
            object("v1", "Service", "spec", service), object("apps/v1", "StatefulSet", "spec", statefulSetSpec(design)),
        ])
    }

    private var labels: Fragment { ["app": .string(name)] }

    private func object(_ version: String, _ kind: String, _ key: String, _ content: Fragment) -> Fragment {
        [
            "apiVersion": .string(version), "kind": .string(kind),
            "metadata": ["name": .string(name), "namespace": .string(namespace)], key: content,
        ]
    }

    private func statefulSetSpec(_ design: ClusterDesign?) -> Fragment {
        // 999 is the user and group ID of the official images.
        let security: Fragment = [
            "runAsNonRoot": .plain("true"), "runAsUser": 999, "runAsGroup": 999, "fsGroup": 999,
            "seccompProfile": ["type": "RuntimeDefault"],
        ]
        let pod: Fragment = [
            "automountServiceAccountToken": .plain("false"), "securityContext": security,
            "containers": [container(design)], "volumes": [["name": "config", "configMap": ["name": .string(name)]]],
        ]
        let claim: Fragment = [
            "accessModes": ["ReadWriteOnce"], "resources": ["requests": ["storage": .string(design?.volume ?? "1Gi")]],
        ]
        return [
            "serviceName": .string(name), "replicas": .plain("\(design?.layout.servers ?? 6)"),
            "podManagementPolicy": "Parallel", "selector": ["matchLabels": labels],
            "template": ["metadata": ["labels": labels], "spec": pod],
            "volumeClaimTemplates": [["metadata": ["name": "data"], "spec": claim]],
        ]
    }

    private func container(_ design: ClusterDesign?) -> Fragment {
        let isValkey = engine.version.product == .valkey
        let password: Fragment = ["secretKeyRef": ["name": .string(name), "key": "password"]]
        return [
            "name": "redis", "image": .string("\(isValkey ? "valkey/valkey" : "redis"):\(engine.release)"),
            "command": [isValkey ? "valkey-server" : "redis-server", "/etc/redis/redis.conf"],
            "args": [
                "--requirepass", "$(REDISCLI_AUTH)", "--masterauth", "$(REDISCLI_AUTH)", "--cluster-announce-ip",
                "$(POD_IP)",
            ],
            "env": [
                ["name": "REDISCLI_AUTH", "valueFrom": password],
                ["name": "POD_IP", "valueFrom": ["fieldRef": ["fieldPath": "status.podIP"]]],
            ],
            "ports": [["name": "redis", "containerPort": 6379], ["name": "bus", "containerPort": 16379]],
            "resources": design?.resources ?? [:],
            "securityContext": ["allowPrivilegeEscalation": .plain("false"), "capabilities": ["drop": ["ALL"]]],
            "volumeMounts": [["name": "config", "mountPath": "/etc/redis"], ["name": "data", "mountPath": "/data"]],
        ]
    }
}

/// A design's sizes as manifests and redis.conf state them.
extension ClusterDesign {
    /// Whole Gi if possible, else Mi.
    package static func quantity(_ bytes: Double) -> String { size(bytes, units: ("Gi", "Mi")) }

    private static func size(_ bytes: Double, units: (large: String, small: String) = ("gb", "mb")) -> String {
        let bytesPerMebibyte: Double = 0x1p20
        let mebibytes = Int((bytes / bytesPerMebibyte).rounded(.up))
        return mebibytes.isMultiple(of: 1024) ? "\(mebibytes / 1024)\(units.large)" : "\(mebibytes)\(units.small)"
    }

    package var cpu: String { "\(Int((sizes.cores * 1000).rounded()))m" }

    /// A server without data files still needs a volume for nodes.conf, and gets 1 GiB.
    package var volumeBytes: Double { sizes.volume ?? 0x1p30 }
    package var volume: String { Self.quantity(volumeBytes) }

    package var resources: Fragment {
        [
            "requests": ["cpu": .string(cpu), "memory": .string(Self.quantity(sizes.memoryRequest))],
            "limits": ["memory": .string(Self.quantity(sizes.memoryLimit))],
        ]
    }

    /// The lines of redis.conf that follow from the design.
    ///
    /// - Parameters:
    ///   - sample: the cluster that the designs were sized for. Its backlog and buffer limit count as minimums.
    package func directives(like sample: SystemModel, _ sizing: SizingDirectives) -> [(name: String, value: String)] {
        let lines = [("cluster-node-timeout", "\(nodeTimeout)"), ("maxmemory", Self.size(maxMemory))]
        guard let backlog = sizes.backlog, let buffer = sizes.replicaBuffer else { return lines }
        let sampleBacklogBytes = Double(sample.conf.replicationBacklogBytes)
        let limit = "replica \(Self.size(max(buffer, sampleBacklogBytes, sizing.replicaBufferHard))) 0 0"
        return lines + [
            ("repl-backlog-size", Self.size(max(backlog, sampleBacklogBytes))), ("client-output-buffer-limit", limit),
            // A replica that moved to another master by itself could end up in that master's zone.
            ("cluster-migration-barrier", "100"),
        ]
    }
}
