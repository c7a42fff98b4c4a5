package import Assessment
package import SystemModel

/// The downtime of an event that ends by itself, and how likely it is to move a master's role.
package struct EventCost: Sendable {
    /// Equally likely values in seconds; infinite if writes don't resume without an operator. Never empty.
    package var downtimes: [Double]
    /// The probability that a stopped master is replaced by a replica on another worker.
    package var promotion: Double
    /// The probability of that promotion if the master's replicas are stopped with it.
    package var promotionAlongside = 0.0
    /// The probability that a shard loses its keys, or that a server does not rejoin.
    package var damage = 0.0
    /// The probability that a replica keeps looking for its master at an old address.
    package var stranding = 0.0
    /// The probability that a server never gets back in sync.
    package var unsynced = 0.0
    /// The drain or the restart does not finish by itself.
    package var hangs = false

    package init(downtimes: [Double], promotion: Double) {
        self.downtimes = downtimes
        self.promotion = promotion
    }
}

/// The events whose downtime the simulation of a year takes from detailed simulations.
package enum CostedEvent: Sendable, Hashable {
    /// Masters stop responding, and replicas are elected.
    case failover
    /// A failover of all masters in a zone.
    case zoneFailover
    case masterCrash
    /// A command of the workload blocks a master for about the node timeout, or longer.
    case longCommand
    /// One pod of a master is replaced.
    case podDeletion
    case rollingRestart
    /// CLUSTER FAILOVER.
    case manualFailover
    /// All workers are drained in turn.
    case upgrade
    /// A worker is drained.
    case evacuation(Evacuation)

    /// Drains that are alike in these ways share their runs.
    package struct Evacuation: Sendable, Hashable {
        package var isSpot: Bool
        /// The masters on the worker; larger numbers count as three.
        package var masters: Int
        package var losesQuorum: Bool
        package var losesWholeShard: Bool
        /// No server is left from which the others could learn their new addresses.
        package var losesAllServers: Bool
        /// Some pod fits nowhere else.
        package var strandsPod: Bool
    }
}

package protocol EventCosts: AnyObject {
    /// - Parameter example: a situation in which the event occurs, and the worker that it hits, if it hits one.
    func cost(of event: CostedEvent, example: () -> (Situation, String?)) throws(Interrupted) -> EventCost

    /// Seconds until Kubernetes has moved the pods of a lost worker by itself; nil if it never does.
    func replacementTime() throws(Interrupted) -> Double?

    /// The costs in the hours of the day that have less load; nil if all hours count as the peak.
    var offPeak: (hours: Set<Int>, costs: any EventCosts)? { get }
}

extension EventCosts {
    package var offPeak: (hours: Set<Int>, costs: any EventCosts)? { nil }
}
