package import SystemModel

/// The largest servers and workers that Rehearse recommends, and its default margin.
package enum SizeBounds {
    /// Above this utilisation of a server's thread, clients notice the queueing.
    package static let thread = 0.7
    /// Bytes. A larger server stops for 0.4 s whenever it forks, and needs minutes for a full resync.
    package static let serverMemory = 32 * 0x1p30
    package static let workerGibibytes = 256
    package static let workerCores = 32
    package static let shards = 1000
    /// The default of `demand.headroom`.
    package static let headroom = 0.1
}

extension Demand {
    /// The additional workload that new sizes must hold, as a fraction.
    package var headroom: Double { purchasing.headroom ?? SizeBounds.headroom }

    /// The workload with that margin added.
    package var withHeadroom: Demand { withClients(times: 1 + headroom).withoutHeadroom }

    /// A multiple of the keys, the requests and the connections.
    package func withClients(times factor: Double) -> Demand {
        var larger = scaled(by: factor)
        larger.connections.value *= factor
        return larger
    }

    /// The same workload, to be sized without a margin.
    package var withoutHeadroom: Demand {
        var exact = self
        exact.purchasing.headroom = 0
        return exact
    }

    /// The workload with each amount at its peak within the next `months`. For one that shrinks, that is today's value.
    package func largest(within months: Double) -> Demand {
        var largest = after(months: months)
        for amount in [\Demand.keys, \.newKeys, \.reads, \.writes, \.connections] {
            largest[keyPath: amount].value = max(largest[keyPath: amount].value, self[keyPath: amount].value)
        }
        return largest
    }
}
