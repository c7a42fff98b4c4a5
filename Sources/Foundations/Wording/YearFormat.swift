/// Formats the figures of a yearly forecast. They get few digits, because failure rates are only roughly known.
package enum YearFormat {
    /// "8 s", "75 min", "5.2 h", "3.1 days".
    package static func time(minutes: Double) -> String {
        switch minutes {
        case ...0: "0 s"
        case ..<(1.0 / 60): "<1 s"
        case ..<1.5: "\(Digits.fixed(minutes * 60, 0)) s"
        case ..<10: "\(Digits.shortest(minutes, 1)) min"
        case ..<120: "\(Digits.fixed(minutes, 0)) min"
        case ..<4320: "\(Digits.shortest(minutes / 60, minutes < 1440 ? 1 : 0)) h"
        default: "\(Digits.shortest(minutes / 1440, 1)) days"
        }
    }

    /// A fraction that is never rounded to 0 % or 100 % unless it is exactly that, or nearly so by rounding errors.
    package static func percent(_ fraction: Double) -> String {
        switch fraction {
        case ...0: "0 %"
        case ..<0.001: "<0.1 %"
        case ..<0.0995: "\(Digits.shortest(fraction * 100, 1)) %"
        case 0.995..<0.999_999: ">99 %"
        default: "\(Digits.fixed(fraction * 100, 0)) %"
        }
    }

    /// Rounded down, to two significant digits of the unavailability: "99.986 %".
    package static func availability(_ fraction: Double) -> String {
        guard fraction < 1 else { return "100 %" }
        var decimals = 0
        var scale = 100.0
        while (1 - fraction) * scale < 10, decimals < 7 {
            decimals += 1
            scale *= 10
        }
        // The 1e-6 keeps a rounding error from lowering the last digit.
        return "\(Digits.fixed((fraction * scale + 1e-6).rounded(.down) * 100 / scale, decimals)) %"
    }

    /// An objective as it was given: "99.95 %".
    package static func target(_ fraction: Double) -> String { "\(Digits.shortest(fraction * 100, 6)) %" }

    /// Events per year, with two significant digits.
    package static func count(_ perYear: Double) -> String {
        guard perYear >= 0.001 || perYear == 0 else { return "<0.001" }
        let decimals =
            switch perYear {
            case ..<0.1: 3
            case ..<1: 2
            case ..<10: 1
            default: 0
            }
        return Digits.shortest(perYear, decimals)
    }
}
