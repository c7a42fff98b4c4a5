package import JSON
import Wording

extension JSONValue {
    /// The tree from which a result's JSON and YAML are written, so that they agree.
    package init(_ result: some CommandResult) { self = .object(Self.members(of: result)) }

    /// The fields of a result, in order.
    package static func members<Result: CommandResult>(of result: Result) -> [(name: String, value: JSONValue)] {
        guard case .object(let members) = JSONValue(encoding: result) else { return [] }
        return members.map { name, value in
            guard case .list(let rows) = value, Result.rowLists.contains(name) else { return (name, value) }
            return (name, .rows(count: rows.count) { rows[$0] })
        }
    }

    package static func integer(_ value: Int) -> JSONValue { .number(String(value)) }

    /// A number with at most `decimals` decimal places; null if it is not finite.
    package static func rounded(_ value: Double, decimals: Int) -> JSONValue {
        value.isFinite ? .number(Digits.shortest(value, decimals)) : .null
    }

    /// Nanoseconds as milliseconds with three decimals.
    package static func milliseconds(_ nanoseconds: Double) -> JSONValue { .rounded(nanoseconds / 1e6, decimals: 3) }

    package static func milliseconds(_ nanoseconds: Int64) -> JSONValue { milliseconds(Double(nanoseconds)) }
}
