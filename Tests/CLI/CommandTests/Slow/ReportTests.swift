import Foundation
import Testing

@testable import CommandTests

@Suite("check, scenarios and timeline")
struct ReportTests {
    @Test("check summarises the model and finds the majority of masters on one worker")
    func check() throws {
        let json = try Tool.run("check", Tool.twoNodes, "-o", "json").object()
        #expect(json["format"] as? String == "rehearse.check/v1")
        let findings = try #require(json["findings"] as? [[String: String]])
        #expect(findings.contains { $0["severity"] == "problem" && $0["finding"]?.contains("many masters") == true })
        #expect((json["understood"] as? [Any])?.isEmpty == false)
        #expect((json["scenarioErrors"] as? [Any])?.isEmpty == true)
        let text = try Tool.run("check", Tool.twoNodes, "--verbose")
        #expect(text.status == 0)
        for heading in ["Findings", "Configuration", "Estimates", "Ignored"] { #expect(text.output.contains(heading)) }
    }

    @Test("Every shipped model passes check, and every scenario of it runs")
    func shipped() throws {
        let models = try FileManager.default.contentsOfDirectory(atPath: Tool.package.appending(path: "models").path)
            .filter { !$0.hasSuffix(".md") && $0 != "incidents" }
        #expect(models.count >= 4)
        for model in models.sorted() {
            let check = try Tool.run("check", "models/\(model)")
            #expect(check.status == 0, "\(check.errors)")
            let list = try Tool.run("scenarios", "models/\(model)", "-o", "json").object()
            let scenarios = try #require(list["scenarios"] as? [[String: Any]])
            #expect(!scenarios.isEmpty)
            // `RunScreenTests` runs the scenarios of these models.
            if RunScreenTests.models.contains("models/\(model)") { continue }
            for name in scenarios.compactMap({ $0["name"] as? String }) {
                let run = try Tool.run("run", "models/\(model)", "--scenario", name, "--replications", "1", "--quiet")
                #expect(run.status == 0, "\(model) \(name): \(run.errors)")
                #expect(run.output.contains("\nWhy "), "\(model) \(name)")
            }
        }
    }

    @Test("The README's steps from kubectl to a forecast work with names other than the reference's")
    func ownCluster() throws {
        let scratch = try Scratch()
        let mine = scratch.url.appending(path: "mine").path
        let steps = """
            set -e
            mkdir -p \(mine)/kubernetes \(mine)/scenarios
            for f in models/two-nodes-six-pods/kubernetes/*; do
              sed 's/redis-app/cache/g; s/node1/alpha/g; s/node2/beta/g' $f > \(mine)/kubernetes/$(basename $f)
            done
            cp models/two-nodes-six-pods/scenarios/delete-master.yaml \(mine)/scenarios/
            "$REHEARSE" check \(mine) --starter > \(mine)/environment.yaml
            "$REHEARSE" check \(mine) --verbose
            "$REHEARSE" run \(mine) --scenario delete-master --replications 2
            """
        let result = try Tool.shell(steps)
        #expect(result.status == 0, "\(result.errors)")
        #expect(result.output.contains("cache") && result.output.contains("replica is promoted"))
    }

    @Test("scenarios lists the allowed values of each parameter")
    func choices() throws {
        let text = try Tool.run("scenarios", "models/six-on-nfs").output
        #expect(text.contains("--set scenario.kind=") && text.contains("stall, drop, restart"))
        #expect(text.contains("duration, such as"))
    }

    @Test(
        "Results that can't be written are an error, help included", arguments: ["--help", "run --help", "--version"])
    func fullDisk(arguments: String) throws {
        #expect(try Tool.shell("\"$REHEARSE\" \(arguments) > /dev/full").status == 74)
    }

    @Test("Servers that stall on storage are reported with the duration")
    func stalls() throws {
        let outage = ["run", "models/six-on-nfs", "--scenario", "nfs-outage", "--replications", "5", "--quiet"]
        let busy = ["--set", "environment.load=60", "--set", "scenario.for=20s", "--set", "scenario.kind=stall"]
        let json = try Tool.run(outage + busy + ["--set", "scenario.target=all", "-o", "json"]).object()
        let longest = try #require((json["longestStall"] as? [String: Any])?["p50"] as? Double)
        #expect(longest > 10_000 && longest < 25_000)
        #expect((json["stalledServers"] as? [String: Any])?["p50"] as? Double == 6)
        #expect(try Tool.run(outage + busy + ["-o", "wide"]).output.contains("frozen by storage"))
    }

    @Test("A story shows the same run that the run command counts")
    func story() throws {
        let scenario = [Tool.sixProcesses, "--scenario", "kill-master", "--seed", "9"]
        let run = try Tool.run(["run"] + scenario + ["--replications", "3", "--samples", "-o", "json"]).object()
        let samples = try #require(run["samples"] as? [[String: Any]])
        for (replication, sample) in samples.enumerated() {
            let arguments = ["timeline"] + scenario + ["--replication", "\(replication)", "-o", "json"]
            let lines = try #require(try Tool.run(arguments).object()["story"] as? [[String: Any]])
            let times = lines.compactMap { $0["time"] as? Double }
            #expect(times == times.sorted(), "seed 9, replication \(replication)")
            for (milestone, beginning) in [
                ("firstSuspected", "suspects"), ("failed", "has a quorum"), ("promoted", "wins the election"),
            ] {
                let line = lines.first { ($0["text"] as? String)?.hasPrefix(beginning) == true }
                let told = try #require(line?["time"] as? Double, "\(milestone), seed 9, replication \(replication)")
                #expect(told == sample[milestone] as? Double, "\(milestone), seed 9, replication \(replication)")
            }
            let changed = lines.flatMap { $0["clusterNodes"] as? [[String: String]] ?? [] }
            #expect(changed.contains { $0["after"]?.contains("master,fail?") == true })
            #expect(changed.contains { $0["after"]?.contains("myself,master") == true })
        }
    }

    @Test("Migrated slots are drawn as their resulting ranges")
    func movedSlots() throws {
        let scratch = try Scratch()
        let move = try scratch.write(
            "move.yaml",
            """
            apiVersion: rehearse/v1
            kind: Scenario
            metadata: {name: move}
            spec:
              question: What if?
              timeline:
                - {at: 1s, moveSlots: {from: process/0, to: process/1, slots: 1000}}

            """)
        let story = try Tool.run("timeline", Tool.sixProcesses, move, "-o", "json").object()
        let slots = try #require(story["slots"] as? [[String: Any]])
        #expect(slots.compactMap { $0["slots"] as? String } == ["0-999", "1000-5460", "5461-10922", "10923-16383"])
        let changes = try #require(story["changes"] as? [[String: Any]]).filter { $0["slots"] != nil }
        #expect(changes.count == 1 && changes[0]["slots"] as? String == "0-999")
        #expect(changes[0]["master"] as? String == "process 1")
    }

    @Test(
        "A story's picture has slots without a master for as long as the story says",
        arguments: ["kill-master", "freeze-master"])
    func picture(scenario: String) throws {
        let story = try Tool.run("timeline", Tool.sixProcesses, "--scenario", scenario, "-o", "json").object()
        let changes = try #require(story["changes"] as? [[String: Any]])
        var (unserved, since, total) = (Set<String>(), 0.0, 0.0)
        for change in changes {
            guard let slots = change["slots"] as? String, let time = change["time"] as? Double else { continue }
            if !unserved.isEmpty { total += time - since }
            since = time
            if change["master"] is String { unserved.remove(slots) } else { unserved.insert(slots) }
        }
        #expect(unserved.isEmpty)
        // Two servers that resume within a few milliseconds may be counted in the other order.
        #expect(abs(total - (try #require(story["anySlotUnserved"] as? Double))) < 10)
        let victim = try #require(changes.first?["server"] as? String)
        #expect(changes.first?["state"] as? String == (scenario == "kill-master" ? "down" : "frozen"))
        let opinions = changes.filter { $0["server"] as? String == victim }.compactMap { $0["seen"] as? String }
        #expect(opinions.contains("suspected") && opinions.contains("failed"))
        let winners = changes.filter { $0["role"] as? String == "master" }
        #expect(winners.count == 1 && winners.first?["server"] as? String != victim)
    }

    @Test("The story in words names the fault, its victim and the winner")
    func words() throws {
        let text = try Tool.run("timeline", Tool.sixProcesses, "--scenario", "kill-master", "--seed", "9").output
        #expect(text.contains("FAULT: process"))
        #expect(text.contains("wins the election and is master"))
        #expect(text.contains("every slot accepts writes"))
    }
}
