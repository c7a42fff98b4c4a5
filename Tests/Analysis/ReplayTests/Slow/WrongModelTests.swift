import ModelFile
import Recording
import RedisCluster
import Replay
import SystemModel
import Testing

@testable import ReplayTests

/// Deliberately wrong models must be rejected, and for the right reason.
@Suite
struct WrongModelTests {
    static let options = ReplayOptions(runCount: 1000, seed: 9, jobs: 2)

    @Test("Half the node timeout is noticed in a single recording, and named", arguments: [true, false])
    func halfTheTimeout(_ writesNotes: Bool) throws {
        var recorder = SimulatedRecorder(
            try ReplayModel.model(), try ReplayModel.scenario("kill-master", horizon: 4_000_000_000), seed: 3)
        recorder.writesNotes = writesNotes
        let wrong = try ReplayModel.model(["cluster-node-timeout=500"])
        let replay = try RecordingReplay(
            recorder.record(0), base: wrong, held: ["cluster-node-timeout"], options: Self.options)
        #expect(replay.scenario.isInferred == !writesNotes)
        let judgement = Judgement([replay], Agreement([replay]))
        #expect(judgement.verdict == .disagrees, "\(judgement.reasons)")
        guard writesNotes else { return }
        let explanation = try #require(Explanation.best(for: [replay], jobs: 2))
        #expect(explanation.clause.contains("cluster-node-timeout were"), "\(explanation.clause)")
    }

    /// The transitions after the master's return have narrow bands, beside which the earlier ones may not look far out.
    @Test("A tripled node timeout puts most transitions outside all runs, even if a master returns")
    func thriceTheTimeout() throws {
        let scenario = Scenario(
            name: "return", question: "", parameters: [],
            timeline: [
                Scenario.Step(
                    at: 0, action: .kill(.process(0), restartAfter: 6_000_000_000, newAddress: false))
            ], horizon: 9_000_000_000)
        let recording = SimulatedRecorder(try ReplayModel.model(), scenario, seed: 3).record(0)
        func replay(_ timeout: String) throws -> RecordingReplay {
            try RecordingReplay(
                recording, base: try ReplayModel.model(["cluster-node-timeout=\(timeout)"]),
                held: ["cluster-node-timeout"], options: Self.options)
        }
        let (wrong, right) = (try replay("3000"), try replay("1000"))
        #expect(
            wrong.outlierSurprise < 0.0021 && right.outlierSurprise > 0.0021,
            "\(wrong.outlierSurprise) \(right.outlierSurprise)")
        #expect(Judgement([wrong], Agreement([wrong])).verdict == .disagrees)
        let judgement = Judgement([right], Agreement([right]))
        #expect(judgement.verdict == .agrees, "\(judgement.reasons)")
    }

    @Test("Storage 20 times slower than the model's is noticed, and named")
    func slowStorage() throws {
        let slow = [
            "cluster-node-timeout=1000", "environment.load=60", "environment.nfs.commit=lognormal(p50 40ms, p99 400ms)",
            "environment.nfs.rtt=4ms",
        ]
        let fast = [
            "cluster-node-timeout=1000", "environment.load=60", "environment.nfs.commit=lognormal(p50 2ms, p99 20ms)",
            "environment.nfs.rtt=200us",
        ]
        let recorder = SimulatedRecorder(
            try ReplayModel.model(slow, named: "six-on-nfs"),
            try ReplayModel.scenario("kill-master", horizon: 4_000_000_000), seed: 4)
        let base = try ReplayModel.model(fast, named: "six-on-nfs")
        let replays = try (0..<6).map { number in
            try RecordingReplay(
                recorder.record(number), base: base, options: ReplayOptions(runCount: 150, seed: 9, jobs: 2),
                number: number)
        }
        let judgement = Judgement(replays, Agreement(replays))
        #expect(judgement.verdict == .disagrees, "\(judgement.reasons)")
        let explanation = try #require(Explanation.best(for: replays, jobs: 2))
        #expect(explanation.clause.hasPrefix("storage were"), "\(explanation.clause)")
    }

    /// One of two replicas lags, because its stream waits for TCP's next retry after a partition. The other dies with
    /// their master, but still ranks first if it announced its offset in time. That delays most elections by 1 s, which
    /// several recordings reveal.
    @Test("A model that ignores ranks is noticed")
    func ignoredRanks() throws {
        let overrides = ["cluster-node-timeout=2000", "cluster.replicas-per-master=2", "environment.load=100"]
        let model = try ReplayModel.model(overrides)
        let scenario = Scenario(
            name: "lag", question: "", parameters: [],
            timeline: [
                Scenario.Step(at: 0, action: .cutNode(.process(3), duration: 1_600_000_000)),
                Scenario.Step(
                    at: 3_000_000_000,
                    action: .kill(.union([.process(0), .process(6)]), restartAfter: nil, newAddress: false)),
            ], horizon: 11_000_000_000)
        let recorder = SimulatedRecorder(model, scenario, seed: 5)
        let options = ReplayOptions(runCount: 100, seed: 9, jobs: 2)
        func judgement(_ base: SystemModel) throws -> Judgement {
            let replays = try (1...12).map {
                try RecordingReplay(recorder.record($0), base: base, options: options, number: $0)
            }
            return Judgement(replays, Agreement(replays))
        }
        var wrong = model
        wrong.conf.ignoresRank = true
        let refuted = try judgement(wrong)
        #expect(refuted.verdict == .disagrees && refuted.reasons.contains { $0.contains("promoted") }, "\(refuted)")
        let right = try judgement(model)
        #expect(right.verdict == .agrees, "\(right)")
    }

    @Test("A freeze that is noted as a kill is noticed")
    func anotherFault() throws {
        let recorder = SimulatedRecorder(
            try ReplayModel.model(),
            try ReplayModel.scenario("freeze-master", horizon: 8_000_000_000, ["scenario.for=4s"]),
            seed: 6)
        var recording = recorder.record(2)
        recording.entries = recording.entries.compactMap { entry in
            guard case .note(var note) = entry else { return entry }
            note.action = note.action == "freeze" ? "kill" : "start"
            return .note(note)
        }
        let replay = try RecordingReplay(
            recording, base: try ReplayModel.model(), options: ReplayOptions(runCount: 100, seed: 9, jobs: 2))
        let judgement = Judgement([replay], Agreement([replay]))
        #expect(judgement.verdict == .disagrees, "\(judgement.reasons)")
        #expect(judgement.reasons.contains { $0.contains("never refused a connection") }, "\(judgement.reasons)")
    }
}
