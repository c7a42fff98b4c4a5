import Capacity
import Documents
import Randomness
import Testing

@testable import CapacityAnswers
@testable import ClusterAnswers
@testable import LoadedClusterTests

@Suite("Orders")
struct OrderTests {
    private static func draw(seed: UInt64) -> DrawnCluster {
        var random = RandomStream(key: seed)
        func pick<Value>(_ choices: Value...) -> Value { choices[random.below(choices.count)] }
        var cluster = DrawnCluster()
        cluster.isOnHosts = pick(true, false, false)
        cluster.workers = pick(3, 6)
        cluster.zones = pick(1, 3)
        cluster.isApart = cluster.workers == 6 && pick(true, false)
        cluster.workerMemory = pick("5Gi", "8Gi", "32Gi", nil)
        cluster.memory = pick("512Mi", "2Gi")
        cluster.request = pick(nil, "256Mi")
        cluster.cpuLimit = pick(nil, nil, "500m")
        cluster.slotEnds = pick((5460, 10_922), (11_000, 14_000))
        cluster.months = pick(0, 6, 18)
        cluster.settings = [
            "demand.keys=\(pick("3M", "15M", "60M"))", "demand.reads=\(pick("1k", "40k", "250k"))",
            "demand.writes=\(pick("100", "4k", "30k"))", "demand.connections=\(pick("50", "50", "12000"))",
            "demand.growth=\(pick("0%", "4%"))/month", "demand.expiring=\(pick("0%", "60%"))",
            "demand.hottestShard=\(pick("1", "1.3"))", "maxmemory=\(pick("0", "400mb"))",
            "maxmemory-policy=\(pick("noeviction", "allkeys-lru", "volatile-lru"))", "appendonly=\(pick("yes", "no"))",
        ]
        cluster.settings += pick([], ["demand.headroom=0%"], ["demand.headroom=40%"])
        cluster.settings += pick([], ["demand.prices.worker=90"], ["demand.prices.memory=4", "demand.prices.core=20"])
        return cluster
    }

    @Test("Every option passes the gate, and the table follows the first", arguments: DrawnCluster.seeds(6))
    func drawnClusters(seed: UInt64) throws {
        let cluster = Self.draw(seed: seed)
        let result = try cluster.answer()
        let order = try #require(result.order)
        let cures = result.cures
        #expect(order.outcome != .nothingHelps, "\(order.summary) \(cluster)")
        #expect(!result.fails || order.outcome == .needed, "\(cluster)")
        #expect(cures.count <= 3 && Set(cures.map(\.set)).count == cures.count)
        let withMargin = cures.filter { $0.headroomPercent ?? .infinity >= 100 * order.headroom }
        if cluster.settings.contains("demand.prices.worker=90") {
            #expect(withMargin.compactMap(\.monthlyCost) == withMargin.compactMap(\.monthlyCost).sorted())
        }
        for cure in cures + [order.smaller].compactMap(\.self) {
            // The gate's verdict, without another search for sizes.
            let changed: CapacityModel = try cluster.model(adding: #require(cure.set))
            let verdict = CapacityVerdict(changed, seed: 1, effort: .runs(2, months: cluster.months))
            #expect(!verdict.limits.contains { $0.isReached(within: cluster.months) }, "\(cure.order) \(cluster)")
            #expect(changed.unknown(at: changed.demand).isEmpty || cluster.workerMemory == nil)
            let servers: [ClusterSite.Server] = changed.site.servers
            #expect(servers.allSatisfy { $0.worker != nil } && servers.count == 2 * cure.shards)
            #expect(cure.months ?? .infinity >= cluster.months)
            #expect(changed.volumeBytes ?? 0 >= result.servers[0].files.volume ?? 0)
            #expect(cure.headroomPercent ?? .infinity >= (cure.set == cures.first?.set ? 100 * order.headroom - 1 : 0))
        }
        guard order.outcome == .needed, let first = cures.first else { return }
        #expect(
            result.needed("shards") == Double(first.shards)
                && result.needed("workers") == first.workers.map(Double.init))
        if !cluster.isOnHosts { #expect(result.needed("memory.limit") == first.serverMemory) }
    }

    @Test("Uneven slots are rebalanced before anything is bought")
    func rebalance() throws {
        var cluster = DrawnCluster(isOnHosts: true, slotEnds: (12_000, 14_000))
        cluster.settings = ["demand.keys=10M", "maxmemory=1gb"]
        let result = try cluster.answer()
        let first = try #require(result.cures.first)
        #expect(result.fits == false && first.id == .evenSlots && first.addedMemory == 0)
        #expect(first.set?.first == "slots=even" && result.order?.summary.hasPrefix("Now, rebalance the slots") == true)
    }

    @Test("Hosts get larger disks and more memory")
    func hosts() throws {
        var cluster = DrawnCluster(isOnHosts: true, settings: ["demand.keys=200M", "appendonly=yes"])
        cluster.settings.append("demand.writes=1k")
        let words = try #require(cluster.answer().cures.first { $0.id == .largerWorkers }?.set)
        #expect(words.contains { $0.hasPrefix("host-disk=") } && words.contains { $0.hasPrefix("worker-memory=") })
        #expect(try cluster.answer(adding: words).fits == true)
    }

    @Test("The lead time brings the date forward, and a margin does too")
    func dates() throws {
        var cluster = DrawnCluster(months: 18)
        cluster.settings = ["demand.keys=8M", "demand.growth=6%/month", "maxmemory=1gb", "demand.asOf=2027-01-01"]
        let result = try cluster.answer()
        let due = try #require(result.order?.months)
        let firstLimit = try #require(result.limits.compactMap(\.months).min())
        #expect(due <= firstLimit && due > firstLimit - 0.2 && result.order?.summary.hasPrefix("By ") == true)
        let delivered = try #require(cluster.answer(adding: ["demand.leadTime=2months"]).order?.months)
        #expect((due - 2 - delivered).magnitude < 0.11)
        #expect(try #require(cluster.answer(adding: ["demand.headroom=25%"]).order?.months) < due - 3)
    }

    @Test("New shards keep a majority with a zone lost, and each pod gets its worker")
    func zones() throws {
        var cluster = DrawnCluster(zones: 3, isApart: true)
        cluster.settings = ["demand.keys=1M", "demand.reads=240k"]
        let first = try #require(cluster.answer().cures.first)
        #expect(first.shards > 4 && first.workers == 2 * first.shards && first.holdsWithoutZone == true)
    }

    @Test("Nothing helps against one hot key")
    func hotKey() throws {
        let result = try DrawnCluster(settings: ["demand.keys=1M", "demand.reads=300k", "demand.hotKey=60%"]).answer()
        #expect(result.cures.isEmpty && result.order?.outcome == .nothingHelps)
        #expect(result.order?.summary.contains("hot key") == true)
    }

    @Test("An oversized cluster gets a smaller one, and its saving, but no size to raise")
    func oversized() throws {
        var cluster = DrawnCluster(workerMemory: "32Gi", memory: "16Gi")
        cluster.settings = ["demand.keys=2M", "demand.reads=1k", "demand.writes=10", "demand.prices.memory=4"]
        let result = try cluster.answer()
        let smaller = try #require(result.order?.smaller)
        #expect(result.cures.isEmpty && result.sizes?.contains(where: \.isShort) == false)
        #expect(smaller.serverMemory < 0x1p30 && result.order?.monthlyCostToday == 6 * 16 * 4)
        #expect(
            try #require(smaller.addedMonthlyCost) < -300 && cluster.answer(adding: #require(smaller.set)).fits == true)
    }

    @Test("Fewer shards are advised only if they meet the latency target even with slow servers")
    func fewerShards() throws {
        func shards(reads: String) throws -> Int? {
            var cluster = DrawnCluster(workerMemory: "64Gi", memory: "16Gi")
            cluster.settings = ["shards=6", "demand.keys=2M", "demand.reads=\(reads)", "demand.prices.memory=4"]
            return try cluster.answer().order?.smaller?.shards
        }
        #expect(try #require(try shards(reads: "6k")) < 6)
        #expect(try shards(reads: "160k") == 6)
    }

    @Test("A growing cluster's pods shrink only if the order is for a stated time")
    func growingKeepsPods() throws {
        var cluster = DrawnCluster(workerMemory: "32Gi", memory: "4Gi")
        cluster.settings = ["demand.keys=1M", "demand.reads=240k", "demand.prices.memory=4"]
        #expect(try #require(cluster.answer().cures.first).serverMemory < 0x1p32)
        cluster.settings.append("demand.growth=5%/month")
        let cures: [CapacityCure] = try cluster.answer().cures
        #expect(!cures.isEmpty && cures.allSatisfy { $0.serverMemory >= 0x1p32 })
    }

    @Test("A setting that is enough is the only option")
    func maxClients() throws {
        let result = try DrawnCluster(settings: ["demand.keys=1M", "demand.connections=12000"]).answer()
        #expect(result.cures.map(\.id) == [.settings] && result.cures.first?.set == ["maxclients=14000"])
    }
}

extension CapacityResult {
    fileprivate var fails: Bool { gate?.conditions.contains { $0.verdict == .failed } ?? true }

    fileprivate func needed(_ resource: String) -> Double? { sizes?.first { $0.resource == resource }?.needed }
}
