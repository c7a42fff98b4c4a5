import ClusterModel
import Quantities
import Replay
import SystemModel
import Testing

@Suite("The runs of a replay of logs")
struct StageReplayTests {
    private func replay(promotedAt time: Int64, seeksLoss: Bool = false) throws -> StageReplay {
        let settings: [String] = ["cluster.masters=7", "cluster-node-timeout=1000"]
        let replay: StageReplay? = StageReplay(
            [.promoted: time...time], faultWidth: 0, seeksLoss: seeksLoss, model: try ReplayModel.model(settings),
            scenario: try ReplayModel.scenario("kill-master", horizon: 6_000_000_000, settings),
            options: ReplayOptions(runCount: 1000, seed: 2, jobs: 2))
        return try #require(replay)
    }

    @Test("A larger cluster stops early only if the observation is typical, and no data was lost")
    func stopsEarly() throws {
        let late: StageReplay = try replay(promotedAt: 60_000_000_000)
        #expect(late.downtime.runCount == 1000 && late.mismatch != nil)
        let times: [Int64] = try #require(late.stages.first { $0.stage == .promoted }).prediction.times
        try #require(!times.isEmpty)
        let typical: StageReplay = try replay(promotedAt: times[times.count / 2])
        #expect(typical.downtime.runCount == 100 && typical.mismatch == nil)
        #expect(try replay(promotedAt: times[times.count / 2], seeksLoss: true).downtime.runCount == 1000)
    }
}
