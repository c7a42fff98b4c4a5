package import Survival
package import SystemModel

/// The number of runs for each purpose, by cluster size. Larger clusters get fewer: the cost of a simulated second
/// grows faster than the square of the server count, and their servers are much alike.
///
/// With more than 120 servers, the loss of some workers is judged only by `ClusterState`, without simulation, and an
/// upgrade of all workers is simulated only for a CI gate.
package struct SampleSize: Sendable {
    private let servers: Int

    package init(_ model: SystemModel) { servers = model.shape.nodes }

    /// Runs per fault.
    package static let usual = 100
    /// Runs per fault after which a comparison stops, if it is clear and no gate depends on it.
    static let pairedRuns: Int = 16
    /// A median has a confidence interval only with this many runs or more.
    package static let leastToCompare: Int = 6
    private static let minServersOfLargeCluster: Int = 25

    package var isLarge: Bool { servers >= Self.minServersOfLargeCluster }
    package var isHuge: Bool { servers > 120 }

    private enum Tier { case small, medium, large, huge }

    private var tier: Tier {
        if isHuge { return .huge }
        if isLarge { return .large }
        return servers <= 12 ? .small : .medium
    }

    /// The default maximum of runs per fault.
    package var runCount: Int {
        if isHuge { return 3 }
        guard isLarge else { return Self.usual }
        // Half the usual count at the threshold, and falling with the square of the server count from there.
        let threshold = Self.minServersOfLargeCluster
        return max(12, Self.usual * threshold * threshold / (2 * servers * servers))
    }

    /// Each packet of a grey fault is simulated. A scenario of nothing else gets fewer runs than `usual` if it is long,
    /// but as much time in all as one of five minutes.
    package static func runs(_ usual: Int, of scenario: Scenario) -> Int {
        guard scenario.timeline.allSatisfy({ $0.action.packetDrop?.isGrey == true }) else { return usual }
        let durations: [Int64] = scenario.timeline.map { min($0.action.duration ?? 0, scenario.horizon - $0.at) }
        let needed: Double = Double(usual) * 300e9 / max(300e9, Double(durations.min() ?? 0))
        return min(usual, max(leastToCompare, Int(needed.rounded(.up))))
    }

    /// Runs per fault before sampling may stop early.
    var minRuns: Int {
        switch tier {
        case .small: min(runCount, 48)
        case .medium: min(runCount, 24)
        case .large, .huge: min(runCount, 12)
        }
    }

    /// Runs of a rolling restart, each of which restarts every server.
    var rollingRestarts: Int {
        switch tier {
        case .small, .medium: runCount
        case .large: 6
        case .huge: 1
        }
    }

    /// Runs of an upgrade, each of which drains every worker.
    var upgrades: Int {
        switch tier {
        case .small: 12
        case .medium: 6
        case .large, .huge: 1
        }
    }

    /// Runs that are watched to the end, to see whether anything changes after the cluster has settled.
    package var pilotRuns: Int {
        switch tier {
        case .small, .medium: 4
        case .large: 2
        case .huge: 1
        }
    }

    /// Runs per fault when a change is compared with the cluster as it is.
    package var comparisons: Int {
        switch tier {
        case .small, .medium: 12
        case .large: 4
        case .huge: 2
        }
    }

    /// The most runs per side of a `FailureComparison`.
    var runsToCountFailures: Int { (isLarge ? 4 : 16) * comparisons }

    /// Runs with which a candidate of a plan is screened. In a large cluster, a restart of every server takes as long
    /// to simulate as twenty other faults.
    package func screeningRuns(of kind: FaultKind) -> Int {
        // The configuration decides its result, not chance.
        if kind == .loseNFS { return 1 }
        return isLarge && (kind == .restartAll || kind == .rollingRestart) ? 1 : comparisons
    }

    /// Runs per fault for the reported effect of a fix.
    package var runsWithFix: Int { isHuge ? comparisons : 2 * comparisons }
}
