package import SavedText

/// A key that `--set` takes, and the values that it is swept over.
package struct Factor: Sendable, Equatable {
    /// The most values of one factor. `Factor.maxAlternatives` limits the combinations of all factors.
    static let maxValues = 1000
    package static let maxAlternatives = 1000

    package let key: String
    package let values: [String]

    /// Reads `KEY=a,b,c` or `KEY=lo..hi:step` options. The thrown error lists all problems.
    package static func read(_ texts: [String], option: String) throws(ModelError) -> [Factor] {
        let log = DiagnosticLog()
        var factors: [Factor] = []
        // Invalid options yield no factor, so an index into `factors` is not one into `texts`.
        var factorLocations: [InputLocation] = []
        for text in texts {
            let location = { (column: Int) in InputLocation.argument(option: option, text: text, column: column) }
            guard let equals = text.firstIndex(of: "="), equals != text.startIndex else {
                log.error(
                    at: location(1), "no KEY=VALUES", "a key, an equals sign and values are needed",
                    instead: "write \(option) cluster-node-timeout=2000,5000,15000 or "
                        + "\(option) scenario.after=1s..30s:1s")
                continue
            }
            let values = text[text.index(after: equals)...]
            // The one-based column at which the values begin.
            let column = text.unicodeScalars.distance(from: text.startIndex, to: values.startIndex) + 1
            let key = text[..<equals].trimmed
            guard let factor = read(key: key, values: String(values), at: location(column), log) else { continue }
            factors.append(factor)
            factorLocations.append(location(1))
        }
        check(factors, at: { factorLocations[$0] }, log)
        try log.throwIfFailed()
        return factors
    }

    /// Parses a factor's values; nil, with an error logged, if they are invalid.
    static func read(key: String, values text: String, at location: InputLocation, _ log: DiagnosticLog) -> Factor? {
        do throws(Refusal) {
            let values = text.contains("..") ? try range(text) : list(text)
            guard !values.isEmpty, !values.contains("") else {
                throw Refusal("an empty value", "every alternative needs one", "separate the values with single commas")
            }
            return try checked(key, values)
        } catch {
            log.error(at: location, error.what, error.why, instead: error.instead)
            return nil
        }
    }

    /// Makes a factor, unless it has too many values or a duplicate.
    static func checked(_ key: String, _ values: [String]) throws(Refusal) -> Factor {
        guard values.count <= maxValues else {
            throw Refusal("\(values.count) values", "the limit is \(maxValues)", "use a larger step")
        }
        for (index, value) in values.enumerated() where values[..<index].contains(value) {
            throw Refusal(
                "\"\(YAMLNode.shortened(value))\" twice", "the same alternative would run again",
                "write each value once")
        }
        return Factor(key: key, values: values)
    }

    /// Checks that involve several factors. `location` takes an index into `factors`.
    static func check(_ factors: [Factor], at location: (Int) -> InputLocation, _ log: DiagnosticLog) {
        for (index, factor) in factors.enumerated() where factors[..<index].contains(where: { $0.key == factor.key }) {
            log.error(
                at: location(index), "\"\(YAMLNode.shortened(factor.key))\" varied twice",
                "it can have one value at a time", instead: "list all its values in one place")
        }
        // The product is capped just above the limit, so that it can't overflow.
        let product = factors.reduce(1) { min($0 * $1.values.count, maxAlternatives + 1) }
        if product > maxAlternatives, let last = factors.indices.last {
            log.error(
                at: location(last), "more than \(maxAlternatives) alternatives",
                "every value of each factor is combined with every value of the others",
                instead: "use fewer values, or vary fewer keys")
        }
    }

    /// A diagnostic without a location: the wrong input, the reason, and the advice.
    struct Refusal: Error, Equatable {
        var what: String
        var why: String
        var instead: String

        init(_ what: String, _ why: String, _ instead: String) {
            self.what = what
            self.why = why
            self.instead = instead
        }
    }

    /// Splits at commas outside brackets: `lognormal(p50 4ms, p99 90ms)` is one value.
    private static func list(_ text: String) -> [String] {
        var values: [String] = []
        var value = ""
        var bracketDepth = 0
        for character in text {
            if character == "," && bracketDepth == 0 {
                values.append(value.trimmed)
                value = ""
                continue
            }
            if "([{".contains(character) { bracketDepth += 1 }
            if ")]}".contains(character) { bracketDepth -= 1 }
            value.append(character)
        }
        return values + [value.trimmed]
    }

    // MARK: Ranges

    private static let rangeAdvice = "write 1s..30s:1s, 2..10:2, or 1s..64s:*2 to double each time"

    /// `lo..hi:step`, of durations, numbers or percentages; `:*2` multiplies instead of adding.
    private static func range(_ text: String) throws(Refusal) -> [String] {
        guard let dots = text.firstRange(of: ".."), let colon = text.lastIndex(of: ":"), colon > dots.upperBound else {
            throw Refusal("\"\(YAMLNode.shortened(text))\" as a range", "its step is missing", rangeAdvice)
        }
        let low = text[..<dots.lowerBound].trimmed
        let high = text[dots.upperBound..<colon].trimmed
        let step = text[text.index(after: colon)...].trimmed
        let isGeometric = step.first == "*"
        if low.hasSuffix("%"), high.hasSuffix("%") {
            return try range(text.replacing("%", with: "")).map { $0 + "%" }
        }
        if let from = number(low), let to = number(high) {
            guard let by = number(isGeometric ? String(step.dropFirst()) : step) else { throw refusal(ofStep: step) }
            return try steps(from, to, by, isGeometric) { numberText($0) }
        }
        let from = try duration(low)
        let to = try duration(high)
        let by = isGeometric ? number(String(step.dropFirst())) : DurationText.nanoseconds(step).map(Double.init)
        guard let by else { throw refusal(ofStep: step) }
        return try steps(from, to, by, isGeometric) { DurationText.text(ofNanoseconds: $0) }
    }

    /// The values of a range as text. `by` is a multiplier if `isGeometric`, and otherwise an increment.
    private static func steps(
        _ from: Double, _ to: Double, _ by: Double, _ isGeometric: Bool, _ displayName: (Double) -> String
    ) throws(Refusal) -> [String] {
        guard from <= to else {
            throw Refusal(
                "a range from \(displayName(from)) down to \(displayName(to))", "a range must be ascending",
                "write the lower end first")
        }
        let advances = isGeometric ? (by > 1 && from > 0) : by > 0
        guard advances else {
            throw Refusal("a step that does not advance", "the range would never end", rangeAdvice)
        }
        var values: [String] = []
        // Allow for rounding error in the last step.
        let end = to * (1 + 1e-9)
        var value = from
        while value <= end {
            guard values.count < maxValues else {
                throw Refusal(
                    "more than \(maxValues) values", "each value is simulated separately", "use a larger step")
            }
            values.append(displayName(value))
            value = isGeometric ? value * by : from + Double(values.count) * by
        }
        return values
    }

    private static func duration(_ text: String) throws(Refusal) -> Double {
        do throws(DurationText.Refusal) { return Double(try DurationText.parse(text)) } catch {
            throw Refusal("\"\(YAMLNode.shortened(text))\" as an end of a range", error.why, error.instead)
        }
    }

    private static func refusal(ofStep step: String) -> Refusal {
        Refusal(
            "\"\(YAMLNode.shortened(step))\" as a step", "it must be of the same kind as the ends, or *FACTOR",
            rangeAdvice)
    }

    /// A number without a unit; nil for other text, or if it is too large to be printed as an exact integer.
    private static func number(_ text: String) -> Double? {
        guard let first = text.first, first.isNumber || first == "-", let value = Double(text),
            value.magnitude < 1e15
        else { return nil }
        return value
    }

    /// Rounds to nine decimals to hide floating-point error. Integers get no decimal point.
    private static func numberText(_ value: Double) -> String {
        let rounded = (value * 1e9).rounded() / 1e9
        return rounded == rounded.rounded() ? "\(Int64(rounded))" : "\(rounded)"
    }
}
