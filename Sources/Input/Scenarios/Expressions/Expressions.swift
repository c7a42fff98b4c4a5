import InputFields
package import SavedText
package import SystemModel

/// Parses statistics, events, expectations and precisions. See `ExpressionParser` for the language.
package enum Expressions {
    /// Parses the expectations of a command-line option. The thrown error lists all problems.
    package static func expectations(
        _ texts: [String], option: String
    ) throws(ModelError) -> [ForecastExpectation] {
        try all(texts, option) { (parser) throws(Diagnostic) in try parser.expectation() }
    }

    package static func statistics(_ texts: [String], option: String) throws(ModelError) -> [Statistic] {
        try all(texts, option) { (parser) throws(Diagnostic) in try parser.statisticAlone() }
    }

    package static func precision(_ text: String?, option: String) throws(ModelError) -> PrecisionGoal? {
        try all(text.map { [$0] } ?? [], option) { (parser) throws(Diagnostic) in try parser.precision() }.first
    }

    package static func event(_ text: String, option: String) throws(ModelError) -> RunEvent {
        let found = try all([text], option) { (parser) throws(Diagnostic) in try parser.eventAlone() }
        return found[0]
    }

    private static func all<Value>(
        _ texts: [String], _ option: String, _ parse: (inout ExpressionParser) throws(Diagnostic) -> Value
    ) throws(ModelError) -> [Value] {
        let log = DiagnosticLog()
        var values: [Value] = []
        for text in texts {
            var parser = ExpressionParser(text) { .argument(option: option, text: text, column: $0) }
            do { values.append(try parse(&parser)) } catch { log.add(error) }
        }
        try log.throwIfFailed()
        return values
    }
}

/// Expressions in Rehearse's own files.
enum ExpressionList {
    static let limit = 100

    /// The list under `expect`. Errors are logged.
    static func expectations(_ node: YAMLNode?, _ log: DiagnosticLog) -> [ForecastExpectation] {
        read(node, "expect", "probabilities.recovered >= 99%", log) { (parser) throws(Diagnostic) in
            try parser.expectation()
        }
    }

    /// The list under `statistics`.
    static func statistics(_ node: YAMLNode?, _ log: DiagnosticLog) -> [Statistic] {
        read(node, "statistics", "outage.anySlot p99", log) { (parser) throws(Diagnostic) in
            try parser.statisticAlone()
        }
    }

    /// The single expression under `precision`.
    static func precision(_ node: YAMLNode?, _ log: DiagnosticLog) -> PrecisionGoal? {
        guard let node, let text = Scalars.text(node, "precision", log) else { return nil }
        var parser = ExpressionParser(text) { location(of: $0, in: node) }
        do { return try parser.precision() } catch {
            log.add(error)
            return nil
        }
    }

    private static func read<Value>(
        _ node: YAMLNode?, _ key: String, _ example: String, _ log: DiagnosticLog,
        _ parse: (inout ExpressionParser) throws(Diagnostic) -> Value
    ) -> [Value] {
        guard let node else { return [] }
        guard let elements = node.elements, elements.count <= limit else {
            log.error(
                at: node.location, "\(node.displayName) as \(key)", "a list of at most \(limit) expressions is needed",
                instead: "write - \(example) under it")
            return []
        }
        var values: [Value] = []
        for element in elements {
            guard let text = Scalars.text(element, key, log) else { continue }
            var parser = ExpressionParser(text) { location(of: $0, in: element) }
            do { values.append(try parse(&parser)) } catch { log.add(error) }
        }
        return values
    }

    /// The location of a column in a scalar's text, or the scalar's start if it may span lines.
    static func location(of column: Int, in node: YAMLNode) -> InputLocation {
        guard case .scalar(_, let style) = node.content, case .file(let path, let line, let start) = node.location,
            style != .block
        else { return node.location }
        return .file(path, line: line, column: start + column - 1 + (style == .quoted ? 1 : 0))
    }
}
