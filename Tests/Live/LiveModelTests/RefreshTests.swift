import SavedText
import Testing

@testable import LiveModel

@Suite("Refreshing an import")
struct RefreshTests {
    private static func document(_ kind: String, _ spec: String) -> String {
        "apiVersion: rehearse/v1\nkind: \(kind)\nmetadata: {name: \"x\"}\nspec:\n\(spec)\n"
    }

    private static func demand(keys: Int) -> String {
        document(
            "Demand",
            """
              keys: {value: \(keys), source: "live: 6 servers"}
              writes: {value: \(keys / 10), source: "live: 6 servers"}
              # Lower bounds.
              observed:
                - {server: "10.0.0.1:6379", connections: \(keys)}
            """)
    }

    /// - Parameter hosts: the last byte of each server's address.
    private static func environment(_ hosts: [Int]) -> String {
        let addresses: String = hosts.map { "\"10.0.0.\($0):6379\"" }.joined(separator: ", ")
        let lines: [String] = hosts.enumerated().map { "    - {name: \"10.0.0.\($1)\", processes: [\($0)]}" }
        let cluster: String = "  cluster:\n    masters: 3\n    created:\n      addresses: [\(addresses)]\n"
        return document("Environment", cluster + "  hosts:\n" + lines.joined(separator: "\n"))
    }

    private static func refresh(_ name: String, base: String?, old: String, new: String?) throws -> Refresh {
        try Refresh(
            new.map { [LiveModel.File(name: name, text: $0)] } ?? [], over: [(name, SourceFile(path: name, text: old))],
            earlier: base.map { ImportRecord([LiveModel.File(name: name, text: $0)]) })
    }

    @Test("Measurements are replaced, and the user's keys and comments stay", arguments: [true, false])
    func additions(hasRecord: Bool) throws {
        func edited(_ text: String) -> String {
            text.replacing("servers\"}\n  writes", with: "servers\", growth: 10%/month}  # from sales\n  writes")
                + "  # The usual margin.\n  headroom: 20%\n"
        }
        let base: String = Self.demand(keys: 100)
        let new: String = Self.demand(keys: 500)
        let refresh = try Self.refresh("demand.yaml", base: hasRecord ? base : nil, old: edited(base), new: new)
        #expect(refresh.files.map(\.text) == [edited(new)])
        #expect(refresh.kept.first?.settings == ["keys.growth", "headroom"])
        #expect(refresh.displaced.isEmpty == hasRecord && refresh.record["demand.yaml"] == new)
    }

    @Test("A measured value that the user has changed stays, even under the import's source")
    func changedValue() throws {
        let base: String = Self.demand(keys: 100)
        let old: String = base.replacing("value: 10,", with: "value: 9000,")
        let refresh = try Self.refresh("demand.yaml", base: base, old: old, new: Self.demand(keys: 500))
        #expect(refresh.files[0].text == Self.demand(keys: 500).replacing("value: 50,", with: "value: 9000,"))
    }

    @Test("Hosts keep their names and sizes, and follow the servers' new numbers", arguments: [true, false])
    func hosts(hasRecord: Bool) throws {
        let base: String = Self.environment([1, 2, 3, 4])
        let old: String = base.replacing("\"10.0.0.1\",", with: "big, zone: a,")
            .replacing("\"10.0.0.3\",", with: "\"10.0.0.3\", memory: 4GiB,")
        let refresh = try Self.refresh(
            "environment.yaml", base: hasRecord ? base : nil, old: old, new: Self.environment([2, 5, 1]))
        let expected: String = """
              hosts:
                - {name: big, zone: a, processes: [2]}
                - {name: "10.0.0.2", processes: [0]}
                - {name: "10.0.0.3", memory: 4GiB, processes: []}
                - {name: "10.0.0.5", processes: [1]}

            """
        #expect(refresh.files[0].text.hasSuffix(expected), "\(refresh.files[0].text)")
    }

    @Test("The user's directives stay, and the summary never has their values")
    func configuration() throws {
        let base: String = "# Imported.\nhz 10\nsave 60 1\nsave 9 9\nmaxmemory 1\n"
        let old: String = base.replacing("hz 10", with: "hz 50") + "# Mine.\nrequirepass hunter2\n"
        let refresh = try Self.refresh("redis.conf", base: base, old: old, new: "hz 20\nsave \"\"\nmaxmemory 2\n")
        #expect(refresh.files[0].text == "save \"\"\nmaxmemory 2\nhz 50\n# Mine.\nrequirepass hunter2\n")
        #expect(refresh.kept.first?.settings == ["hz (the servers have 20)", "requirepass"])
    }

    @Test("A file that the new import lacks stays only if the user wrote or edited it")
    func missingFiles() throws {
        #expect(try Self.refresh("redis.conf", base: nil, old: "hz 50\n", new: nil).files.map(\.text) == ["hz 50\n"])
        let base: String = Self.demand(keys: 100)
        #expect(try Self.refresh("demand.yaml", base: base, old: base, new: nil).files.isEmpty)
        #expect(try Self.refresh("demand.yaml", base: base, old: base + "  headroom: 5%\n", new: nil).files.count == 1)
    }

    @Test("A copy stays of a file whose edits can't be kept, and a syntax error stops the refresh")
    func displaced() throws {
        #expect(try Self.refresh("nodes.txt", base: "a", old: "a", new: "c").displaced.isEmpty)
        #expect(try Self.refresh("nodes.txt", base: "a", old: "b", new: "c").displaced == ["nodes.txt"])
        let base: String = Self.environment([1, 2, 3])
        let resized: String = base.replacing("masters: 3", with: "masters: 5")
        let refresh = try Self.refresh("environment.yaml", base: base, old: resized, new: base)
        #expect(refresh.displaced == ["environment.yaml"] && refresh.files[0].text == base)
        #expect(throws: Diagnostic.self) { try Self.refresh("environment.yaml", base: base, old: "a: [", new: base) }
    }
}
