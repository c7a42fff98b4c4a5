/// The parts of a JSON value that are kept. An allow-list for an array applies to each of its elements.
indirect enum AllowList: Sendable, ExpressibleByDictionaryLiteral, ExpressibleByStringLiteral {
    case everything
    /// Keeps these fields of a mapping. `*` matches all other fields that are mappings.
    case fields([String: AllowList])
    /// Keeps the entries of a mapping whose keys pass a test.
    case entries(@Sendable (String) -> Bool)

    init(dictionaryLiteral fields: (String, AllowList)...) { self = .fields(Dictionary(uniqueKeysWithValues: fields)) }

    /// Names of fields that are kept whole, separated by white space.
    init(stringLiteral names: String) {
        let fields = names.split(whereSeparator: \.isWhitespace).map { (String($0), AllowList.everything) }
        self = .fields(Dictionary(uniqueKeysWithValues: fields))
    }

    /// The fields of both lists. If both name a field, the second list wins.
    static func + (first: AllowList, second: AllowList) -> AllowList {
        guard case .fields(let one) = first, case .fields(let other) = second else { return second }
        return .fields(one.merging(other) { _, newer in newer })
    }

    func filter(_ object: [String: Any]) -> [String: Any] {
        switch self {
        case .everything: return object
        case .entries(let isKept): return object.filter { isKept($0.key) }
        case .fields(let lists):
            var kept: [String: Any] = [:]
            for (key, value) in object {
                let list = lists[key] ?? (value is [String: Any] ? lists["*"] : nil)
                kept[key] = list?.filter(value: value)
            }
            return kept
        }
    }

    private func filter(value: Any) -> Any? {
        if case .everything = self { return value }
        if let elements = value as? [Any] { return elements.compactMap(filter(value:)) }
        return (value as? [String: Any]).map { filter($0) }
    }
}

/// A Kubernetes object, or a part of one, as `UntypedJSON` reads it.
typealias JSONObject = [String: Any]

extension JSONObject {
    func object(_ path: String...) -> JSONObject { path.reduce(self) { $0[$1] as? JSONObject ?? [:] } }
    func objects(_ key: String) -> [JSONObject] { self[key] as? [JSONObject] ?? [] }
    func string(_ key: String) -> String { self[key] as? String ?? "" }
    func strings(_ key: String) -> [String] { self[key] as? [String] ?? [] }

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
            var children = value as? [JSONObject] ?? []
            if let child = value as? JSONObject { children = [child] }
            return name == key ? children : children.flatMap { $0.all(key) }
        }
    }
}
