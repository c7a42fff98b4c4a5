/// Numbers as people and spreadsheets write them: `1.5`, `1,5`, `1 000`, `10'000`, `1,234,567`, `1.234,5`.
package enum NumberText {
    /// Why a text is not one number.
    package enum Refusal: Error, Equatable {
        case notANumber
        /// A comma that may be a thousands or a decimal separator, with both readings.
        case ambiguous(String, String)
    }

    /// The value of a text that is a number and nothing else. A single point is a decimal one, as everywhere in YAML.
    package static func value(_ text: String) throws(Refusal) -> Double {
        guard let value = Double(try plain(text)), value.isFinite else { throw .notANumber }
        return value
    }

    /// Parses a whole number, in which a comma can only be a thousands separator.
    package static func whole(_ text: String) -> Int? {
        if let value = Int(text) { return value }
        do throws(Refusal) {
            return Int(try plain(text))
        } catch {
            guard case .ambiguous(let thousands, _) = error else { return nil }
            return Int(thousands)
        }
    }

    /// Why a text with a comma can't be read, and what to write, in the words of a diagnostic.
    package static func explanation(for refusal: Refusal, unit: String = "") -> (why: String, instead: String)? {
        guard case .ambiguous(let thousands, let decimals) = refusal else { return nil }
        return (
            "the comma may be a thousands or a decimal separator", "write \(thousands)\(unit) or \(decimals)\(unit)"
        )
    }

    /// The number without thousands separators, and with a point as the decimal separator.
    private static func plain(_ text: String) throws(Refusal) -> String {
        let text = text.trimmed
        let isPlainASCII = text.utf8.allSatisfy { UTF8.isASCII($0) && !" ',_".utf8.contains($0) }
        if isPlainASCII, text.utf8.count(where: { $0 == UInt8(ascii: ".") }) <= 1 { return text }
        let sign = text.first == "-" ? "-" : ""
        // Apostrophes, underscores and special spaces can only separate thousands.
        let digits = text.dropFirst(sign.count).map { " '\u{2019}_\u{A0}\u{202F}\u{2009}".contains($0) ? " " : $0 }
        let points = digits.count { $0 == "." }
        let commas = digits.count { $0 == "," }
        guard let first = digits.first, first.isNumber, points < 2 || commas < 2 else { throw .notANumber }
        // A separator that occurs once, and last, is the decimal separator.
        var decimal: Character?
        if points > 0, commas > 0 {
            let last = digits.last { $0 == "." || $0 == "," }
            guard digits.count(where: { $0 == last }) == 1 else { throw .notANumber }
            decimal = last
        } else if points == 1 || commas == 1 {
            decimal = points == 1 ? "." : ","
        }
        let parts = digits.split(separator: decimal ?? "\0", omittingEmptySubsequences: false)
        let groups = parts[0].split(omittingEmptySubsequences: false) { " .,".contains($0) }
        let separators = Set(parts[0].filter { " .,".contains($0) })
        let isGroupedByThousands = groups[0].count < 4 && groups.dropFirst().allSatisfy { $0.count == 3 }
        guard separators.count < 2, groups.count == 1 || isGroupedByThousands,
            groups.joined().allSatisfy({ $0.isASCII && $0.isNumber }), parts.count < 3
        else { throw .notANumber }
        let whole = sign + String(groups.joined())
        guard parts.count == 2 else { return whole }
        let fraction = String(parts[1])
        guard !fraction.isEmpty, fraction.allSatisfy({ $0.isASCII && $0.isNumber }) else { throw .notANumber }
        // `1,234` has two readings, unlike `0,234`, `1,23` and `1234,567`.
        if decimal == ",", points == 0, groups.count == 1, fraction.count == 3, (1...3).contains(groups[0].count),
            groups[0] != ["0"]
        {
            throw .ambiguous(whole + fraction, "\(whole).\(fraction)")
        }
        return "\(whole).\(fraction)"
    }
}
