import ClusterAnswers
import Documents
import Experiments
import Quantities
import Statistics
import SystemModel

/// Compares the observations of a real incident with the forecast.
struct ObservedReport {
    let source: String
    let checks: [ObservedCheck]

    /// Nil if the scenario observed nothing.
    init?(_ scenario: Scenario, in table: OutcomeTable) {
        guard let observed = scenario.observed else { return nil }
        source = observed.source
        checks = ObservedCheck.all(observed, in: table)
    }

    var incident: ObservedIncident { ObservedIncident(source: source, values: checks.map(Self.value)) }

    private static func value(_ check: ObservedCheck) -> ObservedIncident.Value {
        let kind = check.fact.quantity.kind
        var value = ObservedIncident.Value(
            quantity: "\(check.fact)", measurement: nil, frequency: nil, possible: check.isPossible,
            note: check.fact.note)
        switch (check.fact.finding, check.prediction) {
        case (.measured(_, let seen, let low, let high, let trials), .quantiles(let p5, let p50, let p95, let band)):
            value.measurement = ObservedIncident.Measurement(
                seen: kind.rounded(seen), range: kind.rounded(Interval(low: low, high: high)), trials: trials,
                unit: kind.unit,
                p5: kind.rounded(p5), p50: kind.rounded(p50), p95: kind.rounded(p95), band: kind.rounded(band))
        case (.counted(_, let times, let trials), .probability(let estimate)):
            value.quantity = nil
            value.frequency = ObservedIncident.Frequency(
                event: "\(check.fact)", times: times, trials: trials, value: estimate.value.finite(decimals: 6),
                interval: Bounds(estimate.interval))
        default: break
        }
        return value
    }
}
