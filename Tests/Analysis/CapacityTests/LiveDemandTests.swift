import ModelFile
import RedisClient
import RedisCluster
import SavedText
import Settings
import SystemModel
import Testing

@testable import Dataset
@testable import LiveModel

@Suite("The measured workload of a live cluster, and the user's overrides")
struct LiveDemandTests {
    /// One master with keys of 250 bytes. It gets 1000 SETs of 150 bytes and 500 reads between the two readings.
    static func reading(keys: Int, _ lines: String...) -> ClusterReading {
        let before = "role:master\r\nmaster_repl_offset:0\r\n"
        let after = """
            role:master\r
            redis_version:7.0.15\r
            mem_allocator:jemalloc-5.2.1\r
            used_memory:\(1_600_000 + 250 * keys)\r
            used_memory_startup:1600000\r
            connected_clients:11\r
            master_repl_offset:150000\r
            db0:keys=\(keys),expires=0,avg_ttl=0\r
            cmdstat_set:calls=1000,usec=2000\r
            cmdstat_strlen:calls=300,usec=300\r
            cmdstat_type:calls=200,usec=200\r
            \(lines.joined(separator: "\r\n"))
            """
        let sampled = SampledKey(nameLength: 12, type: "string", bytes: 250, length: 100)
        let server = ServerReading(
            address: ServerAddress(host: "127.0.0.1", port: 6379), before: InfoReply(before),
            after: InfoReply(after), seconds: 10, configuration: [:],
            keys: [SampledKey](repeating: sampled, count: 20))
        return ClusterReading(servers: [server], problems: [])
    }

    static func demand(_ reading: ClusterReading) throws -> Demand {
        LiveDemand(reading).replacing(try DemandReader.read(overrides: []))
    }

    static func demand(keys: Int = 100_000, set: String...) throws -> Demand {
        LiveDemand(reading(keys: keys)).replacing(try DemandReader.read(overrides: set.map { "demand.\($0)" }))
    }

    @Test("Every value that the servers report is used")
    func taken() throws {
        let demand = try Self.demand()
        #expect(demand.keys.value == 100_000 && demand.writes.value == 100 && demand.connections.value == 10)
        #expect(demand.keySize.mean == 12 && demand.values.map(\.size.mean) == [100])
        #expect(demand.server.bytesPerKey == 250 && demand.server.bytesPerWrite == 150)
        #expect(demand.provenance.count { $0.path == "keys" } == 1)
    }

    @Test("An application's STRLEN and TYPE count as reads")
    func reads() throws {
        #expect(try Self.demand().reads.value == 50)
    }

    @Test("All databases of a cluster count")
    func databases() throws {
        let demand = try Self.demand(
            Self.reading(
                keys: 100_000, "db2:keys=100000,expires=50000,avg_ttl=0", "db0_distrib_strings_sizes:128=100000"))
        #expect(demand.keys.value == 200_000 && demand.expiring == 0.25 && demand.server.bytesPerKey == 125)
    }

    @Test("Commands called by a script count once, and so do blocking commands")
    func scripts() throws {
        let demand = try Self.demand(
            Self.reading(
                keys: 1000, "cmdstat_eval:calls=700,usec=9000", "cmdstat_fcall:calls=700,usec=9000",
                "cmdstat_blpop:calls=200,usec=200", "cmdstat_xreadgroup:calls=300,usec=300"))
        #expect(demand.writes.value == 150 && demand.reads.value == 50)
    }

    /// 2,000 keys, of which Redis 8.2.3 keeps 5.66 MB: 250 bytes for each of them, the rest for their slots.
    @Test("Redis 8's per-slot overhead is not attributed to keys")
    func slotTables() throws {
        func reading(_ keys: Int, _ more: Int, _ version: String) -> ClusterReading {
            Self.reading(
                keys: keys, "cluster_enabled:1", "redis_version:\(version)",
                "used_memory:\(1_600_000 + 250 * keys + more)")
        }
        let full = try #require(try Self.demand(reading(100_000, 42_000_000, "8.2.3")).server.bytesPerKey)
        #expect((245...255).contains(full), "\(full)")
        #expect(try Self.demand(reading(2000, 4_840_000, "8.2.3")).server.bytesPerKey == nil)
        #expect(try Self.demand(reading(100_000, 0, "7.0.15")).server.bytesPerKey == 250)
    }

    @Test("The allocator's quantum depends on whether it is bundled, not on its version")
    func allocator() throws {
        var reading = Self.reading(keys: 1000, "mem_allocator:jemalloc-5.3.0")
        func source(_ demand: Demand) -> String? {
            demand.provenance.first { $0.path == "server.bundledAllocator" }?.source
        }
        let guessed = try Self.demand(reading)
        #expect(!guessed.server.bundledAllocator && source(guessed)?.hasPrefix("guess") == true)
        for isBundled in [true, false] {
            reading.servers[0].hasBundledAllocator = isBundled
            let demand = try Self.demand(reading)
            #expect(demand.server.bundledAllocator == isBundled && source(demand)?.hasPrefix("live") == true)
        }
    }

    @Test("Impossible key sizes are capped")
    func absurdSizes() throws {
        var reading = Self.reading(keys: 100_000)
        for index in reading.servers[0].keys.indices { reading.servers[0].keys[index].length = Double(Int64.max) }
        let demand = try Self.demand(reading)
        #expect(demand.values.map(\.size.text) == ["1000000000000000 B"])
    }

    @Test("Bytes per key are not estimated from a small keyspace")
    func smallKeyspace() throws {
        let demand = try Self.demand(keys: 2000)
        #expect(demand.keys.value == 2000 && demand.server.bytesPerKey == nil)
    }

    @Test("The user's settings override the servers' values, including measurements of other keys")
    func set() throws {
        let demand = try Self.demand(
            set: "keySize=40", "server.bundledAllocator=false", "reads=7/s", "server.fragmentation=1.5")
        #expect(demand.keySize.mean == 40 && !demand.server.bundledAllocator)
        #expect(demand.reads.value == 7 && demand.server.fragmentation == 1.5)
        #expect(demand.server.bytesPerKey == nil && demand.server.bytesPerWrite == nil)
        #expect(demand.provenance.filter { $0.path == "keySize" }.map(\.source) == ["--set"])
        #expect(demand.values.map(\.size.mean) == [100])
    }

    @Test("If servers disagree, one value is chosen and reported: for maxmemory, the smallest nonzero one")
    func disagreements() {
        var reading = Self.reading(keys: 10)
        reading.servers[0].configuration = ["maxmemory": "0", "hz": "10"]
        #expect(LiveDemand(reading).disagreements.isEmpty)
        reading.servers += [reading.servers[0], reading.servers[0]]
        reading.servers[1].configuration = ["maxmemory": "9000000", "hz": "50"]
        reading.servers[2].configuration = ["maxmemory": "10000000", "hz": "10"]
        let live = LiveDemand(reading)
        #expect(live.directives.filter { !$0.hasPrefix("engine") } == ["maxmemory=9000000", "hz=10"])
        #expect(live.disagreements.count == 2)
        #expect(live.disagreements[0].contains("0, 10000000, 9000000; using 9000000 for all"))
    }

    @Test("Masters that did not answer are reported as missing from the workload")
    func shortfall() throws {
        let reading = Self.reading(keys: 10)
        let lines = ["0-8191", "8192-16383", ""].enumerated().map { number, slots in
            "\(String(repeating: "\(number)", count: 40)) 10.0.0.\(number):6379@16379 master - 0 0 1 connected \(slots)"
        }
        let all = try ClusterView(parsing: lines.joined(separator: "\n"))
        #expect(reading.shortfall(of: all)?.hasPrefix("only 1 of 2 masters answered") == true)
        #expect(reading.shortfall(of: try ClusterView(parsing: lines[0])) == nil)
    }

    @Test("Misspelt settings are rejected even without a demand file")
    func misspelt() {
        let error = #expect(throws: ModelError.self) {
            try DemandReader.read(overrides: ["demand.server.fragmentaton=2"])
        }
        #expect(error?.description.contains("did you mean \"fragmentation\"?") == true)
        #expect(throws: ModelError.self) { try DemandReader.read(overrides: ["demand.kees=2"]) }
        #expect(throws: Never.self) { try DemandReader.read(overrides: []) }
    }
}
