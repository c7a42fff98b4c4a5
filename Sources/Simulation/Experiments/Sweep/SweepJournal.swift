import FoundationEssentials
import Quantities

/// The results of a sweep, one JSON object per line, written while it runs so that an interrupted sweep can resume.
/// After the header, each alternative has one line for each run, and then an end line. `alternative` is an index into
/// `Sweep.alternatives`.
///
/// Lines are ordered by alternative and run, so a resumed journal has the same bytes as an uninterrupted one. It is
/// flushed to disk after each alternative.
package final class SweepJournal {
    private let file: LineFile
    /// The rows that the file held, by alternative, until they are asked for.
    private var storedRows: [[OutcomeLine]]
    /// By alternative: the file already has its end line.
    private var hasEndLine: [Bool]

    /// Opens the journal of a sweep, creating it if necessary.
    ///
    /// - Parameter digest: the digest of the inputs. A file with a different digest is rejected.
    package init(path: String, digest: String, alternatives: [String]) throws(JournalError) {
        storedRows = Array(repeating: [], count: alternatives.count)
        hasEndLine = Array(repeating: false, count: alternatives.count)
        file = try LineFile(path: path)
        let header = JournalHeader(digest: digest, alternatives: alternatives)
        var position = ReadPosition()
        let decoder = JSONDecoder()
        try file.begin(header: header) { (line, lineNumber) throws(JournalError) in
            if lineNumber == 1 {
                try checkHeader(line, header, decoder)
            } else {
                try readLine(line, lineNumber, &position, decoder)
            }
        }
    }

    private var path: String { file.path }

    /// Puts the rows of an alternative that the file holds into an empty table.
    ///
    /// - Parameter figures: the figures needed; older versions may not have recorded them all.
    func restore(_ alternative: Int, into table: OutcomeTable, requiring figures: Set<Figure>) throws(JournalError) {
        let rows = storedRows[alternative]
        let missingFigures = Figure.allCases.filter { figure in
            figures.contains(figure) && rows.contains { !$0.knows(figure) }
        }
        guard missingFigures.isEmpty else {
            let names = missingFigures.map(\.name).joined(separator: " and ")
            throw JournalError(path, why: "the version that wrote it did not record \(names)")
        }
        guard storedRows[alternative].count <= table.capacity else {
            throw JournalError(
                path,
                why:
                    "it contains \(storedRows[alternative].count) runs of alternative \(alternative), and the plan has "
                    + "\(table.capacity) at most")
        }
        for line in storedRows[alternative] {
            guard let row = line.row else {
                throw JournalError(path, why: "run \(line.facts.replication) of \(alternative) is damaged")
            }
            table.append(row, milestones: line.facts.milestones, figures: line.figures)
        }
        storedRows[alternative] = []
    }

    func append(_ rows: Range<Int>, of alternative: Int, _ table: OutcomeTable) throws(JournalError) {
        try file.append(rows.map { OutcomeLine(alternative: alternative, runNumber: $0, of: table) })
    }

    /// Marks the alternative as complete, and flushes it to disk.
    func end(_ alternative: Int, runCount: Int) throws(JournalError) {
        guard !hasEndLine[alternative] else { return }
        try file.append([AlternativeEndLine(alternative: alternative, replications: runCount)])
        try file.sync()
    }

    // MARK: Reading

    /// The read position: the next line expected.
    private struct ReadPosition {
        var alternative = 0
        var runNumber = 0
    }

    private func checkHeader(_ line: Data, _ header: JournalHeader, _ decoder: JSONDecoder) throws(JournalError) {
        guard let storedHeader = try? decoder.decode(JournalHeader.self, from: line),
            storedHeader.format == header.format
        else {
            throw JournalError(path, line: 1, why: "it is not a Rehearse journal", isOutput: false)
        }
        guard storedHeader == header else {
            throw JournalError(
                path, line: 1,
                why: "it contains results for other inputs: a different model, scenario, seed, option or version",
                isOutput: false)
        }
    }

    /// Reads a line after the header. It must be the current alternative's next run, or its end line.
    private func readLine(
        _ line: Data, _ lineNumber: Int, _ position: inout ReadPosition, _ decoder: JSONDecoder
    ) throws(JournalError) {
        if let row = try? decoder.decode(OutcomeLine.self, from: line),
            row.facts.alternative == position.alternative, storedRows.indices.contains(position.alternative),
            row.facts.replication == position.runNumber
        {
            storedRows[position.alternative].append(row)
            position.runNumber += 1
        } else if let end = try? decoder.decode(AlternativeEndLine.self, from: line),
            end.alternative == position.alternative, storedRows.indices.contains(end.alternative),
            end.replications == position.runNumber
        {
            hasEndLine[end.alternative] = true
            position = ReadPosition(alternative: end.alternative + 1)
        } else {
            throw JournalError(
                path, line: lineNumber,
                why: "expected run \(position.runNumber) of alternative \(position.alternative)",
                isOutput: false)
        }
    }
}
