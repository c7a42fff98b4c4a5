/// Scalars as kubectl reads them, by the rules of YAML 1.1.
extension YAMLNode {
    /// `6`, and without quotes also `010` (octal), `0o10`, `0x8`, `0b1000`, `1_000`, `6.0` and `1e3`.
    package var kubectlInteger: Int? {
        guard case .scalar(let text, let style) = content else { return nil }
        guard style == .plain else { return Int(text) }
        // The common case: a positive decimal number.
        if text.utf8.first != UInt8(ascii: "0"), let value = Int(text), value > 0 { return value }
        var digits = text.lowercased().filter { $0 != "_" }[...]
        let sign = digits.first == "-" ? -1 : 1
        if digits.first == "-" || digits.first == "+" { digits.removeFirst() }
        guard text.first != "_", let first = digits.first, first.isNumber else { return nil }
        for (prefix, radix) in [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8)] where digits.hasPrefix(prefix) {
            let rest = digits.dropFirst(prefix.count)
            if rest.allSatisfy(\.isHexDigit), let value = Int(rest, radix: radix) { return sign * value }
        }
        guard !digits.contains("x"), let value = Double(digits).flatMap({ Int(exactly: $0) }) else { return nil }
        return sign * value
    }

    package var kubectlBoolean: Bool? {
        switch text {
        case "true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "y", "Y": true
        case "false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF", "n", "N": false
        default: nil
        }
    }

    /// The text, with a whole number in decimal notation: for fields that take a number or a string.
    package var kubectlText: String? { kubectlInteger.map { String($0) } ?? text }
}
