import RedisCluster

/// The work of an event loop that grows with the number of servers.
///
/// It decides how often elections collide. A candidate takes the next epoch, saves nodes.conf, and only then writes its
/// request to one link after the other. Any other candidate that starts before the request reaches it takes the same
/// epoch, and splits the vote.
extension ClusterSimulation {
    /// The environment's costs were measured on six servers, so they include the work for this many peers.
    static let calibratedPeers: Int = 5

    /// The CPU time of one write to a link, ns. Broadcasts to 95 to 511 links took 6 to 12 µs a link, on loopback.
    private static let writeCost: Int64 = 10_000

    /// The CPU time to make the text of nodes.conf, ns.
    func timeToDescribeTable(of p: Int) -> Int64 {
        Int64(max(0, nodes[p].table.count - 1 - Self.calibratedPeers)) * Int64(nodes[p].rules.nanosecondsToDescribeNode)
    }

    /// Sends the queued messages link by link. The write of a reply is part of the cost of its packet.
    @inline(never)
    func broadcast(from p: Int, _ time: inout Int64) {
        let start: Int64 = time
        var writes: Int = 0
        for position in queues.outgoing.indices {
            let message: Outgoing = queues.outgoing[position]
            var sentAt: Int64 = start
            if message.toAcceptor {
                // Messages for the same link leave together.
                let lastWrite: UInt32 = network.connections.pool.slots[Int(message.connection)].writtenAt
                sentAt += Int64(lastWrite &- UInt32(truncatingIfNeeded: start))
                if sentAt > time {
                    writes += 1
                    if writes > Self.calibratedPeers { time += Self.writeCost }
                    sentAt = time
                }
            }
            network.transmit(message, from: p, at: sentAt, &events, &bus)
        }
    }
}
