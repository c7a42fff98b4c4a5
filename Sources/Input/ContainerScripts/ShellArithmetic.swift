/// Evaluates the expression in `$((...))`.
struct ShellArithmetic {
    private var rest: [UInt8]
    private var index = 0
    private var depth = 0
    /// Returns a variable's value; nil if it is known only inside the pod.
    private let variable: (String) -> Int?
    /// The variables that the expression has assigned, in order. A value is nil if it is unknown.
    private(set) var assigned: [(name: String, value: Int?)] = []

    private static let binary: [(marks: [String], level: Int)] = [
        (["||"], 1), (["&&"], 2), (["==", "!="], 3), (["<=", ">=", "<", ">"], 4), (["+", "-"], 5),
        (["*", "/", "%"], 6),
    ]

    init(_ text: String, variable: @escaping (String) -> Int?) {
        rest = text.utf8.filter { $0 > 0x20 }
        self.variable = variable
    }

    /// Nil if the value is unknown or the expression is invalid.
    mutating func value() -> Int? {
        if rest.isEmpty { return 0 }
        let value = conditional()
        return index == rest.count ? value : nil
    }

    private func isAhead(_ mark: String) -> Bool { rest[index...].starts(with: mark.utf8) }

    private mutating func take(_ mark: String) -> Bool {
        guard isAhead(mark) else { return false }
        index += mark.utf8.count
        return true
    }

    private mutating func conditional() -> Int? {
        depth += 1
        defer { depth -= 1 }
        guard depth < 20 else { return nil }
        let condition = operation(1)
        guard take("?") else { return condition }
        let first = conditional()
        guard take(":") else { return nil }
        let second = conditional()
        return condition.flatMap { $0 != 0 ? first : second }
    }

    private mutating func operation(_ level: Int) -> Int? {
        guard level <= Self.binary.count else { return operand() }
        var value = operation(level + 1)
        while let mark = Self.binary[level - 1].marks.first(where: isAhead) {
            index += mark.utf8.count
            let other = operation(level + 1)
            value = value.flatMap { one in other.flatMap { Self.result(one, mark, $0) } }
        }
        return value
    }

    /// Nil if the result can't be represented.
    private static func result(_ one: Int, _ mark: String, _ other: Int) -> Int? {
        func checked(_ result: (partialValue: Int, overflow: Bool)) -> Int? {
            result.overflow ? nil : result.partialValue
        }
        return switch mark {
        case "||": one != 0 || other != 0 ? 1 : 0
        case "&&": one != 0 && other != 0 ? 1 : 0
        case "==": one == other ? 1 : 0
        case "!=": one != other ? 1 : 0
        case "<=": one <= other ? 1 : 0
        case ">=": one >= other ? 1 : 0
        case "<": one < other ? 1 : 0
        case ">": one > other ? 1 : 0
        case "+": checked(one.addingReportingOverflow(other))
        case "-": checked(one.subtractingReportingOverflow(other))
        case "*": checked(one.multipliedReportingOverflow(by: other))
        case "/": other == 0 ? nil : checked(one.dividedReportingOverflow(by: other))
        default: other == 0 ? nil : checked(one.remainderReportingOverflow(dividingBy: other))
        }
    }

    private mutating func operand() -> Int? {
        depth += 1
        defer { depth -= 1 }
        guard depth < 20, index < rest.count else { return nil }
        if take("(") {
            let value = conditional()
            return take(")") ? value : nil
        }
        for (mark, step) in [("++", 1), ("--", -1)] where take(mark) { return change(name(), by: step) }
        if take("-") { return operand().flatMap { $0 == .min ? nil : -$0 } }
        if take("+") { return operand() }
        if take("!") { return operand().map { $0 == 0 ? 1 : 0 } }
        let name = name()
        if let number = Int(name) { return number }
        guard !name.isEmpty else { return nil }
        let value = self[name]
        if take("++") {
            _ = change(name, by: 1)
        } else if take("--") {
            _ = change(name, by: -1)
        } else if take("+=") {
            return set(name, value.flatMap { one in conditional().flatMap { Self.result(one, "+", $0) } })
        } else if take("-=") {
            return set(name, value.flatMap { one in conditional().flatMap { Self.result(one, "-", $0) } })
        } else if isAhead("="), !isAhead("==") {
            index += 1
            return set(name, conditional())
        }
        return value
    }

    private subscript(name: String) -> Int? {
        assigned.last { $0.name == name }.map { $0.value } ?? variable(name)
    }

    private mutating func change(_ name: String, by step: Int) -> Int? {
        set(name, self[name].flatMap { Self.result($0, "+", step) })
    }

    private mutating func set(_ name: String, _ value: Int?) -> Int? {
        assigned.append((name, value))
        return value
    }

    private mutating func name() -> String {
        let start = index
        while index < rest.count, ShellScript.isNameByte(rest[index]) { index += 1 }
        return String(decoding: rest[start..<index], as: UTF8.self)
    }
}
