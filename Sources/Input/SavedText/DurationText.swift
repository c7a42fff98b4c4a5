/// Durations as people write them: a number and a unit. In the program they are nanoseconds.
package enum DurationText {
    /// Ten years, in ns: longer than any simulation, and far from overflowing Int64.
    package static let limit: Int64 = 315_576_000_000_000_000

    private static let units: [(names: [String], nanoseconds: Double)] = [
        (["ns", "nanosecond", "nanoseconds"], 1),
        (["us", "\u{B5}s", "\u{3BC}s", "usec", "microsecond", "microseconds"], 1e3),
        (["ms", "msec", "msecs", "millis", "millisecond", "milliseconds"], 1e6),
        (["s", "sec", "secs", "second", "seconds"], 1e9), (["min", "mins", "minute", "minutes"], 60e9),
        (["h", "hr", "hrs", "hour", "hours"], 3600e9), (["d", "day", "days"], 86_400e9),
    ]

    /// The value of a unit in ns. Case-insensitive, since `MS` never means megaseconds.
    private static func scale(of unit: String) -> Double? {
        let name = unit.lowercased().split(separator: ".").joined()
        return units.first { $0.names.contains(name) }?.nanoseconds
    }

    /// Why a text is not a duration, and what to write.
    package struct Refusal: Error, Equatable {
        package var why: String
        package var instead: String
    }

    /// Parses `4ms`, `1.5s`, `1,5 seconds`, `100us`, `2min`, `1h`, `30d`, or Go's `1m30s` as nanoseconds. The value
    /// must be non-negative and less than ten years.
    package static func parse(_ text: String) throws(Refusal) -> Int64 {
        let trimmed = text.trimmed
        guard let unitStart = trimmed.firstIndex(where: { $0.isLetter }) else {
            guard let value = try? NumberText.value(trimmed) else { throw formatRefusal }
            // Zero needs no unit.
            if value == 0 { return 0 }
            throw Refusal(
                why: "a time needs its unit", instead: "write \(trimmed)ms or \(trimmed)s, whichever you mean")
        }
        if let nanoseconds = compound(trimmed) { return try roundedWithinLimit(nanoseconds) }
        let number = trimmed[..<unitStart].trimmed
        let unit = String(trimmed[unitStart...])
        guard !number.isEmpty, number.first != "+" else { throw formatRefusal }
        let value: Double
        do throws(NumberText.Refusal) {
            value = try NumberText.value(number)
        } catch {
            guard let explanation = NumberText.explanation(for: error, unit: unit) else { throw formatRefusal }
            throw Refusal(why: explanation.why, instead: explanation.instead)
        }
        guard let scale = scale(of: unit) else { throw refusal(ofUnit: unit, number) }
        guard value >= 0, number.first != "-" else {
            throw Refusal(why: "a time can't be negative", instead: "write a duration of 0s or more")
        }
        return try roundedWithinLimit(value * scale)
    }

    private static func roundedWithinLimit(_ nanoseconds: Double) throws(Refusal) -> Int64 {
        guard nanoseconds.rounded() < Double(limit) else {
            throw Refusal(
                why: "that is ten years or more", instead: "write a shorter time, or forever if that is allowed here")
        }
        return Int64(nanoseconds.rounded())
    }

    /// Parses `1h30m` or `1m30s`, where m can only mean minutes. Nil if there is only one part.
    private static func compound(_ text: String) -> Double? {
        let units: [(name: String, nanoseconds: Double)] = [("h", 3600e9), ("m", 60e9), ("s", 1e9), ("ms", 1e6)]
        var sum = 0.0
        var partCount = 0
        // The index of the largest unit that may still follow.
        var nextUnitIndex = 0
        var rest = text[...]
        while !rest.isEmpty {
            let number = rest.prefix { $0.isASCII && $0.isNumber }
            let unit = rest.dropFirst(number.count).prefix { $0.isLetter }
            guard let value = Double(number), let index = units.firstIndex(where: { $0.name == unit }),
                index >= nextUnitIndex
            else { return nil }
            sum += value * units[index].nanoseconds
            partCount += 1
            nextUnitIndex = index + 1
            rest = rest.dropFirst(number.count + unit.count)
        }
        return partCount > 1 ? sum : nil
    }

    /// Nanoseconds of a duration with its unit; nil for anything else.
    package static func nanoseconds(_ text: String) -> Int64? { try? parse(text) }

    private static var formatRefusal: Refusal {
        Refusal(why: "that is not a duration", instead: "write a number with its unit, such as 4ms, 1.5s, 2min or 1h")
    }

    private static func refusal(ofUnit unit: String, _ number: String) -> Refusal {
        if unit == "m" {
            return Refusal(why: "m may mean minutes or milliseconds", instead: "write \(number)min or \(number)ms")
        }
        return Refusal(why: "there is no unit \"\(unit)\"", instead: "use one of ns, us, ms, s, min, h, d")
    }

    /// A duration as a user would write it, with up to three decimals: `250us`, `1.5s`, `2min`.
    package static func text(ofNanoseconds nanoseconds: Double) -> String {
        guard nanoseconds > 0 else { return "0s" }
        let isWholeNumber = nanoseconds.rounded() == nanoseconds
        // Hours and minutes are used only for exact multiples from 2 on: 60s and 90s, but 2min.
        for (name, scale) in [("h", 3600e9), ("min", 60e9)] where isWholeNumber && nanoseconds >= 2 * scale {
            if nanoseconds.truncatingRemainder(dividingBy: scale) == 0 { return "\(Int64(nanoseconds / scale))\(name)" }
        }
        for (name, scale) in [("s", 1e9), ("ms", 1e6), ("us", 1e3)] where nanoseconds >= scale {
            return "\(decimal(nanoseconds / scale))\(name)"
        }
        return "\(decimal(nanoseconds))ns"
    }

    private static func decimal(_ value: Double) -> String {
        let rounded = (value * 1000).rounded() / 1000
        return rounded == rounded.rounded() ? "\(Int64(rounded))" : "\(rounded)"
    }
}

extension StringProtocol {
    /// Without white space at either end.
    package var trimmed: String {
        guard let first = firstIndex(where: { !$0.isWhitespace }), let last = lastIndex(where: { !$0.isWhitespace })
        else { return "" }
        return String(self[first...last])
    }
}
