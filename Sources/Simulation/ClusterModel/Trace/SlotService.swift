import RedisCluster

/// How the cluster serves the requests for one piece of the slots at some instant.
package struct SlotService: Sendable {
    package enum Answer: Sendable {
        case served
        /// An error comes at once, from the server or from the network.
        case refused
        /// The request waits.
        case silent
    }

    /// The shard that the slots began in, by the number of its first master.
    package let shard: Int
    package let slotCount: Int
    /// Their current or last master; nil if they never had one.
    package let master: Int?
    package internal(set) var writes: Answer
    /// The answer to reads at the master.
    package internal(set) var reads: Answer
    /// The time since the fault in which they had no master that accepts writes, ns.
    package internal(set) var downtime: Int64
    /// The replicas that answer reads for them.
    package let readingReplicas: Int
    /// The master's child process produces a snapshot for a full resync.
    package let masterHasChild: Bool
    /// Some replica of the master is in a full resync.
    package let isResyncing: Bool
}

extension ClusterSimulation {
    /// - Parameter time: ns after the fault.
    package func service(ofPiece piece: Int, at time: Int64) -> SlotService {
        let instant = faultTime + time
        let master = availability.holders[piece]
        let readingReplicas = (0..<count).count { r in
            master >= 0 && r != master && areInOneShard(r, master) && nodes[r].isReplica && answersReads(r, at: instant)
                && isWithMajority(r, at: instant)
        }
        let resyncs = fullResyncs(from: master)
        let isWritable = availability.servers[piece] >= 0
        let isReadable =
            isWritable
            || (master >= 0 && nodes[master].isMaster && answersReads(master, at: instant)
                && isWithMajority(master, at: instant))
        let failure = isWritable ? .served : failure(at: master, piece: piece, time: time)
        return SlotService(
            shard: firstMaster(ofPart: piece), slotCount: bus.slots.layout.parts[piece].count,
            master: master >= 0 ? master : nil, writes: failure, reads: isReadable ? .served : failure,
            downtime: availability.parts[piece].total(at: instant), readingReplicas: readingReplicas,
            masterHasChild: resyncs.hasChild, isResyncing: resyncs.isAwaited)
    }

    /// What a write gets from the last master of slots that accept none.
    private func failure(at master: Int, piece: Int, time: Int64) -> SlotService.Answer {
        guard master >= 0 else { return .refused }
        if network.reachability.stallsClients(of: master) { return .silent }
        switch connect(to: network.addresses[master], at: time) {
        case .refused, .unreachable: return .refused
        case .silence: return .silent
        case .accepted(let p): return write(toPart: piece, at: p, time: time) == .silence ? .silent : .refused
        }
    }
}
