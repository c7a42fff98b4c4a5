package import Indirection
import RedisCluster
import Statistics
package import SystemModel

/// The resources that a cluster needs for a workload, computed by formulas. `LoadStudy` covers what needs simulation.
///
/// `demand` is today's workload. A parameter `amounts` is that workload with other numbers of keys and requests, for
/// example after a year of growth.
package struct CapacityModel: Sendable {
    @Indirect package private(set) var model: SystemModel
    package private(set) var directives: SizingDirectives
    /// Bytes of each server's volume; nil if unknown.
    package let volumeBytes: Double?
    @Indirect package private(set) var site: ClusterSite
    @Indirect package private(set) var demand: Demand
    /// Per-key costs, which do not depend on the number of keys.
    package let costs: KeyCosts
    /// The keys at which a server begins to evict; nil if it never does.
    package private(set) var keysOfFullCache: Double?
    let profile: LoadProfile
    /// By shard: the measurements of its servers.
    let observations: [[Demand.ObservedServer]]
    /// The workload with the speeds of saving and loading that its data and the servers' CPU allow.
    @Indirect package private(set) var speeds: Demand
    /// The time to free one key with its elements, ns.
    let nanosecondsToFreeKey: Double
    /// The workload with the speeds that a full resync gets.
    @Indirect private var resyncSpeeds: Demand
    private let slotTables: SlotTables
    package let copyOnWrite: CopyOnWrite
    /// The sizes of requests, replies and replicated writes.
    package let bytes: CommandBytes
    /// Bytes per key in a snapshot.
    package let snapshotPerKey: Double
    package let bus: ClusterBus

    /// - Parameters:
    ///   - placesPods: false leaves out the workers, which saves the time to schedule the pods.
    ///   - isSketch: the traffic of the cluster bus is only estimated.
    package init(
        _ model: SystemModel, directives: SizingDirectives, volumeBytes: Int?, demand: Demand, placesPods: Bool = true,
        isSketch: Bool = false
    ) {
        self.model = model
        self.directives = directives
        self.volumeBytes = volumeBytes.map(Double.init)
        self.demand = demand
        let site = ClusterSite(model, placesPods: placesPods)
        self.site = site
        profile = LoadProfile(demand, in: model)
        observations = Self.observations(demand, in: model, shards: profile.shards)
        let work = SnapshotWork(demand, directives: directives, version: model.engine.version)
        let speeds: Demand = work.applied(to: demand).throttled(to: site.coreShare)
        self.speeds = speeds
        nanosecondsToFreeKey = model.engine.rules.nanosecondsToFreeKey + work.nanosecondsToFreeElements
        resyncSpeeds = site.resyncSpeeds(of: speeds)
        let layout = StorageLayout(model.engine.version)
        costs = KeyCosts(demand, directives: directives, layout: layout)
        slotTables = SlotTables(layout, costs.allocator)
        copyOnWrite = CopyOnWrite(demand, directives: directives, layout: layout)
        bytes = CommandBytes(demand)
        snapshotPerKey = SnapshotBytes.perKey(demand)
        bus = ClusterBus(
            nodes: model.shape.nodes, nodeTimeout: Double(model.conf.nodeTimeout) / 1000,
            pingInterval: Double(model.conf.pingInterval) / 1000, gossipPercentage: model.conf.gossipPercentage,
            extensionBytes: model.engine.rules.pingExtensionBytes, isRough: isSketch)
        updateKeysOfFullCache()
    }

    /// The model with its own workload; nil if it has none.
    package init?(_ model: SystemModel, placesPods: Bool = true) {
        guard let workload = model.workload else { return nil }
        self.init(
            model, directives: workload.directives, volumeBytes: workload.volumeBytes, demand: workload.demand,
            placesPods: placesPods)
    }

    private var evictableFraction: Double { evictableFraction(of: demand) }

    private func evictableFraction(of amounts: Demand) -> Double {
        SizingDirectives.evictableFraction(under: directives.maxMemoryPolicy, expiring: amounts.expiring)
    }

    private mutating func updateKeysOfFullCache() {
        // `use` caps the keys at this value, so the search must run without it.
        keysOfFullCache = nil
        guard directives.maxMemory > 0, evictableFraction > 0,
            let full = filled(demand, until: { $0.memory.used > directives.maxMemory }), full.keys.value > 1
        else { return }
        keysOfFullCache = busiestMaster(full).keys
    }

    /// The workload with the most keys that fit; nil if any number does.
    func filled(_ amounts: Demand, until isFull: (ServerUse) -> Bool) -> Demand? {
        let precision = 1.001
        return Bisection.first(in: 1...1e13, within: precision) { isFull(busiestMaster(amounts.holding(keys: $0))) }
            .map { amounts.holding(keys: $0 / precision) }
    }

    /// A replica writes the snapshot of a full resync to its volume. With on-empty-db, so does one that has data.
    var storesResyncs: Bool {
        model.shape.isReplicated && [.disabled, .onEmptyDatabase].contains(model.conf.disklessLoad)
    }

    /// The same cluster, with a backlog and a limit for replicas' output buffers of at least these sizes.
    func withAtLeast(backlog: Double, replicaBuffer: Double) -> CapacityModel {
        var changed = self
        changed.model.conf.replicationBacklogBytes = max(
            model.conf.replicationBacklogBytes, Int64(min(backlog, 0x1p60)))
        // A buffer limit of 0 means unlimited, and stays so.
        if directives.replicaBufferHard > 0 {
            changed.directives.replicaBufferHard = max(directives.replicaBufferHard, replicaBuffer)
        }
        if directives.replicaBufferSoft > 0 {
            changed.directives.replicaBufferSoft = max(directives.replicaBufferSoft, replicaBuffer)
        }
        changed.updateKeysOfFullCache()
        return changed
    }

    /// Each shard's fraction of the data.
    package var shardShares: [Double] { profile.shards.map(\.memory) }

    /// Every server's resource use at the given workload, without the workers that are lost.
    package func uses(_ amounts: Demand, without lost: Set<Int> = []) -> [ServerUse] {
        var usesByKind: [ServerKind: ServerUse] = [:]
        return uses(amounts, without: lost, reusing: &usesByKind)
    }

    /// Servers of one kind have the same use, so it is computed once per kind. Large clusters have few kinds.
    func uses(_ amounts: Demand, without lost: Set<Int>, reusing usesByKind: inout [ServerKind: ServerUse])
        -> [ServerUse]
    {
        let servers = site.servers(without: lost)
        var replicas = [Int](repeating: 0, count: profile.shards.count)
        for server in servers where !server.isMaster { replicas[server.shard] += 1 }
        return servers.map { server in
            let kind = ServerKind(
                shard: profile.shards[server.shard], isMaster: server.isMaster, replicas: replicas[server.shard],
                observed: observations[server.shard].filter { $0.isMaster == server.isMaster })
            if var cachedUse = usesByKind[kind] {
                cachedUse.server = server
                return cachedUse
            }
            let newUse = use(server, kind, amounts)
            usesByKind[kind] = newUse
            return newUse
        }
    }

    /// A master with the most keys and the most requests of any shard.
    func busiestMaster(_ amounts: Demand) -> ServerUse { master(of: profile.busiest, amounts) }

    func master(of shard: LoadProfile.Shard, _ amounts: Demand) -> ServerUse {
        var kind = ServerKind(shard: shard, isMaster: true, replicas: model.shape.replicasPerMaster)
        if !demand.observed.servers.isEmpty {
            let alike = observations.indices.filter { shard == profile.busiest || shard == profile.shards[$0] }
            kind.observed = alike.flatMap { observations[$0] }.filter(\.isMaster)
        }
        return use(ClusterSite.Server(name: "", shard: 0, isMaster: true), kind, amounts)
    }

    /// Everything besides the workload that a server's resource use depends on.
    struct ServerKind: Hashable {
        var shard: LoadProfile.Shard
        var isMaster: Bool
        /// The number of replicas in its shard.
        var replicas: Int
        var observed: [Demand.ObservedServer] = []
    }

    /// Computes one server's memory, files, CPU and network use. `stream` is its replication stream in bytes per
    /// second.
    private func use(_ server: ClusterSite.Server, _ kind: ServerKind, _ amounts: Demand) -> ServerUse {
        let keysWithoutEviction = amounts.wantedKeys * kind.shard.memory
        let unevictableKeys = amounts.keys.value * kind.shard.memory * (1 - evictableFraction(of: amounts))
        let keys = max(unevictableKeys, min(keysWithoutEviction, keysOfFullCache ?? .infinity))
        let writes = kind.shard.writes(of: amounts)
        let reads = reads(kind.shard.reads(of: amounts), server, replicas: kind.replicas)
        let stream = writes * bytes.stream + expiriesPerSecond(keys: keysWithoutEviction, writes: writes) * bytes.expiry
        let snapshot = keys > 0 ? keys * snapshotPerKey * kind.shard.snapshot / kind.shard.memory : 0
        let childSeconds = secondsToSave(snapshot)
        let files = FileUse(
            snapshot: snapshot, stream: stream, writes: writes, conf: model.conf, directives: directives,
            childSeconds: childSeconds, receivesCopies: storesResyncs)
        var memory = memory(
            keys: keys, kind: kind, reads: reads, writes: writes, stream: stream,
            connections: amounts.connections.value, childSeconds: childSeconds, files: files)
        memory.raise(to: kind.observed, isCache: evictableFraction > 0)
        // A history shows the peak of the writes itself.
        if demand.history == nil { memory.allowForBursts(of: kind.observed, bytesPerWrite: bytes.stream) }
        let stacks = memory.stacks
        let largest = stacks.dropFirst().reduce(stacks[0]) { peak, next in next.resident > peak.resident ? next : peak }
        var network = ServerUse.Network()
        network.bus = bus.bytesPerSecond
        let clientWrites = server.isMaster ? writes : 0
        network.clientsIn = clientWrites * bytes.write + reads * bytes.readRequest
        network.clientsOut = clientWrites * CommandBytes.writeReply + reads * bytes.readReply
        if server.isMaster {
            network.replicationOut = stream * Double(kind.replicas)
        } else {
            network.replicationIn = stream
        }
        let moment = busiestMoment(of: server, reads: reads, writes: writes)
        return ServerUse(
            server: server, keys: keys, wantedKeys: keysWithoutEviction, lastingKeys: unevictableKeys, reads: reads,
            writes: writes,
            memory: memory,
            steady: stacks[0].resident, largest: largest, files: files,
            mainThread: threadUse(
                server, reads: moment.reads, writes: moment.writes, connections: amounts.connections.value
            )
            .raised(to: kind.observed, requests: reads + writes, peak: demand.peakOverMeasurement(at: amounts)),
            network: network, forkPause: memory.heap / 1_073_741_824 * demand.server.forkPerGibibyte,
            backlogSeconds: stream > 0 ? Double(model.conf.replicationBacklogBytes) / stream : .infinity,
            observed: kind.observed)
    }

    /// The part of its shard's reads that a server answers. Replicas split their part evenly.
    private func reads(_ shardReads: Double, _ server: ClusterSite.Server, replicas: Int) -> Double {
        let replicaFraction = replicas > 0 ? demand.replicaReads : 0
        return server.isMaster
            ? shardReads * (1 - replicaFraction) : shardReads * replicaFraction / Double(max(1, replicas))
    }

    /// Keys that expire per second, limited by the rate of writes with a TTL. A measured stream includes them.
    private func expiriesPerSecond(keys: Double, writes: Double) -> Double {
        guard let lifetime = demand.lifetime, lifetime > 0, demand.server.bytesPerWrite == nil else { return 0 }
        return min(keys * demand.expiring / lifetime, writes * demand.expiring)
    }

    private func memory(
        keys: Double, kind: ServerKind, reads: Double, writes: Double, stream: Double, connections: Double,
        childSeconds: Double, files: FileUse
    ) -> ServerMemory {
        let hasReplicas = model.shape.isReplicated
        let slots = kind.shard.slots * Double(SlotLayout.slotCount)
        let resync = FullResync(
            snapshot: files.snapshot, stream: stream,
            freeing: keys * nanosecondsToFreeKey / 1e9 / min(1, max(site.coreShare, 0.001)),
            resyncSpeeds, model: model, directives: directives)
        var keyspace: KeyspaceMemory = costs.keyspace(of: keys, in: slots)
        if let keysOfFullCache {
            // If a cache has its largest table already, the peak was that of the last doubling, which kept a table of
            // half the size. No table grows beyond maxmemory (server.c, dictExpandAllowed).
            let isLargest: Bool = costs.keyspace(of: keysOfFullCache, in: slots).nextDoubling <= keyspace.nextDoubling
            let room: Double = max(0, directives.maxMemory - keyspace.total)
            keyspace.nextDoubling = min(keyspace.nextDoubling / (isLargest ? 4 : 1), room)
        }
        let states = MemoryState.allCases.filter { state in
            switch state {
            case .steady: true
            case .doubling: keys != keysOfFullCache
            case .rewrite: model.conf.appendOnly
            case .snapshot: model.conf.appendOnly || !directives.savePoints.isEmpty
            case .resync: hasReplicas
            case .measured: false
            }
        }
        return ServerMemory(
            empty: costs.layout.empty, keyspace: keyspace,
            slotTables: slotTables.bytes(keys: keys, expiring: keys * demand.expiring, slots: slots),
            fragmentation: demand.server.fragmentation, connections: connections,
            requestsPerConnection: connections > 0 ? (reads + writes) / connections : 0,
            peers: Double(model.shape.nodes - 1),
            backlog: hasReplicas ? Double(model.conf.replicationBacklogBytes) : 0, keys: keys,
            copyOnWrite: copyOnWrite, writesPerSecond: writes, streamPerSecond: stream, childSeconds: childSeconds,
            resync: resync, isMaster: kind.isMaster, states: states,
            filesInMemory: site.keepsFilesInMemory ? files : nil)
    }
}
