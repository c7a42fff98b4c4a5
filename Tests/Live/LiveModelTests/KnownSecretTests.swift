import InputFields
import JSON
import ModelFile
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import LiveModel
@testable import Patching

@Suite("A secret that is known from one place is removed from all others")
struct KnownSecretTests {
    private static func imported(script: String, others: String = "", password: String? = nil) throws -> String {
        let list: String = """
            [{"kind": "StatefulSet", "metadata": {"name": "cache"}, "spec": {"template": {"spec": {"containers": [
                {"name": "redis", "command": ["sh", "-c", "\(script)"]}]}}}},
             {"kind": "Pod", "metadata": {"name": "cache-0", "labels": {"app": "cache", "note": "k3Jd9xQ2"},
                "ownerReferences": [{"kind": "StatefulSet", "name": "cache"}]}}\(others)]
            """
        let items: [JSONObject] = try #require(try JSONValue(parsing: ArraySlice(list.utf8)).objects)
        return try #require(KubernetesObjects(items, selected: ["cache-0"]).text(members: [], password: password))
    }

    @Test(
        "The login's password, even a short or an encoded one",
        arguments: [
            ("otter", "otter"), ("k3Jd9xQ2", "k3Jd9xQ2"), ("p@ss w0rd", "p%40ss%20w0rd"), ("tangerine", "dGFuZ2VyaW5l"),
        ])
    func login(password: String, written: String) throws {
        let text: String = try Self.imported(script: "/opt/unlock \(written); redis-server", password: password)
        #expect(!text.contains(written) && text.contains("; redis-server"))
    }

    @Test("A plain password leaves longer words and common ones alone")
    func plainWords() throws {
        #expect(try Self.imported(script: "otters /otter/x", password: "otter").contains("otters /otter/x"))
        #expect(try Self.imported(script: "chown redis /data", password: "redis").contains("chown redis /data"))
    }

    @Test("A password that another line or another workload reveals")
    func revealed() throws {
        #expect(try !Self.imported(script: "/opt/unlock otter\\nredis-server --requirepass otter").contains("otter"))
        let application: String = """
            , {"kind": "Deployment", "metadata": {"name": "web"}, "spec": {"template": {"spec": {"containers": [
                {"name": "web", "env": [{"name": "CACHE_TOKEN", "value": "k3Jd9xQ2"}]}]}}}}
            """
        #expect(try !Self.imported(script: "/opt/unlock k3Jd9xQ2", others: application).contains("k3Jd9xQ2"))
    }

    @Test("A hook's wrong password is still noticed after the import", arguments: ["old-one-1", "new-one-2"])
    func wrongPassword(_ ofHook: String) throws {
        var redactor = Redactor(passwords: [])
        let commands: [[String]] = [
            ["redis-server", "--cluster-enabled", "yes", "--requirepass", "new-one-2", "--masterauth", "new-one-2"],
            ["redis-cli", "-a", ofHook, "cluster", "failover"],
        ]
        for command in commands { _ = redactor.redact(arguments: command) }
        redactor.numberPasswords()
        let redacted: [[String]] = commands.map { redactor.redact(arguments: $0) }
        func findings(_ commands: [[String]]) throws -> [String] {
            let container = "command: \(commands[0]), lifecycle: {preStop: {exec: {command: \(commands[1])}}}"
            return try SmallManifests.model(container: container).read().readersFindings.map(\.sentence)
        }
        #expect(try findings(redacted) == findings(commands) && !"\(redacted)".contains("-one-"))
        #expect(try findings(redacted).contains { $0.contains("password") } == (ofHook == "old-one-1"))
    }

    @Test("Neither a message nor a patch repeats the value of a Secret")
    func secretOfManifests() throws {
        let loaded: LoadedModel = try SmallManifests.model(
            container: "command: [redis-server, --cluster-enabled, 'yes'], "
                + "lifecycle: {preStop: {exec: {command: [/opt/bye, tangerine]}}}",
            objects: [
                "kind: Secret\nmetadata: {name: a}\ndata: {key: dGFuZ2VyaW5l, username: c2hvcA==, step: c2xlZXA=}\n"
            ]
        ).read()
        let messages: [String] = loaded.model.evidence.unread.map(\.clause) + loaded.readersFindings.map(\.sentence)
        #expect(messages.contains { $0.contains("/opt/bye ...") } && !messages.contains { $0.contains("tangerine") })
        let patch: Fragment = ["data": ["start.sh": "echo tangerine | /opt/unlock"]]
        let harmless: Fragment = ["name": "tangerine", "data": ["start.sh": "sleep 1; echo shop"]]
        #expect(
            patch.hasPassword(orAnyOf: loaded.secretsOfServers)
                && !harmless.hasPassword(orAnyOf: loaded.secretsOfServers))
    }
}
