import Foundation
import Testing

@testable import CommandTests

@Suite("The overview shows what it knows as soon as it can")
struct EarlyAnswerTests {
    private static let cache = "Tests/Fixtures/FixedModels/session-cache"

    @Test("A pipe gets the events before the plan is made, and SIGTERM keeps them")
    func terminated() throws {
        let scratch = try Scratch()
        let result = try Tool.shell(
            """
            mkfifo \(scratch.url.path)/pipe
            "$REHEARSE" \(Self.cache) --jobs 1 >\(scratch.url.path)/pipe &
            { read -r headline; kill -TERM $!; echo "$headline"; cat; } <\(scratch.url.path)/pipe
            wait $!
            """)
        #expect(result.status == 143, "\(result.errors)")
        #expect(result.errors.contains("interrupted: the answer covers only what was simulated so far"))
        #expect(result.output.matches(of: /DOWN +drain/).count == 1, "\(result.output)")
        #expect(!result.output.contains("[1]") && !result.output.contains("nothing left to fix"))
    }

    @Test("availability prints today's year once, and then the plan")
    func availability() throws {
        let result = try Tool.run("availability", Tool.twoNodes, "--runs", "4", "--years", "50")
        let headings = result.output.matches(of: /\n(Write downtime in a year, by cause|Plan)\n/).map(\.1)
        #expect(headings == ["Write downtime in a year, by cause", "Plan"], "\(result.output)")
        #expect(result.output.contains("Its largest"))
    }

    @Test("A reader that leaves after the headline does not make a gate pass")
    func closedPipe() throws {
        let result = try Tool.shell("set -o pipefail; \"$REHEARSE\" \(Tool.twoNodes) --fail-on lose-worker | head -n 1")
        #expect(result.status == 2, "\(result.errors)")
        #expect(result.output.hasPrefix("redis-app: if any worker dies"))
    }

    @Test("A gate names its slow runs, and the command that it prints repeats one")
    func slowRuns() throws {
        let gate = try Tool.run(Tool.twoNodes, "--fail-on", "freeze-master:8s", "--no-advice", "-o", "json")
        let conditions = try #require((gate.object()["gate"] as? [String: Any])?["conditions"] as? [[String: Any]])
        let slowest = try #require((conditions.first?["slowRuns"] as? [[String: Any]])?.first)
        let downtime = try #require(slowest["downtime"] as? Double)
        #expect(gate.status == 2 && downtime > 8000)
        let command = try #require(slowest["command"] as? String).split(separator: " ").dropFirst().map(String.init)
        let replay = try Tool.run(command + ["-o", "json"]).object()
        let outage = try #require(replay["anySlotUnserved"] as? Double)
        #expect(abs(outage - downtime) < 1)
    }

    @Test("An interrupted search for a design is undecided, and says so")
    func design() throws {
        let goal = ["--goal", "lose-zone:15s,availability:99.95%", "--jobs", "1", "-o", "json"]
        let result = try Tool.interrupt(
            after: 3, ["capacity", "--set", "demand.keys=40M", "--set", "demand.writes=20k"] + goal)
        #expect(result.status == 130, "\(result.errors)")
        #expect(try result.object()["interrupted"] as? Bool == true)
    }

    @Test(
        "timeline --event names what is wrong",
        arguments: [
            (["--event", "lose-workr"], "lose-worker"), (["--event", "lose-zone"], "use --subject node1 or"),
            (["--event", "drain", "--subject", "node9"], "does not hit node9"),
            (["--subject", "node1"], "needs --event"),
        ])
    func wrongEvent(arguments: [String], message: String) throws {
        let result = try Tool.run(["timeline", Tool.twoNodes] + arguments)
        #expect(result.status != 0 && result.errors.contains(message), "\(result.errors)")
    }
}
