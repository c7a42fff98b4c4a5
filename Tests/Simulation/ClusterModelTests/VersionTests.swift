import DiscreteEvent
import Experiments
import Foundation
import ModelFile
import Quantities
import Randomness
import RedisCluster
import Scenarios
import Statistics
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// The effects of each version's rules on timing. The rules themselves are tested in the transcripts.
struct VersionTests {
    private static let second: Int64 = 1_000_000_000
    private static let model = Checkout.path("models/six-processes")

    /// The medians of milestones in ms after the fault, with the fraction of runs that reached them.
    private struct Medians {
        let table: OutcomeTable
        let runCount: Int

        subscript(_ milestone: Milestone) -> Double {
            quantile((0..<runCount).compactMap { table.time(of: milestone, in: $0) }.map { Double($0) / 1e6 }, 0.5)
        }

        /// The times from one milestone to another, for runs that reached both.
        func from(_ first: Milestone, to second: Milestone) -> [Double] {
            (0..<runCount).compactMap { index in
                guard let start = table.time(of: first, in: index), let end = table.time(of: second, in: index) else {
                    return nil
                }
                return Double(end - start) / 1e6
            }
        }
    }

    private func medians(_ scenario: String, _ overrides: String..., runCount: Int = 60) throws -> Medians {
        let loaded = try ModelReader.read(directory: Self.model, overrides: overrides)
        var scenario = try loaded.scenario(named: scenario, overrides: overrides)
        scenario.horizon = 20 * Self.second
        let table = Runner(model: loaded.model, scenario: scenario, seed: 5).run(runCount: runCount, threads: 2)
        return Medians(table: table, runCount: runCount)
    }

    /// On 5.0.14, 11 of 70 masters were replaced four node timeouts later than the others at a timeout of 15 s, and 1
    /// of 12 at 3 s. This never happened on later versions.
    @Test func `up to 6.0.5 a replica that counts first may ask in vain`() throws {
        func late(_ engine: String) throws -> Int {
            let times = try medians(
                "kill-master", "engine=\(engine)", "cluster-node-timeout=5000", runCount: 200)
            return (0..<200).count { times.table.time(of: .promoted, in: $0).map { $0 > 16 * Self.second } ?? true }
        }
        for engine in ["redis:5.0", "redis:6.0.5"] { #expect((5...45).contains(try late(engine)), "\(engine)") }
        #expect(try late("redis:6.0") == 0)
    }

    @Test func `up to 5 a refused connect starts the failure's clock`() throws {
        let old = try medians("kill-master", "engine=redis:5.0", "cluster-node-timeout=3000")
        #expect((3050...3250).contains(old[.lastSuspected]), "\(old[.lastSuspected])")
        #expect(try medians("kill-master", "engine=redis:7.0", "cluster-node-timeout=3000")[.lastSuspected] > 3500)
    }

    /// Validated against 8.2.3 at 6 s with a frozen master: FAIL came after 7.1 to 8.6 s, and with 200 ms after 6.3 to
    /// 6.5 s.
    @Test func `a short ping interval finds a silent master sooner`() throws {
        let settings = ["engine=redis:8.2", "cluster-node-timeout=6000"]
        let usual = try medians("freeze-master", settings[0], settings[1])
        #expect(usual[.failed] > 7100, "\(usual[.failed])")
        let short = try medians("freeze-master", settings[0], settings[1], "cluster-ping-interval=200")
        #expect((6250...6550).contains(short[.failed]), "\(short[.failed])")
    }

    @Test func `a lone replica of Valkey 9 stands as soon as it knows of the FAIL`() throws {
        let old = try medians("kill-master").from(.failed, to: .electionStarted)
        #expect(old.allSatisfy { $0 > 500 })
        let new = try medians("kill-master", "engine=valkey:9").from(.failed, to: .electionStarted)
        #expect(new.count > 50)
        #expect(new.allSatisfy { $0 < 10 }, "\(new)")
    }

    @Test func `of two replicas the better one does not wait longer than their messages need`() throws {
        let new = try medians("kill-master", "engine=valkey:9", "cluster.replicas-per-master=2")
        #expect(quantile(new.from(.failed, to: .electionStarted), 0.9) < 160)
        let old = try medians("kill-master", "engine=valkey:8.0", "cluster.replicas-per-master=2")
        #expect(quantile(old.from(.failed, to: .electionStarted), 0.1) > 500)
    }

    @Test func `a master of Valkey 9 hands over as it exits, if it is told to`() throws {
        let told = try medians("terminate-master", "engine=valkey:9", "shutdown-on-sigterm=failover")
        #expect(told[.promoted] < 400)
        #expect(try medians("terminate-master", "engine=valkey:9")[.promoted] > 5000)
    }

    @Test func `6 2 exits without waiting for its replicas`() throws {
        let waits = try medians("terminate-master", "environment.load=200", runCount: 120)
        let goes = try medians("terminate-master", "environment.load=200", "engine=redis:6.2", runCount: 120)
        #expect(waits[.failed] - goes[.failed] > 200, "\(waits[.failed]) against \(goes[.failed]) ms")
    }

    @Test func `a full resynchronisation of 6 2 begins at once`() throws {
        let old = try medians("kill-and-return", "engine=redis:6.2", "scenario.after=12s")
        let new = try medians("kill-and-return", "scenario.after=12s")
        #expect(quantile(old.from(.demoted, to: .resynchronised), 0.5) < 1500)
        #expect(quantile(new.from(.demoted, to: .resynchronised), 0.5) > 3500)
    }

    /// The server sleeps three times for 10 ms to calibrate the CPU's clock. It took 48 to 72 ms from exec to "Ready",
    /// against 21 to 67 ms for 7.0.15 on the same busy machine.
    @Test(arguments: [(Engine.redis70, 15.0...16), (.valkey80, 15...16), (.valkey91, 45...48)])
    func `Valkey 9 1 starts 30 ms later`(engine: Engine, expected: ClosedRange<Double>) throws {
        let overrides = ["engine=\(engine.rawValue)", "environment.process.startUp=15ms"]
        let loaded = try ModelReader.read(directory: Self.model, overrides: overrides)
        let scenario = try loaded.scenario(named: "kill-and-return", overrides: overrides)
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: 5)
        for runNumber in 0..<5 {
            _ = simulation.watch(runNumber)
            let answers = simulation.watch.answers
            let began = try #require(answers.last { $0.kind == .loading })
            let ended = try #require(answers.last { $0.kind == .answers })
            #expect(expected.contains(Double(ended.time - began.time) / 1e6), "replication \(runNumber)")
        }
    }

    // MARK: nodes.conf

    @Test func `replacing nodes conf costs two fsyncs on a disk`() {
        var world = NFSWorld()
        world.engine = .redis72
        var model = world.model
        model.deployment = .processes(.init(hosts: ["a"], placement: [0, 0, 0, 0, 0, 0], storage: .local))
        model.environment.disk.save = .constant(100_000)
        model.environment.disk.sync = .constant(2e6)
        var storage = Storage(model: model)
        #expect(storage.replaceEnd(0, bytes: 900, fsync: true, at: 0, now: 0) == 4_200_000)
        #expect(storage.replaceEnd(0, bytes: 900, fsync: false, at: 0, now: 0) == 200_000)
    }

    /// Open, flush, close and rename: four round trips instead of two.
    @Test func `on NFS it costs four round trips`() {
        var storage = Storage(model: NFSWorld(rtt: 50).model)
        storage.reset(WallClock(), RandomStream(key: 1)) { _ in RandomStream(key: 7) }
        let end = storage.replaceEnd(0, bytes: 900, fsync: true, at: 0, now: 0)
        #expect((200_000_000...215_000_000).contains(end))
    }

    @Test(arguments: [(Engine.redis70, false), (.redis72, true), (.valkey91, true)])
    func `the lock keeps nobody from a file that was renamed into place`(engine: Engine, isOpen: Bool) {
        var world = NFSWorld()
        world.engine = engine
        let simulation = world.simulation([(at: 0, action: NFSWorld.nothing)], until: 0)
        _ = simulation.replicate(0)
        _ = simulation.save(0, fsync: true, at: simulation.now)
        let opening = simulation.storage.open(0, by: 1, at: simulation.now)
        #expect(opening == (isOpen ? .opened : .refused))
    }

    @Test(arguments: [(Engine.redis74, false), (.valkey80, true)])
    func `Valkey saves nodes conf as it exits`(engine: Engine, saves: Bool) {
        var world = NFSWorld()
        world.engine = engine
        world.load = 0
        let simulation = world.simulation([(at: 0, action: NFSWorld.nothing)], until: 0)
        _ = simulation.replicate(0)
        simulation.nodes[0].lastVoteEpoch = 77
        _ = simulation.shutdownWrites(0, at: simulation.now)
        #expect((simulation.storage.nodesConf[0].lastVoteEpoch == 77) == saves)
    }
}
