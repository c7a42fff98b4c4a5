import Foundation
import Kubernetes
import RedisCluster
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import ModelFile

/// Text that users copy from terminals, tickets and spreadsheets.
struct PastedTextTests {
    private static let six = ClusterListingTests.six.map { $0.trimmed }

    private func read(_ texts: [String]) throws -> LoadedModel {
        let model = try ScratchModel()
        for (index, text) in texts.enumerated() { try model.write(text, to: "\(index).txt") }
        return try ModelReader.read(texts.indices.map { "\(model.path)/\($0).txt" })
    }

    private func check(_ text: String, _ note: Comment? = nil) throws {
        let (plain, found) = (try read([Self.six.joined(separator: "\n")]).model, try read([text]).model)
        #expect(found.shape == plain.shape && found.initialState == plain.initialState, note)
    }

    private static func lines(_ edit: (Int, String) -> String) -> String {
        six.enumerated().map { edit($0.offset + 1, $0.element) }.joined(separator: "\n") + "\n"
    }

    private static func table(_ separator: String, quoting: Bool = false) -> String {
        lines { _, line in
            let words = line.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
            let fields = quoting ? words.map { $0.contains(",") ? "\"\($0)\"" : $0 } : words
            return fields.joined(separator: separator)
        }
    }

    /// As untyped arguments of a test, this list and `replies` take half a minute to compile.
    private static let listings: [String] = [
        lines { "     \($0)\t\($1)" }, lines { "\($0):\($1)" }, lines { "nodes.txt:\($0):\($1)" },
        lines { "\($0). \($1)" },
        lines { "- \($1)" }, lines { "  * \($1)" }, lines { "• \($1)" }, lines { "redis-\($0)  | \($1)" },
        "id,address,flags\n" + table(",", quoting: true), table(";"), table(","), table("\t"),
        "| id | address |\n|---|---|\n" + lines { "| \($1.replacingOccurrences(of: " ", with: " | ")) |" },
        lines { "│ \($1.replacingOccurrences(of: " ", with: " │ ")) │" },
    ]

    @Test(arguments: listings)
    func listed(text: String) throws { try check(text) }

    /// Terminals wrap lines anywhere, and mail wraps them between words.
    @Test func wrapped() throws {
        for width in [36, 41, 50, 64, 72, 79, 80, 100, 117] {
            try check(
                Self.lines { _, line in
                    stride(from: 0, to: line.count, by: width).map { start in
                        String(line.dropFirst(start).prefix(width))
                    }.joined(separator: "\n")
                }, "broken at \(width)")
            guard width > 45 else { continue }
            try check(
                Self.lines { _, line in
                    var (lines, last) = ([String](), "")
                    for word in line.split(separator: " ") {
                        if !last.isEmpty, last.count + word.count + 1 > width {
                            lines.append(last)
                            last = ""
                        }
                        last += (last.isEmpty ? "" : " ") + word
                    }
                    return (lines + [last]).joined(separator: "\n")
                }, "folded at \(width)")
        }
    }

    @Test func severalViews() throws {
        func first(_ text: String) -> String? {
            let model = try? ScratchModel()
            try? model?.write(text, to: "n.txt")
            do throws(ModelError) {
                _ = try ModelReader.read(["\(model?.path ?? "")/n.txt"])
                return nil
            } catch { return error.diagnostics.first?.what }
        }
        let text = Self.six.joined(separator: "\n")
        let other = text.replacing("10.0.0.", with: "10.0.1.").replacing("111111", with: "aaaaaa")
            .replacing("222222", with: "bbbbbb").replacing("333333", with: "cccccc").replacing("444444", with: "dddddd")
            .replacing("555555", with: "eeeeee").replacing("666666", with: "ffffff")
        #expect(first(text + "\n" + other) == "a second cluster in one file")
        let later = text.replacing("myself,master", with: "master,fail").replacing("slave 111", with: "master 111")
            .replacing(
                " master 1111111111111111111111111111111111111111 0 0 4 connected",
                with: " master - 0 0 9 connected 0-5460")
        #expect(first(text + "\n\n" + later) == "two views of one cluster that differ")
    }

    // MARK: Server replies

    private static let pairs = [
        ("cluster-node-timeout", "2000"), ("unixsocket", ""), ("appendonly", "yes"), ("save", "3600 1 300 100"),
        ("client-output-buffer-limit", "normal 0 0 0 slave 268435456 67108864 60"), ("dir", "/data"),
        ("proc-title-template", "{title} {listen-addr}"),
    ]

    private static let replies: [String] = [
        pairs.map { "\($0.0)\n\($0.1)\n" }.joined(),
        pairs.map { $0.1.isEmpty ? "\($0.0)\n" : "\($0.0)\n\($0.1)\n" }.joined(),
        pairs.enumerated().map { " \($0 * 2 + 1)) \"\($1.0)\"\n \($0 * 2 + 2)) \"\($1.1)\"\n" }.joined(),
        pairs.enumerated().map { "\($0 + 1)# \"\($1.0)\" => \"\($1.1)\"\n" }.joined(),
        "$ redis-cli config get cluster-node-timeout\ncluster-node-timeout\n2000\n",
        "{" + pairs.map { "\"\($0.0)\":\"\($0.1)\"" }.joined(separator: ",") + "}\n",
    ]

    @Test(arguments: replies)
    func configGet(text: String) throws {
        let loaded = try read([Self.six.joined(separator: "\n"), text])
        #expect(loaded.model.conf.nodeTimeout == 2000)
        #expect(!loaded.warnings.contains { $0.description.contains("would not start") }, "\(loaded.warnings)")
    }

    /// A replica without a link to its master can't take over.
    @Test func infoOfAReplicaWithoutItsMaster() throws {
        let info =
            "# Server\nredis_version:7.0.15\ntcp_port:6380\n# Replication\nrole:slave\nmaster_host:10.0.0.2\n"
            + "master_port:6380\nmaster_link_status:down\nmaster_sync_in_progress:0\n"
        let loaded = try read([Self.six.joined(separator: "\n"), info])
        let endpoints = try #require(loaded.model.initialState.endpoints)
        let lost = try #require(endpoints.firstIndex(of: .init(ip: "10.0.0.3", port: 6380)))
        #expect(loaded.model.impairedReplicas == [lost: .linkDown])
        #expect(loaded.warnings.contains { $0.what == "10.0.0.3:6380: without a link to its master" })
        #expect(!Situations(loaded.model).likeliest.losing(worker: "10.0.0.2").recovers)
        let whole = info.replacing("status:down", with: "status:up")
        let well = try read([Self.six.joined(separator: "\n"), whole]).model
        #expect(well.impairedReplicas.isEmpty && Situations(well).likeliest.losing(worker: "10.0.0.2").recovers)
    }

    @Test(arguments: [
        ("redis_version:7.2.9", Engine.redis72),
        ("redis_version:7.2.4\nserver_name:valkey\nvalkey_version:8.1.1", .valkey81),
    ])
    func info(text: String, engine: Engine) throws {
        let loaded = try read([Self.six.joined(separator: "\n"), "# Server\n\(text)\n# Persistence\naof_enabled:1\n"])
        #expect(loaded.model.engine == engine && loaded.model.conf.appendOnly)
        #expect(loaded.warnings.contains { $0.what.hasPrefix("cluster-node-timeout is assumed") })
    }

    /// The output of `jq .items` on a listing.
    @Test func arraysOfObjects() throws {
        let model = try SmallManifests.model(container: "args: [--cluster-enabled, \"yes\"]")
        try model.write(
            "[{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"x\"}}]", to: "i.json")
        let loaded = try ModelReader.read(["\(model.path)/kubernetes/all.yaml", "\(model.path)/i.json"])
        guard case .kubernetes(let deployment) = loaded.model.deployment else { return #expect(Bool(false), "pods") }
        #expect(deployment.objects.namespaces.map(\.name) == ["x"])
    }

    // MARK: Lookalike characters

    /// The same text in its own file, in a quoted string, and as kubectl has encoded it.
    @Test(arguments: [
        ("cluster-node-timeout\u{A0} 2000", 21, "U+00A0"), ("cluster\u{2011}node-timeout 2000", 8, "U+2011"),
        ("cluster-node-timeout \u{201C}2000\u{201D}", 22, "U+201C"),
        ("cluster-node-timeout\u{200B} 2000", 21, "U+200B"),
    ])
    func lookalikesInEveryForm(line: String, column: Int, code: String) throws {
        let text = "cluster-enabled yes\n\(line)\n"
        let model = try ScratchModel()
        try model.write(Self.six.joined(separator: "\n"), to: "nodes.txt")
        try model.write(text, to: "redis.conf")
        let loaded = try model.read()
        #expect(loaded.model.conf.nodeTimeout == 2000)
        #expect(loaded.warnings.contains { model.relative($0).hasPrefix("redis.conf:2:\(column): \(code), ") })
        let map = "kind: ConfigMap\nmetadata: {name: conf}\n"
        let escaped = text.replacingOccurrences(of: "\n", with: "\\n")
        for data in [
            "data: {redis.conf: \"\(escaped)\"}",
            "binaryData: {redis.conf: \((Data(text.utf8) + Data([0x23, 0xE9, 0x0A])).base64EncodedString())}",
        ] {
            let model = try SmallManifests.model(
                container: "command: [redis-server, /conf/redis.conf], volumeMounts: [{name: c, mountPath: /conf}]",
                pod: "volumes: [{name: c, configMap: {name: conf}}]", objects: [map + data + "\n"])
            let loaded = try model.read()
            #expect(loaded.model.conf.nodeTimeout == 2000)
            #expect(loaded.warnings.contains { $0.what.hasPrefix(code) }, "\(data) \(loaded.warnings)")
        }
    }
}
