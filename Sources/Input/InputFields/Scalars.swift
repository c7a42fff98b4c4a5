package import SavedText

/// Conversions of single values. Each logs an error and returns nil on failure.
package enum Scalars {
    package static func text(_ node: YAMLNode, _ noun: String, _ log: DiagnosticLog) -> String? {
        if let text = node.text { return text }
        log.error(
            at: node.location, "\(node.displayName) as \(noun)", "a single value is needed", instead: "write one value")
        return nil
    }

    package static func boolean(_ node: YAMLNode, _ noun: String, _ log: DiagnosticLog) -> Bool? {
        switch node.text?.trimmed.lowercased() {
        case "true", "yes", "on": return true
        case "false", "no", "off": return false
        default:
            log.error(
                at: node.location, "\(node.displayName) as \(noun)", "it must be true or false",
                instead: "write true or false")
            return nil
        }
    }

    package static func count(_ node: YAMLNode, _ noun: String, in range: ClosedRange<Int>, _ log: DiagnosticLog)
        -> Int?
    {
        if let text = node.text, let value = NumberText.whole(text), range.contains(value) { return value }
        log.error(
            at: node.location, "\(node.displayName) as \(noun)",
            "a whole number from \(range.lowerBound) to \(range.upperBound) is needed",
            instead: "write a number such as \(range.lowerBound)")
        return nil
    }

    /// Ignores case and word separators, as keys do.
    package static func choice<Value: RawRepresentable & CaseIterable>(
        _ node: YAMLNode, _ noun: String, _ type: Value.Type, _ log: DiagnosticLog
    ) -> Value? where Value.RawValue == String {
        let legal = Value.allCases.map(\.rawValue)
        if let text = node.text {
            if let value = Value(rawValue: text) { return value }
            let alike = legal.filter { Spelling.plain($0) == Spelling.plain(text.trimmed) }
            if alike.count == 1, let value = Value(rawValue: alike[0]) { return value }
        }
        log.error(
            at: node.location, "\(node.displayName) as \(noun)", "it must be one of \(legal.joined(separator: ", "))",
            instead: Suggestion.sentence(for: node.text ?? "", among: legal, noun: "value"))
        return nil
    }

    /// Nanoseconds.
    package static func duration(_ node: YAMLNode, _ noun: String, _ log: DiagnosticLog) -> Int64? {
        guard let text = node.text else {
            log.error(
                at: node.location, "\(node.displayName) as \(noun)", "a duration is needed",
                instead: "write a number with its unit, such as 4ms, 1.5s, 2min or 1h")
            return nil
        }
        do {
            return try DurationText.parse(text)
        } catch {
            log.error(at: node.location, "\(node.displayName) as \(noun)", error.why, instead: error.instead)
            return nil
        }
    }

    /// Quotes a text with double quotes, as in JSON and YAML.
    package static func quoted(_ text: String) -> String {
        let escaped = text.map { $0 == "\"" || $0 == "\\" ? "\\\($0)" : String($0) }
        return "\"\(escaped.joined())\""
    }
}
