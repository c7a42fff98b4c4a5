import FoundationEssentials

/// One of several parts of a sweep, one per computer. Parts have equal numbers of runs, in the order of the
/// alternatives, regardless of their cost.
package struct SweepPart: Sendable, Equatable, CustomStringConvertible {
    /// This part's number, from 1.
    package let number: Int
    /// The number of parts.
    package let count: Int

    /// Nil unless 1 <= number <= count.
    package init?(number: Int, of count: Int) {
        guard count >= 1, (1...count).contains(number) else { return nil }
        self.number = number
        self.count = count
    }

    /// The part as `--part` takes it, such as `3/40`.
    package var description: String { "\(number)/\(count)" }

    /// The part's runs, by alternative. The runs of all alternatives are laid end to end, and cut into equal parts.
    func shares(alternatives: Int, runCount: Int) -> [(alternative: Int, runs: Range<Int>)] {
        let totalRuns = alternatives * runCount
        let partStart = totalRuns * (number - 1) / count
        let partEnd = totalRuns * number / count
        return (0..<alternatives).compactMap { alternative in
            let alternativeStart = alternative * runCount
            let lower = max(partStart - alternativeStart, 0)
            let upper = min(partEnd - alternativeStart, runCount)
            return lower < upper ? (alternative, lower..<upper) : nil
        }
    }

    /// How many runs it has in all.
    func size(alternatives: Int, runCount: Int) -> Int {
        shares(alternatives: alternatives, runCount: runCount).reduce(0) { $0 + $1.runs.count }
    }
}

/// The first line of a part's file. With `--part 3/40`, a computer simulates one part of a long job, and writes one
/// JSON line for each run.
struct PartHeader: Codable, Equatable, Sendable {
    static let currentFormat = "rehearse.part/v1"

    var format = PartHeader.currentFormat
    /// The digest of everything that the results depend on.
    var digest: String
    var alternatives: [String]
    /// The number of runs of each alternative, over all parts.
    var replications: Int
    /// This part's number, from 1.
    var part: Int
    var parts: Int
    /// The command line for the whole job, without the program's name.
    var command: [String]
    var timeUnit = "ns"

    func size(of part: SweepPart) -> Int { part.size(alternatives: alternatives.count, runCount: replications) }
}

extension Sweep {
    /// Simulates one part, and appends its runs to a file. A partly written file is resumed.
    ///
    /// - Parameters:
    ///   - digest: the digest of the inputs.
    ///   - command: the command line for the whole sweep.
    ///   - onProgress: called with the number of finished runs and their total.
    /// - Returns: whether the part is complete.
    package func run(
        _ part: SweepPart, into path: String, digest: String, command: [String], threads: Int,
        shouldStop: @escaping @Sendable () -> Bool = { false }, onProgress: (Int, Int) -> Void = { _, _ in }
    ) throws(JournalError) -> Bool {
        let header = PartHeader(
            digest: digest, alternatives: alternatives.map(\.name), replications: plan.maximum, part: part.number,
            parts: part.count, command: command)
        let file = try LineFile(path: path)
        var storedRuns = 0
        try file.begin(header: header) { (line, lineNumber) throws(JournalError) in
            if lineNumber > 1 {
                storedRuns += 1
            } else if (try? JSONDecoder().decode(PartHeader.self, from: line)) != header {
                throw JournalError(path, why: "it contains a different part, or a part of a different study")
            }
        }
        let partRunCount = part.size(alternatives: alternatives.count, runCount: plan.maximum)
        var finishedRuns = storedRuns
        var runsToSkip = storedRuns
        for assigned in part.shares(alternatives: alternatives.count, runCount: plan.maximum) {
            var nextRun = assigned.runs.lowerBound + min(runsToSkip, assigned.runs.count)
            runsToSkip -= min(runsToSkip, assigned.runs.count)
            let alternative = alternatives[assigned.alternative]
            while nextRun < assigned.runs.upperBound {
                let chunkSize = min(Sweep.chunk, assigned.runs.upperBound - nextRun)
                let runner = Runner(
                    model: alternative.model, scenario: alternative.scenario, seed: seed, first: nextRun)
                let finishedBefore = finishedRuns
                let table = runner.run(runCount: chunkSize, threads: threads, shouldStop: shouldStop) {
                    onProgress(finishedBefore + $0, partRunCount)
                }
                try file.append(
                    (nextRun..<nextRun + table.count).map {
                        OutcomeLine(alternative: assigned.alternative, runNumber: $0, of: table, from: nextRun)
                    })
                nextRun += table.count
                finishedRuns += table.count
                // A short chunk means that the runs were interrupted.
                if table.count < chunkSize { return false }
            }
        }
        try file.sync()
        return true
    }
}
