import Foundation
import OperatingSystem
import Recording
import Replay
import SystemModel
import TestSupport
import Testing

@testable import ReplayTests

/// Recordings of Redis 8.8 and Valkey 9.1 without notes, from Tests/Fixtures/Recordings/record.py.
/// The node timeout is 2 s.
@Suite
struct RealRecordingTests {
    private static func recording(_ name: String) throws -> Recording {
        let archive = Checkout.root.appending(path: "Tests/Fixtures/Recordings/real.tar.xz")
        let tar = Invocation(["tar", "-xJOf", archive.path, "\(name).jsonl"], .background)
        return try RecordingReader.read(Array(tar.run(timeout: .seconds(600)).output.utf8), file: name)
    }

    /// - Parameter timeout: replaces the recorded node timeout, ms.
    private static func replay(_ recording: Recording, timeout: Int? = nil) throws -> (RecordingReplay, Judgement) {
        let replay = try RecordingReplay(
            recording, base: try ReplayModel.model(timeout.map { ["cluster-node-timeout=\($0)"] } ?? []),
            held: timeout == nil ? [] : ["cluster-node-timeout"],
            options: ReplayOptions(runCount: 1000, seed: 2, jobs: 2))
        return (replay, Judgement([replay], Agreement([replay])))
    }

    @Test(
        "Advised steps and plain faults are inferred, agree, and have about the forecast downtime",
        arguments: [
            ("kill", ["killed"]), ("delete", ["killed"]), ("minreplicas", ["killed"]),
            ("freeze", ["stopped answering (frozen, or cut off)"]),
            ("hook", ["ordered to fail over", "killed"]), ("hostname", ["ordered to fail over", "killed"]),
            ("shutdown", ["killed", "ordered to fail over (force)"]), ("failback", ["killed", "ordered to fail over"]),
            ("replicate", ["ordered to follow another master", "ordered to follow another master"]),
        ] as [(String, [String])])
    func agreeing(name: String, actions: [String]) throws {
        let (replay, judgement) = try Self.replay(Self.recording(name))
        #expect(replay.scenario.steps.map(\.action.displayName) == actions)
        #expect(judgement.verdict == .agrees, "\(judgement.reasons)")
        let shortest = try #require(replay.predictedDowntime.times.first)
        let longest = try #require(replay.predictedDowntime.times.last)
        let margin = replay.downtime.margin + 200_000_000
        #expect(replay.downtime.isOver && (shortest - margin...longest + margin).contains(replay.downtime.total))
    }

    @Test(
        "A master that returns before any failover has downtime, and so does one without its replica",
        arguments: ["delete", "minreplicas"])
    func downtimeWithoutPromotion(name: String) throws {
        let (replay, _) = try Self.replay(Self.recording(name))
        #expect(!replay.stages[Stage.promoted.rawValue].wasReached)
        #expect(replay.downtime.total > 900_000_000)
    }

    @Test("Servers that moved together and got a MEET are not a disagreement")
    func rejoin() throws {
        let (_, judgement) = try Self.replay(Self.recording("rejoin"))
        #expect(judgement.verdict == .tooLittleData)
        #expect(judgement.reasons.contains { $0.contains("CLUSTER MEET") }, "\(judgement.reasons)")
    }

    @Test(
        "A grey failure is recognised wherever the recorder is",
        arguments: [
            ("bus", .bus), ("data", .dataPort), ("data-inside", .dataPort), ("in", .cut), ("out-inside", .cut),
            ("large", .cut), ("loss50", .intermittent), ("loss70", .cut), ("loss50-spared", .bus),
            ("flap", .intermittent), ("flap-inside", .intermittent),
        ] as [(String, RecordedNetworkFault.Kind)])
    func grey(name: String, kind: RecordedNetworkFault.Kind) throws {
        let (replay, judgement) = try Self.replay(Self.recording(name))
        let fault = try #require(replay.scenario.networkFault)
        #expect(fault.kind == kind, "\(fault.description)")
        #expect(judgement.verdict == .tooLittleData && judgement.reasons.first == fault.description)
        #expect(Agreement([replay]).stages.isEmpty)
    }

    @Test("A blocked data port is downtime, and keeps a set of recordings from passing")
    func amongOthers() throws {
        let replays = try ["kill", "data"].map { try Self.replay(Self.recording($0)).0 }
        #expect(replays[1].downtime.total > 11_000_000_000)
        let judgement = Judgement(replays, Agreement(replays))
        #expect(judgement.verdict == .tooLittleData && judgement.reasons[0].hasPrefix("1 of 2 recordings"))
    }

    @Test("A noted network fault is named")
    func noted() throws {
        var recording = try Self.recording("bus")
        let targets = Array(recording.observers.prefix(1))
        recording.entries.append(
            .note(Note(at: 3_000_000, text: "", action: "dropPackets", targets: targets, mode: "bus")))
        let (replay, judgement) = try Self.replay(recording)
        #expect(replay.scenario.networkFault?.kind == .noted && judgement.verdict == .tooLittleData)
        #expect(judgement.reasons[0].contains("the cluster bus packets of \(targets[0].shortText)"))
    }

    @Test("With a wrong node timeout, a crash and a freeze still disagree", arguments: ["kill", "freeze"])
    func wrongTimeout(name: String) throws {
        #expect(try Self.replay(Self.recording(name), timeout: 500).1.verdict == .disagrees)
    }

    @Test("If peers notice a fault too late, a crash disagrees, and a silence is unexplained")
    func lateSuspicion() throws {
        func judgement(_ name: String) throws -> Judgement {
            var recording = try Self.recording(name)
            recording.entries = recording.entries.map { entry in
                guard case .server(var server) = entry else { return entry }
                server.configuration.append(.init(name: "cluster-node-timeout", value: "500"))
                return .server(server)
            }
            return try Self.replay(recording).1
        }
        #expect(try judgement("kill").verdict == .disagrees)
        let silence = try judgement("freeze")
        #expect(silence.verdict == .tooLittleData && silence.reasons[0].hasPrefix("the fault is unexplained"))
    }
}
