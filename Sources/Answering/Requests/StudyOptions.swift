package import Assessment
package import Indirection
package import SystemModel
import Wording

/// A cluster, and the effort to spend on simulating it.
package struct StudyOptions: Sendable {
    @Indirect package var input: ClusterInput
    /// The number of runs of each event, if the user has chosen it.
    package var requestedRuns: Int?
    package let seed: Int
    package let threads: Int
    /// Shared by all copies.
    package let pool: SimulationPool
    /// False for a study that runs beside another, which shows the progress of both.
    package var showsProgress: Bool = true
    /// The results will be compared with those of another version of the cluster.
    package var isComparison: Bool = false
    private var defaultRuns = SampleSize.usual

    package init(_ input: ClusterInput, runs: Int? = nil, seed: Int = 1, threads: Int = 1) {
        self.input = input
        requestedRuns = runs
        self.seed = seed
        self.threads = threads
        pool = SimulationPool(threads: threads)
    }

    /// The simulations of all studies with these options so far.
    package var work: SimulationPool.Work { pool.work }

    package var runCount: Int { requestedRuns ?? defaultRuns }
    package var hasRequestedRuns: Bool { requestedRuns != nil }
    /// The options with which another command simulates the same runs.
    package var samplingArguments: [String] { (requestedRuns.map { ["--runs", "\($0)"] } ?? []) + seedArguments }
    package var seedArguments: [String] { seed == 1 ? [] : ["--seed", "\(seed)"] }
    package var host: any StudyHost { input.host }
    package var progressHost: any StudyHost { showsProgress ? host : SilentHost() }
    package var shouldStop: @Sendable () -> Bool { { [host] in host.isInterrupted } }

    /// The same options, with the default number of runs for a cluster of this size. A comparison gets enough runs to
    /// tell a change from chance, except in a large cluster, where the user may need to save the time.
    package func withDefaultRuns(to model: SystemModel) -> Self {
        var options = self
        let size = SampleSize(model)
        options.defaultRuns = size.runCount
        if isComparison, !size.isLarge {
            options.requestedRuns = requestedRuns.map { max($0, SampleSize.leastToCompare) }
        }
        return options
    }

    /// Tells the user if a comparison has made more runs than they asked for.
    package func reportRaisedRuns(to count: Int) {
        guard let requestedRuns, requestedRuns < count, count == SampleSize.leastToCompare else { return }
        host.report("note: --runs \(requestedRuns) is raised to \(count): fewer runs can't tell a change from chance")
    }

    /// For simulations that show no progress.
    package func effort(runs: Int = 1, isFixed: Bool = true) -> Effort {
        Effort(runCount: runs, isFixed: isFixed, seed: UInt64(seed), pool: pool, shouldStop: shouldStop)
    }

    /// Runs a study, and reports its progress to the host.
    ///
    /// - Parameter total: the number of runs; nil if it depends on their results.
    package func study<Study>(total: Int?, _ study: (Effort) throws -> Study) rethrows -> Study {
        let host: any StudyHost = progressHost
        host.willSimulate(context: "It happened with \(input.name) and --seed \(seed).")
        host.show(.began(total: total))
        defer { host.show(.ended) }
        return try study(
            Effort(
                runCount: runCount, isFixed: hasRequestedRuns, seed: UInt64(seed), pool: pool,
                shouldStop: shouldStop, onProgress: { host.show(.finishedRuns($0)) }))
    }

    /// Shows a first result in a terminal while `work` goes on.
    ///
    /// - Parameter activity: a line about that work.
    package func showing<Result>(_ result: @escaping () -> String, _ activity: String, during work: () throws -> Result)
        rethrows -> Result
    {
        progressHost.show(.began(total: nil))
        defer { progressHost.show(.ended) }
        let lines = { Phrase.lines(of: result(), width: 78) + ["\(activity) ..."] }
        progressHost.show(.firstVerdicts(lines: lines, isSlow: false))
        return try work()
    }
}
