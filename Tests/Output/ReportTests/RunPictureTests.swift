import JSON
import Testing

@testable import Commands
@testable import Documents
@testable import WhatIfAnswers

/// Two shards on two workers. The fault hits the master of the first.
@Suite("Pictures of a forecast")
struct RunPictureTests {
    private static let healthy = #""state": "running", "clusterState": "ok", "suspectedBy": [], "failedFor": []"#

    /// - Parameter changes: the changes after the fault, in chronological order.
    private static func picture(_ changes: [String]) -> String {
        """
        {"machines": [{"name": "w0"}, {"name": "w1"}],
         "servers": [{"name": "a0", "shard": 1, "role": "master", "machine": "w0", \(healthy)},
          {"name": "b0", "shard": 2, "role": "master", "machine": "w1", \(healthy)},
          {"name": "c0", "shard": 3, "role": "master", "machine": "w1", \(healthy)}],
         "slots": [{"slots": "0-8191", "shard": 1, "master": "a0", "clients": "OK"},
          {"slots": "8192-16383", "shard": 2, "master": "b0", "clients": "OK"}],
         "changes": [\(changes.joined(separator: ","))]}
        """
    }

    private static func slots(_ time: Int, _ slots: String, _ master: String?) -> String {
        let name = master.map { "\"\($0)\"" } ?? "null"
        return #"{"time": \#(time), "slots": "\#(slots)", "master": \#(name), "clients": "OK"}"#
    }

    private static let death = #"{"time": 0, "server": "a0", "state": "down"}"#

    private func decoded<Value: Decodable>(_ text: String) throws -> Value {
        try JSONValue(parsing: ArraySlice(text.utf8)).decoded()
    }

    private func pictures(
        _ changes: [String], changed: [String]? = nil, outage: Double? = 7000, remains: RunResult.Remains? = nil
    ) throws -> [ScenePicture] {
        let change: AdvisedChange? = try changed.map { changes in
            AdvisedChange(
                title: "A hook", measure: "m", unit: .ms, before: EstimateValue(value: 7000, interval: nil),
                after: EstimateValue(value: 100, interval: nil), apply: ["x"], outage: Nullable(100),
                picture: try decoded(Self.picture(changes)))
        }
        let result: RunResult = try forecast(showing: changes).setting("outage.anySlot.p50", to: outage)
            .setting("remains", to: remains).setting("bestChange", to: change)
        return RunPictures(result: result).all
    }

    private func forecast(showing changes: [String]) throws -> RunResult {
        let picture: Scene = try decoded(Self.picture(changes))
        return try Samples.result(Samples.forecastText(), as: RunResult.self).setting("picture", to: picture)
    }

    @Test("Without downtime, the picture shows a moment at which a server is down")
    func restart() throws {
        let pictures = try pictures([Self.death, #"{"time": 3000, "server": "a0", "state": "running"}"#])
        #expect(pictures.map(\.title) == ["Before the fault", "1.50 s after the fault"])
        #expect(pictures[1].scene.away == [0] && pictures[1].text == "In this run, every slot accepts writes.")
    }

    @Test("After a recovery, the pictures show the worst period, and the same moment with the change")
    func healed() throws {
        let changes = [
            Self.death, Self.slots(0, "0-8191", nil), Self.slots(6000, "8192-16383", nil),
            Self.slots(7000, "8192-16383", "b0"), Self.slots(7000, "0-8191", "a0"),
            Self.slots(20_000, "0-8191", nil), Self.slots(20_100, "0-8191", "a0"),
        ]
        let pictures = try pictures(
            changes, changed: [Self.death, Self.slots(0, "0-8191", nil), Self.slots(100, "0-8191", "a0")])
        #expect(pictures.map(\.scene.unserved) == [[], [0], []])
        #expect(
            pictures.map(\.title) == ["Before the fault", "3.00 s after the fault", "The same fault after the fix"])
        #expect(pictures[1].text == "In this run, slots 0-8191 accept no writes.")
        #expect(
            pictures[2].text
                == "A hook. Write downtime is 100 ms instead of 7.00 s. The steps are above.")
    }

    @Test("Without a recovery, the picture shows the end, and the downtime is longer than the horizon")
    func left() throws {
        let pictures = try pictures(
            [Self.death, Self.slots(0, "0-8191", nil), Self.slots(9000, "8192-16383", nil)],
            changed: [Self.death, Self.slots(0, "0-8191", "b0")], outage: nil)
        #expect(pictures.map(\.title)[1] == "Final state, 60 s after the fault")
        #expect(pictures[1].text == "In this run, no slot accepts writes.")
        #expect(pictures[2].text.contains("is 100 ms instead of longer than 60 s"))
    }

    @Test("Without the downtime of the pictured run, the measure has its own unit")
    func unitOfMeasure() throws {
        let result: RunResult = try forecast(showing: [Self.death])
        let change = AdvisedChange(
            title: "A hook", measure: "m", unit: .ms, before: EstimateValue(value: 7000, interval: nil),
            after: EstimateValue(value: 100, interval: nil), apply: ["x"], picture: result.picture)
        let text = try RunPictures(result: result.setting("bestChange", to: change)).all.last?.text
        #expect(text == "A hook. M: 100 ms instead of 7.00 s. The steps are above.")
    }

    @Test("If a server is still missing at the end, the picture shows the end")
    func missing() throws {
        let changes = [Self.death, Self.slots(0, "0-8191", nil), Self.slots(7000, "0-8191", "b0")]
        let pictures = try pictures(
            changes, remains: RunResult.Remains(sentence: "a0 is not back.", count: 8, of: 8))
        #expect(pictures.map(\.title) == ["Before the fault", "Final state, 60 s after the fault"])
    }

    @Test("Each server and each shard's clients have a lane, in which a dead server is down")
    func lanes() throws {
        let result: RunResult = try forecast(
            showing: [Self.death, Self.slots(0, "0-8191", nil), Self.slots(7000, "0-8191", "b0")])
        let rows = try #require(RunLanes(result)).card.markup.split(separator: "<li class").dropFirst()
        let labels = rows.map { $0.firstMatch(of: /<span>([^<]*)/)?.1 }
        #expect(labels.first == "not yet detected")
        try #require(Array(labels.suffix(5)) == ["a0", "b0", "c0", "Clients, shard 1", "Clients, shard 2"])
        let lanes = Array(rows.suffix(5))
        #expect(lanes[0].contains(">down<") && !lanes[0].contains("master"))
        #expect(lanes[3].contains(#""alert" style="left:0.0%;width:70.0%""#) && !lanes[4].contains("alert"))
    }

    @Test("A fault without visible effects has no pictures")
    func nothing() throws { #expect(try pictures([]).isEmpty) }

    @Test("A master without slots is labelled as such")
    func withoutSlots() throws {
        let scene = try pictures([Self.death])[0].scene
        let shards = [0, 2].map { index in scene.traits(of: .server(index)).first { $0.name == "shard" }?.value }
        #expect(shards == ["shard 1", "no slots"])
    }

    @Test("Suggested commands use FILE in place of piped input")
    func piped() throws {
        let result: RunResult = try Samples.result(Samples.forecastText(), as: RunResult.self)
            .setting("command", to: "rehearse run - --seed 1").setting("seed", to: 1)
        let closing = result.document.report.closing
        #expect(
            closing == [
                .line(
                    "1 input is an estimate: rehearse check FILE --verbose (FILE stands for the "
                        + "piped input: save it as a file)"),
                .line("One run, step by step: rehearse timeline FILE --scenario kill"),
            ])
    }
}
