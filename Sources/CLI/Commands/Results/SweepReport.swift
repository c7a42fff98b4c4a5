import Experiments
import ModelFile
import Quantities
import Statistics
import SystemModel
import Wording

/// A sweep with everything that repeats it.
struct SweepReport {
    let request: SweepRequest
    let result: SweepResult

    var sweep: Sweep { request.sweep }
    var baselineName: String { sweep.alternatives[result.baseline].name }

    /// Described in docs/results.md. Names and units here are a promise.
    var document: Document {
        let factors = request.factors.map { factor in (key: factor.key, value: Document.texts(factor.values)) }
        let meanings = request.factors.map { factor in
            (key: factor.key, value: request.meaning(of: factor.key).map { Document.text($0) } ?? .null)
        }
        return request.envelope.document([
            ("model", .text(request.modelName)), ("scenario", .text(request.scenario)),
            ("seed", .integer(Int(clamping: sweep.seed))), ("engine", .text(request.engine)),
            ("question", .text(request.question)), ("set", .texts(request.overrides)), ("vary", .object(factors)),
            ("meanings", .object(meanings)),
            ("digest", .text(request.digest)), ("complete", .boolean(result.isComplete)),
            ("baseline", .text(baselineName)), ("alternatives", .list(result.findings.map(alternative))),
        ])
    }

    private func alternative(_ finding: SweepResult.Row) -> Document {
        let settings = zip(request.factors, finding.alternative.values).map { (key: $0.key, value: Document.text($1)) }
        let statistics = result.statistics.indices.map { index in
            (key: "\(result.statistics[index])", value: statistic(index, of: finding))
        }
        return .object([
            ("set", .object(settings)), ("replications", .integer(finding.replications)),
            ("complete", .boolean(finding.isComplete)),
            ("precision", finding.reached.map(PrecisionReport.document) ?? .null),
            ("expectations", .list(finding.verdicts.map(VerdictReport.document))),
            ("statistics", .object(statistics)),
        ])
    }

    private func statistic(_ index: Int, of finding: SweepResult.Row) -> Document {
        let kind = result.statistics[index].kind
        let estimate = finding.estimates[index]
        return .object([
            ("value", kind.document(estimate.value)), ("interval", kind.document(estimate.possibleInterval)),
            ("unit", .text(kind.unit)),
            ("difference", DifferenceDocument.document(finding.differences[index], kind)),
        ])
    }

    /// Each alternative's expectations.
    var suites: [(name: String, verdicts: [Verdict])] {
        result.findings.map { ($0.alternative.name, $0.verdicts) }
    }

    /// Expectations have no place in rows, and go to standard error.
    func writeCSV(to stream: ResultStream) {
        for finding in result.findings {
            VerdictReport.complain(finding.verdicts, about: finding.alternative.name)
        }
        let header =
            request.factors.map(\.key) + [
                "replications", "statistic", "unit", "value", "low", "high", "difference", "difference_low",
                "difference_high", "visible",
            ]
        let width = result.statistics.count
        CSVWriter(output: stream).write(header: header, rows: result.findings.count * width) { row in
            let finding = result.findings[row / width]
            let (statistic, estimate) = (result.statistics[row % width], finding.estimates[row % width])
            let kind = statistic.kind
            let difference = finding.differences[row % width]
            return finding.alternative.values.map { .text($0) }
                + [.integer(finding.replications), .text("\(statistic)"), .text(kind.unit)]
                + [estimate.value, estimate.possibleInterval.low, estimate.possibleInterval.high].map(kind.document)
                + (difference.map { [$0.estimate.value, $0.estimate.interval.low, $0.estimate.interval.high] }
                    .map { $0.map(kind.document) } ?? [.null, .null, .null])
                + [difference.map { .boolean($0.isVisible) } ?? .null]
        }
    }
}

/// A paired difference for programs.
enum DifferenceDocument {
    static func document(_ difference: SweepResult.Difference?, _ kind: Quantity.Kind) -> Document {
        guard let difference else { return .null }
        let value = kind.document(difference.estimate.value)
        // Only if the value could be taken for no difference in any replication.
        let isMistakable = !difference.isIdentical && JSONWriter.compact(value) == "0"
        return .object(
            [
                ("value", value), ("interval", kind.document(difference.estimate.interval)),
                ("visible", .boolean(difference.isVisible)),
            ] + (isMistakable ? [("identical", .boolean(false))] : []))
    }
}
