import FoundationEssentials
import Quantities

/// The results of a sweep, one JSON object per line, written while it runs so that an interrupted sweep can resume.
///
/// Lines are ordered by alternative and run, so a resumed journal has the same bytes as an uninterrupted one. It is
/// flushed to disk after each alternative.
package final class SweepJournal {
    private let file: LineFile
    /// The rows that the file held, by alternative, until they are asked for.
    private var storedRows: [[OutcomeLine]]
    /// By alternative: the file already has its end line.
    private var isComplete: [Bool]

    /// Opens the journal of a sweep, creating it if necessary.
    ///
    /// - Parameter digest: the digest of the inputs. A file with a different digest is rejected.
    package init(path: String, digest: String, alternatives: [String]) throws(JournalError) {
        storedRows = Array(repeating: [], count: alternatives.count)
        isComplete = Array(repeating: false, count: alternatives.count)
        file = try LineFile(path: path)
        let header = JournalHeader(digest: digest, alternatives: alternatives)
        var progress = Progress()
        let decoder = JSONDecoder()
        try file.begin(header: header) { (line, number) throws(JournalError) in
            if number == 1 {
                try checkHeader(line, header, decoder)
            } else {
                try readLine(line, number, &progress, decoder)
            }
        }
    }

    private var path: String { file.path }

    /// Puts the rows of an alternative that the file holds into an empty table.
    ///
    /// - Parameter figures: the figures needed; older versions may not have recorded them all.
    func restore(_ alternative: Int, into table: OutcomeTable, requiring figures: Set<Figure>) throws(JournalError) {
        let rows = storedRows[alternative]
        let lacking = Figure.allCases.filter { figure in
            figures.contains(figure) && rows.contains { !$0.knows(figure) }
        }
        guard lacking.isEmpty else {
            let names = lacking.map(\.name).joined(separator: " and ")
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
        guard !isComplete[alternative] else { return }
        try file.append([AlternativeEndLine(alternative: alternative, replications: runCount)])
        try file.sync()
    }

    // MARK: Reading

    /// The read position: the next line expected.
    private struct Progress {
        var alternative = 0
        var runNumber = 0
    }

    private func checkHeader(_ line: Data, _ header: JournalHeader, _ decoder: JSONDecoder) throws(JournalError) {
        guard let found = try? decoder.decode(JournalHeader.self, from: line), found.format == header.format else {
            throw JournalError(path, line: 1, why: "it is not a Rehearse journal", isOutput: false)
        }
        guard found == header else {
            throw JournalError(
                path, line: 1,
                why: "it contains results for other inputs: a different model, scenario, seed, option or version",
                isOutput: false)
        }
    }

    private func readLine(
        _ line: Data, _ number: Int, _ progress: inout Progress, _ decoder: JSONDecoder
    ) throws(JournalError) {
        if let row = try? decoder.decode(OutcomeLine.self, from: line),
            row.facts.alternative == progress.alternative, storedRows.indices.contains(progress.alternative),
            row.facts.replication == progress.runNumber
        {
            storedRows[progress.alternative].append(row)
            progress.runNumber += 1
        } else if let end = try? decoder.decode(AlternativeEndLine.self, from: line),
            end.alternative == progress.alternative, storedRows.indices.contains(end.alternative),
            end.replications == progress.runNumber
        {
            isComplete[end.alternative] = true
            progress = Progress(alternative: end.alternative + 1)
        } else {
            throw JournalError(
                path, line: number,
                why: "expected run \(progress.runNumber) of alternative \(progress.alternative)",
                isOutput: false)
        }
    }
}
