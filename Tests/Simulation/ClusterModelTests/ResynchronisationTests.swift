import Foundation
import ModelFile
import Quantities
import Randomness
import RedisCluster
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// How replicas reconnect to their masters: when PSYNC can continue, and what a shutdown on SIGTERM waits for.
struct ResynchronisationTests {
    private static let second: Int64 = 1_000_000_000
    private static let path = Checkout.path("models/six-processes")

    private func simulation(
        _ timeline: [(at: Double, action: Action)], _ overrides: String..., until end: Int64 = 20
    ) throws -> ClusterSimulation {
        try simulation(timeline, overrides: overrides, until: end)
    }

    private func simulation(
        _ timeline: [(at: Double, action: Action)], overrides: [String], until end: Int64
    ) throws -> ClusterSimulation {
        let model = try ModelReader.read(directory: Self.path, overrides: overrides).model
        let steps = timeline.map { Scenario.Step(at: Int64($0.at * 1e9), action: $0.action) }
        let scenario = Scenario(
            name: "test", question: "test", parameters: [], timeline: steps, horizon: end * Self.second)
        return ClusterSimulation(model: model, scenario: scenario, seed: 7)
    }

    private func restart(_ process: Int, after seconds: Int64 = 1) -> Action {
        .terminate(.process(process), restartAfter: seconds * Self.second, newAddress: false)
    }

    @Test(arguments: [("appendonly=no", true), ("appendonly=yes", false)])
    func `a replica that has an RDB goes on where it was, and one with an AOF does not`(
        setting: String, continues: Bool
    ) throws {
        let simulation = try simulation([(0, restart(3))], setting, "save=3600 1")
        for runNumber in 0..<5 {
            let outcome = simulation.replicate(runNumber)
            #expect(outcome.recovered)
            #expect(simulation.links[3].partialSyncs == (continues ? 1 : 0), "\(setting), replication \(runNumber)")
            #expect(simulation.links[3].fullSyncs == (continues ? 0 : 1), "\(setting), replication \(runNumber)")
        }
    }

    /// Every full resync leaves its dataset in dump.rdb, and the first one was long ago. On 7.0.15 with `save ""`, a
    /// replica that was killed requests the stream from that point, and gets it.
    @Test(arguments: [
        ("save=", true), ("appendonly=yes", false), ("repl-diskless-load=on-empty-db", false),
        ("repl-diskless-load=swapdb", false), ("rdb-del-sync-files=yes", false), ("environment.load=100", false),
    ])
    func `a killed replica goes on from the file of its last synchronisation`(
        setting: String, continues: Bool
    ) throws {
        let kill = Action.kill(.process(3), restartAfter: Self.second, newAddress: false)
        let simulation = try simulation([(0, kill), (9, kill)], "appendonly=no", "save=", setting, until: 18)
        for runNumber in 0..<5 {
            simulation.prepare(runNumber)
            simulation.run(until: simulation.faultTime + 8 * Self.second)
            #expect(simulation.links[3].partialSyncs == (continues ? 1 : 0), "\(setting), replication \(runNumber)")
            #expect(simulation.links[3].fullSyncs == (continues ? 0 : 1), "\(setting), replication \(runNumber)")
        }
        // Under load, the file of that full resync is recent enough for a second crash.
        guard setting == "environment.load=100" else { return }
        simulation.run(until: simulation.faultTime + 12 * Self.second)
        #expect(simulation.links[3].partialSyncs == 1)
    }

    @Test(arguments: [("redis:6.2", false), ("redis:7.0", true)])
    func `replicas of a restarted master continue since 7 0 if it has an RDB`(engine: String, continues: Bool) throws {
        let simulation = try simulation([(0, restart(0))], "appendonly=no", "save=3600 1", "engine=\(engine)")
        for runNumber in 0..<5 {
            _ = simulation.replicate(runNumber)
            #expect(simulation.links[3].partialSyncs == (continues ? 1 : 0), "\(engine), replication \(runNumber)")
            #expect(simulation.links[3].fullSyncs == (continues ? 0 : 1), "\(engine), replication \(runNumber)")
        }
    }

    /// The master's replica has just come back and needs a full resync, which takes 4 to 6 s.
    @Test(arguments: [("redis:6.2", false), ("redis:7.0", true)])
    func `a master that is told to end waits for a replica that is not in sync yet`(
        engine: String, waits: Bool
    ) throws {
        let gone = Action.terminate(.process(0), restartAfter: nil, newAddress: false)
        // 6.2 has no delay by default, so there would be nothing to wait for.
        let simulation = try simulation(
            [(0, restart(3)), (2, gone)], "engine=\(engine)", "repl-diskless-sync=yes", "repl-diskless-sync-delay=5",
            until: 40)
        for runNumber in 0..<10 {
            let outcome = simulation.replicate(runNumber)
            #expect((outcome.promotions == 1) == waits, "\(engine), replication \(runNumber)")
        }
    }

    /// Process 1 loses its replicas.
    private let orphaning = [4, 7].map {
        (at: 0.0, action: Action.kill(.process($0), restartAfter: nil, newAddress: false))
    }

    /// The replica of another shard that then migrates to it in run 0, and the time in seconds.
    private func migration(_ settings: [String]) throws -> (replica: Int, at: Double) {
        let simulation = try simulation(orphaning, overrides: settings, until: 60)
        simulation.prepare(0)
        var moved: Int?
        while moved == nil, simulation.now < simulation.horizon {
            simulation.run(until: max(simulation.faultTime, simulation.now + Self.second / 10))
            moved = [3, 5, 6, 8].first { simulation.links[$0].source == 1 }
        }
        return (try #require(moved), Double(simulation.now - simulation.faultTime) / 1e9)
    }

    /// Freeing the link to the old master records the time of its loss (replicationHandleMasterDisconnection), so the
    /// server can start an election with its old shard's data.
    @Test func `a replica that has moved to an orphaned master may succeed it before it is in sync`() throws {
        let settings = ["cluster.replicas-per-master=2"]
        let next = try migration(settings).at + 1
        let simulation = try simulation(orphaning + [(next, kill(1))], overrides: settings, until: 60)
        #expect(simulation.replicate(0).promotions == 1)
    }

    @Test func `replicas that come together are served by one child`() throws {
        let simulation = try simulation(
            [(0, restart(3)), (0.7, restart(6))], "cluster.replicas-per-master=2", until: 10)
        for runNumber in 0..<5 {
            _ = simulation.replicate(runNumber)
            let apart = simulation.links[6].connectedAt - simulation.links[3].connectedAt
            #expect(apart.magnitude < Self.second / 5, "replication \(runNumber): \(apart) ns apart")
        }
    }

    /// The time from PSYNC until server 3 is in sync, in seconds.
    private func waits(_ simulation: ClusterSimulation, runCount: Int) -> [Double] {
        (0..<runCount).map { runNumber in
            _ = simulation.replicate(runNumber)
            return Double(simulation.links[3].connectedAt - simulation.links[3].copies.askedAt) / 1e9
        }
    }

    /// Both ends of the delay are truncated to whole seconds, and the master checks it once a second. The delay is thus
    /// a difference of two phases, which is nearer to 5 s than to 4 or 6. Of such differences, 75 % are within 0.5 s.
    @Test func `the delay of a full resynchronisation is reckoned in whole seconds`() throws {
        let waits = waits(try simulation([(0, restart(3))], until: 8), runCount: 300)
        #expect(waits.allSatisfy { (4...6.1).contains($0) })
        let near = waits.count { (4.5...5.5).contains($0) }
        #expect((200...250).contains(near), "\(near) of 300")
    }

    @Test(arguments: [(2, true), (3, false)])
    func `enough waiting replicas end the delay`(enough: Int, ends: Bool) throws {
        let simulation = try simulation(
            [(0, restart(3)), (0, restart(6))], "cluster.replicas-per-master=2",
            "repl-diskless-sync-max-replicas=\(enough)", until: 8)
        let waits = waits(simulation, runCount: 10)
        #expect(waits.allSatisfy { ends ? $0 < 1.2 : $0 > 3.9 }, "\(waits)")
    }

    /// Only serverCron checks on child processes, ten times a second.
    @Test func `a master notices that its file is written at its next tick`() throws {
        let simulation = try simulation(
            [(0, restart(3))], "repl-diskless-sync=no", "environment.process.startUp=1ms", until: 3)
        let waits = waits(simulation, runCount: 40)
        #expect(waits.max() ?? 0 > 0.08 && waits.allSatisfy { $0 < 0.12 }, "\(waits)")
        #expect(waits.min() ?? 1 < 0.02, "\(waits)")
    }

    @Test func `without a delay a full resynchronisation begins at once`() throws {
        let simulation = try simulation([(0, restart(3))], "repl-diskless-sync-delay=0", until: 10)
        for runNumber in 0..<5 {
            let outcome = simulation.replicate(runNumber)
            #expect(outcome[.resynchronised] < 3 * Self.second, "replication \(runNumber)")
        }
    }

    /// Redis 8 streams everything on a second connection. SYN and its reply, REPLCONF and its reply, and PSYNC come
    /// first.
    @Test(arguments: [
        (["repl-diskless-sync=yes"], [], 245...260), (["repl-diskless-sync=no"], [], 0...0),
        (["repl-diskless-sync=yes"], ["repl-rdb-channel=no"], 0...0),
    ])
    func `a replica of Redis 8 asks for its copy on a connection of its own`(
        settings: [String], own: [String], later: ClosedRange<Int64>
    ) throws {
        let both =
            settings + [
                "environment.network.withinHost=50ms", "environment.process.startUp=10ms", "repl-diskless-sync-delay=0",
            ]
        let times = try [["engine=redis:7.4"], ["engine=redis:8.0"] + own].map { engine in
            let simulation = try simulation([(0, restart(3))], overrides: engine + both, until: 10)
            _ = simulation.replicate(0)
            return simulation.links[3].connectedAt
        }
        #expect(later.contains((times[1] - times[0]) / 1_000_000), "\(times)")
    }

    /// An AOF gives a replica no offset. On 7.0.15, CLUSTER FAILOVER to a replica that has just restarted completes
    /// shortly after its resync, or is aborted after 5 s.
    @Test func `a manual failover waits until the replica is in sync`() throws {
        let kill = Action.kill(.process(3), restartAfter: Self.second, newAddress: false)
        let order = Action.failover(.process(3), .plain)
        let simulation = try simulation([(0, kill), (1.5, order)], until: 9)
        var promotions = 0
        for runNumber in 0..<20 {
            simulation.prepare(runNumber)
            simulation.run(until: simulation.faultTime + 39 * Self.second / 10)
            let (isEarly, offset) = (simulation.nodes[3].isMaster, simulation.nodes[3].replication.offset)
            #expect(!isEarly && offset == 0, "replication \(runNumber)")
            simulation.run(until: simulation.horizon)
            let isInTime = simulation.links[3].connectedAt < simulation.faultTime + 64 * Self.second / 10
            let isPromoted = simulation.nodes[3].isMaster
            #expect(isPromoted || !isInTime, "replication \(runNumber)")
            promotions += isPromoted ? 1 : 0
        }
        #expect((5...19).contains(promotions), "\(promotions) of 20")
    }

    /// -LOADING ends the handshake, and the next attempt is a second later.
    @Test func `a replica whose master loads asks again in a second`() throws {
        let simulation = try simulation(
            [(0, restart(0))], "appendonly=no", "environment.process.startUp=300ms", until: 10)
        let waits = (0..<20).map { runNumber in
            _ = simulation.replicate(runNumber)
            return simulation.links[3].connectedAt - simulation.faultTime
        }
        // The master is back after 1 s and has loaded at 1.3 s. The replica's 1 s timer has an arbitrary phase.
        #expect(waits.max() ?? 0 > 19 * Self.second / 10, "\(waits)")
        #expect(waits.min() ?? 0 >= 13 * Self.second / 10, "\(waits)")
    }

    /// The master is back after 1 s or, with a dataset that loads for 20 s, long after the node timeout of 5 s.
    @Test(arguments: [("0s", 0), ("20s", 1)])
    func `what a master has to load decides whether its replica is promoted`(loading: String, promotions: Int) throws {
        let simulation = try simulation([(0, restart(0))], "environment.process.loading=\(loading)", until: 60)
        for runNumber in 0..<5 {
            let outcome = simulation.replicate(runNumber)
            #expect(outcome.recovered && outcome.promotions == promotions, "\(loading), replication \(runNumber)")
        }
    }

    @Test func `a copy that takes longer than repl timeout is not broken off`() throws {
        let simulation = try simulation([(0, restart(3))], "environment.process.fullCopy=90s", until: 120)
        for runNumber in 0..<5 {
            let synchronised = simulation.replicate(runNumber)[.resynchronised]
            #expect((90...105).contains(synchronised / Self.second), "replication \(runNumber): \(synchronised) ns")
        }
    }

    // MARK: Loading after a full resync

    /// Server 3 is back after 1 s and loads its own files until 16 s. Its full resync is transferred until 31 s and
    /// loaded until 46 s.
    private func copying(_ events: [(at: Double, action: Action)], _ settings: String...) throws -> ClusterSimulation {
        let base =
            settings + [
                "environment.process.loading=15s", "environment.process.fullCopy=30s", "repl-diskless-sync-delay=0",
            ]
        return try simulation([(0, restart(3))] + events, overrides: base, until: 70)
    }

    private func kill(_ process: Int) -> Action { .kill(.process(process), restartAfter: nil, newAddress: false) }

    /// As on 7.0.15, the replica answers pings while it loads, then treats its master as just lost, and wins. A replica
    /// with an incomplete transfer has no usable data: "Disconnected from master for longer than allowed".
    @Test(arguments: [("disabled", 24.0, false), ("disabled", 36, true), ("swapdb", 36, false)])
    func `a replica that has its copy and loads it outlives its master`(
        disklessLoad: String, death: Double, succeeds: Bool
    ) throws {
        let simulation = try copying([(death, kill(0))], "repl-diskless-load=\(disklessLoad)")
        for runNumber in 0..<5 {
            simulation.prepare(runNumber)
            simulation.run(until: simulation.faultTime + 46 * Self.second)
            let peer = Int(simulation.nodes[1].table.index(of: simulation.processes[3].nodeID))
            let (isEarly, flags) = (simulation.nodes[3].isMaster, simulation.nodes[1].table.peers[peer].flags)
            #expect(!isEarly && !flags.has(.fail), "\(death) s, replication \(runNumber)")
            simulation.run(until: simulation.faultTime + 48 * Self.second)
            #expect(simulation.nodes[3].isMaster == succeeds, "\(death) s, replication \(runNumber)")
        }
    }

    /// The replica lost its old master recently enough to be eligible, and FAIL comes about 6 s after the crash. But it
    /// loads for another 13 s, and only then does the election delay begin.
    @Test(arguments: ["redis:7.0", "valkey:9"])
    func `nobody stands for election while it loads`(engine: String) throws {
        let settings = [
            "engine=\(engine)", "cluster.replicas-per-master=2", "repl-diskless-sync-delay=0",
            "environment.process.loading=15s", "environment.process.fullCopy=30s",
        ]
        let (replica, moved) = try migration(settings)
        let simulation = try simulation(orphaning + [(moved + 17, kill(1))], overrides: settings, until: 90)
        simulation.prepare(0)
        let start = simulation.faultTime + Int64(moved * 1e9)
        simulation.run(until: start + 17 * Self.second)
        while simulation.links[replica].state == .loading { simulation.run(until: simulation.now + Self.second / 20) }
        let loaded = simulation.now
        simulation.run(until: loaded + Self.second / 20)
        let isEarly = simulation.nodes[replica].isMaster
        #expect(!isEarly && loaded >= start + 29 * Self.second)
        simulation.run(until: loaded + 2 * Self.second)
        let succeeds = simulation.nodes[replica].isMaster
        #expect(succeeds)
    }

    /// On 7.0.15 a replica that got a file had all 300 writes that its master accepted while it loaded, and one with a
    /// diskless transfer had none. Here there are 100 writes per second since the resync began at 16 s.
    @Test(arguments: [("no", 0.0...5), ("yes", 1960...2000)])
    func `what a master takes while its replica loads is lost only after a stream`(
        disklessSync: String, lost: ClosedRange<Double>
    ) throws {
        let simulation = try copying([(36, kill(0))], "repl-diskless-sync=\(disklessSync)", "environment.load=100")
        let outcome = simulation.replicate(0)
        #expect(outcome.promotions == 1 && lost.contains(outcome.writesLost), "\(outcome.writesLost) writes")
    }

    /// On 7.0.15: "Partial resynchronization not possible (no cached master)".
    @Test func `a replica whose sibling is promoted while it loads begins anew`() throws {
        let simulation = try copying([(33, kill(0))], "cluster.replicas-per-master=2")
        for runNumber in 0..<5 {
            #expect(simulation.replicate(runNumber).promotions == 1)
            #expect(simulation.links[3].partialSyncs == 0, "replication \(runNumber)")
        }
    }

    /// The load lasts longer than min-replicas-max-lag.
    @Test(arguments: [("no", true), ("yes", false)])
    func `a loading replica counts for min-replicas-to-write`(dualChannel: String, counts: Bool) throws {
        let simulation = try copying(
            [], "engine=valkey:9", "min-replicas-to-write=1", "dual-channel-replication-enabled=\(dualChannel)")
        simulation.prepare(0)
        let states: [Bool] = [30, 33, 45, 49].map { (seconds: Int64) in
            simulation.run(until: simulation.faultTime + seconds * Self.second)
            return simulation.availability.acceptsWrites(0)
        }
        #expect(states == [false, counts, counts, true])
    }

    @Test(arguments: [("no", true), ("yes", false)])
    func `a master that restarts empty has nothing to copy`(appendOnly: String, isCopied: Bool) throws {
        let simulation = try simulation(
            [(0, restart(0))], "appendonly=\(appendOnly)", "save=", "environment.process.fullCopy=30s", until: 12)
        _ = simulation.replicate(0)
        #expect(simulation.links[3].fullSyncs == (isCopied ? 1 : 0))
    }

    @Test func `a replica that is told to end while it loads ends at once`() throws {
        let gone = Action.terminate(.process(3), restartAfter: nil, newAddress: false)
        let simulation = try copying([(36, gone)])
        simulation.prepare(0)
        simulation.run(until: simulation.faultTime + 361 * Self.second / 10)
        #expect(!simulation.processes[3].isAlive)
    }
}
