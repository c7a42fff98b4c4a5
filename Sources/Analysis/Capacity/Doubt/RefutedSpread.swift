import SystemModel

/// By default, writes go to random keys. Counters, queues and hot keys touch far fewer pages, and a measured fork can
/// show that. It may also have met a quiet moment, so the limits between both ends are undecided.
extension CapacityModel {
    /// A fork contradicts the assumed spread if that would have copied this many times as much, and these bytes more.
    private static let contradiction: (factor: Double, bytes: Double) = (4, 16e6)
    /// The favourable end allows for this multiple of the largest measured copy.
    private static let spreadMargin: Double = 2

    /// The limits that depend on the memory that forks copy.
    package static let limitsOfForks: Set<LimitUse.Name> = [
        .memoryLimit, .memoryRequest, .workerMemory, .workerMemoryAfterLoss,
    ]

    /// The spread of writes that the measured forks show; nil unless it is assumed, and one of them contradicts it.
    package var measuredSpread: Double? {
        let forks: [Demand.ObservedServer] = demand.observed.servers.filter { $0.copiedMemory > 0 && $0.dataMemory > 0 }
        guard !forks.isEmpty, demand.writeSpread == 1, demand.source(of: "writeSpread") == nil,
            let largest = forks.map({ $0.copiedMemory / $0.dataMemory }).max(), Self.spreadMargin * largest < 1,
            forks.contains(where: contradictsSpread)
        else { return nil }
        return Self.spreadMargin * largest
    }

    private func contradictsSpread(_ server: Demand.ObservedServer) -> Bool {
        let index: Int? = observations.firstIndex { $0.contains(server) }
        let shard: LoadProfile.Shard = index.map { profile.shards[$0] } ?? profile.busiest
        let writes: Double = shard.writes(of: demand) * min(1, measuredFactor ?? 1) * server.forkSeconds
        let assumed: Double = copyOnWrite.duplicated(keys: demand.keys.value * shard.memory, writes: writes)
        return assumed > Self.contradiction.factor * server.copiedMemory + Self.contradiction.bytes
    }

    /// The cluster to simulate: no run may fail because of a spread that its forks contradict.
    func withMeasuredSpread() -> CapacityModel {
        guard let measuredSpread else { return self }
        let favoured: Demand = demand.favoured(by: [.writeSpread(measuredSpread)])
        return CapacityModel(
            model, directives: directives, volumeBytes: volumeBytes.map { Int($0) }, demand: favoured, placesPods: false
        )
    }
}
