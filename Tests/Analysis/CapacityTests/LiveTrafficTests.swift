import ModelFile
import RedisClient
import RedisCluster
import ScratchModels
import Settings
import SystemModel
import Testing

@testable import Capacity
@testable import Dataset
@testable import LiveModel

/// Traffic is measured from INFO's counters, and snapshot size from sampled values.
@Suite("A live cluster's load and file sizes are measured, not derived from its keys")
struct LiveTrafficTests {
    /// A server that was read twice, 10 s apart.
    private static func server(
        _ role: String, _ lines: String..., keys: [SampledKey] = []
    ) -> ServerReading {
        let names = lines.map { $0.prefix { $0 != ":" } + ":0" }
        return ServerReading(
            address: ServerAddress(host: "127.0.0.1", port: 6379),
            before: InfoReply((["role:\(role)"] + names).joined(separator: "\r\n")),
            after: InfoReply(
                (["role:\(role)", "redis_version:7.0.15", "db0:keys=10000,expires=0"] + lines)
                    .joined(separator: "\r\n")), seconds: 10,
            configuration: [:], keys: keys)
    }

    private static func demand(_ servers: ServerReading...) throws -> Demand {
        LiveDemand(ClusterReading(servers: servers, problems: [])).replacing(try DemandReader.read(overrides: []))
    }

    @Test("A monitor's PINGs on one master count as neither keys nor load")
    func pings() throws {
        let busy = "cmdstat_set:calls=1000,usec=1000"
        let demand = try Self.demand(
            Self.server("master", busy, "total_commands_processed:900000", "cmdstat_ping:calls=899000,usec=9"),
            Self.server("master", busy, "total_commands_processed:1000"))
        #expect(demand.hottestShard == 1 && demand.hottestLoad == 1)
    }

    @Test("Slow commands and the speed of a snapshot are measured, and survive in a workload file")
    func times() throws {
        let measured = try Self.demand(
            Self.server(
                "master", "cmdstat_get:calls=40000,usec=40000", "cmdstat_keys:calls=100,usec=3400000",
                "cmdstat_info:calls=1,usec=900", "rdb_last_bgsave_time_sec:10"))
        let files = try ScratchModel(copyOf: "six-processes")
        let text = StarterDemand.text(
            of: measured, unlike: try DemandReader.read(overrides: []), name: "x", heading: [])
        try files.write(text, to: "demand.yaml")
        for demand in [measured, try #require(try files.read().demand)] {
            #expect(demand.slowCommands.map(\.name) == ["KEYS"] && abs(demand.server.commandTime - 1e-6) < 1e-8)
            #expect(demand.slowCommands.allSatisfy { abs($0.time - 0.034) < 1e-6 && abs($0.share - 0.0025) < 1e-5 })
            let seconds = 10_000 * SnapshotBytes.perKey(demand) / demand.server.snapshotRate
            #expect(abs(seconds - 1.2 * 10) < 0.5 && demand.server.ratesIncludeCPULimit)
        }
    }

    @Test("A shard with more requests is not assumed to have more keys")
    func load() throws {
        let demand = try Self.demand(
            Self.server("master", "cmdstat_get:calls=3000,usec=3000"),
            Self.server("master", "cmdstat_get:calls=1000,usec=1000"))
        #expect(demand.hottestShard == 1 && demand.hottestLoad == 1.5)
    }

    @Test("Memory is called unexplained only if keys were sampled")
    func withoutSample() throws {
        #expect(try Self.demand(Self.server("master", "used_memory:40000000", keys: [])).unexplained == 0)
    }

    @Test("A shard's size and stream are measured in bytes, whatever its sample and its commands show")
    func bytesOfShards() throws {
        var key = SampledKey(nameLength: 12, type: "string", bytes: 80)
        key.saved = 20
        let demand = try Self.demand(
            Self.server("master", "used_memory:40000000", "master_repl_offset:100000", keys: [key]),
            Self.server("master", "used_memory:4000000", "master_repl_offset:3900000", keys: [key]))
        let stream = try #require(demand.server.bytesPerWrite) * demand.writes.value
        #expect(abs(stream / 400_000 - 1) < 0.01 && demand.unexplained > 0.9)
        #expect(SnapshotBytes.perKey(demand) * demand.keys.value > 40e6)
        #expect(demand.shards[0].snapshot > 1.8 && demand.shards[1].writes > 1.9)
    }

    @Test("Reads on replicas count, and replicated writes count once")
    func replicas() throws {
        let written = "cmdstat_set:calls=500,usec=500"
        let demand = try Self.demand(
            Self.server("master", "cmdstat_get:calls=3000,usec=3000", written),
            Self.server("slave", "cmdstat_get:calls=1000,usec=1000", written))
        #expect(demand.reads.value == 400 && demand.writes.value == 50 && demand.replicaReads == 0.25)
    }

    @Test("Client traffic excludes replication traffic", arguments: [true, false])
    func bytes(isCountedApart: Bool) throws {
        let (get, set) = ("cmdstat_get:calls=1000,usec=1000", "cmdstat_set:calls=1000,usec=1000")
        let apart = isCountedApart ? ["total_net_repl_input_bytes:", "total_net_repl_output_bytes:"] : ["a:", "b:"]
        let demand = try Self.demand(
            Self.server(
                "master", get, set, "connected_slaves:1", "master_repl_offset:100000", "total_net_input_bytes:160000",
                "total_net_output_bytes:300000", "\(apart[0])0", "\(apart[1])100000"),
            Self.server(
                "slave", set, "master_repl_offset:100000", "total_net_input_bytes:100000", "total_net_output_bytes:0",
                "\(apart[0])100000", "\(apart[1])0"))
        // Of the 160,000 bytes received, the 100,000 that were replicated belong to writes.
        #expect(demand.server.bytesPerWrite == 100 && demand.server.bytesPerRequest == 60)
        // Excludes the OK for each write, and the reply to the first reading itself.
        let reply = try #require(demand.server.bytesPerReply)
        #expect((190..<196).contains(reply), "\(reply)")
    }

    @Test("A snapshot's size follows from the sampled values and their key names")
    func snapshot() throws {
        var key = SampledKey(nameLength: 12, type: "set", bytes: 2000)
        (key.elements, key.saved) = (20, 500)
        var large = key
        (large.bytes, large.saved) = (20_000, nil)
        let keys = [SampledKey](repeating: key, count: 19) + [large]
        let demand = try Self.demand(Self.server("master", keys: keys))
        // Nineteen values of 500 bytes. The one that was too large to inspect counts without compression.
        #expect((1300...1488).contains(try #require(demand.server.snapshotPerKey)))
        #expect(SnapshotBytes.perKey(demand) == demand.server.snapshotPerKey)
        // So do all values, if none was inspected.
        let unseen = try Self.demand(
            Self.server(
                "master",
                keys: keys.map { key in
                    var unseen = key
                    unseen.saved = nil
                    return unseen
                }))
        #expect(try #require(unseen.server.snapshotPerKey) > 1500)
    }

    /// The estimate recovers the original element size from the memory use.
    @Test(
        "The size of a collection's elements is derived from its memory usage",
        arguments: [(5.0, 30.0), (100, 55), (5000, 200)])
    func elements(count: Double, size: Double) {
        let layout = StorageLayout(ServerVersion(.redis, 7, 0))
        let memory = ValueMemory(allocator: .bundled, layout: layout)
        for kind in Demand.ValueClass.Kind.allCases where kind != .string {
            var value = Demand.ValueClass()
            (value.kind, value.elements) = (kind, count)
            (value.size, value.fieldSize) = (ByteSizes(constant: size), ByteSizes(constant: size))
            var key = SampledKey(
                nameLength: 12, type: kind.rawValue, bytes: memory.collection(value) + memory.name(12))
            key.elements = count
            let found = SampledElements(layout).size(in: key, kind)
            // Size classes leave some slack.
            #expect((found / size - 1).magnitude < 0.25, "\(kind): \(found)")
        }
    }
}
