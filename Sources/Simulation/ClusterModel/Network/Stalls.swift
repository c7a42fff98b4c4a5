import RedisCluster

/// For each direction of a connection that drops packets, when the first unacknowledged one was sent; 0 if none.
struct Stall: BitwiseCopyable, Equatable {
    var toAcceptor: Int64 = 0
    var toOpener: Int64 = 0
}

extension Network {
    /// When bytes sent now would arrive, ignoring earlier bytes. After a partition they arrive by retransmission. Nil
    /// if never.
    @inline(__always)
    mutating func arrival(
        of id: ConnectionID, toAcceptor: Bool, _ from: Int, _ to: Int, at time: Int64
    ) -> Int64? {
        if isFaultFree { return time + latency(from, to, at: time) }
        return arrivalDespiteFaults(of: id, toAcceptor: toAcceptor, from, to, at: time)
    }

    @inline(never)
    private mutating func arrivalDespiteFaults(
        of id: ConnectionID, toAcceptor: Bool, _ from: Int, _ to: Int, at time: Int64
    ) -> Int64? {
        let stall = connections.stall(of: id)
        var changed = stall
        let departure =
            toAcceptor
            ? departure(&changed.toAcceptor, from, to, at: time) : departure(&changed.toOpener, from, to, at: time)
        if changed != stall { connections.setStall(of: id, changed) }
        return departure.map { $0 + latency(from, to, at: $0) }
    }
}
