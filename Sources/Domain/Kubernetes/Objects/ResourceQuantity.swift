/// A Kubernetes resource quantity, kept exactly: an integer number of thousandths of its unit.
///
/// Thousandths are enough for what is modelled: cpu is counted in milli-cores, memory and storage in bytes. Upstream
/// keeps nano units and rounds up when it reads milli-cores or bytes, so finer input is rounded up here too
/// (apimachinery, pkg/api/resource/quantity.go).
package struct ResourceQuantity: Sendable, Equatable, Comparable {
    /// Thousandths: 200M is 200_000_000_000.
    package let thousandths: Int

    package init(thousandths: Int) { self.thousandths = thousandths }

    /// Why a text is not a valid quantity.
    package enum ParseError: Error, Equatable {
        case empty
        /// The number before the suffix is not written as digits with at most one dot.
        case malformedNumber
        case unknownSuffix(String)
        /// More than 9.2e15 units.
        case tooLarge
        case negative
    }

    /// Reads forms such as `200M`, `200Mi`, `100m`, `1.5`, `1e3`, `.5Gi`.
    package init(parsing text: String) throws(ParseError) {
        guard !text.isEmpty else { throw .empty }
        var rest = Substring(text)
        if rest.first == "-" { throw .negative }
        if rest.first == "+" { rest = rest.dropFirst() }
        let whole = rest.prefix(while: Self.isDigit)
        rest = rest.dropFirst(whole.count)
        var fraction = Substring()
        if rest.first == "." {
            rest = rest.dropFirst()
            fraction = rest.prefix(while: Self.isDigit)
            rest = rest.dropFirst(fraction.count)
        }
        guard !(whole.isEmpty && fraction.isEmpty) else { throw .malformedNumber }
        let scale = try Scale(suffix: rest)
        thousandths = try Self.value(whole: whole, fraction: fraction, scale: scale)
    }

    /// Whole units, rounded up: bytes of memory or storage, pods.
    package var units: Int { thousandths / 1000 + (thousandths % 1000 > 0 ? 1 : 0) }

    /// Milli-cores of a cpu quantity.
    package var milli: Int { thousandths }

    package static func < (left: ResourceQuantity, right: ResourceQuantity) -> Bool {
        left.thousandths < right.thousandths
    }

    private static func isDigit(_ character: Character) -> Bool {
        character >= "0" && character <= "9" && character.isASCII
    }

    /// The number `whole.fraction` times the suffix's multiplier, in thousandths and rounded up.
    private static func value(whole: Substring, fraction: Substring, scale: Scale) throws(ParseError) -> Int {
        var digits: [UInt8] = []
        for character in whole + fraction { digits.append(character.asciiValue.map { $0 &- UInt8(ascii: "0") } ?? 0) }
        let significant = Array(digits.drop { $0 == 0 })
        // The result is mantissa × 10^powerOfTen. Adding 3 converts units to thousandths.
        var powerOfTen = scale.powerOfTen + 3 - fraction.count
        // An Int has at most 19 digits, so only that many are kept. Even times 2^60 (Ei), they fit 128 bits.
        var mantissa: UInt128 = 0
        // Whether a nonzero digit was dropped, in which case the result is rounded up.
        var hasRemainder = false
        for (index, digit) in significant.enumerated() {
            if index < 19 {
                mantissa = mantissa * 10 + UInt128(digit)
            } else {
                powerOfTen += 1
                hasRemainder = hasRemainder || digit != 0
            }
        }
        if mantissa == 0 { return 0 }
        mantissa <<= UInt128(scale.powerOfTwo)
        while powerOfTen > 0 {
            guard mantissa <= UInt128(Int.max) else { throw .tooLarge }
            mantissa *= 10
            powerOfTen -= 1
        }
        while powerOfTen < 0 && mantissa > 0 {
            hasRemainder = hasRemainder || mantissa % 10 != 0
            mantissa /= 10
            powerOfTen += 1
        }
        if hasRemainder { mantissa += 1 }
        guard let result = Int(exactly: mantissa) else { throw .tooLarge }
        return result
    }

    /// The multiplier of a suffix: 2^powerOfTwo × 10^powerOfTen.
    private struct Scale {
        var powerOfTwo = 0
        var powerOfTen = 0

        init(suffix: Substring) throws(ParseError) {
            switch suffix {
            case "": break
            case "n": powerOfTen = -9
            case "u": powerOfTen = -6
            case "m": powerOfTen = -3
            case "k": powerOfTen = 3
            case "M": powerOfTen = 6
            case "G": powerOfTen = 9
            case "T": powerOfTen = 12
            case "P": powerOfTen = 15
            case "E": powerOfTen = 18
            case "Ki": powerOfTwo = 10
            case "Mi": powerOfTwo = 20
            case "Gi": powerOfTwo = 30
            case "Ti": powerOfTwo = 40
            case "Pi": powerOfTwo = 50
            case "Ei": powerOfTwo = 60
            default: try parseExponent(suffix)
            }
        }

        private mutating func parseExponent(_ suffix: Substring) throws(ParseError) {
            guard suffix.first == "e" || suffix.first == "E" else { throw .unknownSuffix(String(suffix)) }
            guard let exponent = Int(suffix.dropFirst()) else { throw .unknownSuffix(String(suffix)) }
            // Beyond this range every digit string is either too large or less than one thousandth.
            guard exponent <= 40 else { throw .tooLarge }
            powerOfTen = max(exponent, -80)
        }
    }
}
