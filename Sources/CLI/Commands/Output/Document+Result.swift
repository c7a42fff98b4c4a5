import JSON

extension Document {
    /// What a reader of its JSON finds, without the detour over text: pages are made of it.
    var result: JSONValue {
        switch self {
        case .null: return .null
        case .boolean(let value): return .boolean(value)
        case .integer, .number, .scientific:
            let digits = JSONWriter.compact(self)
            return digits == "null" ? .null : .number(digits)
        case .text(let text): return .text(text)
        case .list(let elements): return .list(elements.map(\.result))
        case .object(let entries): return .object(entries.map { ($0.key, $0.value.result) })
        case .rows(let count, let row): return .list((0..<count).map { row($0).result })
        }
    }
}
