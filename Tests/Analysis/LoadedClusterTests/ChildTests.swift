import Assessment
import Capacity
import ClusterModel
import Quantities
import Studies
import Survival
import SystemModel
import Testing

@Suite("Snapshots and AOF rewrites copy memory, and compete for the disk")
struct ChildTests {
    private static let second: Int64 = 1_000_000_000
    private static let rewrite: (Int64, Action) = (0, .fork(.process(0), .rewrite))
    private static let onRequestOnly: String = "appendonly yes\nauto-aof-rewrite-percentage 0\n"

    private func peakOfFork(_ cluster: LoadedCluster) throws -> Double {
        let capacity: CapacityModel = try #require(CapacityModel(cluster.model))
        return capacity.uses(capacity.demand)[0].memory.stack(.snapshot).resident
    }

    @Test("A fork kills its server just if the peak that capacity computes is over the limit", arguments: [0.98, 1.02])
    func sameFormulaAsCapacity(limitOverPeak: Double) throws {
        let peak: Double = try peakOfFork(LoadedCluster(LoadedCluster.sized, directives: Self.onRequestOnly))
        let cluster = try LoadedCluster(
            LoadedCluster.sized, directives: Self.onRequestOnly, memory: "\(Int(limitOverPeak * peak))")
        let outcome: Outcome = cluster.run([Self.rewrite]).outcome
        #expect(outcome.saveIncidents.map(\.effect) == (limitOverPeak < 1 ? [.copyOnWrite] : []))
        #expect((outcome.anySlotUnserved > 0) == (limitOverPeak < 1))
    }

    @Test("A fork copies at least as much as the last measured one", arguments: [("1900Mi", true), ("2100Mi", false)])
    func measuredFork(limit: String, isKilled: Bool) throws {
        let demand: String = """
            apiVersion: rehearse/v1
            kind: Demand
            metadata: {name: measured}
            spec:
              observed: [{server: a, shard: 0, residentMemory: 1000Mi, copiedMemory: 1000Mi}]
            """
        let cluster = try LoadedCluster(
            LoadedCluster.sized, directives: Self.onRequestOnly, memory: limit, demand: demand)
        #expect(try peakOfFork(cluster) < 1.5e9)
        #expect(cluster.run([Self.rewrite]).outcome.saveIncidents.map(\.effect) == (isKilled ? [.copyOnWrite] : []))
    }

    @Test func aChildOnAStalledDiskGoesOnCopying() throws {
        let peak: Double = try peakOfFork(LoadedCluster(LoadedCluster.sized, directives: ""))
        let cluster = try LoadedCluster(LoadedCluster.sized, directives: "", memory: "\(Int(1.02 * peak))")
        let stall: (Int64, Action) = (1, .stallDisk(.process(0), duration: 60 * Self.second))
        #expect(cluster.run([stall]).outcome.anySlotUnserved == 0)
        let outcome: Outcome = cluster.run([(0, .fork(.process(0), .snapshot)), stall]).outcome
        #expect(outcome.saveIncidents.map(\.effect) == [.copyOnWrite])
    }

    @Test func serversSaveByThemselves() throws {
        let peak: Double = try peakOfFork(LoadedCluster(LoadedCluster.sized, directives: ""))
        func kills(_ directives: String) throws -> Bool {
            let cluster = try LoadedCluster(LoadedCluster.sized, directives: directives, memory: "\(Int(0.98 * peak))")
            return !cluster.run([(0, .handOverBeforeStop)]).outcome.saveIncidents.isEmpty
        }
        #expect(try kills("save 60 1000") && kills("appendonly yes"))
        #expect(try !kills("save 60 1000000000") && !kills(Self.onRequestOnly))
    }

    @Test func aLargeFlushBlocksTheServerUnlessItSkipsItsFsyncs() throws {
        func cluster(_ directives: String) throws -> LoadedCluster {
            try LoadedCluster(
                LoadedCluster.sized + ["demand.hardware.storageBandwidth=20MB/s"],
                directives: Self.onRequestOnly + directives)
        }
        #expect(try cluster("").run([Self.rewrite]).outcome.anySlotUnserved == 0)
        let atOnce: String = "aof-rewrite-incremental-fsync no\n"
        let blocked: LoadedCluster = try cluster(atOnce)
        // The last flush of 120 MB takes 6 s, of which the server spends 2 to 3 s postponing its writes.
        let downtime = Double(blocked.run([Self.rewrite]).outcome.anySlotUnserved) / 1e9
        #expect((2.5..<4.5).contains(downtime), "\(downtime) s")
        #expect(try cluster(atOnce + "no-appendfsync-on-rewrite yes").run([Self.rewrite]).outcome.anySlotUnserved == 0)

        let scenario: Scenario = StandardFaults(blocked.model).scenario(
            "test", Self.rewrite.1, horizon: 60 * Self.second)
        let state: ClusterState = blocked.assessment.state
        let diagnosis = EventDiagnosis(of: try blocked.assessment.result(of: state.fault(of: scenario)), in: state)
        #expect(diagnosis.cause.id == .save(.busyDisk) && diagnosis.cause.text.contains("AOF rewrite of redis-0"))
    }

    @Test func withoutFsyncsAPowerLossTakesMoreWrites() throws {
        func writesLost(_ directives: String) throws -> Double {
            let cluster = try LoadedCluster(LoadedCluster.sized, directives: Self.onRequestOnly + directives)
            let power: Action = .crashNode(.union(["w1", "w2", "w3"].map(Target.node)), duration: Self.second)
            return cluster.run([(0, .fork(.all, .rewrite)), (7, power)]).outcome.writesLost
        }
        #expect(try writesLost("") <= 2 * 3000)
        #expect(try writesLost("no-appendfsync-on-rewrite yes") > 3 * 3000)
    }

    @Test func aFullResyncWaitsForTheChild() throws {
        let cluster = try LoadedCluster(
            LoadedCluster.sized, directives: Self.onRequestOnly + "repl-diskless-sync-delay 0")
        func timeOfSync(_ steps: [(Int64, Action)]) throws -> Int64 {
            try #require(cluster.run(steps).story.first { $0.text == "in sync (full)" }).time
        }
        let crash: (Int64, Action) = LoadedCluster.crash(3)
        let alone: Int64 = try timeOfSync([crash])
        let behind: Int64 = try timeOfSync([crash, (2, .fork(.process(0), .snapshot))])
        // The snapshot takes 8 s, and the resync 10 s.
        #expect(alone < 19 * Self.second && behind >= 20 * Self.second, "\(alone) and \(behind) ns")
    }

    @Test func aMasterServesNoReadsDuringItsFinalSnapshot() throws {
        let cluster = try LoadedCluster(LoadedCluster.sized, directives: "save 3600 1")
        let (outcome, story) = cluster.run([(0, .deletePod(.process(0), graceSeconds: 7))])
        // Only the wait for its replica holds back writes alone.
        #expect(outcome[.readOutage] > Double(outcome.anySlotUnserved) - 1.5e9)
        #expect(outcome.anySlotUnserved > 5 * Self.second)
        #expect(outcome.saveIncidents.map(\.effect) == [.finalSnapshot] && outcome.saveIncidents[0].isCutShort)
        #expect(story.contains { $0.text.hasPrefix("saves a final snapshot") })
    }
}
