import Wording

extension Double {
    /// The value that a reader gets back when this one is written with at most `decimals` (0...9) decimals.
    package func rounded(decimals: Int) -> Double {
        guard isFinite else { return self }
        return Double(Digits.fixed(self, decimals)) ?? self
    }

    /// The rounded value, or nil if it is not finite: JSON has null for those.
    package func finite(decimals: Int) -> Double? { isFinite ? rounded(decimals: decimals) : nil }

    /// The fewest decimals that read back as this value, 9 at most; nil if it is not finite.
    var shortestDigits: String? {
        guard isFinite else { return nil }
        let exact = (0..<9).lazy.map { Digits.shortest(self, $0) }.first { Double($0) == self }
        return exact ?? Digits.shortest(self, 9)
    }
}

/// A number that keeps its digits, even if it has more than a Double preserves.
package struct Numeral: Codable, Sendable {
    package let digits: String
    package let value: Double

    /// Nil if the digits are not a finite number.
    package init?(digits: String) {
        guard let value = Double(digits), value.isFinite else { return nil }
        self.digits = digits
        self.value = value
    }

    package init?(_ value: Double, decimals: Int) { self.init(digits: Digits.shortest(value, decimals)) }
}

extension Int64 {
    /// Nanoseconds as milliseconds with three decimals.
    package var inMilliseconds: Double { (Double(self) / 1e6).rounded(decimals: 3) }
}

extension Double {
    /// Nanoseconds as milliseconds with three decimals; nil if not finite.
    package var inMilliseconds: Double? { (self / 1e6).finite(decimals: 3) }
}
