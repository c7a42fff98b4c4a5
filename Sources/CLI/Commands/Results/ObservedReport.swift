import Experiments
import Quantities
import Statistics
import SystemModel
import Wording

/// What was observed of a real case, beside the forecast.
struct ObservedReport {
    let source: String
    let checks: [ObservedCheck]

    /// Nil if the scenario observed nothing.
    init?(_ scenario: Scenario, in table: OutcomeTable) {
        guard let observed = scenario.observed else { return nil }
        source = observed.source
        checks = ObservedCheck.all(observed, in: table)
    }

    var document: Document {
        .object([("source", .text(source)), ("values", .list(checks.map(Self.document)))])
    }

    private static func document(_ check: ObservedCheck) -> Document {
        let kind = check.fact.quantity.kind
        let end: [(key: String, value: Document)] = [
            ("possible", .boolean(check.isPossible)), ("note", .text(check.fact.note)),
        ]
        switch (check.fact.finding, check.prediction) {
        case (.measured(_, let seen, let low, let high, let trials), .quantiles(let p5, let p50, let p95, let band)):
            return .object(
                [
                    ("quantity", .text("\(check.fact)")), ("seen", kind.document(seen)),
                    ("range", kind.document(Interval(low: low, high: high))), ("trials", .integer(trials)),
                    ("unit", .text(kind.unit)), ("p5", kind.document(p5)), ("p50", kind.document(p50)),
                    ("p95", kind.document(p95)), ("band", kind.document(band)),
                ] + end)
        case (.counted(_, let times, let trials), .probability(let estimate)):
            let share = Quantity.Kind.event
            return .object(
                [
                    ("event", .text("\(check.fact)")), ("times", .integer(times)), ("trials", .integer(trials)),
                    ("value", share.document(estimate.value)), ("interval", share.document(estimate.interval)),
                ] + end)
        default: return .object([("quantity", .text("\(check.fact)"))] + end)
        }
    }
}
