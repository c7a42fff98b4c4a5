package import JSON

/// A value of a result, as its JSON has it or as a command has just made it.
package typealias ResultValue = JSONValue

/// Asking for what is not there gives nil: a result may come from another version.
extension ResultValue {
    package subscript(_ name: String) -> ResultValue? {
        guard case .object(let members) = self, let member = members.first(where: { $0.name == name }) else {
            return nil
        }
        if case .null = member.value { return nil }
        return member.value
    }

    /// The members of a list, by its name or path; none if there is no such list.
    func list(_ path: String) -> [ResultValue] { self[path: path]?.elements ?? [] }

    static func words(for name: String) -> String { Amounts.words(for: name) }

    /// A member of a member: `outage.anySlot.p50`.
    package subscript(path path: String) -> ResultValue? {
        var value: ResultValue? = self
        for name in path.split(separator: ".") { value = value?[String(name)] }
        return value
    }

    /// Finite, as JSON's numbers are; one too large for a Double is none.
    package var number: Double? {
        guard case .number(let digits) = self, let number = Double(digits), number.isFinite else { return nil }
        return number
    }

    package var integer: Int? { number.flatMap { Int(exactly: $0) } }

    package var text: String? {
        guard case .text(let text) = self else { return nil }
        return text
    }

    package var boolean: Bool? {
        guard case .boolean(let value) = self else { return nil }
        return value
    }

    /// Empty if it is no list.
    package var elements: [ResultValue] {
        guard case .list(let values) = self else { return [] }
        return values
    }

    /// In the order of the text; empty if it is no object.
    package var members: [(name: String, value: ResultValue)] {
        guard case .object(let members) = self else { return [] }
        return members
    }

    package var texts: [String] { elements.compactMap(\.text) }

    /// Both ends of `[low, high]`; an end that is null is open.
    package var interval: (low: Double?, high: Double?)? {
        let ends = elements
        guard ends.count == 2 else { return nil }
        return (ends[0].number, ends[1].number)
    }

    /// A scalar as a table shows it; nil for lists and objects.
    package var scalar: String? {
        switch self {
        case .null: "-"
        case .boolean(let value): value ? "yes" : "no"
        case .number(let digits): digits
        case .text(let text): text
        case .list, .object: nil
        }
    }
}
