import InputFields
import SavedText
import SystemModel

/// Makes the configuration of a RedisCluster's servers visible. No object shows it: a script in the pod writes
/// redis.conf from variables, and the operator sets dynamicConfig at run time. This gives the StatefulSet an
/// equivalent command and ConfigMap.
///
/// The script is entrypoint.sh of the image OT-CONTAINER-KIT/redis (July 2025), or with the operator's feature gate
/// GenerateConfigInInitContainer its agent (internal/agent/bootstrap/redis/config.go, GenerateConfig).
struct RedisClusterStart {
    private let resource: OperatorResource
    private let set: YAMLNode
    private let server: YAMLNode
    /// Whether the operator's agent writes redis.conf in an init container, instead of entrypoint.sh.
    private let usesAgent: Bool
    /// The feature gate is inferred from the image, since no running StatefulSet shows it.
    private let isGateAssumed: Bool
    /// The operator's own manifest turns the feature gate on.
    var isGateStated: Bool = false
    /// The reference to the ConfigMap of additionalRedisConfig.
    private let externalConfigMapName: YAMLNode?
    /// Whether that ConfigMap is in the input, but lacks the key that the servers read.
    private let lacksExternalFile: Bool

    static let gate: String = "GenerateConfigInInitContainer"
    private static let podSpec: [String] = ["spec", "template", "spec"]
    private static let folder: String = "/etc/redis/generated"
    private static let externalKey: String = "redis-additional.conf"

    /// Nil if the StatefulSet is not as the operator creates it.
    ///
    /// - Parameters:
    ///   - running: one of the resource's StatefulSets as it was dumped.
    ///   - maps: the ConfigMaps of the namespace.
    init?(_ resource: OperatorResource, set: YAMLNode, running: YAMLNode?, maps: [YAMLNode]) {
        let pod = set.value(at: Self.podSpec)
        guard let server = pod?["containers"]?.elements?.first,
            Self.variable("SETUP_MODE", of: server)?["value"]?.text == "cluster"
        else { return nil }
        self.resource = resource
        self.set = set
        self.server = server
        isGateAssumed = running == nil
        usesAgent = running.map(Self.hasAgent) ?? (Self.lacksScript(server) && resource.release.has(.agent))
        let name = pod?["volumes"]?.elements?.first { $0["name"]?.text == "external-config" }?["configMap"]?["name"]
        externalConfigMapName = name
        let map = maps.first { $0["metadata"]?["name"]?.text == name?.text }
        let isDefaultPath = Self.variable("EXTERNAL_CONFIG_FILE", of: server) == nil
        lacksExternalFile = name != nil && map != nil && isDefaultPath && map?["data"]?[Self.externalKey] == nil
    }

    private static func hasAgent(_ set: YAMLNode) -> Bool {
        (set.value(at: podSpec)?["initContainers"]?.elements ?? []).contains { $0["name"]?.text == "init-config" }
    }

    /// Whether the image is not OT-Container-Kit's, and so lacks its entrypoint.sh. A mirror of that image is
    /// recognized by the "v" in its tag, as in v7.0.15.
    private static func lacksScript(_ server: YAMLNode) -> Bool {
        let image = server["image"]?.text ?? ""
        return !image.contains("opstree") && image.split(separator: "/").last?.contains(":v") != true
    }

    /// Whether the servers get cluster-announce-hostname. Both scripts set it only if clusterVersion is exactly v7.
    static func announcesHostname(_ set: YAMLNode) -> Bool {
        guard let server = set.value(at: podSpec)?["containers"]?.elements?.first,
            variable("SETUP_MODE", of: server) != nil
        else { return false }
        return variable("REDIS_MAJOR_VERSION", of: server)?["value"]?.text ?? "v7" == "v7"
    }

    private static func variable(_ name: String, of container: YAMLNode) -> YAMLNode? {
        container["env"]?.elements?.last { $0["name"]?.text == name }
    }

    private func has(_ name: String) -> Bool { Self.variable(name, of: server) != nil }

    private func value(_ name: String) -> String? { Self.variable(name, of: server)?["value"]?.text }

    private var dynamicConfig: [YAMLNode] { resource.node["spec"]?["redisConfig"]?["dynamicConfig"]?.elements ?? [] }

    private var mapName: String { "\(set["metadata"]?["name"]?.text ?? "")-generated" }

    var statefulSet: YAMLNode {
        var command = ["redis-server", "\(Self.folder)/redis.conf"]
        var variables: [YAMLDraft] = []
        if has("REDIS_PASSWORD") {
            command += ["--requirepass", "$(REDIS_PASSWORD)", "--masterauth", "$(REDIS_PASSWORD)"]
        }
        if value("NODEPORT") == "true" {
            // Kubernetes allocates the node ports, so only the pod knows them.
            variables.append(.variable("NODE_PORT", field: "metadata.annotations"))
            command += ["--cluster-announce-ip", "$(HOST_IP)"]
            command += ["--cluster-announce-port", "$(NODE_PORT)", "--cluster-announce-bus-port", "$(NODE_PORT)"]
        } else {
            variables.append(.variable("POD_IP", field: "status.podIP"))
            command += ["--cluster-announce-ip", "$(POD_IP)"]
        }
        let serverWithCommand = server.setting(
            ["command"], to: YAMLDraft.texts(command).node(at: resource.node.location)
        )
        .setting(["args"], to: nil).appending(variables, to: ["env"])
        .appending([.mount("generated-config", at: Self.folder)], to: ["volumeMounts"])
        let path = Self.podSpec + ["containers"]
        let otherContainers = set.value(at: path)?.elements?.dropFirst() ?? []
        let volume: YAMLDraft = ["name": "generated-config", "configMap": ["name": .text(mapName)]]
        return set.setting(
            path, to: YAMLNode(content: .sequence([serverWithCommand] + otherContainers), location: server.location)
        )
        .appending([volume], to: Self.podSpec + ["volumes"])
    }

    var configMap: YAMLNode {
        resource.configMap(mapName, file: "redis.conf", lines: scriptLines + accessLines + userLines)
            .setting(["metadata", "namespace"], to: set["metadata"]?["namespace"])
    }

    /// A directive with the value and source location of a variable.
    private func line(_ directive: String, _ name: String, otherwise: String? = nil) -> [YAMLDraft] {
        guard let variable = Self.variable(name, of: server) else {
            return otherwise.map { [.text("\(directive) \($0)")] } ?? []
        }
        // An include of an unknown file marks the configuration as not fully read.
        guard let text = variable["value"]?.text else { return ["include /the-variable-\(name)"] }
        return [YAMLDraft.text("\(directive) \(text)").placed(at: variable)]
    }

    /// The image kept nodes.conf beside the data until June 2023, when 6.2.12 was the latest release of 6.2. Its tag
    /// v7.0.5 was current both before and after that, and is taken to be the newer build.
    private var defaultNodeConfFolder: String {
        guard !usesAgent, let tag = server["image"]?.text?.firstMatch(of: /:v(\d+)\.(\d+)(?:\.(\d+))?$/) else {
            return "/node-conf"
        }
        let version: [Int] = [tag.1, tag.2, tag.3 ?? "99"].compactMap { Int($0) }
        return version.lexicographicallyPrecedes([6, 2, 13]) ? "/data" : "/node-conf"
    }

    /// The lines of redis_mode_setup and persistence_setup in entrypoint.sh.
    private var scriptLines: [YAMLDraft] {
        var lines: [YAMLDraft] = [
            "cluster-enabled yes", "cluster-require-full-coverage no", "cluster-migration-barrier 1",
            "cluster-config-file \(value("NODE_CONF_DIR") ?? defaultNodeConfFolder)/nodes.conf",
        ]
        if usesAgent, resource.release.has(.longAgentTimeout) {
            lines += line("cluster-node-timeout", "CLUSTER_NODE_TIMEOUT", otherwise: "15000")
        } else {
            lines.append("cluster-node-timeout 5000")
        }
        if value("PERSISTENCE_ENABLED") == "true" {
            lines += ["save 900 1", "save 300 10", "save 60 10000", "appendonly yes"]
            lines += line("dir", "DATA_DIR", otherwise: "/data")
        }
        return lines + line("maxmemory", "REDIS_MAX_MEMORY")
    }

    /// The lines of set_redis_password, tls_setup, acl_setup and port_setup in entrypoint.sh.
    private var accessLines: [YAMLDraft] {
        var lines: [YAMLDraft] = has("REDIS_PASSWORD") ? [] : ["protected-mode no"]
        if value("ACL_MODE") == "true" { lines += line("aclfile", "ACL_FILE_PATH", otherwise: "/etc/redis/user.acl") }
        guard value("TLS_MODE") == "true" else { return lines + line("port", "REDIS_PORT") }
        lines += ["port 0", "tls-auth-clients optional", "tls-replication yes", "tls-cluster yes"]
        lines += line("tls-port", "REDIS_PORT", otherwise: "6379")
        lines += line("tls-cert-file", "REDIS_TLS_CERT") + line("tls-key-file", "REDIS_TLS_CERT_KEY")
        return lines + line("tls-ca-cert-file", has("REDIS_TLS_CA_KEY") ? "REDIS_TLS_CA_KEY" : "REDIS_TLS_CA_CERT")
    }

    /// external_config; then the operator's CONFIG SET (k8sutils/redis.go, applyDynamicConfig).
    private var userLines: [YAMLDraft] {
        var lines: [YAMLDraft] = []
        if let externalConfigMapName, !lacksExternalFile {
            let path = value("EXTERNAL_CONFIG_FILE") ?? "/etc/redis/external.conf.d/\(Self.externalKey)"
            lines.append(YAMLDraft.text("include \(path)").placed(at: externalConfigMapName))
        }
        for setting in dynamicConfig {
            if let text = setting.text { lines.append(YAMLDraft.text(text).placed(at: setting)) }
        }
        return lines
    }

    /// Whether anything writes redis.conf. Without that file, the servers don't run in cluster mode.
    private var notesOnImage: Notes {
        var notes = Notes()
        let gate = "the operator's feature gate \(Self.gate)"
        guard Self.lacksScript(server) else {
            notes.assume(resource.reference, "\(gate) is off, and the image's entrypoint.sh writes redis.conf")
            return notes
        }
        if !usesAgent, ImageName(server["image"]?.text ?? "").isOfficial {
            notes.findings.append(
                Finding(
                    .failedCreation, .problem, resource.reference,
                    "its servers don't run in cluster mode: before 0.20, the operator needs the entrypoint.sh of "
                        + "its own image", advice: "use the image quay.io/opstree/redis", causing: .noCreation))
            return notes
        }
        if usesAgent, isGateStated { return notes }
        let need: String = usesAgent ? "\(gate), which is off by default" : "its entrypoint.sh in the image"
        notes.doubt(
            "operator/image", "the image is not OT-Container-Kit's, so cluster mode needs \(need)",
            of: resource.reference, at: resource.node.location, settledBy: .replicasInSync)
        return notes
    }

    var notes: Notes {
        var notes = Notes()
        // The operator sets these after the start, so they override the password that the servers start with.
        for setting in dynamicConfig
        where has("REDIS_PASSWORD") {
            guard ["requirepass", "masterauth"].contains(where: (setting.text ?? "").lowercased().hasPrefix) else {
                continue
            }
            notes.doubt(
                "replication", "dynamicConfig sets a password beside redisSecret", of: resource.reference,
                at: setting.location,
                settledBy: .replicasInSync)
        }
        if resource.release.has(.losesDynamicConfig), let first = dynamicConfig.first {
            notes.doubt(
                "operator/dynamicConfig", "\(resource.operatorVersion) may not set dynamicConfig again after a restart",
                of: resource.reference, at: first.location)
        }
        if let externalConfigMapName, usesAgent, !resource.release.has(.agentReadsConfig) {
            notes.doubt(
                "operator/additionalRedisConfig",
                "the init container of \(resource.operatorVersion) may ignore additionalRedisConfig",
                of: resource.reference, at: externalConfigMapName.location)
        }
        if isGateAssumed { notes += notesOnImage }
        if let externalConfigMapName, lacksExternalFile {
            notes.warn(
                at: externalConfigMapName.location,
                "ConfigMap \(YAMLNode.shortened(externalConfigMapName.text ?? "")) has no \(Self.externalKey)",
                "the servers read only that key", instead: "rename its key to \(Self.externalKey)")
        }
        if !usesAgent, let variable = Self.variable("REDIS_MAX_MEMORY", of: server) {
            notes.warn(
                at: variable.location, "maxMemoryPercentOfLimit is assumed to set maxmemory",
                "the image's entrypoint.sh of July 2025 ignores it, and only the operator's init container applies it",
                instead: "check with CONFIG GET maxmemory, or set maxmemory in redisConfig.dynamicConfig")
        }
        return notes
    }
}
