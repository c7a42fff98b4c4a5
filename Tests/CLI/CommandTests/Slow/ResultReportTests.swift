import Foundation
import Testing
import Wording

@testable import ClusterAnswers
@testable import CommandTests
@testable import Documents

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
        let members = ["answer", "alternatives", "clients"]
        for name in members where reported.json[name] != nil {
            let one = try #require(reported.json[name] as? NSObject)
            #expect(one == (again[name] as? NSObject), "\(command): \(name)")
        }
    }

    private func duration(_ value: Any?) throws -> String { Phrase.duration(try #require(value as? Double) * 1e6) }

    @Test("overview: the commands of each step can be copied")
    func overview() throws {
        let saved = try SavedResult(pinned: "overview")
        let steps: [[String]] = try #require(saved.result as? OverviewResult).clusters[0].fixes.map(\.apply)
        let page: String = saved.report
        #expect(steps.contains { !$0.isEmpty })
        for lines in steps where !lines.isEmpty {
            #expect(page.contains(MarkdownText.block(lines).joined(separator: "\n")), "\(lines)")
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
        let order = try #require((reported.json["order"] as? [String: Any])?["summary"] as? String)
        let purchase: String = MarkdownText.escaped(String(order.prefix { $0 != "." }))
        let verdict: String = "The cluster runs out of its share of the disk in December 2027."
        #expect(reported.page.contains("**\(verdict) \(purchase).**"))
        #expect(order.split(separator: ". ").allSatisfy(reported.page.contains) && reported.page.contains("is AT RISK"))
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

    @Test("overview: work that never finishes shows no downtime")
    func workInVain() throws {
        let settings = ["--set", "cluster.replicas-per-master=2", "--runs", "2", "--no-advice", "-o", "json"]
        let page: String = try SavedResult(Tool.run([Tool.twoNodes] + settings).output).report
        #expect(page.contains(/rolling restart.*\| kubectl hangs \|/), "\(page)")
    }

    @Test("place: the probabilities, and every placement")
    func place() throws {
        let reported = try report(of: SavedResult(pinned: "place"))
        #expect(reported.page.contains("a master shares a worker with its own replica in 75 % of placements"))
        #expect(reported.page.contains("| 13 % | 1/8 | node1 node2 node2 node1 node2 node1 |"))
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
