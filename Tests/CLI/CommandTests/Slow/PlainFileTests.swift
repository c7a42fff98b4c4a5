import Foundation
import Testing

@testable import CommandTests

@Suite("Manifests as people keep them")
struct PlainFileTests {
    /// Without Nodes, pods or a namespace.
    static let servers: String = ClusterDump(workers: 1, directives: ["appendonly yes"], hasPods: false).text
        .split(separator: "---\n").dropFirst().joined(separator: "---\n")

    func run(_ line: String, beside other: String = "", servers: String = servers) throws -> Tool.Result {
        let scratch = try Scratch()
        try scratch.write("app/servers.yaml", servers)
        try scratch.write("app/other.yaml", other)
        return try Tool.shell("\"$REHEARSE\" \(line)", in: scratch.url)
    }

    @Test(
        "An error stops the answer only if the servers use the object",
        arguments: [
            "kind: ConfigMap\nmetadata: {name: NAME}\n---\nkind: ConfigMap\nmetadata: {name: NAME}\ndata: {a: b}\n",
            "kind: ConfigMap\nmetadata: {name: NAME}\n{% if debug %}\ndata: {}\n",
            "kind: PersistentVolumeClaim\nmetadata: {name: NAME}\nspec: {resources: {requests: {storage: $SIZE}}}\n",
        ])
    func unusedObjects(text: String) throws {
        let unused = try run("check app", beside: text.replacing("NAME", with: "database"))
        #expect(unused.status == 0 && (unused.output + unused.errors).contains("no server uses it"), "\(unused)")
        #expect(try run("check app", beside: text.replacing("NAME", with: "conf")).status == 1)
    }

    @Test(arguments: [("no", 0), ("yes", 1)])
    func aSingleServerMayBeDefinedTwice(isClustered: String, status: Int) throws {
        let command: String = isClustered == "yes" ? "[--cluster-enabled, 'yes']" : "[]"
        let copies: [String] = ["7.0", "7.2"].map { version in
            "kind: Deployment\nmetadata: {name: sessions}\nspec: {template: {spec: {containers: "
                + "[{name: main, image: 'redis:\(version)', args: \(command)}]}}}\n"
        }
        let result = try run("check app", beside: copies.joined(separator: "---\n"))
        #expect(result.status == status && (result.output + result.errors).contains("defined twice"), "\(result)")
    }

    @Test(arguments: [("", 3), ("-n shop", 0), ("-n other", 2)])
    func aGuessedNamespaceDecidesNothing(option: String, status: Int) throws {
        let policy: String = """
            kind: NetworkPolicy
            metadata: {name: redis}
            spec:
              podSelector: {}
              ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]}]
            """
        let gate: String = "--fail-on kill-master --no-advice --runs 2 --set cluster.replicas-per-master=1"
        let result = try run("app \(gate) \(option)", beside: policy)
        #expect(Int(result.status) == status, "\(result)")
    }

    @Test(arguments: [
        ("app --no-advice --fail-on lose-worker", true), ("run app lose-worker", true),
        ("what-if app lose-worker", true),
        ("run app kill-master", false), ("run app lose-worker --set workers=6", false),
    ])
    func headlinesNameAssumedWorkers(question: String, isAssumed: Bool) throws {
        let text: String = try run("\(question) --runs 1").output.replacing("\n", with: " ")
        #expect(!text.isEmpty && text.contains(/if you have \d workers/) == isAssumed, "\(text)")
    }

    @Test("With two claims, the order enlarges the one under dir")
    func twoClaims() throws {
        let state: String = """
                - metadata: {name: state}
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
            """
        let servers: String =
            Self.servers.replacing("1Gi", with: "30Mi")
            .replacing("dir /data", with: "dir /data\n    cluster-config-file /state/nodes.conf")
            .replacing("mountPath: /data}", with: "mountPath: /data}, {name: state, mountPath: /state}") + state
        let line: String =
            "capacity app --set demand.keys=2M --runs 2 --patch fix; cat fix/servers.yaml fix/rehearse.plan"
        let text: String = try run(line, servers: servers).output
        #expect(
            text.contains("DOES NOT FIT") && text.contains("expandClaims") && !text.contains("\"manual\""), "\(text)")
        #expect(text.matches(of: /storage: "?(\w+)/).map(\.1) == ["1Gi", "8Gi"])
    }
}
