import RedisCluster

/// The servers that go-redis asks for the slots (`activeAddrs`). A minute after each refresh, `clusterNodes.GC` sets
/// them to those that this refresh or a later one has listed. Times are ns.
struct DelayedServerList {
    private let delay: Int64
    private var active: [Address]
    private var listings: [(address: Address, latest: Int64)]
    /// The refreshes whose delay has not passed yet, the oldest first.
    private var pendingRefreshes: ArraySlice<Int64>

    /// - Parameter refreshes: the past refreshes, the oldest first, which have all listed `servers`.
    init(_ servers: [Address], refreshes: [Int64], delay: Int64) {
        self.delay = delay
        active = servers
        listings = servers.map { (address: $0, latest: refreshes.last ?? .min) }
        pendingRefreshes = refreshes[...]
    }

    mutating func servers(at time: Int64) -> [Address] {
        advance(to: time)
        return active
    }

    mutating func noteRefresh(listing servers: [Address], at time: Int64) {
        advance(to: time)
        pendingRefreshes.append(time)
        for address in servers {
            if let index = listings.firstIndex(where: { $0.address == address }) {
                listings[index].latest = time
            } else {
                listings.append((address, time))
            }
        }
    }

    private mutating func advance(to time: Int64) {
        while let refresh = pendingRefreshes.first, refresh + delay <= time {
            pendingRefreshes.removeFirst()
            listings.removeAll { $0.latest < refresh }
            active = listings.map(\.address)
        }
    }
}
