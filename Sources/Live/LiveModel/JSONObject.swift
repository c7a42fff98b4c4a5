import JSON

/// A Kubernetes object, or a part of one.
typealias JSONObject = [String: JSONValue]

extension JSONObject {
    func object(_ path: String...) -> JSONObject { path.reduce(self) { $0[$1]?.fields ?? [:] } }
    func objects(_ key: String) -> [JSONObject] { self[key]?.objects ?? [] }
    func string(_ key: String) -> String { self[key]?.string ?? "" }
    func strings(_ key: String) -> [String] { self[key]?.strings ?? [] }

    var kind: String { string("kind") }
    var name: String { object("metadata").string("name") }
    /// For example, `StatefulSet/redis`.
    var reference: String { "\(kind)/\(name)" }
    var owners: [String] {
        object("metadata").objects("ownerReferences").map { "\($0.kind)/\($0.string("name"))" }
    }

    /// A Pod itself, or the pod template of a workload.
    var pod: JSONObject {
        switch kind {
        case "Pod": self
        case "CronJob": object("spec", "jobTemplate", "spec", "template")
        default: object("spec", "template")
        }
    }

    var containers: [JSONObject] {
        pod.object("spec").objects("initContainers") + pod.object("spec").objects("containers")
    }

    /// The IP addresses of a Pod.
    var addresses: [String] {
        let status = object("status")
        return ([status.string("podIP")] + status.objects("podIPs").map { $0.string("ip") }).filter { !$0.isEmpty }
    }

    /// All nested mappings, at any depth, that are the value of the given key.
    func all(_ key: String) -> [JSONObject] {
        flatMap { name, value -> [JSONObject] in
            var children = value.objects ?? []
            if let child = value.fields { children = [child] }
            return name == key ? children : children.flatMap { $0.all(key) }
        }
    }
}

/// Each accessor is nil if the value has another type.
extension JSONValue {
    /// Sorts the keys, as kubectl does.
    init(fields: JSONObject) { self = .object(fields.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }) }
    init(objects: [JSONObject]) { self = .list(objects.map { JSONValue(fields: $0) }) }
    init(strings: [String]) { self = .list(strings.map(JSONValue.text)) }

    var string: String? { if case .text(let text) = self { text } else { nil } }
    var strings: [String]? { elements(\.string) }
    var objects: [JSONObject]? { elements(\.fields) }

    var fields: JSONObject? {
        guard case .object(let members) = self else { return nil }
        return JSONObject(members.map { ($0.name, $0.value) }) { first, _ in first }
    }

    private func elements<Element>(_ read: (JSONValue) -> Element?) -> [Element]? {
        guard case .list(let values) = self else { return nil }
        let elements: [Element] = values.compactMap(read)
        return elements.count == values.count ? elements : nil
    }
}
