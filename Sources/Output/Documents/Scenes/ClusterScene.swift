/// The placement and roles at one moment, as a picture shows them.
package struct ClusterScene: Sendable, Equatable {
    package struct Machine: Sendable, Equatable {
        package var name: String
        /// The zone with its kind, such as "zone a"; nil if there are no zones.
        package var zone: String?
        /// A description of the outage; nil while the worker is up.
        package var outage: String?
    }

    package struct Server: Sendable, Equatable {
        package typealias State = Scene.ServerState

        package var name: String
        /// One-based.
        package var shard: Int
        package var isMaster: Bool
        /// Nil for a pod that is not scheduled.
        package var machine: Int?
        package var state = State.running
        /// Its own cluster_state.
        var isStateOk = true
        /// The servers that flag it as PFAIL, and as FAIL.
        var suspectedBy: Set<Int> = []
        var failedFor: Set<Int> = []
    }

    /// A range of slots that always have the same master.
    package struct Slots: Sendable, Equatable {
        package var range: String
        package var shard: Int
        /// The name of the server that accepts their writes; nil if there is none.
        package var master: String?
        /// The reply to a client that writes to these slots.
        package var reply: String
    }

    package var machines: [Machine] = []
    package var servers: [Server] = []
    package var slots: [Slots] = []

    /// The ranges that accept no writes.
    package var unserved: [Int] { slots.indices.filter { slots[$0].master == nil } }

    /// Servers that do not answer.
    package var away: [Int] { servers.indices.filter { servers[$0].state != .running } }

    /// The number of these servers that are running. The flags that a stopped server has set don't count.
    func observers(among servers: Set<Int>) -> Int {
        servers.count { self.servers.indices.contains($0) && self.servers[$0].state == .running }
    }
}

extension ClusterScene.Slots {
    /// `0-5460` is 5461 slots.
    package var count: Int {
        let ends = range.split(separator: "-").compactMap { Int($0) }.filter { (0..<16384).contains($0) }
        guard let first = ends.first, let last = ends.last, first <= last else { return 1 }
        return last - first + 1
    }
}
