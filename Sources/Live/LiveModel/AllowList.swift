import JSON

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

    func filter(_ object: JSONObject) -> JSONObject {
        switch self {
        case .everything: return object
        case .entries(let isKept): return object.filter { isKept($0.key) }
        case .fields(let lists):
            var kept: JSONObject = [:]
            for (key, value) in object {
                let list = lists[key] ?? (value.fields != nil ? lists["*"] : nil)
                kept[key] = list?.filter(value: value)
            }
            return kept
        }
    }

    private func filter(value: JSONValue) -> JSONValue? {
        if case .everything = self { return value }
        if case .list(let elements) = value { return .list(elements.compactMap(filter(value:))) }
        return value.fields.map { JSONValue(fields: filter($0)) }
    }
}
