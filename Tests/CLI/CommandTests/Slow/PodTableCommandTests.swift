import Foundation
import ScratchModels
import Testing

@testable import CommandTests

@Suite("The overview of a table of pods")
struct PodTableCommandTests {
    @Test func namesEachFatalWorkerWithItsCause() throws {
        // Worker big has two of three masters, and worker small has the third with its replica.
        let workers = ["big", "big", "small", "spare", "spare", "small"]
        let slots = ["0-5460", "5461-10922", "10923-16383"]
        func id(_ server: Int) -> String { String(repeating: "\(server + 1)", count: 40) }
        let lines: [String] = (0..<6).flatMap { server -> [String] in
            let role = server < 3 ? "\(server == 0 ? "myself," : "")master -" : "slave \(id(server - 3))"
            let owned = server < 3 ? slots[server] : ""
            return [
                "kv-\(server) 1/1 Running 0 9d 10.42.\(server).9 \(workers[server]) <none> <none>",
                "\(id(server)) 10.42.\(server).9:6379@16379 \(role) 0 0 \(server % 3 + 1) connected \(owned)",
            ]
        }
        let model = try ScratchModel()
        try model.write(lines.joined(separator: "\n"), to: "pasted.txt")
        let result = try Tool.run([model.path, "--runs", "2", "--no-advice", "--fail-on", "lose-worker"])
        let text = result.output.replacing(/\s+/, with: " ")
        #expect(result.status == 2)
        #expect(text.contains("host big runs 2 of 3 masters") && text.contains("host small runs"), "\(text)")
    }
}
