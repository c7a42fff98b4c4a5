import ArgumentParser
import Documents
import Wording

/// The exit statuses for expectations.
enum ExpectationStatus {
    static let missed: Int32 = 2
    static let undecided: Int32 = 3

    /// Prints one line per verdict on standard error, for formats that can't include them.
    static func printVerdicts(_ verdicts: [ExpectationOutcome], about source: String = "") {
        for verdict in verdicts {
            // The cells are the verdict's mark, the expectation, the value and its interval.
            let cells = VerdictTable.cells(verdict)
            let text = "\(cells[0]): \(cells[1]): \(cells[2]) \(cells[3])".withoutTrailingBlanks
            Console.error(source.isEmpty ? text : "\(source): \(text)")
        }
    }

    /// Ends the command unless all expectations are met.
    static func check(_ outcomes: [ExpectationOutcome]) throws {
        if outcomes.contains(where: { $0.verdict == .missed }) { throw ExitCode(missed) }
        if outcomes.contains(where: { $0.verdict == .undecided }) { throw ExitCode(undecided) }
    }

    /// Exits with 2 if a condition fails, and with 3 if none does but one is undecided.
    static func check(_ conditions: [GateCondition]) throws {
        if conditions.contains(where: { $0.verdict == .failed }) { throw ExitCode(missed) }
        if conditions.contains(where: { $0.verdict == .undecided }) { throw ExitCode(undecided) }
    }
}
