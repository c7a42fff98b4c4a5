import Kubernetes
import Manifests
import PodAnalysis
import SavedText

/// The API server's validation rules that involve several fields. `ObjectSchema` checks single fields, and calls this
/// for each mapping, with the name that its table gives to the mapping's type.
enum FieldRelations {
    static func violations(in node: YAMLNode, type: String) -> [Violation] {
        func text(_ key: String) -> String { node[key]?.text ?? "" }
        let fields: [String] = (node.entries ?? []).filter { !$0.value.isNull }.map(\.key)
        switch type {
        case "SetSpec": return workloadViolations(node)
        case "ServiceSpec": return serviceViolations(node)
        case "Container": return containerViolations(node)
        case "PodSpec":
            return requireUnique("name", in: node.list("containers") + node.list("initContainers"), at: "containers")
                + requireUnique("name", in: node.list("volumes"), at: "volumes")
        case "Probe", "Hook":
            return require(
                ["exec", "tcpSocket", "httpGet", "grpc", "sleep"].count(where: fields.contains) == 1, "",
                "needs exactly one handler")
        case "Variable":
            return require(!fields.contains("valueFrom") || text("value").isEmpty, "", "has both value and valueFrom")
        case "ValueSource": return require(fields.count == 1, "", "needs exactly one source")
        // A volume has its name and at most one source.
        case "Volume": return require(fields.count <= 2, "", "has several sources")
        case "Files": return require(!text("name").isEmpty || !text("secretName").isEmpty, "", "needs a name")
        case "Strategy":
            return require(
                text("type") != "OnDelete" || !fields.contains("rollingUpdate"), "", "has rollingUpdate with OnDelete")
        case "Requirement":
            let takesValues = !text("operator").contains("Exist")
            let hasValues = !node.list("values").isEmpty
            return require(takesValues == hasValues, "values", takesValues ? "is required" : "must be empty")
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
        case "VolumeSpec": return require((node.at("capacity.storage")?.amount ?? 0) > 0, "capacity", "needs a size")
        default: return []
        }
    }

    /// Returns one violation if the condition is false, and none otherwise.
    ///
    /// - Parameter keys: the dotted path of the faulty field; empty for the mapping itself.
    /// - Parameter predicate: the rest of the message after the path.
    private static func require(_ condition: Bool, _ keys: String, _ predicate: String) -> [Violation] {
        condition ? [] : [Violation(keys, predicate)]
    }

    private static func requireUnique(_ key: String, in items: [YAMLNode], at keys: String) -> [Violation] {
        let values = items.compactMap { $0[key]?.text }
        return require(Set(values).count == values.count, keys, "has the same \(key) twice")
    }

    private static func containerViolations(_ container: YAMLNode) -> [Violation] {
        var problems = requireUnique("name", in: container.list("ports"), at: "ports")
        problems += requireUnique("mountPath", in: container.list("volumeMounts"), at: "volumeMounts")
        for path in ["livenessProbe.successThreshold", "startupProbe.successThreshold"] {
            problems += require((container.at(path)?.amount ?? 1) <= 1, path, "must be 1")
        }
        for request in container.at("resources.requests")?.entries ?? [] {
            guard let amount = request.value.amount, let limit = container.at("resources.limits")?[request.key]?.amount
            else { continue }
            problems += require(
                amount <= limit, "resources", "requests more \(YAMLNode.shortened(request.key)) than its limit")
        }
        return problems
    }

    private static func workloadViolations(_ spec: YAMLNode) -> [Violation] {
        let labels = spec.at("template.metadata.labels").map(Labels.init(node:)) ?? [:]
        var problems = require(
            spec.at("selector").map { LabelSelector($0).matches(labels) } != false, "template.metadata.labels",
            "does not match spec.selector")
        let volumes = (spec.list("template.spec.volumes") + spec.list("volumeClaimTemplates")).map(\.itemName)
        for list in ["containers", "initContainers"] {
            for container in spec.list("template.spec.\(list)") {
                let path = FieldPath(parts: ["template", "spec", list]).appending(item: container.itemName ?? "")
                    .appending("volumeMounts")
                problems += container.list("volumeMounts").filter { !volumes.contains($0["name"]?.text) }.map {
                    Violation(path.appending(item: $0.itemName ?? ""), "names no volume")
                }
            }
        }
        return problems
    }

    private static func serviceViolations(_ spec: YAMLNode) -> [Violation] {
        let ports = spec.list("ports")
        let isHeadless = spec["clusterIP"]?.text == "None"
        let isExternal = ["NodePort", "LoadBalancer"].contains(spec["type"]?.text)
        var problems = requireUnique("name", in: ports, at: "ports")
        problems += requireUnique("port", in: ports.filter { ($0["protocol"]?.text ?? "TCP") == "TCP" }, at: "ports")
        problems += require(
            ports.count < 2 || ports.allSatisfy { $0["name"]?.text?.isEmpty == false }, "ports",
            "needs a name for each port")
        problems += require(!ports.isEmpty || isHeadless || spec["externalName"] != nil, "ports", "is required")
        problems += require(!isExternal || !isHeadless, "type", "must be ClusterIP for a headless Service")
        problems += require(
            isExternal || ports.allSatisfy { $0["nodePort"]?.isBlank != false }, "ports",
            "has a nodePort, which needs another type")
        return problems
    }
}
