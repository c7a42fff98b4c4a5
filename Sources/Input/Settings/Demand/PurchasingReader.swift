import InputFields
import SavedText
import SystemModel

/// Reads `leadTime`, `headroom` and `prices` of a workload.
enum PurchasingReader {
    private static let secondsPerMonth: Double = 30.436_875 * 86_400

    static func read(_ spec: Fields, into demand: inout Demand, _ log: DiagnosticLog) {
        var reader = QuantityReader(spec, prefix: "", log: log)
        demand.purchasing.leadTime = reader.optional("leadTime", period, "a time such as 10d, 6weeks or 2months") ?? 0
        demand.purchasing.headroom = reader.optional("headroom", margin, "a percentage from 0% to 1000%, such as 30%,")
        demand.provenance += reader.provenance
        guard let fields = spec.section("prices", "the prices section") else { return }
        var priceReader = QuantityReader(fields, prefix: "prices.", log: log)
        let keys: [(String, WritableKeyPath<Purchasing.Prices, Double?>)] = [
            ("core", \.core), ("memory", \.memory), ("volume", \.volume), ("worker", \.worker),
        ]
        for (key, price) in keys {
            demand.purchasing.prices[keyPath: price] = priceReader.optional(
                key, UnitText.number, "the cost of a month without a currency, such as 4.5,")
        }
        demand.purchasing.prices.currency = fields.text("currency").map { PrintableText.line(of: $0) }
        demand.provenance += priceReader.finish()
    }

    /// Seconds, up to 10 years. A bare `m` is refused, because it may mean minutes or months.
    private static func period(_ text: String) -> Double? {
        if text == "0" { return 0 }
        let number = text.prefix { $0.isNumber || $0 == "." }
        let unit: Double? =
            switch text.dropFirst(number.count).trimmed.lowercased() {
            case "h", "hour", "hours": 3600
            case "d", "day", "days": 86_400
            case "w", "week", "weeks": 7 * 86_400
            case "mo", "month", "months": secondsPerMonth
            case "y", "year", "years": 12 * secondsPerMonth
            default: nil
            }
        guard let unit, let count = Double(number), count * unit <= 120 * secondsPerMonth else { return nil }
        return count * unit
    }

    /// `30%`, or a fraction up to 1.
    private static func margin(_ text: String) -> Double? {
        guard text.hasSuffix("%") else { return UnitText.number(text).flatMap { $0 <= 1 ? $0 : nil } }
        return UnitText.number(text.dropLast().trimmed).flatMap { $0 <= 1000 ? $0 / 100 : nil }
    }
}
