import Documents
import Quantities

/// Describes a statistic of a sweep, such as `outage.anySlot p50`, in words.
struct StatisticText {
    private let name: String
    /// Nil for an event like `P(elections > 1)`, and for a quantity that only another version knows.
    private let quantity: Quantity?
    /// `p50`; empty for a probability.
    private let measure: String

    init(_ name: String) {
        let parts = name.split(separator: " ", maxSplits: 1).map(String.init)
        let event = name.hasPrefix("P(") ? String(name.dropFirst(2).dropLast()) : nil
        self.name = name
        quantity = Quantity(named: event ?? parts.first ?? name)
        measure = event == nil && parts.count > 1 ? parts[1] : ""
    }

    /// The title of charts and sections.
    var title: String {
        guard let quantity else { return name }
        return measure.isEmpty ? quantity.title : "\(quantity.title), \(measure)"
    }

    /// The phrase for a nonzero value.
    func some(_ value: String) -> String {
        let cases = ["p50": "in half of the runs", "mean": "on average"][measure] ?? "(\(measure))"
        return quantity?.sentence(value, cases) ?? "\(name) is \(value)"
    }

    /// The phrase for a value of zero.
    var none: String { quantity?.sentenceForNone ?? "\(name) is 0" }
}
