import Foundation
import Testing

/// Pages look fields up by name, and leave out what isn't there: without these tests a renamed field would take a
/// sentence with it.
@Suite("Pages ask for fields that results have")
struct PageFieldTests {
    /// Fields that no pinned answer has: what they tell of is seldom.
    private static let seldom: Set = [
        "simulated", "coreLimit", "place", "controller", "notCreated", "pending", "ifOnly", "gain", "wrong",
        "identical", "until",
    ]

    @Test("Every name that a page asks for stands in a pinned answer, but for what is seldom")
    func names() throws {
        let known = try Self.pinned()
        let asked = try Self.asked()
        #expect(asked.count > 300 && known.count > 300)
        let unknown = asked.subtracting(known)
        #expect(unknown.subtracting(Self.seldom).sorted() == [], "rename them in Sources/Output/Reports, too")
        #expect(Self.seldom.subtracting(unknown).sorted() == [], "they are pinned now, or nobody asks for them")
    }

    @Test("What is seldom is written all the same", arguments: seldom.sorted())
    func seldomFields(_ name: String) throws {
        let writers = try Self.sources(under: "CLI/Commands/Results").contains { $0.contains("(\"\(name)\", ") }
        #expect(writers, "no result has \(name)")
    }

    private static func sources(under folder: String) throws -> [String] {
        let root = Tool.package.appending(path: "Sources/\(folder)")
        let names = try FileManager.default.subpathsOfDirectory(atPath: root.path).filter { $0.hasSuffix(".swift") }
        return try names.map { try String(contentsOf: root.appending(path: $0), encoding: .utf8) }
    }

    /// `result["name"]`, `result[path: "a.b"]`, `result.list("a.b")`.
    private static func asked() throws -> Set<String> {
        var names = Set<String>()
        for text in try sources(under: "Output/Reports") {
            for match in text.matches(of: /(?:[\w)\]?]\["|\[path: "|\.list\(")([a-z][A-Za-z0-9.]*)"/) {
                names.formUnion(match.output.1.split(separator: ".").map(String.init))
            }
        }
        return names
    }

    private static func pinned() throws -> Set<String> {
        var names = Set<String>()
        func add(_ value: Any) {
            for (name, member) in value as? [String: Any] ?? [:] {
                names.insert(name)
                add(member)
            }
            for element in value as? [Any] ?? [] { add(element) }
        }
        let folder = PinnedAnswerTests.directory
        for name in try FileManager.default.contentsOfDirectory(atPath: folder.path) where name.hasSuffix(".json") {
            add(try JSONSerialization.jsonObject(with: Data(contentsOf: folder.appending(path: name))))
        }
        return names
    }
}
