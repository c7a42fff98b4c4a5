import RedisCluster
import Settings
import SystemModel
import Testing

@testable import Capacity
@testable import Clients
@testable import Dataset
@testable import RedisText

@Suite("The main thread is measured from INFO, and gets cheaper under load")
struct ThreadTests {
    /// The workload of a master whose counters grew by these amounts in 10 s.
    private func demand(_ lines: String..., before: [String] = [], syncsEveryWrite: Bool = false) throws -> Demand {
        let zeros = lines.map { String($0.prefix { $0 != ":" }) + ":0" }
        var sample = ServerSample(
            before: InfoReply((zeros + before).joined(separator: "\n")),
            after: InfoReply((["db0:keys=1000,expires=0"] + lines).joined(separator: "\n")), seconds: 10, isMaster: true
        )
        sample.syncsEveryWrite = syncsEveryWrite
        return WorkloadMeasurement([sample], version: ServerVersion(.redis, 7, 2), source: "test")
            .replacing(try DemandReader.read(overrides: []))
    }

    private func isNear(_ value: Double?, _ expected: Double, within tolerance: Double = 0.02) -> Bool {
        abs((value ?? 0) / expected - 1) < tolerance
    }

    /// The CPU seconds of 100,000 round trips and as many commands, if a read with its write takes 10 µs.
    private func cpu(turns: Double) -> String {
        // The idle time before a turn depends on the result.
        let seconds = (0..<10).reduce(0.0) { seconds, _ in
            let turn = EventLoopCosts.turn(afterIdle: (10 - seconds) / turns)
            return 0.1 + 1e-5 * (turn * turns + 100_000 * (1 + EventLoopCosts.dispatch))
        }
        return "used_cpu_user_main_thread:\(seconds)"
    }

    @Test("Batches of any size give the same costs, and other threads don't count", arguments: [100_000, 10_000])
    func costs(turns: Int) throws {
        let measured = try demand(
            "cmdstat_get:calls=100000,usec=100000", "total_reads_processed:100000", "eventloop_cycles:\(turns)",
            cpu(turns: Double(turns)), "used_cpu_sys_main_thread:0", "used_cpu_user:9", "used_cpu_sys:9")
        #expect(
            isNear(measured.server.requestTime, 1e-5) && isNear(measured.server.turnTime, 1e-5 * EventLoopCosts.turn))
    }

    @Test("Without a count of the turns, they are estimated, and the source says so")
    func olderServer() throws {
        let cores = 10_000 * (1e-5 * (1 + EventLoopCosts.dispatch) + 1e-6)
        let batch = ServerThread.meanBatch(trips: 10_000, turnTime: 1e-5 * EventLoopCosts.turn, cores: cores)
        let measured = try demand(
            "cmdstat_get:calls=100000,usec=100000", cpu(turns: 100_000 / batch), "used_cpu_sys_main_thread:0")
        #expect(isNear(measured.server.requestTime, 1e-5))
        #expect(measured.source(of: "server.turnTime") == ThreadMeasurement.estimatedTurnsSource)
    }

    @Test("The commands in one read are a pipeline")
    func pipelining() throws {
        let measured = try demand(
            "cmdstat_get:calls=160000,usec=100000", "total_reads_processed:10000", "used_cpu_user:1", "used_cpu_sys:0")
        #expect(measured.pipelining == 16)
    }

    @Test(
        "A big key among small ones shows in the histogram, or in the percentiles",
        arguments: [
            "latency_histogram_hgetall:2=99800,2048=100000", "latency_percentiles_usec_hgetall:p50=2,p99=3,p99.9=2048",
        ])
    func bigKey(spread: String) throws {
        let measured = try demand(
            "cmdstat_hgetall:calls=100001,usec=609200", spread,
            before: ["cmdstat_hgetall:calls=1,usec=0", "latency_histogram_hgetall:1=1"])
        let slow = try #require(measured.slowCommands.first)
        #expect(slow.name == "HGETALL" && isNear(slow.share, 0.002) && isNear(slow.time, 0.002048))
    }

    @Test("On a nearly idle server, only calls that cold caches can't explain count as slow")
    func coldCalls() throws {
        #expect(try demand("cmdstat_sadd:calls=40,usec=3200").slowCommands.isEmpty)
        let measured = try demand("cmdstat_sadd:calls=40,usec=3200", "cmdstat_hgetall:calls=2,usec=60000")
        #expect(measured.slowCommands.map(\.name) == ["HGETALL"])
        #expect(try demand("cmdstat_sadd:calls=4000,usec=320000").slowCommands.map(\.name) == ["SADD"])
    }

    @Test("On a nearly idle server, one long call of a quick command has lost its core")
    func lostCore() throws {
        let before = ["cmdstat_sadd:calls=1,usec=0", "latency_histogram_sadd:1=1"]
        let once = try demand(
            "cmdstat_sadd:calls=41,usec=4408", "latency_histogram_sadd:1=1,8=40,4096=41", before: before)
        #expect(once.slowCommands.isEmpty)
        let often = try demand(
            "cmdstat_sadd:calls=41,usec=41200", "latency_histogram_sadd:1=1,8=31,4096=41", before: before)
        #expect(often.slowCommands.map(\.name) == ["SADD"])
    }

    @Test(
        "Slow calls are stray if they are few, or if the thread has waited as long for a core",
        arguments: [(1, 0, true), (20, 0, false), (20, 400_000, true)])
    func strayCalls(count: Int, waited: Int, areStray: Bool) throws {
        let measured: Demand = try demand(
            "cmdstat_get:calls=9000,usec=9000", "cmdstat_sadd:calls=\(50 * count + 1),usec=\(8584 * count)",
            "latency_histogram_sadd:1=1,8=\(49 * count + 1),8192=\(50 * count + 1)", "used_cpu_user:0.5",
            "used_cpu_sys:0", "eventloop_duration_sum:\(400_000 + waited)",
            before: ["cmdstat_sadd:calls=1,usec=0", "latency_histogram_sadd:1=1"])
        #expect(measured.slowCommands.count == 1 && measured.strayCalls.isEmpty != areStray)
    }

    @Test("The commands of scripts count once, and waiting for a core is no CPU time")
    func scripts() throws {
        let measured = try demand(
            "cmdstat_eval:calls=1000,usec=8000000", "cmdstat_get:calls=10000,usec=7000000", "used_cpu_user:0.08",
            "used_cpu_sys:0")
        let perRequest = measured.slowCommands.reduce(measured.server.commandTime) { $0 + $1.share * $1.time }
        let slowdown: Double = EventLoopCosts.commandSlowdown(afterIdle: 1e-3)
        #expect(isNear(perRequest * slowdown * measured.reads.value * 10, 0.08))
    }

    @Test("The time of an fsync is the part of the turns in which the thread does not run")
    func fsync() throws {
        let measured = try demand(
            "cmdstat_set:calls=1000,usec=1000", "eventloop_cycles:1000", "eventloop_duration_sum:5010000",
            "used_cpu_user:0.02", "used_cpu_sys:0", syncsEveryWrite: true)
        #expect(isNear(measured.server.fsyncTime, 0.005))
    }

    @Test("Without commandstats, all commands count as reads. After CONFIG RESETSTAT, reads are unknown")
    func unknownReads() throws {
        let reset = try demand("cmdstat_get:calls=500,usec=500", before: ["cmdstat_get:calls=9000,usec=9000"])
        #expect(reset.openGaps.contains(.requests))
        let counted = try demand("total_commands_processed:5000")
        #expect(counted.reads.value == 500 && !counted.openGaps.contains(.requests))
    }

    @Test(
        "LATENCY HISTOGRAM is read as redis-cli prints it",
        arguments: [
            "get\ncalls\n9\nhistogram_usec\n1\n7\n64\n9\n",
            """
            1) "get"
            2) 1) "calls"
               2) (integer) 9
               3) "histogram_usec"
               4) 1) (integer) 1
                  2) (integer) 7
                  3) (integer) 64
                  4) (integer) 9
            """,
        ])
    func pastedHistogram(text: String) {
        let words = text.split(separator: "\n").flatMap(LatencyHistogramReply.words)
        #expect(
            LatencyHistogramReply.fields(ofWords: words).map { "\($0.name):\($0.value)" } == [
                "latency_histogram_get:1=7,64=9"
            ])
    }

    @Test("A thread is busy long before it is saturated, and a small pool saturates it sooner")
    func batches() {
        var thread = ServerThread(turnTime: 20e-6, requestTime: 10e-6, readTime: 0, writeTime: 0)
        #expect(isNear(thread.cores(reads: 100, writes: 0), 0.003) && thread.cores(reads: 50_000, writes: 0) > 0.85)
        #expect(isNear(thread.leastCores(reads: 50_000, writes: 0), 0.5))
        thread.connections = 2
        #expect(isNear(thread.leastCores(reads: 50_000, writes: 0), 1))
        thread.tripsPerConnection = 100
        #expect(thread.leastCores(reads: 50_000, writes: 0) < 0.02)
    }

    @Test("A request time that is stated alone keeps its meaning as the whole cost")
    func olderFile() throws {
        #expect(try DemandReader.read(overrides: ["demand.server.requestTime=30us"]).server.turnTime == 0)
        #expect(try DemandReader.read(overrides: []).server.turnTime == nil)
    }

    @Test("A peak multiplies the requests once, and adds the keys of its duration")
    func peak() throws {
        let settings = ["keys=1000", "reads=100", "newKeys=2", "peak=4x", "peakFor=100s"]
        let normal = try DemandReader.read(overrides: settings.map { "demand.\($0)" })
        let busy = normal.atPeak.atPeak
        #expect(busy.reads.value == 400 && busy.keys.value == 1600)
        #expect(busy.atNormalLoad.reads == normal.reads && busy.atNormalLoad.keys == normal.keys)
    }
}
