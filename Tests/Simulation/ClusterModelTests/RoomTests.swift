import Foundation
import TestSupport
import Testing

/// Rules about which code may write which state, where the compiler does not check it.
struct RoomTests {
    private static let sources = Checkout.root.appending(path: "Sources/Simulation/ClusterModel")

    /// The lines of code outside a folder, each with its location.
    private func code(outside room: String) throws -> [(place: String, text: Substring)] {
        let files = FileManager.default.enumerator(atPath: Self.sources.path)?.compactMap { $0 as? String } ?? []
        #expect(files.contains { $0.hasPrefix(room + "/") }, "there is no \(room)/")
        return try files.filter { $0.hasSuffix(".swift") && !$0.hasPrefix(room + "/") }.flatMap { file in
            let text = try String(contentsOf: Self.sources.appending(path: file), encoding: .utf8)
            return text.split(separator: "\n", omittingEmptySubsequences: false).enumerated().map { index, line in
                ("\(file):\(index + 1)", line.range(of: "//").map { line[..<$0.lowerBound] } ?? line)
            }
        }
    }

    @Test func `others read what a process is about, and leave the writing to it`() throws {
        let writing = #/processes\[[^\]]*\](?:\.\w+)+ (?:=|[-+&]+=) /#
        for line in try code(outside: "Process") where line.text.contains(writing) {
            Issue.record("\(line.place) writes to a process")
        }
    }

    @Test(arguments: [("Process", "queues"), ("Replication", "links")])
    func `others ask for what a room keeps to itself`(room: String, state: String) throws {
        let using = try Regex("(?:^|[^\\w.])(?:self\\.|simulation\\.)?\(state)(?:\\[|\\.\\w+\\.)")
        for line in try code(outside: room) where !line.place.hasPrefix("Network/Queues") && line.text.contains(using) {
            Issue.record("\(line.place) uses \(state)")
        }
    }
}
