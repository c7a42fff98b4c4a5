import Foundation
import Testing

@testable import CommandTests

@Suite("Kustomizations, with the real kubectl")
struct KustomizeTests {
    private static let servers: String = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: stock}
        spec:
          replicas: 6
          selector: {matchLabels: {app: stock}}
          template:
            metadata: {labels: {app: stock}}
            spec:
              containers:
                - {name: redis, image: "redis:7.2", args: [--cluster-enabled, "yes", --protected-mode, "no"]}

        """

    private static func policy(for labels: String) -> String {
        "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: clients}\n"
            + "spec: {podSelector: {matchLabels: {\(labels)}}, ingress: [{ports: [{port: 6379}]}]}\n"
    }

    private func check(_ paths: String = "app", _ files: [String: String]) throws -> (text: String, isBlocked: Bool) {
        let scratch = try Scratch()
        try scratch.write("app/servers.yaml", Self.servers)
        for (name, text) in files { try scratch.write("app/\(name)", text) }
        let result = try Tool.shell("\"$REHEARSE\" check \(paths) --verbose", in: scratch.url)
        let text: String = (result.output + result.errors).split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return (text, text.contains("16379"))
    }

    @Test("Labels reach the pods, however the kustomization is named", arguments: ["app", "app/*.yaml", "."])
    func labels(paths: String) throws {
        let own: String = "resources: [servers.yaml, policy.yaml]\nlabels: [{pairs: {tier: a}, includeTemplates: true}]"
        let result = try check(paths, ["kustomization.yaml": own, "policy.yaml": Self.policy(for: "tier: a")])
        #expect(result.isBlocked, "\(result)")
    }

    @Test func aKustomizationWithoutServersIsDeployedBesideThem() throws {
        let patch: String = "- {op: replace, path: /spec/podSelector/matchLabels/app, value: stock}"
        let own: String = "resources: [policy.yaml]\npatches: [{target: {name: clients}, patch: '\(patch)'}]"
        let result = try check("app", ["net/kustomization.yaml": own, "net/policy.yaml": Self.policy(for: "app: web")])
        #expect(result.isBlocked, "\(result)")
    }

    @Test func aFileThatItLeavesOutGetsAWarning() throws {
        let files = ["kustomization.yaml": "resources: [servers.yaml]", "policy.yaml": Self.policy(for: "app: stock")]
        let alone = try check("app", files)
        #expect(!alone.isBlocked && alone.text.contains("app/policy.yaml:1:1: the kustomization in"), "\(alone)")
        let named = try check("app app/policy.yaml", files)
        #expect(named.isBlocked && !named.text.contains("does not list"), "\(named)")
    }

    @Test func aRemoteFileIsRefusedInTextThatIsNotYAML() throws {
        let own: String = "resources: [servers.yaml, 'http://127.0.0.1:9/a.yaml']\nimages: []\nimages: []"
        #expect(try check("app", ["kustomization.yaml": own]).text.contains("Rehearse downloads nothing"))
    }

    @Test(arguments: ["files", "envs"]) func aMissingFileIsNamedByItsLine(field: String) throws {
        let own: String = "resources: [servers.yaml]\nsecretGenerator: [{name: a, \(field): [pin=hunter2]}]"
        let text: String = try check("app", ["kustomization.yaml": own]).text
        #expect(text.contains("kustomization.yaml:2:1: a file on this line is missing") && !text.contains("hunter"))
    }

    @Test func anErrorShowsNoLiteral() throws {
        let own: String = "resources: [servers.yaml]\nsecretGenerator: [{name: a, literals: [pin=hunter2, swordfish]}]"
        let text: String = try check("app", ["kustomization.yaml": own]).text
        #expect(text.contains("invalid literal source") && !text.contains(/hunter|swordfish/), "\(text)")
    }
}
