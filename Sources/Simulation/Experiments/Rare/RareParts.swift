import FoundationEssentials

/// The first stage of a rare-event study, which finds how often to force extreme delays (the tilt). The runs that
/// follow give the estimate. They can be split into parts for several computers, since each makes the same search.
struct RareSearch: Codable, Equatable, Sendable {
    var proposal: TailProposal
    /// The number of runs that the search took.
    var searched: Int
}

/// The first line of a part's file.
struct RarePartHeader: PartHeading {
    static let currentFormat = "rehearse.rarePart/v1"

    var format = RarePartHeader.currentFormat
    /// The digest of everything that the results depend on.
    var digest: String
    /// The maximum number of runs for the estimate.
    var replications: Int
    /// This part's number, from 1, and the number of parts.
    var part: Int
    var parts: Int
    var command: [String]
    var search: RareSearch

    func size(of part: SweepPart) -> Int { part.size(alternatives: 1, runCount: replications) }
}

/// One run under the tilt.
private struct ObservationLine: Codable {
    /// The run's number among those of the estimate.
    var replication: Int
    var score: Double
    /// The logarithm of its likelihood ratio.
    var logWeight: Double
    /// For each delay, three counts: `[all draws, lower-tail draws, upper-tail draws]`.
    var tallies: [[Int]]

    init(_ runNumber: Int, _ observation: RareEventSampler.Observation) {
        replication = runNumber
        score = observation.score
        logWeight = observation.logWeight
        tallies = observation.tallies.map { [$0.draws, $0.lower, $0.upper] }
    }

    var observation: RareEventSampler.Observation? {
        guard tallies.allSatisfy({ $0.count == 3 }) else { return nil }
        return RareEventSampler.Observation(
            score: score, logWeight: logWeight,
            tallies: tallies.map { RareEventSampler.Draws(draws: $0[0], lower: $0[1], upper: $0[2]) })
    }
}

extension RareEventSampler {
    /// The number of runs between two writes to the file.
    private static let chunk = 200

    /// Simulates one part of the estimate's runs, and appends them to a file. A partly written file is resumed.
    ///
    /// - Parameters:
    ///   - digest: the digest of the inputs.
    ///   - command: the command line for the whole estimate.
    ///   - exploration: the number of runs in each round of the search.
    ///   - maximum: the number of runs for the estimate, over all parts.
    ///   - onProgress: called with the number of finished runs and their total.
    /// - Returns: whether the part is complete.
    package func run(
        _ part: SweepPart, into path: String, digest: String, command: [String], exploration: Int, maximum: Int,
        threads: Int, onProgress: (Int, Int) -> Void = { _, _ in }
    ) throws(JournalError) -> Bool {
        let partRunCount = part.size(alternatives: 1, runCount: maximum)
        let maxTotalRuns = RareEventSampler.most(exploration: exploration, maximum: partRunCount)
        let search = search(exploration: exploration, threads: threads) { onProgress($0, maxTotalRuns) }
        if shouldStop() { return false }
        let header = RarePartHeader(
            digest: digest, replications: maximum, part: part.number, parts: part.count, command: command,
            search: search)
        let file = try LineFile(path: path)
        var storedRuns = 0
        try file.begin(header: header) { (line, lineNumber) throws(JournalError) in
            if lineNumber > 1 {
                storedRuns += 1
            } else if (try? JSONDecoder().decode(RarePartHeader.self, from: line)) != header {
                throw JournalError(path, why: "it contains a different part, or a part of a different study")
            }
        }
        for assigned in part.shares(alternatives: 1, runCount: maximum) {
            var nextRun = assigned.runs.lowerBound + storedRuns
            while nextRun < assigned.runs.upperBound {
                let chunkEnd = min(nextRun + RareEventSampler.chunk, assigned.runs.upperBound)
                let chunkStart = nextRun
                let finishedRuns = nextRun - assigned.runs.lowerBound
                // The estimate's runs are numbered after those of the search.
                let runNumbers = (search.searched + nextRun)..<(search.searched + chunkEnd)
                let observations = run(runNumbers, search.proposal, threads) {
                    onProgress(search.searched + finishedRuns + $0, search.searched + partRunCount)
                }
                try file.append(observations.enumerated().map { ObservationLine(chunkStart + $0.offset, $0.element) })
                nextRun += observations.count
                // A short chunk means that the runs were interrupted.
                if nextRun < chunkEnd { return false }
            }
        }
        try file.sync()
        return true
    }

    /// The same estimate that a single computer would have made.
    package func estimate(from parts: RareParts, exploration: Int, precision: Double) -> RareEventEstimate? {
        estimate(
            after: parts.search, exploration: exploration, maximum: parts.observations.count, precision: precision
        ) { Array(parts.observations[$0]) }
    }
}

/// The parts of a rare-event search that several computers have simulated.
package struct RareParts: Sendable {
    /// The command line for the whole estimate.
    package let command: [String]
    package let digest: String
    let search: RareSearch
    let observations: [RareEventSampler.Observation]

    package init(_ contents: PartContents) throws(JournalError) {
        let files = try PartFiles<RarePartHeader>(contents)
        command = files.header.command
        digest = files.header.digest
        search = files.header.search
        var observations: [RareEventSampler.Observation] = []
        for (_, file) in files.inOrder {
            for line in file.data[file.begin...].split(separator: LineFile.newline) {
                guard let line = try? JSONDecoder().decode(ObservationLine.self, from: line),
                    line.replication == observations.count, let observation = line.observation,
                    observation.tallies.count == search.proposal.tilts.count
                else {
                    throw JournalError(file.path, why: "a line is not a valid run", joinAdvice: "run that part again")
                }
                observations.append(observation)
            }
        }
        self.observations = observations
    }
}
