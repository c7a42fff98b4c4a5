import RedisText
import SavedText
import ScratchModels
import Settings
import SystemModel
import Testing

@testable import Capacity
@testable import Dataset
@testable import ModelFile

@Suite("What servers have needed before, and what they have been seen to add")
struct MeasuredPeakTests {
    private static let large = ["used_memory": "400000000", "used_memory_rss": "420000000", "maxmemory": "0"]

    private func cluster(_ fields: [String: String]) throws -> TroubledCluster {
        try TroubledCluster(readings: Self.large.merging(fields) { $1 })
    }

    /// The workload as `import` saves it.
    private func imported(_ cluster: TroubledCluster) throws -> TroubledCluster {
        let base: Demand = try DemandReader.read(overrides: [])
        var demand: Demand = try #require(try cluster.loaded().demand)
        demand.asOf = CivilDate("2026-01-01")
        let saved = try TroubledCluster("")
        try saved.files.write(StarterDemand.text(of: demand, unlike: base, name: "x", heading: []), to: "demand.yaml")
        return saved
    }

    private func largest(_ model: CapacityModel) -> Double { model.uses(model.demand).largest(\.largest.resident) }
    private func advice(_ model: CapacityModel) -> Double { ServerSizes(model, for: model.demand).memoryLimit }

    @Test(arguments: [
        ("rdb_last_cow_size", 380e6, 800e6), ("aof_last_cow_size", 380e6, 800e6), ("current_cow_peak", 200e6, 620e6),
        ("used_memory_peak", 900e6, 900e6),
    ])
    func noSizeIsBelowWhatWasNeeded(field: String, bytes: Double, needed: Double) throws {
        let measured = try cluster([field: "\(Int(bytes))"])
        for model in [try measured.capacity(), try imported(measured).capacity()] {
            #expect((needed...1.05 * needed).contains(largest(model)))
            #expect((needed...1.3 * needed).contains(advice(model)))
        }
    }

    @Test func aQuietServerKeepsItsSize() throws {
        let quiet = try cluster(["used_memory_peak": "401000000", "rdb_last_cow_size": "3000000"]).capacity()
        #expect(largest(quiet) < 440e6 && advice(quiet) < 520e6 && !quiet.demand.lacksMemoryPeaks)
        #expect(try cluster([:]).capacity().demand.lacksMemoryPeaks)
    }

    @Test("Advice allows for a fork during the peak")
    func both() throws {
        let model = try cluster(["used_memory_peak": "700000000", "rdb_last_cow_size": "300000000"]).capacity()
        #expect(largest(model) < 760e6 && advice(model) > 1000e6)
    }

    @Test func aForkCopiesLessOfFewerKeys() throws {
        let saved = try imported(try cluster(["rdb_last_cow_size": "380000000"]))
        #expect((380e6...450e6).contains(largest(try saved.capacity("demand.keys=300k"))))
    }

    @Test func maxmemoryIsNotLoweredBelowThePeak() throws {
        let peaked = try cluster(["used_memory_peak": "900000000"])
        #expect(try peaked.violation("maxmemory=600mb")?.use == 900e6 && peaked.violation("maxmemory=1gb") == nil)
        // Buffers took a server beyond its maxmemory, which is no reason to raise that.
        #expect(try TroubledCluster(readings: ["used_memory_peak": "900000000"]).violation() == nil)
    }

    @Test("Writes far beyond the measured rate may meet a fork")
    func bursts() throws {
        func model(received: Int) throws -> CapacityModel {
            let readings = [received, received + 10_000].map {
                Self.large.merging(["total_net_input_bytes": "\($0)"]) { $1 }
            }
            return try TroubledCluster(readings: readings[0], readings[1]).capacity()
        }
        let (bursty, filledOnce) = (try model(received: 5_000_000_000), try model(received: 400_000_000))
        #expect(advice(bursty) > 840e6 && advice(filledOnce) < 520e6 && largest(bursty) == largest(filledOnce))
    }

    @Test func anEarlierImportHasItsForksInTheReports() {
        var server = Demand.ObservedServer()
        (server.name, server.residentMemory) = ("a:1", 300e6)
        var observed = Demand.Observed()
        var report = ServerReport()
        (report.address, report.info) = ("a:1", ["rdb_last_cow_size": "200000000"])
        observed.addForks(ofEarlierImport: [report])
        #expect(observed.servers.isEmpty)
        observed.servers = [server]
        observed.addForks(ofEarlierImport: [report])
        #expect(observed.servers.map(\.neededMemory) == [500e6])
    }

    @Test func aShardWithoutAReplyMayBeTheFullest() throws {
        let partial = try TroubledCluster(readings: [:], masters: 2)
        #expect(try partial.capacity().demand.openGaps == [.shards])
        #expect(try partial.capacity("demand.hottestShard=1.2").demand.openGaps.isEmpty)
    }

    // MARK: Growth

    /// 1,000 writes a second on one master, which add these keys in 10 s.
    private func writing(adding keys: Int, expiring: Int = 0) throws -> TroubledCluster {
        try TroubledCluster(
            readings: ["cmdstat_set": "calls=1,usec=1"],
            ["cmdstat_set": "calls=10001,usec=10001", "db0": "keys=\(200_000 + keys),expires=\(expiring),avg_ttl=0"])
    }

    @Test func keysWithoutATTLAccumulate() throws {
        let measured = try writing(adding: 5000)
        for model in [try measured.capacity(), try imported(measured).capacity("demand.today=2026-03-01")] {
            #expect(model.demand.accumulatingKeys == 500 && model.demand.keys.value == 605_000)
            let months = try #require(LimitForecast.all(of: model).first { $0.limit.name == .maxMemory }?.months)
            #expect((1.0...6).contains(months * SeriesForecast.daysPerMonth * 24))
            #expect(model.demand.unknownGrowths == ["reads", "writes"])
        }
        for cluster in [measured, try imported(measured)] {
            let stated: Demand = try cluster.capacity("demand.growth=0%/month").demand
            #expect(!stated.grows && stated.unknownGrowths.isEmpty)
        }
    }

    @Test func expiringKeysAndNoiseAreNoGrowth() throws {
        for cluster in [try writing(adding: 5000, expiring: 5000), try writing(adding: 100)] {
            #expect(try cluster.capacity().demand.unknownGrowths == ["keys", "reads", "writes"])
        }
    }
}
