/// A JSON object whose keys are data, such as the names of parameters. It keeps their order.
package struct OrderedMap<Value: Codable & Sendable>: Codable, Sendable {
    package var entries: [(key: String, value: Value)]

    package init(_ entries: [(key: String, value: Value)]) { self.entries = entries }

    package var keys: [String] { entries.map(\.key) }
    package var values: [Value] { entries.map(\.value) }

    package subscript(key: String) -> Value? { entries.first { $0.key == key }?.value }

    package init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: PathKey.self)
        entries = try container.allKeys.map { ($0.stringValue, try container.decode(Value.self, forKey: $0)) }
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: PathKey.self)
        for (key, value) in entries { try container.encode(value, forKey: PathKey(stringValue: key)) }
    }
}

/// Any key of an object, or an index of a list.
struct PathKey: CodingKey {
    let stringValue: String
    var intValue: Int?

    init(stringValue: String) { self.stringValue = stringValue }

    init(intValue: Int) {
        stringValue = String(intValue)
        self.intValue = intValue
    }
}
