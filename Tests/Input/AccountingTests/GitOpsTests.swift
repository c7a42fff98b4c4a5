import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import Manifests
@testable import ModelFile

@Suite("Files as GitOps users keep them")
struct GitOpsTests {
    private static let flux =
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a, namespace: b}\n"
    private static let argo =
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: a, namespace: cd}\n"

    private func documents(_ text: String) throws -> [YAMLNode] {
        try YAMLReader.documents(of: SourceFile(path: "f.yaml", text: text))
    }

    private func release(_ text: String) throws -> (name: String, values: String) {
        let release = try #require(try GitOpsRelease.find(in: documents(text), beside: [], named: nil))
        let values = try release.values(chart: "chart").reduce(Fragment.map([])) { $0.overlaid(with: Fragment($1)) }
        return ("\(release.namespace ?? "")/\(release.name)", values.json.filter { !" \"".contains($0) })
    }

    @Test func helmRelease() throws {
        #expect(try release(Self.flux + "spec: {values: {k: 3}}") == ("b/a", "{k:3}"))
        let spec = "spec: {targetNamespace: shop, values: {k: 3}, valuesFrom: [{kind: ConfigMap, name: v}]}"
        let map = "\n---\nkind: ConfigMap\nmetadata: {name: v}\ndata: {values.yaml: '{k: 6, m: 1}'}"
        #expect(try release(Self.flux + spec + map) == ("shop/shop-a", "{k:3,m:1}"))
        #expect(throws: ModelError.self) { try release(Self.flux + spec) }
        #expect(throws: ModelError.self) {
            try release(Self.flux + "spec: {postRenderers: [{kustomize: {patches: [x]}}]}")
        }
    }

    @Test func aTargetPathOverridesTheInlineValues() throws {
        let spec = "spec: {values: {k: 3}, valuesFrom: [{kind: ConfigMap, name: v, valuesKey: a, targetPath: k}]}"
        let map = "\n---\nkind: ConfigMap\nmetadata: {name: v}\ndata: {a: '6'}"
        #expect(try release(Self.flux + spec + map).values == "{k:6}")
    }

    @Test func application() throws {
        let helm = "{releaseName: r, values: 'a: {k: 6, m: 1}', parameters: [{name: a.k, value: '3'}]}"
        let text = Self.argo + "spec: {destination: {namespace: shop}, source: {chart: redis, helm: \(helm)}}"
        #expect(try release(text) == ("shop/r", "{a:{k:3,m:1}}"))
        let files = try ScratchModel()
        try files.write(text, to: "kubernetes/app.yaml")
        #expect(try files.errors().contains { $0.contains("--chart") && $0.contains("-n shop ") })
    }

    @Test func unusedKeys() throws {
        let defaults = try documents("servers: {count: 6, affinity: {}}\nsame: 1")[0]
        let values = try documents("servers: {count: 3}\naffinity: {a: b}\nsame: 1")
        var calls = 0
        let warnings = UnusedValues(values, defaults: defaults).warnings { text in
            calls += 1
            return "password: \(calls)\nscaled: \(text.contains("count"))"
        }
        #expect(warnings.map { "\($0.location) \($0.instead)" } == ["f.yaml:2:1 did you mean servers.affinity?"])
    }

    @Test func aValueThatEqualsItsFallbackIsUsed() throws {
        let defaults = try documents("tag: ''\nunused: 1")[0]
        let warnings = UnusedValues(try documents("tag: '8.0'\nunused: 2"), defaults: defaults).warnings { text in
            text.contains("8.0x") ? "image: redis:8.0x" : "image: redis:8.0"
        }
        #expect(warnings.map(\.what) == ["unused changes nothing in the rendered chart"])
    }

    @Test(arguments: ["main.tf", "pasted.txt"])
    func terraform(name: String) throws {
        let files = try ScratchModel()
        try files.write("resource \"helm_release\" \"a\" {\n  chart = \"redis\"\n}\n", to: name)
        let error = #expect(throws: ModelError.self) { try ModelReader.read(["\(files.path)/\(name)"]) }
        #expect(error?.diagnostics.map(\.what) == ["a Terraform file"])
    }

    @Test(arguments: [
        "2026/12/27", "27 Dec 2026", "27.12.2026", "12/27/2026", "Sunday, December 27th, 2026", "20261227",
        "27-Dec-2026",
        "2026-12-27T10:00:00Z", "2026-12-27 10:00", "Sun Dec 27 10:00:00 UTC 2026",
    ])
    func date(text: String) { #expect(DateText.days(text).map(\.description) == ["2026-12-27"]) }

    @Test(arguments: [
        ("03/04/2026", 2), ("04/04/2026", 1), ("30 Feb 2026", 0), ("Dec 2026", 0), ("1/2/26", 0), ("", 0),
    ])
    func otherDates(text: String, count: Int) { #expect(DateText.days(text).count == count) }
}
