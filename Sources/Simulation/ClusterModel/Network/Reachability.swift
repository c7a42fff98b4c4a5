import SystemModel

/// Which processes can reach each other. The end of a partition or delay is known when it begins, so a packet's fate is
/// decided when it is sent: either it arrives, or its retransmission does. If only some packets are dropped, a
/// `LossyConnection` asks for the fate of each.
struct Reachability {
    /// The kind of a packet, by which faults tell packets apart.
    struct Packet {
        var isOnBus: Bool
        /// It has the full MTU.
        var isLarge: Bool
    }

    /// A partition or a delay between two sets of processes.
    struct Fault {
        var from: Int64
        var until: Int64
        /// The members of each side, by process. The fault affects packets between the sides.
        var left: [Bool]
        var right: [Bool]
        /// The extra one-way delay in ns; nil if packets are dropped.
        var delay: Int64?
        /// The left side's host is cut off: a process that restarts elsewhere moves to the right side.
        var isHostWide = false
        /// When hosts on one link expire their ARP entries for the other side; `never` if they have none.
        var forgottenAt = ClusterSimulation.never
        /// Which packets of the left side are dropped; nil if all are dropped or delayed.
        var drop: PacketDrop?
        /// By process of the left side: its clients wait for longer than their timeout now. Only for a grey fault.
        var stallsClients: [Bool] = []

        var isGrey: Bool { drop?.isGrey ?? false }

        /// No packet passes until it ends.
        var dropsEverything: Bool { delay == nil && !isLossy && drop?.flapping == nil }

        /// It drops only some packets, so that each one needs its own fate.
        var isLossy: Bool { drop.map { $0.isGrey || $0.only != .all } ?? false }

        func separates(_ a: Int, _ b: Int) -> Bool { (left[a] && right[b]) || (left[b] && right[a]) }

        /// True if it affects packets between `a` and `b` at `time`.
        func parts(_ a: Int, _ b: Int, at time: Int64) -> Bool { separates(a, b) && end(after: time) != nil }

        /// When packets pass again, if only until the next flap; nil if they pass at `time`.
        func end(after time: Int64) -> Int64? {
            guard from <= time, time < until else { return nil }
            guard let flapping = drop?.flapping else { return until }
            let elapsed = (time - from) % (flapping.down + flapping.up)
            return elapsed < flapping.down ? min(until, time - elapsed + flapping.down) : nil
        }

        /// The probability that it drops a packet, while it is in effect.
        func loss(of packet: Packet, fromLeft: Bool) -> Double {
            guard let drop else { return delay == nil ? 1 : 0 }
            let isHit: Bool =
                switch drop.only {
                case .all: true
                case .bus: packet.isOnBus
                case .data: !packet.isOnBus
                case .incoming: !fromLeft
                case .outgoing: fromLeft
                case .large: packet.isLarge
                }
            return isHit ? drop.loss : 0
        }

        /// No bus connection through it works again.
        var stopsBusPermanently: Bool {
            guard delay == nil, until == ClusterSimulation.never else { return false }
            return drop.map { $0.loss >= 1 && $0.only != .data && $0.flapping == nil } ?? true
        }

        /// While it is in effect, no dataset can be sent through it.
        var stopsResyncs: Bool { drop.map { $0.loss >= 1 && $0.only != .bus } ?? (delay == nil) }
    }

    private(set) var faults: [Fault] = []

    mutating func removeAll() { faults.removeAll(keepingCapacity: true) }

    mutating func add(_ fault: Fault) { faults.append(fault) }

    /// The process's next incarnation runs on a host that can be reached.
    mutating func leaveCutsOfHost(_ p: Int) {
        for index in faults.indices where faults[index].isHostWide && faults[index].left[p] {
            faults[index].left[p] = false
            faults[index].right[p] = true
        }
    }

    mutating func setStallsClients(_ isStalled: Bool, of p: Int, by fault: Int) {
        faults[fault].stallsClients[p] = isStalled
    }

    /// Until when replication between `a` and `b` is blocked at `time`; nil if it is not. Without a fault that drops
    /// only some packets, that holds for the bus too.
    func cutUntil(_ a: Int, _ b: Int, at time: Int64) -> Int64? {
        var end: Int64?
        // A loop over the elements would copy each fault.
        for index in faults.indices where faults[index].separates(a, b) && faults[index].stopsResyncs {
            if let until = faults[index].end(after: time) { end = max(end ?? 0, until) }
        }
        return end
    }

    /// Whether no connection between the two works, and that is not just for the length of a flap.
    func arePartitioned(_ a: Int, _ b: Int, at time: Int64) -> Bool {
        faults.contains { $0.delay == nil && !$0.isGrey && $0.parts(a, b, at: time) }
    }

    /// Whether `arePartitioned` or `isHostCutOff` may be true for any process.
    func hasPartition(at time: Int64) -> Bool { faults.contains { !$0.isGrey && $0.end(after: time) != nil } }

    /// Whether a fault between the two that drops only some packets has not ended.
    func isLossy(_ a: Int, _ b: Int, at time: Int64) -> Bool {
        faults.indices.contains { time < faults[$0].until && faults[$0].isLossy && faults[$0].separates(a, b) }
    }

    /// Whether such a fault concerns the data port.
    func isReplicationLossy(_ a: Int, _ b: Int, at time: Int64) -> Bool {
        faults.contains { $0.isLossy && $0.drop?.only != .bus && time < $0.until && $0.separates(a, b) }
    }

    func hasGreyFault(at time: Int64) -> Bool { faults.contains { $0.isGrey && time < $0.until } }

    /// The probability that a packet from `a` to `b` is dropped.
    func loss(of packet: Packet, from a: Int, to b: Int, at time: Int64) -> Double {
        var passing = 1.0
        for index in faults.indices where faults[index].parts(a, b, at: time) {
            passing *= 1 - faults[index].loss(of: packet, fromLeft: faults[index].left[a])
        }
        return 1 - passing
    }

    /// Whether the clients of `p` wait for longer than their timeout now, because of a grey fault.
    func stallsClients(of p: Int) -> Bool { faults.contains { $0.isGrey && $0.left[p] && $0.stallsClients[p] } }

    /// Whether a fault of its host keeps all clients from `p`. In a partition, each side has clients.
    func keepsWriters(from p: Int, at time: Int64) -> Bool {
        faults.contains { fault in
            guard fault.isHostWide, fault.left[p], fault.drop?.hasClientsInside != true else { return false }
            return fault.isGrey ? fault.stallsClients[p] : fault.end(after: time) != nil
        }
    }

    /// Whether the host of `p` is one that is cut off at `time`; nil while no host is.
    func isHostCutOff(_ p: Int, at time: Int64) -> Bool? {
        var answer: Bool?
        for fault in faults where fault.isHostWide && !fault.isGrey && fault.end(after: time) != nil {
            answer = answer == true || fault.left[p]
        }
        return answer
    }

    /// When a host expires its ARP entry for the other because of a partition in effect at `time`.
    func forgottenAt(_ a: Int, _ b: Int, at time: Int64) -> Int64 {
        var earliest = ClusterSimulation.never
        for fault in faults where fault.delay == nil && fault.parts(a, b, at: time) {
            earliest = min(earliest, fault.forgottenAt)
        }
        return earliest
    }

    func extraDelay(_ a: Int, _ b: Int, at time: Int64) -> Int64 {
        var total: Int64 = 0
        for index in faults.indices where faults[index].parts(a, b, at: time) { total += faults[index].delay ?? 0 }
        return total
    }
}
