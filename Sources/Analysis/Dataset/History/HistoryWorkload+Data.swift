import Capacity
import InputFields
import SystemModel

/// The keys, their size, and the differences between the shards.
extension HistoryWorkload {
    /// The model counts keys, and a history's most reliable figure is its memory. So the memory sets the size of a key
    /// and the growth of their number.
    mutating func readData() {
        let counted = forecast.peak(.keys)
        let countGrowth = forecast[.keys]?.growth
        if let memory = forecast.peak(.memory), counted != 0, let (keys, bytes) = data(in: memory, counted: counted) {
            let growth = forecast[.memory]?.growth?.rescaled(to: memory).growthOfPart(bytes)
            setSize(bytes / keys)
            // A full server has slightly more keys than fit, so that the model evicts as the real one does.
            let wanted = forecast.full == nil ? keys : keys * 1.002
            let source: String? = counted == nil ? "guess: from the memory in the history" : nil
            set("keys", \.keys, wanted, growth: growth ?? countGrowth, source: source)
        } else if let counted {
            set("keys", \.keys, counted, growth: countGrowth)
        } else if forecast[.memory] != nil {
            set("keys", \.keys, 0, growth: forecast[.memory]?.growth)
        } else {
            return
        }
        readExpiry()
    }

    /// The keys behind this `used_memory`, and their bytes; nil if the servers are nearly empty.
    private mutating func data(in memory: Double, counted: Double?) -> (keys: Double, bytes: Double)? {
        let perKey = bytesPerKey(keys: counted ?? 1e6)
        var fixed = base.historyUse?.fixedMemory ?? 0
        if fixed == 0 { fixed = fixedMemory(keys: counted ?? max(0, memory - fixedMemory(keys: 0)) / perKey) }
        // A backlog takes its memory only as it fills, so small servers may have less than the formulas say.
        use.fixedMemory = min(fixed, 0.9 * memory)
        let bytes = memory - use.fixedMemory
        guard bytes > 1e6 else { return nil }
        return (counted ?? max(1, bytes / perKey), bytes)
    }

    private func bytesPerKey(keys: Double) -> Double {
        let perShard = max(1, keys / Double(shardCount))
        return max(1, capacity(base).costs.keyspace(of: perShard, in: 16_384 / Double(shardCount)).total / perShard)
    }

    /// The `used_memory` of all masters, without that of the keys themselves.
    private func fixedMemory(keys: Double) -> Double {
        let amounts = demand.atPeak.holding(keys: keys)
        let masters = capacity(amounts).uses(amounts).filter(\.server.isMaster)
        let sum = masters.reduce(0) { $0 + $1.memory.used - $1.memory.keyspace.total }
        return sum * Double(shardCount) / Double(max(1, masters.count))
    }

    private mutating func setSize(_ bytes: Double) {
        if let typed = ["server.bytesPerKey", "values", "keySize"].first(where: isTyped) {
            use.typed.insert(typed)
            return
        }
        let areValuesDescribed = base.source(of: "values").map { $0 != Self.sizeSource } ?? false
        if areValuesDescribed || base.server.snapshotPerKey != nil {
            // The snapshot keeps its ratio to the memory.
            let ratio = capacity(base).snapshotPerKey / bytesPerKey(keys: forecast.peak(.keys) ?? 1e6)
            setServer("snapshotPerKey", \.snapshotPerKey, ratio * bytes)
        }
        setServer("bytesPerKey", \.bytesPerKey, bytes)
        guard !areValuesDescribed, forecast[.keys] != nil else { return }
        // A key with a name of 24 bytes needs about 80 bytes besides its value.
        let size = ByteSizes(constant: min(max(8, bytes - 80), 0x1p29).rounded())
        demand.values[0].size = size
        record("values", "strings of \(size.text)", source: Self.sizeSource)
    }

    private static let sizeSource: String = "guess: from the memory per key"

    private mutating func readExpiry() {
        // The keys that a rate of new keys would lead to must not replace those that were observed.
        if !isTyped("newKeys"), forecast.full == nil || demand.lifetime != nil {
            demand.newKeys = Demand.Amount(0)
            demand.provenance.removeAll { $0.path == "newKeys" }
        }
        if directives.maxMemoryPolicy.hasPrefix("volatile"), demand.source(of: "expiring") == nil {
            demand.expiring = 1
            record("expiring", "100%", source: "guess: from maxmemory-policy")
        }
    }

    // MARK: Shards

    /// Lists the shards if the history's can be matched with the model's. Otherwise any may be the busiest.
    mutating func readShards() {
        func relative(_ metrics: Metric...) -> [Double]? {
            metrics.lazy.compactMap(forecast.shardPeaks).compactMap(Self.relativeToMean).first
        }
        let memory = relative(.memory, .keys).map(withoutFixedMemory)
        let (writes, reads) = (relative(.streamBytes, .writes), relative(.reads))
        guard memory != nil || writes != nil || reads != nil else { return }
        let typed = ["hottestShard", "hottestLoad"].filter(isTyped)
        use.typed.formUnion(typed)
        func largest(_ amount: (Demand.Shard) -> Double) -> Double? {
            Self.relativeToMean(base.shards.map(amount))?.max()
        }
        let statedLoad = [largest(\.reads), largest(\.writes)].compactMap(\.self).max() ?? base.hottestLoad
        if !typed.contains("hottestShard"), let size = memory?.max() ?? largest(\.memory) {
            demand.hottestShard = size
            record("hottestShard", QuantityUnit.plain.text(size))
        }
        let unlisted = reads == nil || writes == nil ? statedLoad : nil
        if !typed.contains("hottestLoad"), let load = [reads?.max(), writes?.max(), unlisted].compactMap(\.self).max() {
            demand.hottestLoad = load
            record("hottestLoad", QuantityUnit.plain.text(load))
        }
        demand.shards = []
        demand.provenance.removeAll { $0.path == "shards" }
        guard typed.isEmpty, let order = shardOrder else { return }
        func amounts(_ own: [Double]?, or stated: (Demand.Shard) -> Double) -> [Double]? {
            own.map { own in order.map { own[$0] } }
                ?? (base.shards.count == order.count ? base.shards.map(stated) : nil)
        }
        // Without other evidence, a shard's requests follow its data.
        guard let sizes = amounts(memory, or: \.memory),
            let written = amounts(writes, or: \.writes) ?? (statedLoad == nil ? sizes : nil),
            let read = amounts(reads, or: \.reads) ?? (statedLoad == nil ? sizes : nil)
        else { return }
        demand.shards = order.indices.map { rank in
            let stated = base.shards.count == order.count ? base.shards[rank] : nil
            let compression = stated.flatMap { $0.memory > 0 ? $0.snapshot / $0.memory : nil } ?? 1
            return Demand.Shard(
                memory: sizes[rank], snapshot: sizes[rank] * compression, writes: written[rank], reads: read[rank])
        }
        record("shards", "\(order.count), each with its own peaks")
    }

    private static func relativeToMean(_ amounts: [Double]) -> [Double]? {
        let sum = amounts.reduce(0, +)
        return sum > 0 ? amounts.map { $0 * Double(amounts.count) / sum } : nil
    }

    /// Turns the shards' relative memory into that of their keys.
    private func withoutFixedMemory(_ relative: [Double]) -> [Double] {
        guard let total = forecast.peak(.memory), total > 0 else { return relative }
        return Self.relativeToMean(relative.map { max(1e-3, $0 - use.fixedMemory / total) }) ?? relative
    }

    /// The positions in the history of the model's shards, in the order of their first slots; nil unless each of them
    /// has the servers of exactly one.
    private var shardOrder: [Int]? {
        let state = model.initialState
        let shards = forecast.history.shards
        var matches: [Int: Set<Int>] = [:]
        for (index, server) in ClusterSite(model, placesPods: false).servers.enumerated() {
            guard let rank = state.part(ofMaster: server.shard) else { continue }
            let endpoint = state.endpoints.flatMap { $0.indices.contains(index) ? $0[index] : nil }
            let names = [server.name, endpoint.map { "\($0.ip):\($0.port)" }].compactMap(\.self)
            matches[rank, default: []].formUnion(
                shards.indices.filter { shards[$0].servers.contains(where: names.contains) })
        }
        let order = (0..<matches.count).compactMap { matches[$0]?.count == 1 ? matches[$0]?.first : nil }
        return order.count == matches.count && order.sorted() == Array(shards.indices) ? order : nil
    }
}
