import ModelFile
import SavedText
import SystemModel
import Testing

@testable import Capacity
@testable import Dataset
@testable import RedisText

@Suite("Any section of INFO, and the output of other tools, is read or gets a warning")
struct PastedReplyTests {
    private func fields(_ text: String) -> [[String: String]] {
        ServerReport.pasted(info: SourceFile(path: "pasted.txt", text: text)).map(\.info)
    }

    @Test("The memory section gives the size of the data, but not the requests")
    func memorySection() throws {
        let cluster = try TroubledCluster("# Memory\nused_memory_human:400.00M\nused_memory_rss_human:450.00M\n")
        for model in [try cluster.capacity(), try cluster.capacity("demand.keys=90k")] {
            #expect(model.uses(model.demand).allSatisfy { (410e6...430e6).contains($0.memory.used) })
        }
        #expect(try cluster.capacity().demand.openGaps == [.requests, .shards])
        #expect(try cluster.capacity("demand.reads=100", "demand.hottestShard=1").demand.openGaps.isEmpty)
    }

    @Test("A load without a rate is unknown, even beside typed keys")
    func commandStatistics() throws {
        let cluster = try TroubledCluster("# Commandstats\ncmdstat_get:calls=7000000,usec=9000000,usec_per_call=1.29\n")
        #expect(try cluster.capacity().demand.openGaps == [.keys, .requests, .shards])
        #expect(try cluster.capacity("demand.keys=1k").demand.missingMeasurements?.contains("INFO all") == true)
    }

    @Test(
        "MEMORY STATS is read as redis-cli prints it",
        arguments: [
            "total.allocated\n900\nclients.normal\n700\n", #"{"total.allocated":900,"clients.normal":700}"#,
            " 3) \"total.allocated\"\n 4) (integer) 900\n11) \"clients.normal\"\n12) (integer) 700\n",
        ])
    func memoryStats(text: String) {
        #expect(fields(text) == [["used_memory": "900", "mem_clients_normal": "700"]])
    }

    @Test("Counted keys don't fit only if no size of their values would", arguments: [4_000_000, 20_000_000])
    func clusterCheck(keys: Int) throws {
        let rows = [1000, 1000, keys].enumerated().map { index, keys in
            "\(TroubledCluster.address(index)) (\(index)abc...) -> \(keys) keys | 5461 slots | 0 slaves.\n"
        }
        let cluster = try TroubledCluster(rows.joined())
        #expect(try cluster.capacity().demand.openGaps == [.valueSizes, .requests])
        #expect(try cluster.violation()?.subject.text == (keys > 10_000_000 ? "maxmemory of process-2" : nil))
    }

    @Test func bigKeys() throws {
        let cluster = try TroubledCluster(
            """
            [00.00%] Biggest string found so far '"a"' with 12 bytes
            Sampled 1000 keys in the keyspace!
            Total key length in bytes is 15000 (avg len 15.00)
            Biggest   hash found '"cart 1"' has 3000000 fields
            0 lists with 0 items (00.00% of keys, avg size 0.00)
            100 hashs with 3000990 fields (10.00% of keys, avg size 30009.90)
            900 strings with 270000 bytes (90.00% of keys, avg size 300.00)
            """)
        let loaded = try cluster.loaded()
        let demand = try #require(loaded.demand)
        #expect(demand.keys.value == 3000 && demand.keySize.mean == 15 && demand.openGaps.contains(.valueSizes))
        #expect(demand.values.map(\.kind) == [.string, .hash] && demand.values[0].size.mean == 300)
        #expect(loaded.warnings.contains { "\($0)".contains("a hash of 3,000,000 elements") })
    }

    @Test("Rows of kubectl top are read with or without a namespace", arguments: ["redis-0", "prod  redis-0"])
    func podRows(names: String) {
        #expect(
            fields("NAME  CPU(cores)  MEMORY(bytes)\n\(names)  250m  2Mi\n") == [
                [ServerReport.ToolField.podCores: "0.25", ServerReport.ToolField.podMemory: "2097152.0"]
            ])
    }

    @Test(arguments: [
        "web-0  250m  80Mi\n", "# Modules\nmodule:name=search,ver=1\n",
        "used_memory:90000000\nid=3 addr=10.0.0.1:50000 fd=8\n", "errorstat_OOM:count=7\n",
        "1) 1) (integer) 4\n   2) (integer) 1790000000\n", "# Persistence\nrdb_last_bgsave_status:ok\n",
    ])
    func unusedReplies(text: String) throws {
        #expect(try TroubledCluster(text).loaded().warnings.contains { "\($0)".contains("is not used") })
    }

    @Test(arguments: ["maxmemory:100mb\nmaxclients:5\n", "role: master\nconnected_clients: 3\n"])
    func otherFiles(text: String) { #expect(fields(text).isEmpty) }
}
