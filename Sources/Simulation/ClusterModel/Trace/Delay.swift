/// A part of a run's downtime, with the reason why writes waited.
package struct Delay: Sendable, Equatable {
    package enum Reason: Sendable, Hashable {
        /// The stages of a failover that took place.
        case detection, election
        /// The master is out of service, and no failover replaces it in this time.
        case master(Absence.Reason)
        /// A manual failover pauses writes.
        case handover
        /// A master that has just started refuses writes for two seconds.
        case startDelay
        /// A master is back, but others still flag it as FAIL.
        case failFlag
        /// Clients reach the master, but a network fault keeps it from another master's cluster bus.
        case busBlocked
        /// The masters don't know each other's addresses.
        case newAddresses
        /// A master has cluster_state:fail for another reason.
        case clusterDown
        case tooFewReplicas, refusedWrites
    }

    package internal(set) var reason: Reason
    /// Why no replica takes over meanwhile; nil if none is needed.
    package internal(set) var hindrance: FailoverHindrance?
    /// The master of the slots that waited; the first, if there were several.
    package let server: Int
    /// In ns.
    package internal(set) var time: Int64 = 0
}

/// The reason why no replica has replaced a master that is out of service.
package struct FailoverHindrance: Sendable, Equatable {
    /// The raw values appear in JSON.
    package enum Kind: String, Sendable {
        case notDetected, notElected, noQuorum, shardDown, noReplica, staleReplica, failoverDisabled
        /// The masters that clients can't reach are a majority, so they keep their roles.
        case quorumCutOff

        /// The failover only needs more time.
        package var passes: Bool { self == .notDetected || self == .notElected }

        /// Too few masters are left for an election on the clients' side.
        package var lacksVoters: Bool { self == .noQuorum || self == .quorumCutOff }
    }

    package let kind: Kind
    /// For `noQuorum` and `quorumCutOff`, the masters that are away. Otherwise the master, and then its replicas.
    package let servers: [Int]
    /// Their workers, if all of those are lost, cut off or drained; otherwise empty.
    package let workers: [String]

    package init(_ kind: Kind, servers: [Int] = [], workers: [String] = []) {
        self.kind = kind
        self.servers = servers
        self.workers = workers
    }
}

/// Divides a run's downtime among its reasons.
///
/// A failover races with the return of the master. The time counts as detection and election only if the failover wins,
/// so each entry stays open until its slots have a master again.
struct DelayLedger {
    typealias Entry = (part: Int, delay: Delay)

    /// The reason why writes wait now; nil if they don't.
    private(set) var current: Entry?
    private var since: Int64 = 0
    private var open: [Entry] = []
    /// In the order of their first occurrence.
    private(set) var totals: [Delay] = []

    mutating func reset() {
        current = nil
        since = 0
        open.removeAll(keepingCapacity: true)
        totals.removeAll(keepingCapacity: true)
    }

    /// Ends the current entry, and begins the next.
    mutating func advance(to time: Int64, next: Entry?) {
        if var entry = current, time > since {
            entry.delay.time = time - since
            if let index = open.firstIndex(where: { $0.part == entry.part && $0.delay.isLike(entry.delay) }) {
                open[index].delay.add(entry.delay)
            } else {
                open.append(entry)
            }
        }
        // A server that writes its files runs ahead of the others, so times can be out of order.
        since = max(since, time)
        current = next
    }

    /// Moves the entries whose race is decided to the totals.
    mutating func close(masters: [Int], isDown: (_ part: Int) -> Bool) {
        func isDecided(_ entry: Entry) -> Bool { masters[entry.part] != entry.delay.server || !isDown(entry.part) }
        for entry in open where isDecided(entry) {
            var delay: Delay = entry.delay
            if masters[entry.part] != delay.server, let kind = delay.hindrance?.kind, kind.passes {
                delay.reason = kind == .notDetected ? .detection : .election
                delay.hindrance = nil
            }
            if let index = totals.firstIndex(where: delay.isLike) {
                totals[index].add(delay)
            } else {
                totals.append(delay)
            }
        }
        open.removeAll(where: isDecided)
    }
}

extension Delay {
    /// Masters drop out one by one, so the hindrance that lasts longer names them.
    fileprivate mutating func add(_ other: Delay) {
        if other.time > time, hindrance?.kind.lacksVoters == true { hindrance = other.hindrance }
        time += other.time
    }

    fileprivate func isLike(_ other: Delay) -> Bool {
        reason == other.reason && hindrance?.kind == other.hindrance?.kind
    }
}
