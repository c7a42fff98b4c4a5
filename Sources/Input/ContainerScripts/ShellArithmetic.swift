/// Evaluates the expression in `$((...))` by recursive descent. An unknown operand (nil) makes the result unknown.
struct ShellArithmetic {
    private var bytes: [UInt8]
    private var index = 0
    private var depth = 0
    /// Returns a variable's value; nil if it is known only inside the pod.
    private let variable: (String) -> Int?
    /// The variables that the expression has assigned, in order. A value is nil if it is unknown.
    private(set) var assigned: [(name: String, value: Int?)] = []

    /// Grouped by precedence, from lowest to highest.
    private static let binaryOperators = [
        ["||"], ["&&"], ["==", "!="], ["<=", ">=", "<", ">"], ["+", "-"], ["*", "/", "%"],
    ]
    private static let maxDepth = 20

    init(_ text: String, variable: @escaping (String) -> Int?) {
        // Drops white space and control characters.
        bytes = text.utf8.filter { $0 > UInt8(ascii: " ") }
        self.variable = variable
    }

    /// Nil if the value is unknown or the expression is invalid.
    mutating func value() -> Int? {
        if bytes.isEmpty { return 0 }
        let value = conditional()
        return index == bytes.count ? value : nil
    }

    private func isAhead(_ symbol: String) -> Bool { bytes[index...].starts(with: symbol.utf8) }

    private mutating func consume(_ symbol: String) -> Bool {
        guard isAhead(symbol) else { return false }
        index += symbol.utf8.count
        return true
    }

    /// Evaluates a whole expression, which may have the form `a ? b : c`.
    private mutating func conditional() -> Int? {
        depth += 1
        defer { depth -= 1 }
        guard depth < Self.maxDepth else { return nil }
        let condition = binaryExpression(0)
        guard consume("?") else { return condition }
        let valueIfTrue = conditional()
        guard consume(":") else { return nil }
        let valueIfFalse = conditional()
        return condition.flatMap { $0 != 0 ? valueIfTrue : valueIfFalse }
    }

    /// Evaluates the operators of `binaryOperators[level]` and those that bind tighter.
    private mutating func binaryExpression(_ level: Int) -> Int? {
        guard level < Self.binaryOperators.count else { return operand() }
        var value = binaryExpression(level + 1)
        while let symbol = Self.binaryOperators[level].first(where: isAhead) {
            index += symbol.utf8.count
            let right = binaryExpression(level + 1)
            value = value.flatMap { left in right.flatMap { Self.result(left, symbol, $0) } }
        }
        return value
    }

    /// Nil if the result can't be represented.
    private static func result(_ left: Int, _ symbol: String, _ right: Int) -> Int? {
        func checked(_ result: (partialValue: Int, overflow: Bool)) -> Int? {
            result.overflow ? nil : result.partialValue
        }
        return switch symbol {
        case "||": left != 0 || right != 0 ? 1 : 0
        case "&&": left != 0 && right != 0 ? 1 : 0
        case "==": left == right ? 1 : 0
        case "!=": left != right ? 1 : 0
        case "<=": left <= right ? 1 : 0
        case ">=": left >= right ? 1 : 0
        case "<": left < right ? 1 : 0
        case ">": left > right ? 1 : 0
        case "+": checked(left.addingReportingOverflow(right))
        case "-": checked(left.subtractingReportingOverflow(right))
        case "*": checked(left.multipliedReportingOverflow(by: right))
        case "/": right == 0 ? nil : checked(left.dividedReportingOverflow(by: right))
        default: right == 0 ? nil : checked(left.remainderReportingOverflow(dividingBy: right))
        }
    }

    /// Evaluates a number, a variable, an assignment, a unary operator or an expression in parentheses.
    private mutating func operand() -> Int? {
        depth += 1
        defer { depth -= 1 }
        guard depth < Self.maxDepth, index < bytes.count else { return nil }
        if consume("(") {
            let value = conditional()
            return consume(")") ? value : nil
        }
        for (symbol, step) in [("++", 1), ("--", -1)] where consume(symbol) { return increment(name(), by: step) }
        if consume("-") { return operand().flatMap { $0 == .min ? nil : -$0 } }
        if consume("+") { return operand() }
        if consume("!") { return operand().map { $0 == 0 ? 1 : 0 } }
        let name = name()
        if let number = Int(name) { return number }
        guard !name.isEmpty else { return nil }
        let value = self[name]
        if consume("++") {
            _ = increment(name, by: 1)
        } else if consume("--") {
            _ = increment(name, by: -1)
        } else if consume("+=") {
            return set(name, value.flatMap { left in conditional().flatMap { Self.result(left, "+", $0) } })
        } else if consume("-=") {
            return set(name, value.flatMap { left in conditional().flatMap { Self.result(left, "-", $0) } })
        } else if isAhead("="), !isAhead("==") {
            index += 1
            return set(name, conditional())
        }
        return value
    }

    /// A variable's value, including assignments made earlier in this expression.
    private subscript(name: String) -> Int? {
        assigned.last { $0.name == name }.map { $0.value } ?? variable(name)
    }

    private mutating func increment(_ name: String, by step: Int) -> Int? {
        set(name, self[name].flatMap { Self.result($0, "+", step) })
    }

    private mutating func set(_ name: String, _ value: Int?) -> Int? {
        assigned.append((name, value))
        return value
    }

    /// Reads a variable's name or a decimal number; empty if neither comes next.
    private mutating func name() -> String {
        let start = index
        while index < bytes.count, ShellScript.isNameByte(bytes[index]) { index += 1 }
        return String(decoding: bytes[start..<index], as: UTF8.self)
    }
}
