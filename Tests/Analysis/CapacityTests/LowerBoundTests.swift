import ModelFile
import SavedText
import ScratchModels
import Settings
import SystemModel
import Testing

@testable import Capacity
@testable import Dataset

@Suite("A server that shows a limit does not fit, and only a real cure clears that limit")
struct LowerBoundTests {
    private static let moreShards = "cluster.masters=9"

    private static func full(of field: String) -> [String: String] {
        ["used_memory": "541500000", "used_memory_rss": "560000000", field: "500000000"]
    }

    @Test("Old counters are no trouble, and one reply gives the reads")
    func healthy() throws {
        let history = ["rejected_connections": "900", "errorstat_OOM": "count=70", "evicted_keys": "5000"]
        for cluster in [try TroubledCluster(readings: history), try TroubledCluster(readings: history, history)] {
            let demand = try cluster.capacity().demand
            #expect(try cluster.violation() == nil && demand.openGaps.isEmpty && demand.reads.value == 300)
        }
    }

    @Test("More shards divide the measured keys")
    func resized() throws {
        #expect(try TroubledCluster(readings: [:]).capacity(Self.moreShards).demand.keys.value == 600_000)
    }

    @Test(arguments: ["mem_clients_normal", "mem_cluster_links", "used_memory_scripts"])
    func memoryThatIsNotKeys(field: String) throws {
        let cluster = try TroubledCluster(readings: Self.full(of: field))
        let limit = try #require(try cluster.violation())
        #expect(limit.name == .maxMemory && limit.subject.text.contains(field))
        #expect(limit.subject.text.contains(TroubledCluster.address(1)))
        #expect(try cluster.violation(Self.moreShards, "maxmemory=450mb")?.name == .maxMemory)
        #expect(try cluster.violation("maxmemory=600mb", "maxmemory-policy=allkeys-lru") == nil)
        #expect(try cluster.violation("maxmemory-policy=allkeys-lru")?.name == .memoryOverhead)
        #expect(try cluster.violation("maxmemory=1gb") == nil)
    }

    @Test("A cache may evict keys for other keys, but not for buffers")
    func caches() throws {
        let full = ["used_memory": "524300000", "used_memory_rss": "560000000", "maxmemory_policy": "allkeys-lru"]
        let evicting = try TroubledCluster(readings: full, full.merging(["evicted_keys": "900"]) { $1 })
        #expect(try evicting.violation() == nil)
        let emptied = try TroubledCluster(
            readings: full.merging(["mem_clients_normal": "522000000", "db0": ""]) { $1 })
        #expect(try emptied.violation()?.subject.text.contains("mem_clients_normal") == true)
    }

    @Test("Rising OOM errors, or a server's own lower maxmemory, show a full server")
    func refusedWrites() throws {
        #expect(try TroubledCluster(readings: [:], ["errorstat_OOM": "count=3"]).violation()?.isFatal == true)
        let small = try TroubledCluster(readings: ["maxmemory": "41000000"])
        #expect(try small.violation()?.capacity == 41e6 && small.violation("maxmemory=500mb") == nil)
    }

    @Test("Trouble in the first of two replies counts too")
    func firstReply() throws {
        let cluster = try TroubledCluster(readings: Self.full(of: "mem_clients_normal"), [:])
        #expect(try cluster.violation()?.subject.text.contains("mem_clients_normal") == true)
    }

    @Test("With other threads, only the time in commands proves that the main thread is full")
    func otherThreads() throws {
        let publishing = ["used_cpu_user": "65", "cmdstat_publish": "calls=900,usec=9600000"]
        #expect(try TroubledCluster(readings: [:], publishing).violation()?.name == .thread)
        let unclear = try TroubledCluster(readings: [:], ["used_cpu_user": "65"])
        #expect(try unclear.capacity().demand.openGaps == [.replies] && unclear.violation() == nil)
    }

    @Test("A thread that is never idle, but gets little CPU time, does not pass")
    func starvedThread() throws {
        let starved = ["used_cpu_user": "52", "cmdstat_publish": "calls=90000,usec=9000000"]
        #expect(try TroubledCluster(readings: [:], starved).capacity().demand.openGaps == [.replies])
    }

    @Test("Slow calls in the past get a warning, and are no limit")
    func pastCommands() throws {
        let cluster = try TroubledCluster(readings: ["cmdstat_del": "calls=9,usec=72000000,usec_per_call=8000000"])
        #expect(try cluster.violation() == nil)
        #expect(try cluster.loaded().warnings.contains { "\($0)".contains("DEL has taken") })
    }

    @Test func residentMemory() throws {
        let cluster = try TroubledCluster(readings: ["used_memory_rss": "4200000000"])
        #expect(try cluster.violation()?.subject.text.contains("used_memory_rss") == true)
        #expect(try cluster.violation("maxmemory=2gb")?.name == .workerMemory)
        let model = try cluster.capacity()
        #expect(model.uses(model.demand).map { $0.steady > 4.1e9 } == [false, true, false])
    }

    @Test func maxClients() throws {
        let byGauge = try TroubledCluster(readings: ["connected_clients": "996", "maxclients": "1000"])
        let byCounter = try TroubledCluster(readings: [:], ["rejected_connections": "4"])
        for cluster in [byGauge, byCounter] {
            #expect(try cluster.violation()?.name == .clients)
            #expect(try cluster.violation(Self.moreShards)?.name == .clients)
            #expect(
                try cluster.violation("maxclients=20000") == nil && cluster.violation("demand.connections=50") == nil)
        }
        let refused = try TroubledCluster(
            "db0:keys=9,expires=0\n# INFO of \(TroubledCluster.address(2))\nERR max number of clients reached\n")
        #expect(try refused.violation()?.subject.text.contains(TroubledCluster.address(2)) == true)
        let typed = try TroubledCluster("")
        #expect(try typed.violation("demand.keys=1k", "demand.connections=9997")?.name == .clients)
        #expect(try typed.violation("demand.keys=1k", "demand.connections=9996") == nil)
    }

    @Test("Commands without keys keep a thread busy, however many shards there are", arguments: [0.5, 0.98])
    func busyThread(cores: Double) throws {
        let busy = ["cmdstat_publish": "calls=80000,usec=\(Int(cores * 8e6))", "used_cpu_user": "\(50 + cores * 10)"]
        let cluster = try TroubledCluster(readings: [:], busy)
        for model in [try cluster.capacity(), try cluster.capacity(Self.moreShards)] {
            #expect(model.uses(model.demand).contains { $0.mainThread.leastCores > 0.95 * cores })
            let limit = try #require(model.limits(model.demand).first { $0.name == .thread })
            #expect(limit.isViolated == (cores > 0.95) && limit.subject.text.contains("PUBLISH"))
        }
    }

    @Test("The CPU time since the start counts only while the load lasts")
    func oneReply() throws {
        let history = [
            "total_commands_processed": "900000000", "cmdstat_get": "calls=900000000,usec=900000000",
            "used_cpu_user": "9900",
        ]
        let busy = try TroubledCluster(readings: history.merging(["instantaneous_ops_per_sec": "90000"]) { $1 })
        #expect(try busy.violation()?.name == .thread && busy.violation(Self.moreShards) == nil)
        #expect(try TroubledCluster(readings: history).violation() == nil)
        let sudden = try TroubledCluster(readings: ["instantaneous_ops_per_sec": "200000"])
        #expect(try sudden.violation() == nil && sudden.capacity().demand.openGaps == [.replies])
    }

    @Test("A workload file keeps the observations, and can't hide those of pasted replies")
    func workloadFile() throws {
        let troubled = try TroubledCluster(readings: Self.full(of: "mem_clients_normal"))
        let measured = try #require(try troubled.loaded().demand)
        let imported = try TroubledCluster("")
        let text = StarterDemand.text(
            of: measured, unlike: try DemandReader.read(overrides: []), name: "x", heading: [])
        try imported.files.write(text, to: "demand.yaml")
        #expect(try imported.violation()?.subject == troubled.violation()?.subject && imported.violation() != nil)
        #expect(try imported.violation("demand.observed=none") == nil)
        let small = "apiVersion: rehearse/v1\nkind: Demand\nmetadata: {name: x}\nspec: {keys: 1k}\n"
        try troubled.files.write(small, to: "demand.yaml")
        #expect(try troubled.violation()?.name == .maxMemory)
    }

    @Test("A latency target from --set replaces that of the file")
    func otherQuantile() throws {
        let cluster = try TroubledCluster("")
        let header = "apiVersion: rehearse/v1\nkind: Demand\nmetadata: {name: x}\n"
        try cluster.files.write(header + "spec: {keys: 1k, expect: {latency: {p99: 5ms}}}\n", to: "demand.yaml")
        let target = try cluster.capacity("demand.expect.latency.p95=2ms").demand.expectations
        #expect(target.quantile == 0.95 && target.latency == 0.002)
    }

    @Test("Newer settings and measurements replace those of an import")
    func afterImport() throws {
        let files = try ScratchModel(copyOf: "six-processes")
        try files.replace(
            "{value: 0, source: the measured clusters were idle}",
            by: "{value: 500, source: \"INFO commandstats, watched for 5 s\"}", in: "environment.yaml")
        try files.write(
            """
            apiVersion: rehearse/v1
            kind: Demand
            metadata: {name: x}
            spec: {keys: 1k, writes: {value: 0, source: "live: 6 servers"}, server: {fsyncTime: 9ms}}
            """, to: "demand.yaml")
        let demand = try #require(try files.read().workload?.demand)
        #expect(demand.writes.value == 0 && demand.server.fsyncTime > 0)
        #expect(try files.read(["environment.disk.sync=1ms"]).workload?.demand.server.fsyncTime == 0)
    }
}
