import ModelFile
import SavedText
import ScratchModels
import SystemModel
import Testing

@Suite("A kustomization that needs no rendering")
struct KustomizedNamespaceTests {
    @Test func theOutermostOneApplies() throws {
        let files = try Ledger().write(isRunning: false)
        try files.write("namespace: books\nresources: [./all.yaml]\n", to: "kubernetes/kustomization.yaml")
        #expect(try files.read().model.name == "books/ledger")
        let named = ["all", "kustomization"].map { "\(files.path)/kubernetes/\($0).yaml" }
        #expect(try ModelReader.read(named).model.name == "books/ledger")
        try files.write("namespace: live\nresources: [..]\n", to: "kubernetes/live/kustomization.yaml")
        #expect(try files.read().model.name == "live/ledger")
        try files.write("namespace: stage\nresources: [..]\n", to: "kubernetes/stage/kustomization.yaml")
        #expect(try files.errors().contains { $0.contains("a second namespace") })
    }

    @Test func serversBesideAnUnrenderedKustomizationGetAWarning() throws {
        let files = try Ledger().write(isRunning: false)
        try files.write("kind: ConfigMap\nmetadata: {name: other}\n", to: "kubernetes/other.yaml")
        try files.write("namePrefix: a-\nresources: [other.yaml]\n", to: "kubernetes/kustomization.yaml")
        let unlisted = try files.read().warnings.filter { $0.what.contains("does not list") }
        #expect(unlisted.map(\.location.file) == ["\(files.path)/kubernetes/all.yaml"])
    }

    @Test(arguments: [("all.yaml", true), ("all.yaml, budget.yaml", false)])
    func aFileThatItLeavesOutGetsAWarning(resources: String, warns: Bool) throws {
        let files = try Ledger().write(isRunning: false)
        let budget: String = Ledger.object(
            "PodDisruptionBudget", "maxUnavailable: 1, selector: {matchLabels: {app: ledger}}", group: "policy")
        try files.write(budget, to: "kubernetes/budget.yaml")
        try files.write("kind: ConfigMap\nmetadata: {name: unused}\n", to: "kubernetes/unused.yaml")
        try files.write("resources: [\(resources)]\n", to: "kubernetes/kustomization.yaml")
        let unlisted = try files.read().warnings.filter { $0.what.contains("does not list") }
        #expect(unlisted.map(\.location.file) == (warns ? ["\(files.path)/kubernetes/budget.yaml"] : []))
    }
}
