import Kubernetes
import SavedText
import SystemModel

/// Builds the pod spec that redis-operator creates for a RedisCluster. Comments name the Go functions that each part
/// mirrors, in internal/k8sutils/statefulset.go of version 0.26.
///
/// Building the spec also marks the resource's fields as read. A field that nothing reads or skips gets a warning.
struct RedisClusterPod {
    let port: Int
    private let cluster: ManifestFields
    private let kubernetes: ManifestFields?
    /// A running StatefulSet, which shows the preStop hook of the operator's version.
    private let running: YAMLNode?
    private let release: OperatorRelease
    /// The input does not show the operator, and the resource has the API version of its first releases.
    private let mayBeOldOperator: Bool
    private let hasTLS: Bool
    private var hasPassword = false
    /// maxmemory as a percentage of the memory limit; nil if it is not set.
    private var memoryPercent: Int?
    /// The claim templates; nil without that volume.
    private var dataClaim: YAMLDraft?
    private var nodeConfClaim: YAMLDraft?
    /// Shared by leaders and followers.
    private var variables: [YAMLDraft] = []
    private var mounts: [YAMLDraft] = []
    private var volumes: [YAMLDraft] = []

    init(_ cluster: ManifestFields, _ kubernetes: ManifestFields?, of resource: OperatorResource, running: YAMLNode?) {
        release = resource.release
        mayBeOldOperator = release.tag == nil && resource.node["apiVersion"]?.text?.hasSuffix("/v1beta1") == true
        self.cluster = cluster
        self.kubernetes = kubernetes
        self.running = running
        // The bus port is 10,000 higher, and must not exceed 65,535.
        port = cluster.integer("port", in: 1...55_535) ?? 6379
        hasTLS = cluster.has("TLS")
        kubernetes?.require("image", example: "quay.io/opstree/redis:v7.0.15")
        // getEnvironmentVariables.
        variables = [
            .variable("SETUP_MODE", "cluster"), .variable("REDIS_PORT", String(port)),
            .variable("REDIS_MAJOR_VERSION", cluster.text("clusterVersion") ?? "v7"),
        ]
        readStorage()
        readAccess()
        readConfig()
        let service = kubernetes?.child("service")
        // redis-cluster.go, generateRedisClusterContainerParams.
        if service?.text("serviceType") == "NodePort" {
            variables += [.variable("NODEPORT", "true"), .variable("HOST_IP", field: "status.hostIP")]
        }
        variables += YAMLDraft.copies(cluster.elements("env"))
    }

    /// generateStatefulSetsDef, getVolumeMount.
    private mutating func readStorage() {
        var isPersistent = cluster.boolean("persistenceEnabled")
        guard let storage = cluster.child("storage") else {
            if isPersistent {
                cluster.warn(
                    of: "persistenceEnabled", "it has no effect without spec.storage",
                    instead: "add storage.volumeClaimTemplate")
            }
            return
        }
        let hasNewerField: Bool = cluster.has("persistenceEnabled") || storage.has("nodeConfVolume")
        if mayBeOldOperator, !hasNewerField, storage.has("volumeClaimTemplate") {
            isPersistent = true
            storage.warn(
                of: "volumeClaimTemplate",
                "it is assumed to hold the data, but from version 0.12 on the operator also needs persistenceEnabled",
                instead: "add the operator's Deployment to the input, or persistenceEnabled: true under spec")
        }
        if isPersistent {
            dataClaim = Self.claim("volumeClaimTemplate", of: storage)
            variables.append(.variable("PERSISTENCE_ENABLED", "true"))
        } else {
            storage.warn(
                of: "volumeClaimTemplate",
                "it has no effect without persistenceEnabled, so the data is not on a volume",
                instead: "add persistenceEnabled: true under spec")
        }
        if storage.boolean("nodeConfVolume") || release.has(.requiresNodeConfVolume) {
            nodeConfClaim = Self.claim("nodeConfVolumeClaimTemplate", of: storage)
            mounts.append(.mount("node-conf", at: "/node-conf"))
        }
        let extraMounts = storage.child("volumeMount")
        volumes += YAMLDraft.copies(extraMounts?.elements("volume") ?? [])
        mounts += YAMLDraft.copies(extraMounts?.elements("mountPath") ?? [])
        extraMounts?.finishResource()
        storage.skip("keepAfterDelete", "nodeConfVolumeClaimTemplate")
        storage.finishResource()
    }

    /// The spec of a claim template (createPVCTemplate).
    private static func claim(_ key: String, of storage: ManifestFields) -> YAMLDraft? {
        let example = "{resources: {requests: {storage: 1Gi}}}"
        storage.require(key, example: "{spec: \(example)}")
        let template = storage.child(key)
        template?.require("spec", example: example)
        guard let spec = template?.value("spec") else { return nil }
        guard spec["accessModes"] == nil else { return .copied(spec) }
        return .copied(spec.appending(["ReadWriteOnce"], to: ["accessModes"]))
    }

    /// getEnvironmentVariables, GenerateTLSEnvironmentVariables; tls_keys.go, getTLSSecretKeys.
    private mutating func readAccess() {
        if let secret = kubernetes?.child("redisSecret") {
            let name = secret.name()
            let key = secret.name("key")
            variables.append(.variable("REDIS_PASSWORD", secret: name, key: key))
            hasPassword = true
            secret.finishResource()
        }
        if let tls = cluster.child("TLS") {
            tls.require("secret", example: "{secretName: NAME}")
            variables += [
                .variable("TLS_MODE", "true"), .variable("REDIS_TLS_CERT", "/tls/\(tls.text("cert") ?? "tls.crt")"),
                .variable("REDIS_TLS_CERT_KEY", "/tls/\(tls.text("key") ?? "tls.key")"),
            ]
            if let authority = tls.text("ca") ?? (release.has(.optionalAuthority) ? nil : "ca.crt") {
                variables.append(.variable("REDIS_TLS_CA_CERT", "/tls/\(authority)"))
            }
            volumes.append(["name": "tls-certs", "secret": .copied(tls.value("secret"))])
            mounts.append(.mount("tls-certs", at: "/tls"))
            tls.finishResource()
        }
        guard let acl = cluster.child("acl") else { return }
        variables.append(.variable("ACL_MODE", "true"))
        if let claim = acl.value("persistentVolumeClaim") {
            variables.append(.variable("ACL_FILE_PATH", "/data/redis/user.acl"))
            volumes.append(["name": "acl-pvc", "persistentVolumeClaim": ["claimName": .copied(claim)]])
            mounts.append(.mount("acl-pvc", at: "/data/redis"))
        } else {
            volumes.append(["name": "acl-secret", "secret": .copied(acl.value("secret"))])
            mounts.append(["name": "acl-secret", "mountPath": "/etc/redis/user.acl", "subPath": "user.acl"])
        }
        acl.finishResource()
    }

    /// `RedisClusterStart` applies dynamicConfig, which no object shows.
    private mutating func readConfig() {
        guard let config = cluster.child("redisConfig") else { return }
        memoryPercent = config.integer("maxMemoryPercentOfLimit", in: 1...100)
        _ = config.texts("dynamicConfig")
        // redis-cluster.go, CreateRedisLeader and CreateRedisFollower read only the redisConfig of their role.
        config.warn(
            of: "additionalRedisConfig", "the operator does not read it for a cluster",
            instead: "move it to redisConfig of both redisLeader and redisFollower")
        config.finishResource()
    }

    func claimTemplates(name: String) -> YAMLDraft {
        let claims: [(String, YAMLDraft?)] = [("node-conf", nodeConfClaim), (name, dataClaim)]
        return .list(
            claims.compactMap { name, spec -> YAMLDraft? in
                spec.map { ["metadata": ["name": .text(name)], "spec": $0] }
            })
    }

    /// - Parameter role: redisLeader or redisFollower.
    func spec(name: String, _ role: ManifestFields?) -> YAMLDraft {
        var mounts = self.mounts
        var volumes = self.volumes
        if dataClaim != nil { mounts.append(.mount(name, at: "/data")) }
        if let config = role?.child("redisConfig") {
            if config.text("additionalRedisConfig") != nil {
                let map: YAMLDraft = ["name": .copied(config.value("additionalRedisConfig"))]
                volumes.append(["name": "external-config", "configMap": map])
                mounts.append(.mount("external-config", at: "/etc/redis/external.conf.d"))
            }
            for key in ["dynamicConfig", "maxMemoryPercentOfLimit"] {
                config.warn(of: key, "the operator does not read it here", instead: "move it to spec.redisConfig")
            }
            config.finishResource()
        }
        let copiedKeys = [
            "affinity", "nodeSelector", "tolerations", "topologySpreadConstraints", "terminationGracePeriodSeconds",
        ]
        let generated: [(key: String, value: YAMLDraft)] = [
            ("containers", .list([server(name, role, mounts: mounts), exporter] + sidecars)),
            ("initContainers", [initContainer(name)]), ("volumes", .list(volumes)),
            ("hostNetwork", .copied(cluster.value("hostNetwork"))),
            ("securityContext", .copied(cluster.value("podSecurityContext"))),
        ]
        return .mapping(generated + copiedKeys.map { (key: $0, value: .copied(role?.value($0))) })
    }

    /// generateContainerDef.
    private func server(_ name: String, _ role: ManifestFields?, mounts: [YAMLDraft]) -> YAMLDraft {
        let sharedResources = kubernetes?.value("resources")
        let resources = role?.value("resources") ?? sharedResources
        let hostPort = cluster.value("hostPort")
        let ports: YAMLDraft = [["containerPort": .number(port), "hostPort": .copied(hostPort)]]
        return [
            "name": .text(name), "image": .copied(kubernetes?.value("image")),
            "imagePullPolicy": .copied(kubernetes?.value("imagePullPolicy")), "resources": .copied(resources),
            "env": .list(variables + [maxMemory(resources)]), "volumeMounts": .list(mounts),
            "ports": hostPort == nil ? .absent : ports, "lifecycle": lifecycle,
            "readinessProbe": probe(role?.value("readinessProbe")),
            "livenessProbe": probe(role?.value("livenessProbe")),
            "securityContext": .copied(role?.value("securityContext")),
        ]
    }

    /// getEnvironmentVariables.
    private func maxMemory(_ resources: YAMLNode?) -> YAMLDraft {
        guard let memoryPercent, let text = resources?["limits"]?["memory"]?.text,
            let limit = try? ResourceQuantity(parsing: text).units, limit > 0
        else { return .absent }
        let bytes = Int64(exactly: (Double(limit) * Double(memoryPercent) / 100).rounded(.down)) ?? .max
        return YAMLDraft.variable("REDIS_MAX_MEMORY", String(bytes))
            .placed(at: cluster.node["redisConfig"]?["maxMemoryPercentOfLimit"])
    }

    /// The redis-cli call of the simulated probe and hook. Their scripts only imitate the operator's,
    /// so a patch must not copy them.
    private var cliCommand: String {
        var command = "redis-cli -p \(port)"
        if hasPassword { command += " -a $REDIS_PASSWORD" }
        if hasTLS { command += " --tls --cacert /tls/ca.crt" }
        return command
    }

    /// getProbeInfo: a probe without a handler sends PING.
    private func probe(_ written: YAMLNode?) -> YAMLDraft {
        let script = release.has(.probeNeedsPong) ? "[ \"$(\(cliCommand) ping)\" = PONG ]" : "\(cliCommand) ping"
        let exec: YAMLDraft = ["command": ["sh", "-ec", .text(script)]]
        guard let written else { return ["exec": exec] }
        if ["exec", "httpGet", "tcpSocket", "grpc"].contains(where: { written[$0] != nil }) { return .copied(written) }
        return .copied(written.setting(["exec"], to: exec.node(at: written.location)))
    }

    /// Equivalent to generateClusterPreStop: a master asks a replica to take over, and does not wait for it.
    private var lifecycle: YAMLDraft {
        if let running {
            return .copied(
                running.value(at: ["spec", "template", "spec", "containers"])?.elements?.first?["lifecycle"])
        }
        guard release.has(.preStopHook) else { return .absent }
        let script = """
            replica=$(\(cliCommand) info replication | sed -n 's/^slave0:ip=//p' | cut -d, -f1)
            if [ -n "$replica" ]; then \(cliCommand) -h "$replica" cluster failover; fi
            """
        return ["preStop": ["exec": ["command": ["sh", "-c", .text(script)]]]]
    }

    /// enableRedisMonitoring.
    private var exporter: YAMLDraft {
        guard let exporter = cluster.child("redisExporter"), exporter.boolean("enabled") else { return .absent }
        return Self.container("redis-exporter", exporter, fields: ["image", "resources", "securityContext"])
    }

    private var sidecars: [YAMLDraft] {
        cluster.children("sidecars").map { sidecar in
            Self.container(sidecar.name(), sidecar, fields: ["image", "resources", "command", "env", "ports"])
        }
    }

    /// generateInitContainerDef.
    private func initContainer(_ name: String) -> YAMLDraft {
        guard let fields = cluster.child("initContainer"), fields.boolean("enabled") else { return .absent }
        return Self.container(
            "init\(name)", fields, fields: ["image", "resources", "command", "args", "env", "securityContext"],
            mounts: dataClaim == nil ? nil : [.mount(name, at: "/data")])
    }

    private static func container(
        _ name: String, _ written: ManifestFields, fields: [String], mounts: YAMLDraft? = nil
    ) -> YAMLDraft {
        let generated: [(key: String, value: YAMLDraft)] = [
            ("name", .text(name)), ("volumeMounts", mounts ?? .copied(written.value("mountPath"))),
        ]
        return YAMLDraft.mapping(generated + fields.map { (key: $0, value: .copied(written.value($0))) })
            .placed(at: written.node)
    }
}
