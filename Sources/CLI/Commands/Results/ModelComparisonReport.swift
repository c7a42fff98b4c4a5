import Experiments
import ModelFile
import Quantities
import Statistics
import SystemModel
import Wording

/// One scenario under two models.
struct ModelComparison {
    let scenario: String
    let question: String
    let differences: [ModelDifference]
    let result: SweepResult
}

/// The differences between two models, and their effects.
struct ModelComparisonReport {
    let first: String
    let second: String
    let differences: [ModelDifference]
    let comparisons: [ModelComparison]
    let seed: Int
    let envelope: ResultEnvelope

    var document: Document {
        envelope.document([
            ("first", .text(first)), ("second", .text(second)), ("seed", .integer(seed)),
            ("differences", .list(differences.map(ModelComparisonReport.document))),
            ("scenarios", .list(comparisons.map(document))),
        ])
    }

    private static func document(_ difference: ModelDifference) -> Document {
        .object([
            ("section", .text(difference.section.rawValue)), ("name", .text(difference.name)),
            ("first", difference.first.map { .text($0) } ?? .null),
            ("second", difference.second.map { .text($0) } ?? .null),
        ])
    }

    private func document(_ comparison: ModelComparison) -> Document {
        let result = comparison.result
        let statistics = result.statistics.indices.map { index -> (key: String, value: Document) in
            let kind = result.statistics[index].kind
            let sides = result.findings.map { finding in
                Document.object([
                    ("value", kind.document(finding.estimates[index].value)),
                    ("interval", kind.document(finding.estimates[index].possibleInterval)),
                ])
            }
            return (
                "\(result.statistics[index])",
                .object([
                    ("first", sides[0]), ("second", sides[1]), ("unit", .text(kind.unit)),
                    ("difference", DifferenceDocument.document(result.findings[1].differences[index], kind)),
                ])
            )
        }
        // Only if one was asked for.
        let precisions = result.findings.compactMap { $0.reached.map(PrecisionReport.document) }
        return .object(
            [
                ("scenario", .text(comparison.scenario)), ("question", .text(comparison.question)),
                ("replications", .list(result.findings.map { .integer($0.replications) })),
                ("differences", .list(comparison.differences.map(ModelComparisonReport.document))),
                ("statistics", .object(statistics)),
            ] + (precisions.isEmpty ? [] : [("precision", .list(precisions))]))
    }
}
