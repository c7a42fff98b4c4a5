import Foundation
import JSON
import Testing
import Wording

@Suite("Commands that others have replaced")
struct RemovedCommandTests {
    @Test(
        "A removed name prints its replacement",
        arguments: [
            ("advise", "rehearse CLUSTER for the plan"),
            ("maintenance", "rehearse what-if CLUSTER drain rolling-restart upgrade-workers"),
            ("restart", "rehearse what-if CLUSTER kill-master for=2s,6s"),
            ("losses", "rehearse what-if CLUSTER wait=1 freeze-master for=15s"),
            ("tradeoff", "rehearse what-if CLUSTER timeout=2s,5s,15s"),
            ("compare-models", "rehearse diff OLD NEW"),
            ("rare", "rehearse run CLUSTER SCENARIO --runs N"),
        ])
    func replacement(name: String, command: String) throws {
        for arguments in [[name], [name, Tool.twoNodes, "--runs", "2"]] {
            let result: Tool.Result = try Tool.run(arguments)
            #expect(result.status == 64 && result.output.isEmpty)
            #expect(result.errors.contains("there is no command \"\(name)\"; use \(command)"), "\(result.errors)")
        }
    }

    /// The `.jsonl` file is the start of a part that `rare --part 1/2` wrote.
    @Test(
        "A saved result still opens, with all its values",
        arguments: ["advise", "maintenance", "restart", "losses", "tradeoff", "compare-models", "rare"]
            .map { "\($0)-257f225c.json" }
            + ["advise", "maintenance", "restart", "tradeoff"].map { "\($0)-6bb59b6.json" }
            + ["tradeoff-5f4686f5.json", "rare-part.jsonl"])
    func savedResult(name: String) throws {
        let file: URL = Tool.package.appending(path: "Tests/Output/ReportTests/OldResults/\(name)")
        let report: Tool.Result = try Tool.run("report", file.path)
        #expect(report.status == 0 && report.output.hasPrefix("# "), "\(report.errors)")
        let bytes: [UInt8] = Array(try Data(contentsOf: file))
        let texts: [ArraySlice<UInt8>] = name.hasSuffix(".jsonl") ? bytes.split(separator: 0x0A) : [bytes[...]]
        let values = Set(try texts.flatMap { try JSONValue(parsing: $0).scalars }.map(MarkdownText.escaped))
        let page = Data(report.output.utf8)
        #expect(values.count > 20)
        #expect(values.filter { !$0.isEmpty && page.range(of: Data($0.utf8)) == nil } == [])
    }
}

extension JSONValue {
    fileprivate var scalars: [String] {
        switch self {
        case .null: ["null"]
        case .boolean(let flag): ["\(flag)"]
        case .number(let text), .text(let text): [text]
        case .list(let elements): elements.flatMap(\.scalars)
        case .object(let members): members.flatMap(\.value.scalars)
        case .rows(let count, let row): (0..<count).flatMap { row($0).scalars }
        }
    }
}
