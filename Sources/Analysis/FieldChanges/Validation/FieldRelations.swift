import Kubernetes
import Manifests
import PodAnalysis
import SavedText

/// The API server's rules that concern several fields of one value.
enum FieldRelations {
    static func violations(in node: YAMLNode, type: String) -> [Violation] {
        func text(_ key: String) -> String { node[key]?.text ?? "" }
        let fields: [String] = (node.entries ?? []).filter { !$0.value.isNull }.map(\.key)
        switch type {
        case "SetSpec": return ofWorkload(node)
        case "ServiceSpec": return ofService(node)
        case "Container": return ofContainer(node)
        case "PodSpec":
            return repeated("name", in: node.list("containers") + node.list("initContainers"), at: "containers")
                + repeated("name", in: node.list("volumes"), at: "volumes")
        case "Probe", "Hook":
            return require(
                ["exec", "tcpSocket", "httpGet", "grpc", "sleep"].count(where: fields.contains) == 1, "",
                "needs exactly one handler")
        case "Variable":
            return require(!fields.contains("valueFrom") || text("value").isEmpty, "", "has both value and valueFrom")
        case "ValueSource": return require(fields.count == 1, "", "needs exactly one source")
        case "Volume": return require(fields.count <= 2, "", "has several sources")
        case "Files": return require(!text("name").isEmpty || !text("secretName").isEmpty, "", "needs a name")
        case "Strategy":
            return require(
                text("type") != "OnDelete" || !fields.contains("rollingUpdate"), "", "has rollingUpdate with OnDelete")
        case "Requirement":
            let takesValues = !text("operator").contains("Exist")
            return require(
                takesValues != node.list("values").isEmpty, "values", takesValues ? "is required" : "must be empty")
        case "Toleration":
            let isValid = text("operator") == "Exists" ? text("value").isEmpty : !text("key").isEmpty
            return require(isValid, "", "needs a key, or the operator Exists without a value")
                + require(
                    !fields.contains("tolerationSeconds") || text("effect") == "NoExecute", "effect",
                    "must be NoExecute")
        case "Spread":
            return require(
                !fields.contains("minDomains") || text("whenUnsatisfiable") == "DoNotSchedule", "minDomains",
                "needs DoNotSchedule")
        case "Security":
            return require(
                text("privileged") != "true" || text("allowPrivilegeEscalation") != "false", "privileged",
                "needs allowPrivilegeEscalation")
        case "VolumeSpec": return require(node.at("capacity.storage")?.amount ?? 0 > 0, "capacity", "needs a size")
        default: return []
        }
    }

    private static func require(_ condition: Bool, _ keys: String, _ predicate: String) -> [Violation] {
        condition ? [] : [Violation(keys, predicate)]
    }

    private static func repeated(_ key: String, in items: [YAMLNode], at keys: String) -> [Violation] {
        let values = items.compactMap { $0[key]?.text }
        return require(Set(values).count == values.count, keys, "has the same \(key) twice")
    }

    private static func ofContainer(_ container: YAMLNode) -> [Violation] {
        var found = repeated("name", in: container.list("ports"), at: "ports")
        found += repeated("mountPath", in: container.list("volumeMounts"), at: "volumeMounts")
        for path in ["livenessProbe.successThreshold", "startupProbe.successThreshold"] {
            found += require(container.at(path)?.amount ?? 1 <= 1, path, "must be 1")
        }
        for request in container.at("resources.requests")?.entries ?? [] {
            guard let amount = request.value.amount, let limit = container.at("resources.limits")?[request.key]?.amount
            else { continue }
            found += require(
                amount <= limit, "resources", "requests more \(YAMLNode.shortened(request.key)) than its limit")
        }
        return found
    }

    private static func ofWorkload(_ spec: YAMLNode) -> [Violation] {
        let labels = spec.at("template.metadata.labels").map(Labels.init(node:)) ?? [:]
        var found = require(
            spec.at("selector").map { LabelSelector($0).matches(labels) } != false, "template.metadata.labels",
            "does not match spec.selector")
        let volumes = (spec.list("template.spec.volumes") + spec.list("volumeClaimTemplates")).map(\.itemName)
        for list in ["containers", "initContainers"] {
            for container in spec.list("template.spec.\(list)") {
                let path = FieldPath(parts: ["template", "spec", list]).appending(item: container.itemName ?? "")
                    .appending("volumeMounts")
                found += container.list("volumeMounts").filter { !volumes.contains($0["name"]?.text) }.map {
                    Violation(path.appending(item: $0.itemName ?? ""), "names no volume")
                }
            }
        }
        return found
    }

    private static func ofService(_ spec: YAMLNode) -> [Violation] {
        let ports = spec.list("ports")
        let isHeadless = spec["clusterIP"]?.text == "None"
        let isExternal = ["NodePort", "LoadBalancer"].contains(spec["type"]?.text)
        var found = repeated("name", in: ports, at: "ports")
        found += repeated("port", in: ports.filter { $0["protocol"]?.text ?? "TCP" == "TCP" }, at: "ports")
        found += require(
            ports.count < 2 || ports.allSatisfy { $0["name"]?.text?.isEmpty == false }, "ports",
            "needs a name for each port")
        found += require(!ports.isEmpty || isHeadless || spec["externalName"] != nil, "ports", "is required")
        found += require(!isExternal || !isHeadless, "type", "must be ClusterIP for a headless Service")
        found += require(
            isExternal || ports.allSatisfy { $0["nodePort"]?.isBlank != false }, "ports",
            "has a nodePort, which needs another type")
        return found
    }
}
