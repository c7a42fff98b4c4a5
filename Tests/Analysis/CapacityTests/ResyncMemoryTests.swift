import SystemModel
import Testing

@testable import Capacity

@Suite("Memory during a full resync")
struct ResyncMemoryTests {
    /// Each shard has a million strings of 100 bytes, a snapshot of 120 MB, and a stream of 150 bytes for each write.
    /// A child needs 2 s, and loading takes 1 s.
    private func model(
        _ settings: [String] = [], writes: Double = 500, _ change: (inout Demand) -> Void = { _ in }
    ) throws -> CapacityModel {
        try ReferenceCapacity.model(set: ["engine=redis:7.0", "appendonly=yes", "replica-lazy-flush=yes"] + settings) {
            demand in
            demand = Demand()
            (demand.keys, demand.writes) = (.init(3e6), .init(3 * writes))
            (demand.server.snapshotPerKey, demand.server.bytesPerWrite) = (120, 150)
            (demand.server.snapshotRate, demand.server.loadRate) = (60e6, 120e6)
            (demand.hardware.workerBandwidth, demand.hardware.storageBandwidth) = (1e9, 1e9)
            change(&demand)
        }
    }

    private func memory(_ model: CapacityModel, ofMaster isMaster: Bool) throws -> ServerMemory {
        try #require(model.uses(model.demand).first { $0.server.isMaster == isMaster }).memory
    }

    private func part(_ name: String, _ memory: ServerMemory) -> Double {
        memory.stack(.resync).parts.first { $0.name == name }?.bytes ?? 0
    }

    private func copied(_ memory: ServerMemory, writes: Double) -> Double {
        memory.copyOnWrite.duplicated(keys: 1e6, writes: writes, fragmentation: 1.2)
    }

    private func isClose(_ value: Double, _ expected: Double) -> Bool { (value / expected - 1).magnitude < 0.001 }

    @Test("A replica that rewrites its AOF while it catches up needs more than its master")
    func catchingUp() throws {
        let model = try model()
        let (master, replica) = (try memory(model, ofMaster: true), try memory(model, ofMaster: false))
        #expect(isClose(part("copy on write", master), copied(master, writes: 500 * 2)))
        #expect(isClose(part("copy on write", replica), copied(replica, writes: 500 * (2 + 1 + 2))))
        let sizes = ServerSizes(model, for: model.demand)
        #expect(sizes.peak == .resync && sizes.memoryRequest >= replica.stack(.resync).resident)
    }

    @Test("A replica that persists nothing does not fork, and buffers the stream only since Redis 8")
    func withoutPersistence() throws {
        let old = try memory(try model(["appendonly=no", "save="]), ofMaster: false)
        #expect(old.stack(.resync).resident == old.stack(.steady).resident)
        let new = try memory(try model(["appendonly=no", "save=", "engine=redis:8.8"]), ofMaster: false)
        #expect(isClose(new.stack(.resync).resident - new.stack(.steady).resident, 500 * 150 * 3))
    }

    @Test("With swapdb a replica holds two datasets")
    func swapping() throws {
        let replica = try memory(try model(["appendonly=no", "save=", "repl-diskless-load=swapdb"]), ofMaster: false)
        let ratio = replica.stack(.resync).resident / replica.stack(.steady).resident
        #expect(ratio > 1.9 && ratio < 2)
    }

    @Test("A child that writes to a socket lives as long as the network needs", arguments: [true, false])
    func slowNetwork(isDiskless: Bool) throws {
        let model = try model(["repl-diskless-sync=\(isDiskless ? "yes" : "no")"]) {
            // Three servers share each link.
            $0.hardware.workerBandwidth = 36e6
        }
        let master = try memory(model, ofMaster: true)
        #expect(isClose(part("copy on write", master), copied(master, writes: 500 * (isDiskless ? 10 : 2))))
    }

    @Test(
        "The limit covers the peak if forks take 20 % longer than stated, or 50 % longer than the default",
        arguments: [true, false], [50.0, 500.0, 5000.0])
    func slowServers(isStated: Bool, writes: Double) throws {
        let rate: Double = isStated ? 80e6 : Demand.Server().snapshotRate
        let slowdown: Double = isStated ? 1.2 : 1.5
        let planned = try model(writes: writes) { $0.server.snapshotRate = rate }
        let sizes = ServerSizes(planned, for: planned.demand)
        let slow = try model(writes: writes) { demand in
            demand.server.snapshotRate = rate / slowdown
            demand.server.loadRate /= slowdown
        }
        .withAtLeast(backlog: try #require(sizes.backlog), replicaBuffer: try #require(sizes.replicaBuffer))
        let peak = slow.uses(slow.demand).largest(\.largest.resident)
        #expect(sizes.memoryLimit > peak && sizes.memoryLimit < 1.25 * peak, "\(sizes.memoryLimit) for \(peak)")
    }

    @Test("maxmemory has room for the old hash table, which Redis 7.0 keeps while it rehashes")
    func rehashing() throws {
        let old = try model { ($0.keys, $0.expiring) = (.init(1.8e6), 1) }
        let master = try memory(old, ofMaster: true)
        // Two tables of 2^19 pointers.
        #expect(master.keyspace.previousTables == 8 * 0x1p20)
        #expect(ServerSizes(old, for: old.demand).maxMemory > master.used * 1.04 + 8 * 0x1p20)
        #expect(try memory(try model(["engine=redis:8.8"]), ofMaster: true).keyspace.previousTables == 0)
    }
}
