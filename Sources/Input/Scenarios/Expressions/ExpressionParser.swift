import Quantities
import SavedText
import SystemModel

/// Parses the expressions of `--expect`, `--precision` and similar options, by recursive descent:
///
///     expectation  statistic comparison limit       milestones.healed p99 < 12s
///     precision    statistic "within" width         outage.anySlot p99 within 5%
///     statistic    NAME                             probabilities.recovered
///                  NAME ("mean" | "pNN")            outage.anySlot p99.9, or outage.anySlot.p99.9
///                  "P(" event ")"                   P(outage.anySlot > 10s)
///     event        ["not"] NAME                     not recovered
///                  NAME comparison limit            falseFailovers > 0
///
/// Every mistake is reported with its column and with what could have been meant.
struct ExpressionParser {
    private struct Token {
        let text: String
        /// One-based, in Unicode scalars.
        let column: Int
    }

    private let tokens: [Token]
    private var nextIndex = 0
    /// The column just after the text, for errors about a missing token.
    private let endColumn: Int
    private let location: (Int) -> InputLocation

    /// - Parameter location: maps a one-based column of the text to its location in the user's input.
    init(_ text: String, location: @escaping (Int) -> InputLocation) {
        var tokens: [Token] = []
        let scalars = Array(text.unicodeScalars)
        var index = 0
        while index < scalars.count {
            let start = index
            let scalar = scalars[index]
            index += 1
            if scalar.properties.isWhitespace { continue }
            if ExpressionParser.isComparator(scalar) {
                while index < scalars.count, ExpressionParser.isComparator(scalars[index]) { index += 1 }
            } else if scalar != "(", scalar != ")" {
                while index < scalars.count, !ExpressionParser.endsWord(scalars[index]) { index += 1 }
            }
            var word = String.UnicodeScalarView()
            word.append(contentsOf: scalars[start..<index])
            tokens.append(Token(text: String(word), column: start + 1))
        }
        self.tokens = tokens
        self.location = location
        endColumn = scalars.count + 1
    }

    private static func isComparator(_ scalar: Unicode.Scalar) -> Bool { "<>=!≤≥".unicodeScalars.contains(scalar) }

    private static func endsWord(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isWhitespace || scalar == "(" || scalar == ")" || isComparator(scalar)
    }

    // MARK: Whole expressions

    mutating func expectation() throws(Diagnostic) -> ForecastExpectation {
        let statistic = try self.statistic()
        let comparison = try self.comparison(after: "\(statistic)", for: statistic.kind)
        let limit = try self.limit(of: statistic.kind)
        try requireEnd()
        return ForecastExpectation(statistic, comparison, limit)
    }

    mutating func precision() throws(Diagnostic) -> PrecisionGoal {
        let statistic = try self.statistic()
        guard let word = take() else {
            throw missingTokenError("a width", "a precision needs the maximum half-width of the interval", "within 5%")
        }
        guard word.text.lowercased() == "within" else {
            throw error(
                at: word, "\"\(displayText(word))\"", "the statistic must be followed by within and a width",
                instead: "write \(statistic) within 5%")
        }
        // A percentage is relative to the estimate, except for a probability, where it means percentage points.
        let isRelative = isPercent(at: nextIndex) && statistic.kind != .event
        let widthIndex = nextIndex
        let width = try isRelative ? fraction(of: "a width") : limit(of: statistic.kind)
        guard width.value > 0 else {
            throw error(
                at: tokens[widthIndex], "a width of \(width.text)", "no number of runs can shrink an interval to 0",
                instead: "write more than 0")
        }
        try requireEnd()
        return PrecisionGoal(statistic, within: width, isRelative: isRelative)
    }

    mutating func statisticAlone() throws(Diagnostic) -> Statistic {
        let statistic = try self.statistic()
        try requireEnd()
        return statistic
    }

    mutating func eventAlone() throws(Diagnostic) -> RunEvent {
        let event = try self.event()
        try requireEnd()
        return event
    }

    /// Parses a bare quantity or an event, either of which can be observed in a single run.
    mutating func observable() throws(Diagnostic) -> ObservedFact.Subject {
        if tokens.count == 1, let quantity = Self.quantity(named: tokens[0].text), quantity.kind != .event {
            return .quantity(quantity)
        }
        return .event(try eventAlone())
    }

    private func requireEnd() throws(Diagnostic) {
        guard tokens.indices.contains(nextIndex) else { return }
        throw error(
            at: tokens[nextIndex], "\"\(displayText(tokens[nextIndex]))\" at the end",
            "the expression is already complete",
            instead: "leave it out, or write two expressions")
    }

    // MARK: Statistics and events

    private mutating func statistic() throws(Diagnostic) -> Statistic {
        guard let word = take() else {
            throw missingTokenError("a statistic", "the expression needs a quantity to measure", "outage.anySlot p99")
        }
        if word.text == "P" || word.text == "p", peek() == "(" {
            nextIndex += 1
            let event = try self.event()
            guard take()?.text == ")" else {
                throw missingTokenError(")", "P( must be closed after the event", "P(\(event))", at: nextIndex - 1)
            }
            return .probability(event)
        }
        let (quantity, attachedAggregate) = try quantity(of: word)
        if quantity.kind == .event {
            guard attachedAggregate == nil else { throw aggregateOfEventError(word, quantity) }
            if let following = peek(), ExpressionParser.aggregate(following) != nil {
                throw aggregateOfEventError(tokens[nextIndex], quantity)
            }
            return .probability(RunEvent(quantity, .holds(true)))
        }
        if let attachedAggregate { return attachedAggregate.statistic(of: quantity) }
        guard let following = peek(), let aggregate = ExpressionParser.aggregate(following) else {
            let unexpectedToken =
                tokens.indices.contains(nextIndex) ? tokens[nextIndex] : Token(text: "", column: endColumn)
            throw error(
                at: unexpectedToken, "no mean or quantile after \(quantity.rawValue)",
                "its value differs from run to run",
                instead: "write \(quantity.rawValue) p99, with any pNN, or \(quantity.rawValue) mean")
        }
        nextIndex += 1
        return aggregate.statistic(of: quantity)
    }

    private mutating func event() throws(Diagnostic) -> RunEvent {
        guard var word = take() else {
            throw missingTokenError("an event", "a probability needs a condition", "outage.anySlot > 10s")
        }
        let negated = word.text.lowercased() == "not"
        if negated {
            guard let following = take() else {
                throw missingTokenError("a name", "not must be followed by a name", "not recovered")
            }
            word = following
        }
        let (quantity, attachedAggregate) = try quantity(of: word)
        if quantity.kind == .event { return RunEvent(quantity, .holds(!negated)) }
        guard !negated, attachedAggregate == nil else {
            throw error(
                at: word, "\"\(displayText(word))\" as an event", "\(quantity.rawValue) is a value, not a condition",
                instead: "write \(quantity.rawValue) > \(ExpressionParser.example(of: quantity.kind))")
        }
        let comparison = try self.comparison(after: quantity.rawValue, for: quantity.kind)
        return RunEvent(quantity, .compares(comparison, try limit(of: quantity.kind)))
    }

    private enum Aggregate {
        case mean
        case quantile(Double)

        func statistic(of quantity: Quantity) -> Statistic {
            switch self {
            case .mean: .mean(quantity)
            case .quantile(let p): .quantile(quantity, p)
            }
        }
    }

    /// `mean`, or `p` with a percentage from 0 to 100.
    private static func aggregate(_ word: String) -> Aggregate? {
        let word = word.lowercased()
        if word == "mean" { return .mean }
        guard word.first == "p", word.dropFirst().allSatisfy({ ($0.isASCII && $0.isNumber) || $0 == "." }),
            // Parse with an exponent instead of dividing by 100, so that p99.9 is exactly the Double 0.999.
            let probability = Double(word.dropFirst() + "e-2"), (0...1).contains(probability)
        else { return nil }
        return .quantile(probability)
    }

    /// The quantity that a word names, and the aggregate that may follow after a dot.
    private func quantity(of word: Token) throws(Diagnostic) -> (Quantity, Aggregate?) {
        if let quantity = Self.quantity(named: word.text) { return (quantity, nil) }
        // The aggregate p99.9 itself contains a dot.
        for dot in word.text.indices.reversed() where word.text[dot] == "." {
            if let quantity = Self.quantity(named: String(word.text[..<dot])),
                let aggregate = ExpressionParser.aggregate(String(word.text[word.text.index(after: dot)...]))
            {
                return (quantity, aggregate)
            }
        }
        let names = Quantity.allCases.map(\.rawValue)
        let fullName = Quantity.allCases.first { $0.shortName == word.text }.map(\.rawValue)
        throw error(
            at: word, "no quantity \"\(displayText(word))\"", "runs don't measure a quantity with that name",
            instead: fullName.map { "did you mean \"\($0)\"?" }
                ?? Suggestion.sentence(
                    for: word.text, among: names + Quantity.aliases.map(\.name), noun: "quantity",
                    plural: "quantities"))
    }

    /// Matching is case-insensitive.
    private static func quantity(named name: String) -> Quantity? {
        if let quantity = Quantity(named: name) { return quantity }
        let lowercasedName = name.lowercased()
        return Quantity.allCases.first { $0.rawValue.lowercased() == lowercasedName }
            ?? Quantity.aliases.first { $0.name.lowercased() == lowercasedName }?.quantity
    }

    private func aggregateOfEventError(_ token: Token, _ quantity: Quantity) -> Diagnostic {
        error(
            at: token, "\"\(displayText(token))\" of \(quantity.rawValue)",
            "it is a probability, which has no mean and no quantiles", instead: "write \(quantity.rawValue) alone")
    }

    // MARK: Comparisons and limits

    private mutating func comparison(after what: String, for kind: Quantity.Kind) throws(Diagnostic) -> Comparison {
        let example = "\(what) < \(ExpressionParser.example(of: kind))"
        guard let token = take() else {
            throw missingTokenError("a comparison", "the value must be compared with a limit", example)
        }
        let written = ["≤": "<=", "≥": ">="][token.text] ?? token.text
        if let comparison = Comparison(rawValue: written) { return comparison }
        let correction = ["=<": "<=", "=>": ">="][token.text] ?? example
        throw error(
            at: token, "\"\(displayText(token))\" as a comparison", "it must be one of <, <=, > and >=",
            instead: "write \(correction)")
    }

    private static func example(of kind: Quantity.Kind) -> String {
        switch kind {
        case .event: "99%"
        case .duration: "12s"
        case .amount: "2"
        }
    }

    /// A duration may be written with a space before its unit.
    private mutating func limit(of kind: Quantity.Kind) throws(Diagnostic) -> Limit {
        switch kind {
        case .event: return try fraction(of: "a limit")
        case .duration:
            guard let token = take() else { throw missingTokenError("a limit", "it must be a duration", "12s") }
            var text = token.text
            if text.last?.isNumber == true, let unit = peek(), unit.first?.isLetter == true {
                text += unit
                nextIndex += 1
            }
            do {
                return Limit(value: Double(try DurationText.parse(text)), text: text)
            } catch {
                throw self.error(at: token, "\"\(displayText(token))\" as a limit", error.why, instead: error.instead)
            }
        case .amount:
            guard let token = take() else { throw missingTokenError("a limit", "it must be a number", "2") }
            guard let value = ExpressionParser.number(token.text) else {
                throw error(
                    at: token, "\"\(displayText(token))\" as a limit",
                    "this is a count, so a number without a unit is needed", instead: "write a number such as 2")
            }
            return Limit(value: value, text: token.text)
        }
    }

    /// `99%` or `0.99`.
    private mutating func fraction(of what: String) throws(Diagnostic) -> Limit {
        let isPercent = isPercent(at: nextIndex)
        guard let token = take() else { throw missingTokenError(what, "it must be a percentage", "99%") }
        let isSignSeparate = isPercent && !token.text.hasSuffix("%")
        if isSignSeparate { nextIndex += 1 }
        let number = ExpressionParser.number(isPercent && !isSignSeparate ? String(token.text.dropLast()) : token.text)
        guard let number, number <= (isPercent ? 100 : 1) else {
            throw error(
                at: token, "\"\(displayText(token))\" as \(what)", "it must be from 0% to 100%, or from 0 to 1",
                instead: "write 99% or 0.99")
        }
        return Limit(value: isPercent ? number / 100 : number, text: token.text + (isSignSeparate ? "%" : ""))
    }

    /// `99%`, or with a space before the percent sign.
    private func isPercent(at index: Int) -> Bool {
        guard tokens.indices.contains(index) else { return false }
        if tokens[index].text.hasSuffix("%") { return true }
        return tokens.indices.contains(index + 1) && tokens[index + 1].text == "%"
    }

    private static func number(_ text: String) -> Double? {
        guard text.first?.isNumber == true, let value = try? NumberText.value(text) else { return nil }
        return value
    }

    // MARK: Tokens and messages

    private func peek() -> String? { tokens.indices.contains(nextIndex) ? tokens[nextIndex].text : nil }

    /// Consumes the next token. At the end it returns nil, but still advances the index.
    private mutating func take() -> Token? {
        defer { nextIndex += 1 }
        return tokens.indices.contains(nextIndex) ? tokens[nextIndex] : nil
    }

    private func displayText(_ token: Token) -> String { YAMLNode.shortened(token.text) }

    private func error(at token: Token, _ what: String, _ why: String, instead: String) -> Diagnostic {
        Diagnostic(at: location(token.column), what, why, instead: instead)
    }

    /// An error about a missing token, at that index or at the end.
    private func missingTokenError(_ what: String, _ why: String, _ example: String, at index: Int? = nil) -> Diagnostic
    {
        let column = index.flatMap { tokens.indices.contains($0) ? tokens[$0].column : nil } ?? endColumn
        return Diagnostic(at: location(column), "\(what) is missing", why, instead: "write it as in \(example)")
    }
}
