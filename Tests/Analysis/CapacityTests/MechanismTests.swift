import DiscreteEvent
import RedisCluster
import SystemModel
import Testing

@testable import Capacity

/// Formulas that follow from a mechanism of the server or its allocator.
@Suite("The formulas follow the server's mechanisms")
struct MechanismTests {
    /// Consecutive 10 KiB allocations that start at a page boundary begin at page offsets 0 and 2048, so each touches
    /// three pages.
    @Test(
        "An allocation touches every page that it spans",
        arguments: [
            (4096.0, 1.0), (8192.0, 2.0), (10_240.0, 3.0), (20_480.0, 5.0), (2048.0, 1.0), (3072.0, 1.5),
            (48.0, 1.0078125), (8.0, 1.0),
        ])
    func pages(allocation: Double, pages: Double) {
        #expect(CopyOnWrite.pages(of: allocation) == pages)
    }

    /// The fdatasync calls of 7.0.15 during 4 minutes of randomly timed writes, as (writes, commits) per second.
    @Test(
        "Under everysec a second write is fsynced in the next second",
        arguments: [(0.454, 0.417), (0.929, 0.742), (1.975, 0.971)])
    func everySecond(writes: Double, measured: Double) {
        let commits = AppendOnlyCommits.everySecond(atRandom: writes)
        #expect((commits - measured).magnitude < 0.03, "\(commits)")
    }

    @Test("Many writes cause one commit per second, and no writes cause none")
    func ends() {
        #expect(AppendOnlyCommits.everySecond(atRandom: 0) == 0)
        #expect(AppendOnlyCommits.everySecond(atRandom: 1e18) == 1)
        #expect(AppendOnlyCommits.always(groups: 0, seconds: 0.01) == 0)
    }

    @Test("Under always, writes that arrive during a commit share the next one", arguments: [20.0, 300.0, 2000.0])
    func always(writes: Double) throws {
        let study = PlainLoad.study(PlainLoad.setup(reads: 0, writes: writes, appendFsync: .always))
        let simulated = try #require(study.answers()).commitsPerSecond
        // A round trip of 0.2 ms, 0.03 ms of the server's time and 1 ms of its disk's.
        let formula = AppendOnlyCommits.always(groups: writes, seconds: 1.23e-3)
        #expect((formula / simulated - 1).magnitude < 0.1, "\(formula), simulated \(simulated)")
    }

    /// 10 GB in each of two shards, at 100 MB/s: 100 s; the AOF grows to twice that before it is rewritten.
    @Test("A starting server reads its AOF or its snapshot, and nothing if it has neither")
    func loading() {
        var demand = Demand()
        demand.keys.value = 20e9 / SnapshotBytes.perKey(demand)
        var conf = RedisConf()
        var directives = SizingDirectives()
        func times(cores: Double? = nil) -> DatasetTimes {
            DatasetTimes(demand, masters: 2, conf: conf, directives: directives, cores: cores)
        }
        conf.appendOnly = false
        #expect((times().loading.mean / 1e9 - 100).magnitude < 0.001)
        // With a quarter of a core, single-threaded work takes four times as long. More than one core does not speed it
        // up.
        #expect((times(cores: 0.25).loading.mean / 1e9 - 400).magnitude < 0.001)
        #expect(times(cores: 2) == times())
        directives.savePoints = []
        #expect(times().loading == .constant(0))
        conf.appendOnly = true
        #expect((times().loading.mean / 1e9 - 100).magnitude < 0.001)
        demand.writes.value = 1000
        let loading = times().loading
        #expect(
            (loading.quantile(0) / 1e9 - 100).magnitude < 0.001 && (loading.quantile(1) / 1e9 - 200).magnitude < 0.001)
        // A measured size bounds only an AOF that is too small to be rewritten.
        demand.server.aofBytes = 1000
        #expect(times().loading == loading)
        (demand.keys.value, demand.writes.value, demand.server.bytesPerWrite) = (10, 2, 100)
        #expect((times().loading.quantile(1) / 1e9 - 361_000 / demand.server.loadRate).magnitude < 1e-6)
    }
}
