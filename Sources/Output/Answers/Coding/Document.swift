/// A result as a tree with ordered keys. JSON and YAML are both written from it, so that they agree and the same input
/// gives the same bytes.
package enum Document {
    case null
    case boolean(Bool)
    case integer(Int)
    /// A number with at most `decimals` decimal places. A non-finite number is written as null.
    case number(Double, decimals: Int)

    /// A number that a typed result has already written.
    case digits(String)
    case text(String)
    case list([Document])
    case object([(key: String, value: Document)])
    /// Like a list, but each element is created when it is written, so that a million of them need no memory.
    case rows(count: Int, row: (Int) -> Document)

    /// Nanoseconds as milliseconds with three decimals.
    static func milliseconds(_ nanoseconds: Double) -> Document { .number(nanoseconds / 1e6, decimals: 3) }

    static func milliseconds(_ nanoseconds: Int64) -> Document { milliseconds(Double(nanoseconds)) }

    static func texts(_ texts: [String]) -> Document { .list(texts.map { .text($0) }) }

    /// True if it fits on one line, because it contains no objects or lists.
    package var isScalar: Bool {
        switch self {
        case .null, .boolean, .integer, .number, .digits, .text: true
        case .list, .object, .rows: false
        }
    }

    package var isEmpty: Bool {
        switch self {
        case .list(let elements): elements.isEmpty
        case .object(let entries): entries.isEmpty
        case .rows(let count, _): count == 0
        case .null, .boolean, .integer, .number, .digits, .text: false
        }
    }
}

/// Rows are made when they are written, by the document's creator. Declared explicitly, because the compiler fails to
/// infer it (Swift 6.3, "circular reference", depending on the order of the files).
@available(*, unavailable)
extension Document: Sendable {}
