import Capacity
import Dataset
import Documents
import ModelFile
import Randomness
import Requests
import ScratchModels
import SystemModel
import Testing

@testable import CapacityAnswers
@testable import ClusterAnswers
@testable import LoadedClusterTests

@Suite("The laws of an order")
struct OrderLawTests {
    private static let zone: String = "topology.kubernetes.io/zone"

    private static func draw(seed: UInt64) -> DrawnCluster {
        var random = RandomStream(key: seed)
        func pick<Value>(_ choices: Value...) -> Value { choices[random.below(choices.count)] }
        var cluster = DrawnCluster(zones: 3, workerMemory: pick("8Gi", "30Gi"), months: 12)
        cluster.isApart = seed % 3 == 0
        cluster.spread = seed % 3 == 1 ? zone : nil
        cluster.workers = cluster.isApart ? pick(6, 9) : pick(3, 6)
        cluster.cpuLimit = pick(nil, "1", "2")
        cluster.isOnNFS = pick(true, false)
        let traffic: Int = pick(0, 3, 8)
        cluster.settings = ["appendonly=yes", "save=", "maxmemory=1gb"]
        for (key, value, growth) in [
            ("keys", pick("10M", "14M"), pick(6, 9)), ("reads", pick("20k", "110k"), traffic),
            ("writes", pick("500", "5k"), traffic),
        ] {
            cluster.settings += ["demand.\(key).value=\(value)", "demand.\(key).growth=\(growth)%/month"]
        }
        return cluster
    }

    /// Whether the workload of the last month fits, times a margin, and no loss has become fatal.
    private func holds(_ words: [String], in cluster: DrawnCluster, margin: Double) throws -> Bool {
        let changed: CapacityModel = try cluster.model(adding: words)
        let later: Demand = changed.demand.after(months: cluster.months).withClients(times: margin)
        let domains = changed.model.faultDomains
        return changed.limits(later).allSatisfy { $0.ratio <= 1 }
            && changed.site.servers.allSatisfy { $0.worker != nil }
            && Situations(changed.model).likeliest.withSafeRoles(domains: domains, keepsShards: false).fatalLosses(
                domains: domains) == 0
            && LoadStudy(changed, at: later, seed: 9, runCount: 1)?.use(at: margin) ?? 0 <= 1
    }

    /// Every worker can still be drained. If that takes workers which no limit needs, the fewest are offered.
    private func checkDrains(after result: CapacityResult, in cluster: DrawnCluster) throws {
        let order: CapacityCure = try #require(result.cures.first)
        let words: [String] = try #require(order.set)
        func isDrainable(with more: Int) throws -> Bool {
            let workers: [String] = more == 0 ? [] : ["workers=\((order.workers ?? cluster.workers) + more)"]
            return try cluster.model(adding: words + workers).undrainableWorkers == []
        }
        let offer: String? = result.order?.cautions.first { $0.contains("Pending") }
        let offered: Int = offer?.firstMatch(of: /(\d+) more worker/).flatMap { Int($0.1) } ?? 0
        #expect(try isDrainable(with: offered), "\(offer ?? "no offer") \(words) \(cluster)")
        #expect(order.leavesPodPending == (offered > 0), "\(words) \(cluster)")
        #expect(try offered == 0 || !isDrainable(with: offered - 1), "\(offer ?? "") \(words) \(cluster)")
    }

    /// Doing only what the headline says removes its limit until the next step, and each step lasts until its date.
    private func checkSchedule(of result: CapacityResult, in cluster: DrawnCluster) throws {
        let steps: [CapacityOrder.Step] = try #require(result.order?.schedule)
        func exceeded(with words: [String], after months: Double) throws -> [String] {
            let model: CapacityModel = try cluster.model(adding: words)
            return model.limits(model.demand.after(months: months)).filter { $0.ratio > 1 }.map(\.name.rawValue)
        }
        var words: [String] = []
        for step in steps {
            #expect(try step.months == 0 || exceeded(with: words, after: step.months - 0.01).isEmpty, "\(cluster)")
            words += try #require(step.cure.set)
            #expect(try exceeded(with: words, after: step.cure.months ?? 600).isEmpty, "\(words) \(cluster)")
        }
        // A later step's number of shards or workers replaces an earlier one.
        let last = Dictionary(words.map { ($0.prefix { $0 != "=" }, $0) }, uniquingKeysWith: { _, later in later })
        #expect(last.values.sorted() == result.cures.first?.set?.sorted() && Set(words).count == words.count)

        let headline: String = try #require(result.summary?.headline)
        let phrases: [String: String] = [
            "client-output-buffer-limit": "replica buffer to", "maxmemory": "maxmemory to", "volume": "volume to",
            "repl-backlog-size": "backlog to", "cpu-request": "CPU request to", "cpu": "CPU limit to",
        ]
        let named: [String] = try #require(steps[0].cure.set).filter { word in
            headline.contains("changes below")
                || phrases[String(word.prefix { $0 != "=" })].map { headline.contains($0) } ?? true
        }
        let limit: CapacityLimit = try #require(result.limits.min { $0.months ?? .infinity < $1.months ?? .infinity })
        let end: Double = steps.dropFirst().first?.months ?? cluster.months
        #expect(try !exceeded(with: named, after: end).contains(limit.name), "\(headline) \(cluster)")
    }

    @Test("A free setting comes first, and the memory gets its own date")
    func schedule() throws {
        let cluster = DrawnCluster(
            workerMemory: "30Gi", settings: ["demand.keys=8M", "demand.connections=8000", "demand.growth=10%/month"],
            months: 18)
        let result: CapacityResult = try cluster.answer()
        let steps: [CapacityOrder.Step] = try #require(result.order?.schedule)
        #expect(steps.count > 1 && steps[0].limits == ["clients.maxclients"] && steps[0].cure.addedMemory == 0)
        #expect(result.limits.first?.name == "clients.maxclients")
        try checkSchedule(of: result, in: cluster)
    }

    @Test("Without a workload, the gate is undecided, and the stated amount of data is the most that fits")
    func withoutWorkload() throws {
        let cluster = DrawnCluster(workerMemory: "30Gi", settings: [])
        let result: CapacityResult = try cluster.answer()
        let most: CapacitySummary.Bound = try #require(result.summary?.mostData)
        #expect(result.fits == nil && result.gate?.conditions.map(\.verdict) == [.undecided])
        for (factor, limit) in [(0.95, nil), (1.1, most.limit)] {
            let model: CapacityModel = try cluster.model(adding: ["data=\(Int(factor * most.amount / 1e6))MB"])
            #expect(model.limits(model.demand).worstViolation?.name.rawValue == limit)
        }
        #expect(try cluster.answer(adding: ["appendonly=yes", "auto-aof-rewrite-min-size=8gb"]).fits == false)
    }

    @Test("A memory request does not bound the data")
    func requestWithoutLimit() throws {
        let folder = try SmallManifests.model(
            container: "command: [redis-server, --cluster-enabled, 'yes'], resources: {requests: {memory: 200Mi}}",
            nodes: [])
        let empty: LoadedModel = try folder.read().replacingDemand(by: Demand()).withDataset
        let model: CapacityModel = try #require(CapacityModel(empty.model))
        let largest: LargestWorkload = try #require(LargestWorkload(model))
        #expect(largest.data?.limit.name != .memoryRequest && largest.dataWithinRequest != nil)
    }

    @Test("It lasts, and is needed, harmless, one answer and stable", arguments: DrawnCluster.seeds(3))
    func laws(seed: UInt64) throws {
        var cluster: DrawnCluster = Self.draw(seed: seed)
        let result: CapacityResult = try cluster.answer()
        let first: CapacityCure = try #require(result.cures.first, "\(cluster)")
        let words: [String] = try #require(first.set)
        #expect(try holds(words, in: cluster, margin: 1), "\(words) \(cluster)")
        if try cluster.model().undrainableWorkers == [] {
            try checkDrains(after: result, in: cluster)
        }

        for purchase in ["shards", "workers", "worker-memory", "worker-cpu", "memory", "cpu=", "volume"] {
            let fewer: [String] = words.filter { !$0.hasPrefix(purchase) }
            #expect(try fewer == words || !holds(fewer, in: cluster, margin: 1.1), "\(purchase): \(words) \(cluster)")
        }
        if let workers = first.workers, workers > cluster.workers {
            #expect(try !holds(words + ["workers=\(workers - 1)"], in: cluster, margin: 1.1), "\(words) \(cluster)")
        }

        try checkSchedule(of: result, in: cluster)

        let quick = try #require(CapacityVerdict(try cluster.model(), seed: 1, effort: .quick).limits.mostUrgent)
        let months: Double? = result.limits.first { $0.name == quick.limit.name.rawValue }?.months
        #expect(months == result.limits.compactMap(\.months).min(), "\(cluster)")

        cluster.seed = 2
        #expect(try cluster.answer().cures.contains { $0.set == words }, "\(words) \(cluster)")
    }

    @Test("A spread constraint buys no workers")
    func spread() throws {
        let cluster = DrawnCluster(
            workers: 3, zones: 3, spread: Self.zone, settings: ["demand.keys=1M", "demand.connections=12000"])
        #expect(try cluster.answer().cures.first?.set == ["maxclients=14000"])
    }

    @Test("A drain needs room for all pods of the worker at once")
    func drains() throws {
        let cluster = DrawnCluster(workers: 2, workerMemory: "12Gi", isOnNFS: true, settings: ["demand.keys=1M"])
        #expect(try cluster.model().undrainableWorkers == [])
        #expect(try cluster.model(adding: ["cpu-request=900m"]).undrainableWorkers?.count == 2)
    }

    @Test("A free setting is named with the time that it gains, and the sizes are round")
    func deferral() throws {
        let cluster = DrawnCluster(
            workerMemory: "30Gi", settings: ["demand.keys=8M", "demand.growth=10%/month", "maxmemory=600mb"], months: 24
        )
        let result: CapacityResult = try cluster.answer()
        let free: CapacityCure = try #require(result.order?.deferral)
        let months: Double? = try cluster.answer(adding: #require(free.set)).limits.compactMap(\.months).min()
        #expect(free.changes?.map(\.resource) == ["maxmemory"] && abs((months ?? 0) - (free.months ?? 99)) < 0.2)
        #expect(result.cures.first?.serverMemory.truncatingRemainder(dividingBy: 0x1p30) == 0)
    }

    @Test("Workers without a price are not free")
    func prices() throws {
        let cluster = DrawnCluster(
            isApart: true, settings: ["demand.keys=50M", "demand.writes=5k", "demand.prices.memory=3"])
        #expect(try cluster.answer().cures.first?.workers == 6)
    }

    @Test("No event stops recovering, and one that gets slower is named")
    func slowerEvent() throws {
        let cluster = DrawnCluster(
            workerMemory: "30Gi", simulatesEvents: true,
            settings: ["demand.keys=100k", "demand.reads=100k", "demand.growth=10%/month", "appendonly=yes"], months: 12
        )
        let cautions: [String] = try #require(cluster.answer().order?.cautions)
        #expect(cautions.count == 1 && cautions[0].contains("more downtime"), "\(cautions)")
    }

    @Test("An event that gets slower is named even if its full resyncs fail today")
    func slowerEventWithHarm() throws {
        let cluster = DrawnCluster(
            workerMemory: "64Gi", memory: "6Gi", simulatesEvents: true,
            settings: [
                "demand.keys=14M", "demand.reads=100k", "demand.writes=40k", "demand.growth=5%/month", "appendonly=yes",
                "maxmemory=3gb", "client-output-buffer-limit=replica 8mb 0 0",
            ], months: 12)
        let cautions: [String] = try #require(cluster.answer().order?.cautions)
        #expect(cautions.contains { $0.contains(/more downtime from .*a rolling restart/) }, "\(cautions)")
    }
}
