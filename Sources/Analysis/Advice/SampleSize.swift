package import SystemModel

/// How much to simulate. A simulated second costs the square of the server count, and the servers of a large cluster
/// are much alike.
package struct SampleSize {
    private let servers: Int

    package init(_ model: SystemModel) { servers = model.shape.nodes }

    /// Replications of each case.
    package static let usual = 100
    private static let large = 25

    var isLarge: Bool { servers >= Self.large }

    /// Default replications per case. A median needs at least six to have an interval.
    package var replications: Int {
        isLarge ? max(6, Self.usual * Self.large * Self.large / (2 * servers * servers)) : Self.usual
    }

    /// Replications that are watched for long, to see whether waiting changes anything.
    var looks: Int { isLarge ? 2 : 4 }

    /// Only this many workers are drained, as a sample of all.
    var drains: Int { isLarge ? 4 : 12 }

    /// Whether other node timeouts are tried by default; `tradeoff` always tries them.
    var triesTimeouts: Bool { !isLarge }

    /// The most changes to stack; users rarely apply more than three at once.
    var steps: Int { isLarge ? 1 : 3 }

    /// Servers that are lost, evenly among all.
    package var lostServers: [Int] {
        let count = isLarge ? 12 : servers
        return (0..<count).map { $0 * servers / count }
    }
}
