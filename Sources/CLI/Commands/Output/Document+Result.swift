import JSON
import Results

extension Document {
    /// The tree of a typed result, or of a part of one.
    init(encoding value: some Encodable) { self.init(JSONValue(encoding: value)) }

    private init(_ json: JSONValue) {
        self =
            switch json {
            case .null: .null
            case .boolean(let value): .boolean(value)
            case .number(let digits): .digits(digits)
            case .text(let text): .text(text)
            case .list(let elements): .list(elements.map { Document($0) })
            case .object(let members): .object(members.map { ($0.name, Document($0.value)) })
            }
    }

    /// The fields of a typed value, to be spliced into an untyped result.
    static func entries(of value: some Encodable) -> [(key: String, value: Document)] {
        if case .object(let entries) = Document(encoding: value) { entries } else { [] }
    }
    /// What a reader of its JSON finds, without the detour over text: pages are made of it.
    var result: JSONValue {
        switch self {
        case .null: return .null
        case .boolean(let value): return .boolean(value)
        case .integer, .number, .digits:
            let digits = JSONWriter.compact(self)
            return digits == "null" ? .null : .number(digits)
        case .text(let text): return .text(text)
        case .list(let elements): return .list(elements.map(\.result))
        case .object(let entries): return .object(entries.map { ($0.key, $0.value.result) })
        case .rows(let count, let row): return .list((0..<count).map { row($0).result })
        }
    }
}
