import ClusterAnswers
package import Documents
import Experiments
import JSON
import Quantities
import Scenarios
import Statistics
import SystemModel

/// A sweep with everything needed to reproduce it.
package struct SweepReport {
    let request: SweepRequest
    let result: SweepResult

    var sweep: Sweep { request.sweep }
    var baselineName: String { sweep.alternatives[result.baseline].name }

    /// Described in docs/schemas. Names and units are a stable interface.
    package var table: SweepTable {
        let envelope = request.envelope
        return SweepTable(
            header: envelope.header, model: request.modelName, scenario: request.scenario, seed: sweep.seed,
            engine: request.engine, question: request.question, set: request.overrides,
            vary: OrderedMap(request.factors.map { ($0.key, $0.values) }),
            meanings: OrderedMap(request.factors.map { ($0.key, request.meaning(of: $0.key)) }), digest: request.digest,
            complete: result.isComplete, baseline: baselineName, alternatives: result.findings.map(alternative),
            provenance: envelope.provenance)
    }

    private func alternative(_ finding: SweepResult.Row) -> SweepTable.Alternative {
        let settings = zip(request.factors, finding.alternative.values).map { factor, value in (factor.key, value) }
        let statistics = result.statistics.indices.map { ("\(result.statistics[$0])", statistic($0, of: finding)) }
        return SweepTable.Alternative(
            set: OrderedMap(settings), replications: finding.runCount, complete: finding.isComplete,
            precision: finding.reached.map { PrecisionOutcome($0) },
            expectations: finding.verdicts.map(VerdictReport.outcome),
            statistics: OrderedMap(statistics))
    }

    private func statistic(_ index: Int, of finding: SweepResult.Row) -> SweepTable.Statistic {
        let kind = result.statistics[index].kind
        let estimate = kind.rounded(finding.estimates[index])
        return SweepTable.Statistic(
            value: estimate.value, interval: estimate.interval, unit: kind.unit,
            difference: finding.differences[index].map { DifferenceValue($0, kind) })
    }

    /// Each alternative's expectations.
    package var suites: [(name: String, verdicts: [ExpectationOutcome])] {
        result.findings.map { ($0.alternative.name, $0.verdicts.map(VerdictReport.outcome)) }
    }

    /// One row for each alternative and statistic. The expectations are left out.
    package var rows: DataTable {
        let header =
            request.factors.map(\.key) + [
                "replications", "statistic", "unit", "value", "low", "high", "difference", "difference_low",
                "difference_high", "visible",
            ]
        let width = result.statistics.count
        return DataTable(header: header, rows: result.findings.count * width) { row in
            let finding = result.findings[row / width]
            let statistic = result.statistics[row % width]
            let estimate = finding.estimates[row % width]
            let kind = statistic.kind
            var cells: [JSONValue] = finding.alternative.values.map { .text($0) }
            cells += [.integer(finding.runCount), .text("\(statistic)"), .text(kind.unit.rawValue)]
            cells += [estimate.value, estimate.possibleInterval.low, estimate.possibleInterval.high].map(kind.cell)
            guard let difference = finding.differences[row % width] else {
                return cells + [.null, .null, .null, .null]
            }
            let change = difference.estimate
            cells += [change.value, change.interval.low, change.interval.high].map(kind.cell)
            cells.append(.boolean(difference.isVisible))
            return cells
        }
    }
}

extension DifferenceValue {
    init(_ difference: SweepResult.Difference, _ kind: Quantity.Kind) {
        let value = kind.rounded(difference.estimate.value)
        // `identical` is written only if the runs differ although their difference rounds to zero.
        let looksIdentical = !difference.isIdentical && value == 0
        self.init(
            value: value, interval: kind.rounded(difference.estimate.interval), visible: difference.isVisible,
            identical: looksIdentical ? false : nil)
    }
}
