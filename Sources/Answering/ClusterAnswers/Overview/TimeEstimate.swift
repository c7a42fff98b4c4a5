import RedisCluster
import Survival
import SystemModel

/// A rough forecast of the time that the events of a huge cluster take to simulate.
struct TimeEstimate {
    /// On one core of a current server.
    let seconds: Double

    /// An older or shared core is up to this many times slower.
    private static let slowCore: Double = 3

    /// - Parameter runs: the runs of each event. A rolling restart gets only one.
    init(_ kinds: [FaultKind], of model: SystemModel, runs: Int) {
        let servers = Double(model.shape.nodes)
        let timeout = Double(model.conf.nodeTimeout) / 1000
        // A run has a warm-up of a minute and a node timeout, and then a failover of up to three more.
        let failover = 60 + 4 * timeout
        let secondsPerRestartedPod: Double = 10
        let simulatedSeconds = kinds.reduce(0.0) { sum, kind in
            sum + (kind.visitsEveryPod ? servers * secondsPerRestartedPod : Double(runs) * failover)
        }
        // Each server pings every other, and a ping costs more once the tables outgrow the processor's cache. The
        // coefficients give the measured times of one run with 100, 1,000 and 2,000 servers.
        let pairs = servers * servers
        seconds = simulatedSeconds * pairs * (1.5e-7 + 2.4e-13 * pairs)
    }

    var sentence: String {
        let (low, high): (String, String) = (Self.rounded(seconds), Self.rounded(seconds * Self.slowCore))
        let range: String = low == high ? low : "\(low) to \(high)"
        return "The downtimes take roughly \(range) of CPU time, and a plan takes longer. Ctrl-C stops early."
    }

    private static func rounded(_ seconds: Double) -> String {
        switch seconds {
        case ..<90: "\(Int((seconds / 10).rounded(.up)) * 10) s"
        case ..<5400: "\(Int((seconds / 60).rounded())) min"
        default: "\(Int((seconds / 3600).rounded())) h"
        }
    }
}
