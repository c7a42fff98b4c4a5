import Glibc
import SavedText
package import SystemModel

/// Parses workload quantities: a number and a unit, in any letter case, with or without a space between them. Each
/// function returns nil for any other text.
package enum UnitText {
    private static let multipliers = ["": 1, "k": 1e3, "M": 1e6, "G": 1e9]

    /// `1.3`, `200k`, `1.5M`: not negative and at most 10^12.
    package static func number(_ text: String) -> Double? { number(text.trimmed, units: multipliers, in: 0...1e12) }

    /// Parses a count: `200000`, `200,000`, `200k`.
    package static func count(_ text: String) -> Double? {
        guard thousandsOrDecimals(text) == nil else { return nil }
        return number(text.trimmed, units: multipliers, in: 0...1e12, isCounted: true)
    }

    /// Both readings of an ambiguous count such as `200.000` (200 or 200,000); nil for anything else.
    package static func thousandsOrDecimals(_ text: String) -> (thousands: String, decimals: String)? {
        let parts = text.trimmed.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 2, (1...3).contains(parts[0].count), !parts[0].hasPrefix("0") else { return nil }
        let digits = parts[1].prefix { $0.isASCII && $0.isNumber }
        let unit = parts[1].dropFirst(digits.count).trimmed.lowercased()
        guard digits.count == 3, parts[0].allSatisfy({ $0.isASCII && $0.isNumber }),
            // Three zeros after a point are unlikely to be decimals.
            ["", "b", "bytes"].contains(unit) || unit.first == "/" || digits == "000"
        else { return nil }
        let fraction = digits.reversed().drop { $0 == "0" }.reversed()
        return ("\(parts[0])\(digits)", fraction.isEmpty ? "\(parts[0])" : "\(parts[0]).\(String(fraction))")
    }

    /// A rate per second: `500/s`, `6000/min`, `100 rps`, `5k requests per second`, or a number without a unit.
    package static func rate(_ text: String) -> Double? {
        let text = text.trimmed.lowercased()
        for (names, seconds) in periods {
            guard let name = names.first(where: text.hasSuffix) else { continue }
            var amount = text.dropLast(name.count).trimmed
            if let noun = requestNouns.first(where: amount.hasSuffix) { amount = amount.dropLast(noun.count).trimmed }
            return count(amount).map { $0 / seconds }
        }
        return count(text)
    }

    /// Longer suffixes come before the shorter ones that they end in.
    private static let periods: [(suffixes: [String], seconds: Double)] = [
        (["per second", "a second", "/second", "/sec", "/s", "rps", "qps", "tps", "iops", "ops"], 1),
        (["per minute", "a minute", "/minute", "/min", "rpm", "qpm", "tpm"], 60),
        (["per hour", "an hour", "/hour", "/hr", "/h"], 3600), (["per day", "a day", "/day", "/d"], 86_400),
    ]
    private static let requestNouns = [
        "requests", "request", "reqs", "req", "operations", "ops", "op", "commands", "cmds", "queries", "reads",
        "writes",
        "calls", "transactions", "r", "q",
    ]

    /// `100`, `100B`, `4KiB`, `200M`: bytes.
    package static func bytes(_ text: String) -> Double? {
        guard thousandsOrDecimals(text) == nil else { return nil }
        return number(text.trimmed, units: byteUnits, in: 0...1e15, isCounted: true)
    }

    /// A host's memory or disk size: `64GiB`. A small number without a unit is rejected, since it can't mean bytes.
    package static func hostBytes(_ text: String) -> Double? {
        // Files that Rehearse has written give bytes as `2147483648.0`.
        let isGenerated = text.hasSuffix(".0")
        let digits = isGenerated ? String(text.dropLast(2)) : text
        let minimumWithoutUnit = isGenerated ? 1 << 20 : 1 << 32
        let isPlausibleAsBytes = (NumberText.whole(digits) ?? 0) >= minimumWithoutUnit
        guard text.contains(where: \.isLetter) || isPlausibleAsBytes else { return nil }
        return bytes(text)
    }

    /// `20%` or `0.2`.
    package static func share(_ text: String) -> Double? { number(text.trimmed, units: ["": 1, "%": 0.01], in: 0...1) }

    /// Parses `1Gbit/s` or `60MB/s` as bytes per second. Zero is rejected.
    package static func bandwidth(_ text: String) -> Double? {
        var trimmed = text.trimmed
        // `Gbps` means bits, as is usual in networking.
        if trimmed.hasSuffix("bps") { trimmed = trimmed.dropLast(3) + "bit/s" }
        if trimmed.hasSuffix("Bps") { trimmed = trimmed.dropLast(2) + "/s" }
        guard trimmed.lowercased().hasSuffix("/s") else { return nil }
        let amount = String(trimmed.dropLast(2)).trimmed
        // In a rate, `mb` may mean megabits.
        if amount.last == "b" { return nil }
        let bytesPerBitUnit = ["bit": 0.125, "kbit": 125, "Mbit": 125e3, "Gbit": 125e6]
        return number(amount, units: byteUnits.merging(bytesPerBitUnit) { one, _ in one }, in: 1...1e13)
    }

    /// Parses growth per day, week, month or year: `5%/month`, `40% per year`, `2000/month`.
    package static func growth(_ text: String) -> Demand.Growth? {
        let words = text.lowercased().split(separator: " ").map { $0 == "per" ? "/" : String($0) }
        let parts = words.joined().split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        let periodsPerMonthByName = ["day": 30.436_875, "week": 4.348_125, "month": 1, "year": 1.0 / 12]
        guard parts.count == 2, let periodsPerMonth = periodsPerMonthByName[parts[1]] else { return nil }
        if parts[0].hasSuffix("%") {
            guard let fraction = number(parts[0], units: ["%": 0.01], in: -1...100) else { return nil }
            return .compound(perMonth: pow(1 + fraction, periodsPerMonth) - 1)
        }
        guard thousandsOrDecimals(parts[0]) == nil else { return nil }
        return number(parts[0], units: ["": 1, "k": 1e3, "M": 1e6], in: -1e12...1e12)
            .map { .linear(perMonth: $0 * periodsPerMonth) }
    }

    private static let byteUnits: [String: Double] = [
        "": 1, "B": 1, "k": 1e3, "kB": 1e3, "KB": 1e3, "M": 1e6, "MB": 1e6, "G": 1e9, "GB": 1e9, "Ki": 1024,
        "KiB": 1024, "Mi": 1_048_576, "MiB": 1_048_576, "Gi": 1_073_741_824, "GiB": 1_073_741_824, "T": 1e12,
        "TB": 1e12, "Ti": 1_099_511_627_776, "TiB": 1_099_511_627_776,
    ]

    /// Parses a number with one of the `units`, and multiplies it by that unit's factor. Nil unless the result is in
    /// `range`. With `isCounted`, a number without a unit may have thousands separators.
    private static func number(
        _ text: String, units: [String: Double], in range: ClosedRange<Double>, isCounted: Bool = false
    ) -> Double? {
        let lastDigit = text.lastIndex { $0.isASCII && ($0.isNumber || $0 == ".") }
        guard let lastDigit, text.first != "+" else { return nil }
        let digits = String(text[...lastDigit])
        let unit = text[text.index(after: lastDigit)...].trimmed
        guard let scale = units[unit] ?? units.first(where: { $0.key.lowercased() == unit.lowercased() })?.value else {
            return nil
        }
        // Counts have no decimals, so a comma can only be a thousands separator.
        let whole = isCounted && unit.isEmpty ? NumberText.whole(digits).map(Double.init) : nil
        let value = whole ?? (try? NumberText.value(digits))
        return value.flatMap { range.contains($0 * scale) ? $0 * scale : nil }
    }
}

/// How a setting's value is formatted for display.
package enum QuantityUnit: Sendable {
    case plain, share
    /// Seconds, and bytes per second.
    case seconds, bandwidth

    package func text(_ value: Double) -> String {
        switch self {
        case .plain: Self.decimal(value)
        case .share: Self.decimal(value * 100) + "%"
        case .seconds: DurationText.text(ofNanoseconds: value * 1e9)
        case .bandwidth: Self.decimal(value / 1e6) + "MB/s"
        }
    }

    /// Formats a number with at most two decimal places.
    private static func decimal(_ value: Double) -> String {
        let rounded = (value * 100).rounded() / 100
        return rounded == rounded.rounded() && rounded.magnitude < 1e15 ? "\(Int(rounded))" : "\(rounded)"
    }
}
