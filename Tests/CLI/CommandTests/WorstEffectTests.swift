import Foundation
import Requests
import Testing

@Suite("A headline names the worst effect, and the next command replaces nothing")
struct WorstEffectTests {
    private func cluster(in scratch: borrowing Scratch) throws -> [String] {
        [
            try scratch.write("dump.yaml", ClusterDump().text), try scratch.write("nodes.txt", ClusterDump.roles()),
            "--runs", "2",
        ]
    }

    private func headline(_ result: Tool.Result) -> String { String(result.prose.split(separator: ". ").first ?? "") }

    @Test("Lost writes are in the headline", arguments: ["what-if", "run"])
    func lostWrites(command: String) throws {
        let scratch = try Scratch()
        let event: [String] = ["cut-worker", "for=40s", "clients=both", "--set", "environment.load=100"]
        let result = try Tool.run([command] + cluster(in: scratch) + event)
        #expect(headline(result).contains(/and loses [\d,]+ acknowledged writes/), "\(result)")
        #expect(!result.prose.contains("needs no change"), "\(result)")
    }

    @Test("Maintenance that hangs has its downtime in the headline")
    func hang() throws {
        let scratch = try Scratch()
        let budget: String = try scratch.write(
            "pdb.yaml",
            """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: redis}
            spec: {maxUnavailable: 0, selector: {matchLabels: {app: redis}}}
            """)
        let result = try Tool.run(["what-if", budget] + cluster(in: scratch) + ["drain", "then", "kill-master"])
        #expect(headline(result).contains(/stops writes for .* s, and never finishes/), "\(result)")
    }

    @Test("Next does not name the report that the command has written")
    func nextKeepsTheReport() throws {
        let scratch = try Scratch()
        let report: String = "\(scratch.url.path)/report.md"
        let result = try Tool.run(["what-if", "delete-master", "--report", report] + cluster(in: scratch))
        let next = try #require(result.output.split(separator: "\n").first { $0.hasPrefix("Next") }, "\(result)")
        #expect(FileManager.default.fileExists(atPath: report))
        #expect(next.contains("rehearse what-if") && !next.contains("--report"), "\(next)")
    }

    @Test("A suggested command writes only to unused paths")
    func suggestions() throws {
        let scratch = try Scratch()
        let folder: String = scratch.url.path
        for name in ["fix/mine", "fix-2/mine", "drill.jsonl"] { try scratch.write(name, "mine") }
        #expect(
            CommandText.suggestion("overview", ["--report", "a.md", "-o", "wide", "--patch", "\(folder)/fix"], [])
                == "rehearse overview -o wide --patch \(folder)/fix-3")
        #expect(
            CommandText.suggestion("record", ["-o", "\(folder)/drill.jsonl", "--force"], [])
                == "rehearse record -o \(folder)/drill-2.jsonl")
        #expect(
            CommandText.suggestion("import", ["-o", "\(folder)/new"], []) == "rehearse import -o \(folder)/new")
    }
}
