import ClusterModel
import DiscreteEvent
import RedisCluster
import Statistics
import SystemModel
import Testing

@testable import Capacity
@testable import CapacityTests
@testable import Clients

@Suite("Load by simulation")
struct LoadTests {
    static func quantile(_ name: String, _ study: LoadStudy) throws -> Double {
        try #require(study.answers()?.quantiles.first { $0.name == name }).estimate.value
    }

    @Test("A single request takes only its service time")
    func alone() throws {
        let median = try Self.quantile("p50", PlainLoad.study(PlainLoad.setup(reads: 100)))
        #expect((median / 10_000 - 1).magnitude < 0.02)
    }

    @Test("Latency grows with load, and is unbounded once the thread is saturated")
    func congestion() throws {
        let loads = [10_000.0, 50_000, 90_000, 120_000]
        let times = try loads.map { try Self.quantile("p99", PlainLoad.study(PlainLoad.setup(reads: $0), runCount: 2)) }
        #expect(times == times.sorted())
        #expect(times[0] < 50_000)
        // An overload of 20 % for 20 s builds up a queue of several seconds.
        #expect(times[3] > 1e9)
    }

    @Test("Under always every write waits for a round trip and a commit; under everysec none does")
    func policies() throws {
        let always = try Self.quantile(
            "p50", PlainLoad.study(PlainLoad.setup(reads: 0, writes: 20, appendFsync: .always)))
        #expect(always > 1.23e6 && always < 1.4e6)
        let everySecond = try Self.quantile(
            "p999", PlainLoad.study(PlainLoad.setup(reads: 0, writes: 20, appendFsync: .everysec)))
        #expect(everySecond < 100_000)
    }

    /// Redis 7.0.15, aof.c: a write is postponed for 2 s while an fsync runs. It is then issued, and blocks.
    @Test("Storage that needs four seconds for an fsync freezes the server for about two")
    func freeze() throws {
        let setup = PlainLoad.setup(reads: 100, writes: 50, appendFsync: .everysec, commit: .constant(4e9))
        let answers = try #require(PlainLoad.study(setup, runCount: 2).answers())
        #expect(answers.longestFreeze > 1.5e9 && answers.longestFreeze < 2.6e9)
        #expect(answers.failed.value > 0.2)
    }

    @Test("Commits of servers that share a disk wait for each other")
    func sharing() throws {
        let one = PlainLoad.study(PlainLoad.setup(reads: 0, writes: 100, servers: 1, appendFsync: .always))
        let six = PlainLoad.study(PlainLoad.setup(reads: 0, writes: 100, servers: 6, appendFsync: .always))
        let (alone, shared) = (try Self.quantile("p90", one), try Self.quantile("p90", six))
        #expect(shared > alone * 1.2)
        let commits = try #require(six.answers()).commitsPerSecond
        // Writes that arrive during a commit share the next commit.
        #expect(commits > 400 && commits < 600)
    }

    @Test("Six servers under everysec commit six times a second")
    func everySecondCommits() throws {
        let setup = PlainLoad.setup(reads: 0, writes: 100, servers: 6, appendFsync: .everysec)
        let commits = try #require(PlainLoad.study(setup).answers()).commitsPerSecond
        #expect((commits / 6 - 1).magnitude < 0.03)
    }

    @Test("The reported quantile is the one that the expectations name")
    func expectedQuantile() throws {
        var expectations = Demand.Expectations()
        expectations.quantile = 0.95
        let study = LoadStudy(
            PlainLoad.setup(reads: 80_000), expectations: expectations, seed: 1, runCount: 2)
        let expected = try #require(study.answers()).expected.value
        #expect(try Self.quantile("p90", study) < expected && expected < Self.quantile("p99", study))
    }

    @Test("The largest load that meets the expectation is found")
    func largest() throws {
        let setup = PlainLoad.setup(reads: 10_000)
        let study = PlainLoad.study(setup, latency: 0.0005)
        let factor = try #require(study.largestLoad()).factor
        #expect(factor.value > 7 && factor.value < 10)
        #expect(factor.interval.low <= factor.value && factor.value <= factor.interval.high)
        let below = try Self.quantile(
            "p99", PlainLoad.study(PlainLoad.setup(reads: 10_000 * factor.interval.low * 0.98)))
        let above = try Self.quantile(
            "p99", PlainLoad.study(PlainLoad.setup(reads: 10_000 * factor.interval.high * 1.02)))
        #expect(below < 0.0005e9 && above > 0.0005e9)
    }

    @Test("The largest load is zero if no load meets the expectation")
    func impossible() throws {
        let setup = PlainLoad.setup(reads: 0, writes: 20, appendFsync: .always)
        #expect(try #require(PlainLoad.study(setup, latency: 0.0001).largestLoad()).factor.value == 0)
    }

    @Test("A container that has used its CPU quota is throttled until the next 100 ms period")
    func quota() {
        let second: Int64 = 1_000_000_000
        var alone = CPUQuota(cores: 0.15, hasChild: false)
        #expect(alone.run(second / 100, at: 0) == second / 100)
        // 5 ms of quota remain in this period, and 15 ms in the next.
        #expect(alone.run(second / 100, at: second / 50) == second / 10 + second / 200)
        var beside = CPUQuota(cores: 0.15, hasChild: true)
        #expect(beside.run(second / 100, at: 0) == second / 10 + second / 400)
        // The child has used up the quota by now.
        #expect(beside.run(1, at: second / 5 + second / 50) == 3 * second / 10 + 1)
        var free = CPUQuota(cores: 2, hasChild: true)
        #expect(free.run(5 * second, at: 7) == 5 * second + 7)
    }

    /// 1 % of a core for requests; the limit matters once a child shares it.
    @Test("Under a CPU limit, a child process that saves delays clients")
    func throttled() throws {
        var setup = PlainLoad.setup(reads: 1000)
        setup.coreLimit = 0.15
        #expect(try Self.quantile("p99", PlainLoad.study(setup)) < 1e6)
        setup.rewriting = 1
        #expect(try Self.quantile("p99", PlainLoad.study(setup)) > 50e6)
        setup.coreLimit = nil
        #expect(try Self.quantile("p99", PlainLoad.study(setup)) < 1e6)
    }

    @Test("Snapshots count for the part of the time in which they run", arguments: [(60.0, true), (3600, false)])
    func snapshots(period: Double, isSlow: Bool) throws {
        var setup = PlainLoad.setup(reads: 1000)
        setup.coreLimit = 0.25
        setup.children = LoadSetup.Children(perSecond: 1 / period, seconds: 6, forkPause: 0.002)
        #expect(try (Self.quantile("p99", PlainLoad.study(setup)) > 10e6) == isSlow)
    }

    /// It blocks the thread for 5 % of the time, but would not occur in most runs.
    @Test("A rare, long command counts in every run")
    func rareCommand() throws {
        var setup = PlainLoad.setup(reads: 1000)
        setup.thread.slowCommands = [.init(name: "KEYS", share: 2.5e-6, time: 20)]
        let answers = try #require(PlainLoad.study(setup, runCount: 1).answers())
        #expect(answers.expected.value > 10e9 && (0.04..<0.06).contains(answers.failed.value))
    }

    @Test("Under always, a pool's size limits the throughput, and short forks don't hide that", arguments: [0, 0.001])
    func pool(forksPerSecond: Double) throws {
        var setup = PlainLoad.setup(reads: 0, writes: 100, appendFsync: .always)
        setup.children = LoadSetup.Children(perSecond: forksPerSecond, seconds: 0.01, forkPause: 0.001)
        setup.storage.measuredSync = 2e6
        setup.thread.connections = 10
        let factor = try #require(PlainLoad.study(setup, latency: 0.05, runCount: 1).largestLoad()).factor.value
        // Ten writes for each fsync are 5,000 a second at most.
        #expect((35..<50).contains(factor))
    }
}
