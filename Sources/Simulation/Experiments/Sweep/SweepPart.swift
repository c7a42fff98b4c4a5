import FoundationEssentials

/// One of several parts of a sweep, one per computer. Parts have equal numbers of runs, in the order of the
/// alternatives, regardless of their cost.
package struct SweepPart: Sendable, Equatable, CustomStringConvertible {
    /// From 1.
    package let number: Int
    package let count: Int

    /// Nil unless 1 <= number <= count.
    package init?(number: Int, of count: Int) {
        guard count >= 1, (1...count).contains(number) else { return nil }
        self.number = number
        self.count = count
    }

    /// `3/40`
    package var description: String { "\(number)/\(count)" }

    /// The part's runs, by alternative. The runs of all alternatives are laid end to end, and cut into equal parts.
    func shares(alternatives: Int, runCount: Int) -> [(alternative: Int, runs: Range<Int>)] {
        let total = alternatives * runCount
        let begin = total * (number - 1) / count
        let end = total * number / count
        return (0..<alternatives).compactMap { alternative in
            let first = alternative * runCount
            let lower = max(begin - first, 0)
            let upper = min(end - first, runCount)
            return lower < upper ? (alternative, lower..<upper) : nil
        }
    }

    /// How many runs it has in all.
    func size(alternatives: Int, runCount: Int) -> Int {
        shares(alternatives: alternatives, runCount: runCount).reduce(0) { $0 + $1.runs.count }
    }
}

/// The first line of a part's file.
struct PartHeader: PartHeading {
    static let currentFormat = "rehearse.part/v1"

    var format = PartHeader.currentFormat
    /// The digest of everything that the results depend on.
    var digest: String
    var alternatives: [String]
    /// Per alternative.
    var replications: Int
    var part: Int
    var parts: Int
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
        try file.begin(header: header) { (line, number) throws(JournalError) in
            if number > 1 {
                storedRuns += 1
            } else if (try? JSONDecoder().decode(PartHeader.self, from: line)) != header {
                throw JournalError(path, why: "it contains a different part, or a part of a different study")
            }
        }
        let size = part.size(alternatives: alternatives.count, runCount: plan.maximum)
        var finishedRuns = storedRuns
        var runsToSkip = storedRuns
        for assigned in part.shares(alternatives: alternatives.count, runCount: plan.maximum) {
            var next = assigned.runs.lowerBound + min(runsToSkip, assigned.runs.count)
            runsToSkip -= min(runsToSkip, assigned.runs.count)
            let alternative = alternatives[assigned.alternative]
            while next < assigned.runs.upperBound {
                let chunk = min(Sweep.chunk, assigned.runs.upperBound - next)
                let runner = Runner(model: alternative.model, scenario: alternative.scenario, seed: seed, first: next)
                let finishedBefore = finishedRuns
                let table = runner.run(runCount: chunk, threads: threads, shouldStop: shouldStop) {
                    onProgress(finishedBefore + $0, size)
                }
                try file.append(
                    (next..<next + table.count).map {
                        OutcomeLine(alternative: assigned.alternative, runNumber: $0, of: table, from: next)
                    })
                next += table.count
                finishedRuns += table.count
                if table.count < chunk { return false }
            }
        }
        try file.sync()
        return true
    }
}
