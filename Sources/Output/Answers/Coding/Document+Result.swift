import JSON

extension Document {
    /// The tree from which a result's JSON and YAML are written.
    package init<Result: CommandResult>(_ result: Result) { self = .object(Self.entries(of: result)) }

    /// The fields of a result, in order.
    static func entries<Result: CommandResult>(of result: Result) -> [(key: String, value: Document)] {
        guard case .object(let members) = JSONValue(encoding: result) else { return [] }
        return members.map { name, value in
            guard case .list(let rows) = value, Result.rowLists.contains(name) else {
                return (name, Document(json: value))
            }
            return (name, .rows(count: rows.count) { Document(json: rows[$0]) })
        }
    }

    private init(json: JSONValue) {
        self =
            switch json {
            case .null: .null
            case .boolean(let value): .boolean(value)
            case .number(let digits): .digits(digits)
            case .text(let text): .text(text)
            case .list(let elements): .list(elements.map(Document.init(json:)))
            case .object(let members): .object(members.map { ($0.name, Document(json: $0.value)) })
            }
    }
}
