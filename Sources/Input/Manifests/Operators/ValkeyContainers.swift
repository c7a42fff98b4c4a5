import SavedText
import SystemModel

/// The containers of a ValkeyCluster's pods. Comments name the Go functions that each part mirrors, in
/// valkey-operator's internal/controller/valkeynode_resources.go.
struct ValkeyContainers {
    /// Equivalent to the scripts in internal/controller/scripts.
    static var scripts: [(key: String, value: YAMLDraft)] {
        [
            ("liveness-check.sh", "#!/bin/sh\ntimeout 4 valkey-cli ping | grep -E 'PONG|LOADING|MASTERDOWN'\n"),
            ("readiness-check.sh", "#!/bin/sh\ntimeout 1 valkey-cli ping | grep PONG\n"),
        ]
    }

    /// The key by which a strategic merge patch matches the elements of a container's list.
    private static let mergeKeys: [String: String] = [
        "env": "name", "ports": "containerPort", "volumeMounts": "mountPath", "volumeDevices": "devicePath",
    ]

    let all: [YAMLNode]

    /// Builds the server and the exporter (buildContainersDef), then applies `spec.containers` (mergePatchContainers).
    init(_ resource: OperatorResource, _ spec: ManifestFields, hasTLS: Bool) {
        let base = [Self.server(resource, spec, hasTLS: hasTLS)] + Self.exporter(spec)
        let patches = spec.children("containers").filter { !$0.name().isEmpty }.map(\.node)
        all = Self.merged(base.map { $0.node(at: resource.node.location) }, with: patches, by: "name")
    }

    private static func server(_ resource: OperatorResource, _ spec: ManifestFields, hasTLS: Bool) -> YAMLDraft {
        // users.go, getSystemPasswordSecretName.
        let passwordSecret = "internal-\(resource.name)-system-passwords"
        var variables: [YAMLDraft] = [.variable("POD_IP", field: "status.podIP")]
        var command = ["valkey-server", "/config/valkey.conf", "--cluster-announce-ip", "$(POD_IP)"]
        if resource.release.has(.operatorLogin) {
            variables += [
                .variable("PRIMARY_AUTH", secret: passwordSecret, key: "_replication"),
                .variable("VALKEY_USER", "_operator"),
                .variable("VALKEYCLI_AUTH", secret: passwordSecret, key: "_operator"),
            ]
            command += ["--primaryuser", "_replication", "--primaryauth", "$(PRIMARY_AUTH)"]
        }
        var mounts: [YAMLDraft] = [
            .mount("scripts", at: "/scripts"), .mount("valkey-conf", at: "/config"),
            .mount("users-acl", at: "/config/users"),
        ]
        if resource.release.has(.dataVolume) || spec.has("persistence") { mounts.append(.mount("data", at: "/data")) }
        if hasTLS {
            mounts.append(.mount("tls-certs", at: "/tls"))
            variables.append(
                .variable("VALKEY_TLS_ARGS", "--tls --cacert /tls/ca.crt --cert /tls/tls.crt --key /tls/tls.key"))
        }
        let ports: YAMLDraft = [
            ["name": "client", "containerPort": "6379"], ["name": "cluster-bus", "containerPort": "16379"],
        ]
        let image = spec.text("image").flatMap { $0.isEmpty ? nil : $0 } ?? "valkey/valkey:9.0.0"
        return [
            "name": "server", "image": YAMLDraft.text(image).placed(at: spec.value("image")),
            "resources": .copied(spec.value("resources")), "command": .texts(command), "env": .list(variables),
            "ports": ports, "volumeMounts": .list(mounts), "startupProbe": probe("liveness", timeout: 5, failures: 20),
            "livenessProbe": probe("liveness", timeout: 5, failures: 5),
            "readinessProbe": probe("readiness", timeout: 2, failures: 5),
        ]
    }

    private static func probe(_ script: String, timeout: Int, failures: Int) -> YAMLDraft {
        [
            "initialDelaySeconds": "5", "periodSeconds": "5", "timeoutSeconds": .number(timeout),
            "failureThreshold": .number(failures),
            "exec": ["command": ["/bin/sh", "-c", "/scripts/\(script)-check.sh"]],
        ]
    }

    /// metrics_exporter.go, generateMetricsExporterContainerDef. It is enabled if the field is absent.
    private static func exporter(_ spec: ManifestFields) -> [YAMLDraft] {
        let fields = spec.child("exporter")
        guard fields?.boolean("enabled") ?? true else { return [] }
        let exporter: YAMLDraft = [
            "name": "metrics-exporter", "image": .text(fields?.text("image") ?? "oliver006/redis_exporter:v1.80.0"),
            "resources": .copied(fields?.value("resources")),
        ]
        return [exporter]
    }

    /// Patches the elements that have the same key, and appends the other patches.
    private static func merged(_ base: [YAMLNode], with patches: [YAMLNode], by key: String) -> [YAMLNode] {
        var result = base
        for patch in patches {
            if let index = result.firstIndex(where: { $0[key]?.text == patch[key]?.text }) {
                result[index] = merged(result[index], with: patch)
            } else {
                result.append(patch)
            }
        }
        return result
    }

    private static func merged(_ base: YAMLNode, with patch: YAMLNode) -> YAMLNode {
        guard var entries = base.entries, let changes = patch.entries else { return patch }
        for var change in changes where !change.value.isNull {
            guard let index = entries.firstIndex(where: { $0.key == change.key }) else {
                entries.append(change)
                continue
            }
            let old = entries[index].value
            if let key = mergeKeys[change.key], let elements = old.elements, let patches = change.value.elements {
                change.value.content = .sequence(merged(elements, with: patches, by: key))
            } else {
                change.value = merged(old, with: change.value)
            }
            entries[index] = change
        }
        return YAMLNode(content: .mapping(entries), location: patch.location)
    }
}
