package import SystemModel

/// How much to simulate. The cost of a simulated second grows faster than the square of the server count, and the
/// servers of a large cluster are much alike.
package struct SampleSize: Sendable {
    private let servers: Int

    package init(_ model: SystemModel) { servers = model.shape.nodes }

    /// Runs per fault.
    package static let usual = 100
    private static let large = 25

    package var isLarge: Bool { servers >= Self.large }
    package var isHuge: Bool { servers > 120 }

    /// The default number of runs per fault, at most. A median needs six to have an interval.
    package var replications: Int {
        if isHuge { return 3 }
        return isLarge ? max(12, Self.usual * Self.large * Self.large / (2 * servers * servers)) : Self.usual
    }

    /// Runs per fault before sampling may stop early.
    var minRuns: Int { min(replications, servers <= 12 ? 48 : isLarge ? 12 : 24) }

    /// Runs of a rolling restart, each of which restarts every server.
    var rollingRestarts: Int { isHuge ? 1 : isLarge ? 6 : replications }

    /// Runs of an upgrade, each of which drains every worker.
    var upgrades: Int { isLarge ? 1 : servers <= 12 ? 12 : 6 }

    /// Runs that are watched to the end, to see whether anything changes after the cluster has settled.
    package var looks: Int { isHuge ? 1 : isLarge ? 2 : 4 }

    /// Runs per fault when a change is compared with the cluster as it is.
    package var comparisons: Int { isHuge ? 2 : isLarge ? 4 : 12 }

    /// Runs per fault behind a figure that says what a change achieves.
    package var runsWithFix: Int { isHuge ? comparisons : 2 * comparisons }

    /// Whether other node timeouts are tried by default; `tradeoff` always tries them.
    package var triesTimeouts: Bool { !isLarge }

    /// The most changes to stack; users rarely apply more than three at once.
    package var steps: Int { isLarge ? 1 : 3 }

    /// Servers whose loss `advise` lists one by one, spread evenly over all.
    package var lostServers: [Int] {
        let count = isHuge ? 2 : isLarge ? 12 : servers
        return (0..<count).map { $0 * servers / count }
    }
}
