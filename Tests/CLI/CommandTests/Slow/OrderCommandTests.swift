import Foundation
import Testing

@testable import CommandTests

@Suite("Orders and designs on the command line")
struct OrderCommandTests {
    @Test(
        "The answer fits on one screen",
        arguments: [
            "two-nodes-six-pods", "two-nodes-six-pods --set demand.keys=400k", "growing-shop --in 12months",
            "session-cache",
        ])
    func screen(model: String) throws {
        let run = try Tool.shell("COLUMNS=110 \"$REHEARSE\" capacity models/\(model) --runs 2", in: Tool.package)
        #expect(run.output.count { $0 == "\n" } <= 30 && run.output.contains("\nNext "), "\(run)")
        guard model.hasSuffix("400k") else { return }
        #expect(run.output.replacing(/\s+/, with: " ").contains(/Alternative: [^)]*more downtime from/), "\(run)")
    }

    @Test("The growths that an undecided answer names are enough for an order")
    func namedGrowths() throws {
        let question: [String] = [
            "capacity", "models/growing-shop", "--in", "12months", "--runs", "2", "--set", "memory=5Gi", "--set",
            "maxmemory=3200Mi",
        ]
        let today: [String: String] = ["SOURCE_DATE_EPOCH": "1798675200"]
        let first: String = try Tool.run(question, environment: today).output
        let growths: Set<Substring> = Set(first.matches(of: /demand\.\w+\.growth=\d+\/month/).map(\.output))
        #expect(first.contains("UNKNOWN") && growths.count == 2, "\(first)")
        let second: String = try Tool.run(question + growths.flatMap { ["--set", String($0)] }, environment: today)
            .output
        #expect(second.contains("DOES NOT FIT") && second.contains("then lasts"), "\(second)")
    }

    @Test("The overview names a missed latency target, which fails no gate on events")
    func latency() throws {
        let run = try Tool.run(
            "models/valkey-three-zones", "--set", "demand.reads=150k", "--no-advice", "--fail-on", "kill-master", "-o",
            "json")
        let growth = try #require((run.object()["clusters"] as? [[String: Any]])?.first?["growth"] as? [String: Any])
        #expect((growth["what"] as? String)?.hasPrefix("latency") == true && growth["factor"] as? Double ?? 1 < 1)
        #expect(run.status == 0)
    }

    @Test("A workload alone gets a design, which passes --fail-on full")
    func fromNothing() throws {
        let scratch = try Scratch()
        let design = try Tool.shell(
            "COLUMNS=110 \"$REHEARSE\" capacity --set data=1GB --set traffic=150k --set value-size=500 "
                + "--set replicas=1 --set workers=4 --patch new", in: scratch.url)
        let text: String = design.output.replacing(/\s+/, with: " ")
        #expect(design.status == 0 && !text.contains("Values have 100 B") && text.contains("20 % of the"), "\(design)")
        #expect(design.output.count { $0 == "\n" } <= 30, "\(design)")
        let gate = try Tool.shell(
            "\"$REHEARSE\" capacity new --fail-on full --runs 2 && cat new/rehearse.policy", in: scratch.url)
        #expect(gate.status == 0 && gate.output.contains("lose-worker: 45s"), "\(gate)")
    }

    @Test("A typed value that a history replaces is named")
    func replacedValue() throws {
        let scratch = try Scratch()
        let head: String = "apiVersion: rehearse/v1\nkind: Demand\nmetadata: {name: x}\n"
        let file = try scratch.write("demand.yaml", head + "spec: {keys: {value: 60M, source: measured in May}}\n")
        let run = try Tool.run("capacity", "models/growing-shop", "--demand", file, "--runs", "2", "-o", "json")
        #expect(try (run.object()["verdict"] as? String)?.contains("The history replaces your demand.keys (60") == true)
    }

    @Test("The plan for more shards waits for the workers and the volumes")
    func plan() throws {
        let scratch = try Scratch()
        let folder: String = scratch.url.appending(path: "order").path
        let run = try Tool.run(
            "capacity", Tool.twoNodes, "--set", "demand.reads=120k", "--set", "growth=0%", "--runs", "2", "--patch",
            folder)
        let plan = try String(contentsOfFile: folder + "/rehearse.plan", encoding: .utf8)
        for step in ["awaitWorkers", "empty PersistentVolumes", "addShard", "balanceSlots"] {
            #expect(plan.contains(step), "\(run.errors)")
        }
    }
}
