import FoundationEssentials

/// Reads and writes JSON of any shape as dictionaries, arrays, strings, numbers and Booleans.
struct UntypedJSON: Codable {
    private struct Null {}

    let value: Any

    init(_ value: Any) { self.value = value }

    init(parsing data: Data) throws { self = try JSONDecoder().decode(UntypedJSON.self, from: data) }

    /// Indented, and with the keys in the order that kubectl gives them.
    func text() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(self), as: UTF8.self)
    }

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let text = try? container.decode(String.self) {
            value = text
        } else if let fields = try? container.decode([String: UntypedJSON].self) {
            value = fields.mapValues(\.value)
        } else if let elements = try? container.decode([UntypedJSON].self) {
            value = elements.map(\.value)
        } else if let flag = try? container.decode(Bool.self) {
            value = flag
        } else if let number = try? container.decode(Int.self) {
            value = number
        } else if container.decodeNil() {
            value = Null()
        } else {
            value = try container.decode(Double.self)
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch value {
        case let fields as [String: Any]: try container.encode(fields.mapValues { UntypedJSON($0) })
        case let elements as [Any]: try container.encode(elements.map { UntypedJSON($0) })
        case let scalar as any Encodable: try container.encode(scalar)
        case is Null: try container.encodeNil()
        default: preconditionFailure("\(type(of: value)) is no JSON value")
        }
    }
}
