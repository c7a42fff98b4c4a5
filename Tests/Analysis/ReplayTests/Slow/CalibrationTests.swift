import ClusterModel
import Quantities
import Recording
import Replay
import Statistics
import SystemModel
import Testing

@testable import ReplayTests

/// Recordings of the simulated cluster itself must be found to agree with it, with the nominal coverage.
@Suite
struct CalibrationTests {
    static let recordings = 64

    @Test("Many recordings of the model itself agree with it", arguments: ["kill-master", "freeze-master"])
    func itsOwnRecordingsAgree(_ name: String) throws {
        let model = try ReplayModel.model()
        let recorder = SimulatedRecorder(model, try ReplayModel.scenario(name, horizon: 4_000_000_000), seed: 77)
        let replays = try (0..<Self.recordings).map { number in
            try RecordingReplay(
                recorder.record(number), base: model, options: ReplayOptions(runCount: 100, seed: 5, jobs: 2),
                number: number)
        }
        let agreement = Agreement(replays)
        let judgement = Judgement(replays, agreement)
        #expect(judgement.verdict == .agrees, "\(judgement.reasons)")
        for band in agreement.bands {
            let interval = band.covered.wilson(z: 3.3)
            #expect(interval.contains(band.nominal), "\(band.nominal): \(band.covered.value) in \(interval)")
        }
        #expect(replays.allSatisfy { $0.violation == nil })
    }

    /// A constantly polled server ticks slightly more slowly. If runs are polled only from the fault on, their ticks
    /// are up to 30 ms early and pings fall on the other side of the fault: 13 of 188 PFAILs were outside the band,
    /// where 1 in 50 is expected.
    @Test("Entries from long before the fault don't affect the prediction")
    func longLead() throws {
        let model = try ReplayModel.model()
        var recorder = SimulatedRecorder(
            model, try ReplayModel.scenario("freeze-master", horizon: 2_500_000_000), seed: 79)
        recorder.lead = 3_000_000_000
        let ranks = try (0..<40).flatMap { number in
            try RecordingReplay(
                recorder.record(number), base: model, options: ReplayOptions(runCount: 100, seed: 5, jobs: 2),
                number: number
            ).findings.filter { $0.seen.viewChange.kind == .suspected }.compactMap(\.rank)
        }
        #expect(ranks.count > 150)
        #expect(ranks.count { $0 < 0.01 || $0 > 0.99 } <= 8, "\(ranks.sorted())")
    }

    /// Users and the lab stop recording once the cluster has recovered, so a quick failover makes a short recording.
    @Test("Recordings that end right after recovery agree with the model")
    func endedInTime() throws {
        let model = try ReplayModel.model()
        let whole = SimulatedRecorder(model, try ReplayModel.scenario("kill-master"), seed: 78)
        let replays = try (0..<24).map { number in
            let healed = whole.simulation.replicate(number)[.healed]
            let recorder = SimulatedRecorder(
                model, try ReplayModel.scenario("kill-master", horizon: healed + 1_100_000_000), seed: 78)
            return try RecordingReplay(
                recorder.record(number), base: model, options: ReplayOptions(runCount: 200, seed: 5, jobs: 2),
                number: number)
        }
        let agreement = Agreement(replays)
        #expect(Judgement(replays, agreement).verdict == .agrees)
        let promoted = try #require(agreement.stages.first { $0.stage == .promoted })
        #expect(promoted.reached == 24)
        #expect(promoted.expected > 23.5, "\(promoted.expected)")
    }

    /// Changes later than 3 s after the start are seen 900 ms late: the recording machine stalled.
    @Test("Late observations by a stalled recorder don't count against the model")
    func standstill() throws {
        let model = try ReplayModel.model()
        let recorder = SimulatedRecorder(
            model, try ReplayModel.scenario("kill-master", horizon: 5_000_000_000), seed: 77)
        var recording = recorder.record(1)
        recording.entries = recording.entries.map { entry in
            guard case .change(var change) = entry, change.interval.before > 3_000_000 else { return entry }
            change.interval.before += 900_000
            return .change(change)
        }
        let replay = try RecordingReplay(
            recording, base: model, options: ReplayOptions(runCount: 1000, seed: 5, jobs: 2))
        #expect(replay.isLate)
        let judgement = Judgement([replay], Agreement([replay]))
        #expect(judgement.verdict == .tooLittleData, "\(judgement.reasons)")
        #expect(judgement.reasons.contains { $0.contains("stalled") }, "\(judgement.reasons)")
    }
}
