import RolloutSimulation
import Rollouts
import SystemModel
import Testing

@Suite("An atomic migration waits for its source's child")
struct ReshardingTimeTests {
    /// A snapshot of each shard takes 8 s.
    private func seconds(_ method: MigrationMethod, save: String, writes: Int = 3000) throws -> Double {
        let cluster = try LoadedCluster(
            LoadedCluster.sized + ["demand.writes=\(writes)"], directives: "appendonly no\nsave \(save)")
        return ReshardingTime(cluster.model).seconds(toMove: 1365, method, masters: 4)
    }

    /// With a snapshot every 40 s, one move in five waits, for 4 s on average. At worst, every move does.
    @Test(arguments: [("40 1", 0.8), ("1 1", 4)])
    func meanWait(save: String, wait: Double) throws {
        #expect(abs(try seconds(.atomicImport, save: save) - seconds(.atomicImport, save: "\"\"") - wait) < 0.05)
    }

    @Test func withoutWritesNothingIsSaved() throws {
        #expect(try seconds(.atomicImport, save: "1 1", writes: 0) == seconds(.atomicImport, save: "\"\"", writes: 0))
    }

    @Test func movingKeyByKeyNeedsNoChild() throws {
        #expect(try seconds(.keyByKey, save: "1 1") == seconds(.keyByKey, save: "\"\""))
    }
}
