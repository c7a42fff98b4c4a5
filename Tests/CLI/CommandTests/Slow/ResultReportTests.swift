import Foundation
import Reports
import Testing
import Wording

@testable import CommandTests
@testable import Results

/// Runs the real commands, and checks that the content of their JSON appears in the reports made from it.
@Suite("Every command's result makes a report")
struct ResultReportTests {
    /// A result, and the Markdown that `report` makes of it.
    private struct Reported {
        var json: [String: Any]
        var page: String

        func list(_ name: String) throws -> [[String: Any]] { try #require(json[name] as? [[String: Any]]) }
    }

    /// Runs the command, checks what all results have in common, and reports the result.
    private func report(_ arguments: [String], statuses: [Int32] = [0]) throws -> Reported {
        let result = try Tool.run(arguments + ["-o", "json"])
        #expect(statuses.contains(result.status), "\(arguments): \(result.errors)")
        return try report(of: SavedResult(result.output))
    }

    /// The same for a result that exists already, such as one that PinnedAnswerTests keeps up to date.
    private func report(of result: SavedResult) throws -> Reported {
        let json = try JSONSerialization.jsonObject(with: Data(result.json.utf8))
        let reported = Reported(json: try #require(json as? [String: Any]), page: result.report)
        try checkEnvelope(reported)
        return reported
    }

    private func checkEnvelope(_ reported: Reported) throws {
        let (json, page) = (reported.json, reported.page)
        let command = try #require(json["command"] as? String)
        #expect(page.contains(MarkdownText.code(command)))
        let inputs = try #require(json["inputs"] as? [String: Any])
        let digest = try #require(inputs["digest"] as? String)
        #expect(digest.count == 64 && page.contains(digest))
        #expect((inputs["files"] as? [Any])?.isEmpty == false)
        let assumptions = try reported.list("assumptions")
        let kinds = assumptions.compactMap { $0["kind"] as? String }
        #expect(kinds.first == "guess", "guesses first: \(kinds)")
        for assumption in assumptions {
            #expect(page.contains("| \(MarkdownText.escaped(try #require(assumption["subject"] as? String))) |"))
        }
        for text in try #require(json["notModelled"] as? [String]) {
            #expect(page.contains("- \(MarkdownText.escaped(text))"))
        }
        #expect((json["validation"] as? [String: Any])?["status"] as? String == "not validated against your cluster")
        if let answer = json["answer"] as? String { #expect(page.contains("**\(MarkdownText.escaped(answer))**")) }
    }

    /// The command that a result names gives the same result.
    private func checkRepetition(_ reported: Reported) throws {
        let command = try #require(reported.json["command"] as? String)
        #expect(command.hasPrefix("rehearse "))
        let again = try Tool.shell("\"$REHEARSE\" \(command.dropFirst("rehearse ".count)) -o json").object()
        let digest = (again["inputs"] as? [String: Any])?["digest"] as? String
        #expect(digest == (reported.json["inputs"] as? [String: Any])?["digest"] as? String)
        let members = ["answer", "points", "curves", "alternatives", "works", "rows", "clients", "probability"]
        for name in members where reported.json[name] != nil {
            let one = try #require(reported.json[name] as? NSObject)
            #expect(one == (again[name] as? NSObject), "\(command): \(name)")
        }
    }

    private func duration(_ value: Any?) throws -> String { Phrase.duration(try #require(value as? Double) * 1e6) }

    @Test("restart: every point, and the time at which a promotion becomes more than 50 % likely")
    func restart() throws {
        let reported = try report(
            ["restart", Tool.sixProcesses, "--times", "1s,4s,8s,16s", "--replications", "6"])
        var crossings = 0
        for curve in try reported.list("curves") {
            if let crossing = curve["crossing"] as? [String: Any] {
                crossings += 1
                #expect(reported.page.contains("50 % at \(try duration(crossing["value"]))."))
            }
            for point in try #require(curve["points"] as? [[String: Any]]) {
                let promoted = try #require((point["promoted"] as? [String: Any])?["value"] as? Double)
                #expect(reported.page.contains("| \(try duration(point["away"])) | \(Phrase.percent(promoted)) ("))
            }
        }
        #expect(crossings > 0)
        try checkRepetition(reported)
    }

    @Test("tradeoff: downtime and false failovers for each node timeout")
    func tradeoff() throws {
        let reported = try report(
            ["tradeoff", Tool.sixProcesses, "--timeouts", "2s,5s,15s", "--replications", "3"])
        for point in try reported.list("points") {
            let outage = try #require(point["outage"] as? [String: Any])
            let failovers = try #require((point["falseFailoversPerMonth"] as? [String: Any])?["value"] as? Double)
            #expect(reported.page.contains("| \(try duration(outage["p50"])) |"))
            #expect(reported.page.contains("| \(Phrase.small(failovers)) ("))
        }
        try checkRepetition(reported)
    }

    @Test("advise: commands can be copied, and measures without an effect have no label")
    func advise() throws {
        let reported = try report(of: SavedResult(pinned: "advise"))
        let measures = try reported.list("proposals").flatMap { try #require($0["measures"] as? [[String: Any]]) }
        #expect(measures.contains { $0["effect"] as? String == "none" })
        #expect(!reported.page.contains("| none |") && !reported.page.contains("| no difference shown |"))
        let advised = try reported.list("proposals").filter { ($0["verdict"] as? String)?.hasPrefix("helps") == true }
        let shown = advised.map { $0["afterEarlierSteps"] as? [String: Any] ?? $0 }
        let applied = shown.compactMap { $0["apply"] as? [String] }.filter { !$0.isEmpty }
        #expect(!applied.isEmpty)
        for lines in applied {
            #expect(reported.page.contains(MarkdownText.block(lines).joined(separator: "\n")), "\(lines)")
        }
    }

    @Test("sweep: every value and its interval")
    func sweep() throws {
        let reported = try report([
            "sweep", Tool.sixProcesses, "--scenario", "kill-master", "--vary", "cluster-node-timeout=2000,5000",
            "--statistic", "outage.anySlot p50", "--statistic", "P(promoted)", "--replications", "6",
        ])
        for alternative in try reported.list("alternatives") {
            let statistics = try #require(alternative["statistics"] as? [String: [String: Any]])
            #expect(statistics.count == 2)
            #expect(reported.page.contains("| \(try duration(statistics["outage.anySlot p50"]?["value"])) |"))
        }
        try checkRepetition(reported)
    }

    @Test("capacity: the order, the verdict, and sizes in the units of the terminal")
    func capacity() throws {
        let result = try SavedResult(pinned: "capacity")
        let reported = try report(of: result)
        let verdict = try #require(reported.json["verdict"] as? String)
        let order = try #require((reported.json["order"] as? [String: Any])?["summary"] as? String)
        #expect(reported.page.contains("**\(MarkdownText.escaped(order))**\n\n\(MarkdownText.escaped(verdict))"))
        let terminal = result.markdown(isWide: true)
        for server in try reported.list("servers") {
            let memory = try #require(server["memory"] as? [String: Any])
            for state in try #require(memory["states"] as? [[String: Any]]) {
                let size = KubernetesUnits.approximate(try #require(state["resident"] as? Double))
                #expect(reported.page.contains("| \(size) |"), "\(size)")
                #expect(terminal.contains(size), "\(size)")
            }
        }
        for limit in try reported.list("limits") {
            let factor = limit["factor"] as? Double ?? .infinity
            #expect(reported.page.contains("| \(Phrase.factor(factor)) "))
        }
    }

    @Test("run: the result's downtimes")
    func run() throws {
        let reported = try report(
            [
                "run", Tool.sixProcesses, "--scenario", "kill-master", "--replications", "6", "--expect",
                "milestones.healed p50 < 1min",
            ], statuses: [0, 3])
        let outage = try #require((reported.json["outage"] as? [String: Any])?["anySlot"] as? [String: Any])
        #expect(reported.page.contains("Write downtime is \(try duration(outage["p50"]))"))
        #expect((reported.json["command"] as? String)?.contains("--expect 'milestones.healed p50 < 1min'") == true)
        #expect(reported.page.contains("| milestones.healed p50 &lt; 1min | "))
    }

    @Test("losses: each fault under each protection")
    func losses() throws {
        let reported = try report(["losses", "models/two-hosts", "--load", "50", "--replications", "2"])
        for row in try reported.list("rows") {
            let fault = try #require(row["fault"] as? String)
            for protection in ["nothing", "min-replicas-to-write 1", "WAIT 1 after each write"] {
                #expect(reported.page.contains("| \(fault) | \(protection) |"))
            }
        }
        try checkRepetition(reported)
    }

    @Test("clients: each client's recovery time and behaviour")
    func clients() throws {
        let reported = try report(["clients", Tool.sixProcesses, "--client", "jedis", "--replications", "2"])
        for client in try reported.list("clients") {
            let median = try duration((client["back"] as? [String: Any])?["p50"])
            #expect(reported.page.contains("| jedis | seeds are server addresses | \(median) |"))
            #expect(reported.page.contains("| jedis | \(MarkdownText.escaped(client["summary"] as? String ?? "?")) |"))
        }
        try checkRepetition(reported)
    }

    @Test("maintenance: every method, and each pod's turn")
    func maintenance() throws {
        let reported = try report(["maintenance", Tool.twoNodes, "--replications", "2"])
        for work in try reported.list("works") {
            for slots in ["anySlot", "worstSlot"] {
                let median = (work[slots] as? [String: Any])?["p50"]
                // The upgrade of two workers does not recover.
                if !(median is NSNull) { #expect(reported.page.contains("| \(try duration(median)) |")) }
            }
        }
        #expect(reported.page.contains("| operation | redis-app-0 | redis-app-1 |"))
        #expect(try reported.list("works").allSatisfy { reported.page.contains("| \($0["work"] as? String ?? "?") |") })
        try checkRepetition(reported)
    }

    @Test("maintenance: work that never finishes shows no cost, and is not ranked best")
    func maintenanceInVain() throws {
        let settings = ["--set", "cluster.replicas-per-master=2", "--replications", "2"]
        let reported = try report(["maintenance", Tool.twoNodes] + settings)
        #expect(reported.page.contains("WARN rolling-restart: kubectl hangs"))
        #expect(reported.page.contains("| drain of node1 + pdb | hangs | - | - |"))
        #expect(!reported.page.contains("Add a PodDisruptionBudget"))
    }

    @Test("place: the probabilities, and every placement")
    func place() throws {
        let reported = try report(of: SavedResult(pinned: "place"))
        #expect(reported.page.contains("a master shares a worker with its own replica in 75 % of placements"))
        #expect(reported.page.contains("| 13 % | 1/8 | node1 node2 node2 node1 node2 node1 |"))
    }

    @Test("rare: the formatted probability")
    func rare() throws {
        let reported = try report(
            [
                "rare", Tool.sixProcesses, "--scenario", "kill-master", "--event", "outage.anySlot > 7s", "--round",
                "100", "--max-replications", "200",
            ], statuses: [0, 3])
        let probability = try #require(reported.json["probability"] as? Double)
        #expect(reported.page.contains("a probability of \(Phrase.percent(probability)) (95 %: "))
        let ratios = try #require(reported.json["likelihoodRatioInterval"] as? [Double])
        #expect(reported.page.contains("(95 %: \(ratios.map { Digits.fixed($0, 3) }.joined(separator: " to ")))"))
        try checkRepetition(reported)
    }

    @Test("compare-models: the files of both")
    func compareModels() throws {
        let reported = try report(of: SavedResult(pinned: "compare-models"))
        let files = try #require((reported.json["inputs"] as? [String: Any])?["files"] as? [[String: String]])
        let paths = files.compactMap { $0["path"] }
        #expect(paths.contains("models/six-processes/environment.yaml"))
        #expect(paths.contains("models/six-on-nfs/environment.yaml"))
    }

    @Test("replay: the verdict, and the recording's own digest")
    func replay() throws {
        let scratch = try Scratch()
        let archive = "\(Tool.sixProcesses)/recordings/redis-7.0.15.tar.xz"
        let recording = try Tool.shell(
            """
            tar -xJf \(archive) -C \(scratch.url.path)
            find \(scratch.url.path) -name '*.jsonl' ! -name trials.jsonl | sort | head -1
            """
        ).output.trimmingCharacters(in: .newlines)
        let reported = try report(
            ["replay", recording, Tool.sixProcesses, "--replications", "100"], statuses: [0, 2, 3])
        let verdict = try #require(reported.json["verdict"] as? String)
        #expect(reported.page.contains("Compared with 1 recording of "))
        #expect(reported.page.contains(": \(verdict), because "))
        let files = try #require((reported.json["inputs"] as? [String: Any])?["files"] as? [[String: String]])
        let sum = try Tool.shell("sha256sum \(recording) | cut -d' ' -f1").output.trimmingCharacters(in: .newlines)
        #expect(files.last == ["path": recording, "sha256": sum])
    }
}
