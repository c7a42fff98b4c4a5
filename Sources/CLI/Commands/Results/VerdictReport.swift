import Experiments
import Quantities
import Reports
import Statistics
import SystemModel

/// Expectations with their verdicts.
enum VerdictReport {
    /// One line each on standard error, for results that have no room for them.
    static func complain(_ verdicts: [Verdict], about source: String = "") {
        for verdict in verdicts {
            let cells = VerdictTable.cells(document(verdict).result)
            let text = "\(cells[0]): \(cells[1]): \(cells[2]) \(cells[3])".withoutTrailingBlanks
            Console.error(source.isEmpty ? text : "\(source): \(text)")
        }
    }

    static func document(_ verdict: Verdict) -> Document {
        let kind = verdict.expectation.statistic.kind
        return .object([
            ("expectation", .text("\(verdict.expectation)")), ("verdict", .text(verdict.answer.rawValue)),
            ("value", verdict.estimate.map { kind.document($0.value) } ?? .null),
            ("interval", verdict.estimate.map { kind.document($0.possibleInterval) } ?? .null),
            ("unit", .text(kind.unit)),
        ])
    }
}

/// What a precision came to.
enum PrecisionReport {
    static func document(_ reached: ReplicationPlan.Reached) -> Document {
        let kind = reached.goal.statistic.kind
        return .object([
            ("goal", .text("\(reached.goal)")), ("reached", .boolean(reached.isReached)),
            ("halfWidth", kind.document(reached.halfWidth)), ("unit", .text(kind.unit)),
            ("relative", reached.relative.map { .number($0, decimals: 6) } ?? .null),
        ])
    }
}
