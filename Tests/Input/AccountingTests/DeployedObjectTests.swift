import ModelFile
import SavedText
import ScratchModels
import SystemModel
import Testing

@Suite("The objects that the cluster would really get")
struct DeployedObjectTests {
    private func unread(_ ledger: Ledger = Ledger(), _ files: [String: String], editing: (String, String)? = nil) throws
        -> [String]
    {
        let model = try ledger.write(isRunning: false)
        if let (old, new) = editing { try model.replace(old, by: new, in: "kubernetes/all.yaml") }
        for (name, text) in files { try model.write(text, to: "kubernetes/\(name)") }
        return try model.read().model.evidence.unread.map(\.id)
    }

    @Test(arguments: [
        ("path: ./kubernetes, prune: true", false), ("path: ./kubernetes, patches: [{patch: a}]", true),
        ("path: ./kubernetes, aFutureField: a", true), ("path: ./elsewhere, images: [{name: a}]", true),
        ("path: ./kubernetes/web, patches: [{patch: a}]", false), ("path: ./kubernetes, targetNamespace: a", false),
        ("path: ./kubernetes, postBuild: {substitute: {a: b}}", false),
    ])
    func fluxKustomization(spec: String, isUnknown: Bool) throws {
        let sync: String = Ledger.object("Kustomization", spec, group: "kustomize.toolkit.fluxcd.io")
        let found = try unread(Ledger(), ["sync.yaml": sync, "web/a.yaml": "kind: ConfigMap\nmetadata: {name: web}"])
        #expect(found == (isUnknown ? ["kustomization/extra"] : []))
    }

    @Test(arguments: [("${POLICY}", true), ("open", false)])
    func fluxSubstitutesInTheValuesOfARelease(value: String, isUnknown: Bool) throws {
        let spec: String = "path: ./kubernetes, postBuild: {substitute: {POLICY: strict}}"
        let files: [String: String] = [
            "sync.yaml": Ledger.object("Kustomization", spec, group: "kustomize.toolkit.fluxcd.io"),
            "release.yaml": Ledger.object(
                "HelmRelease", "chart: {spec: {chart: redis}}, values: {policy: '\(value)'}",
                group: "helm.toolkit.fluxcd.io"),
        ]
        #expect(try unread(Ledger(), files).contains("kustomization/extra") == isUnknown)
    }

    @Test(arguments: [("{path: policies}", true), ("{path: kubernetes/web}", false), ("{ref: values}", false)])
    func argoSourceOutsideTheInput(second: String, isUnknown: Bool) throws {
        let sync: String = Ledger.object(
            "Application", "sources: [{path: kubernetes}, \(second)]", group: "argoproj.io")
        let found = try unread(Ledger(), ["sync.yaml": sync, "web/a.yaml": "kind: ConfigMap\nmetadata: {name: web}"])
        #expect(found == (isUnknown ? ["application/extra"] : []))
    }

    @Test(arguments: [false, true])
    func aPatchMattersBesideADumpOnlyForManifests(hasManifests: Bool) throws {
        let group: String = "kustomize.toolkit.fluxcd.io"
        let model = try ScratchModel()
        let ledger = try Ledger().write(isRunning: false)
        let plain: String = try SourceFile.read(ledger.path + "/kubernetes/all.yaml").text
        try model.write(plain.replacing("metadata: {name: ", with: "metadata: {uid: a, name: "), to: "dump.yaml")
        try model.write(Ledger.object("Kustomization", "patches: [{patch: a}]", group: group), to: "sync.yaml")
        let written: [Substring] = plain.split(separator: "\n---\n").filter { !$0.contains("kind: Node") }
        if hasManifests { try model.write(written.joined(separator: "\n---\n"), to: "new.yaml") }
        #expect(try model.read().model.evidence.unread.map(\.id).contains("kustomization/extra") == hasManifests)
    }

    @Test(arguments: [
        ("directory: {recurse: true}", false), ("directory: {exclude: a}", true), ("kustomize: {namePrefix: a}", true),
        ("plugin: {}", true),
    ])
    func argoApplication(field: String, isUnknown: Bool) throws {
        let sync: String = Ledger.object("Application", "source: {path: kubernetes, \(field)}", group: "argoproj.io")
        #expect(try unread(Ledger(), ["sync.yaml": sync]) == (isUnknown ? ["application/extra"] : []))
    }

    @Test(arguments: [
        ("helm.sh/hook: pre-delete", false), ("helm.sh/hook: post-upgrade", false), ("helm.sh/hook: test", false),
        ("helm.sh/hook: 'pre-install, pre-delete'", true), ("argocd.argoproj.io/hook: PostSync", true),
        ("helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded", false),
    ])
    func hooks(annotations: String, stays: Bool) throws {
        let object: String = Ledger.object("CiliumNetworkPolicy", "endpointSelector: {}", group: "cilium.io")
            .replacing("{name: extra}", with: "{name: extra, annotations: {\(annotations)}}")
        #expect(try unread(Ledger(), ["hook.yaml": "# Source: a/templates/b.yaml\n" + object]).isEmpty != stays)
    }

    @Test(arguments: [
        ("matchLabels: {release: books}", true), ("matchLabels: {release: books, app: web}", false),
        ("matchExpressions: [{key: release, operator: In, values: [books]}]", true), ("matchLabels: {app: web}", false),
    ])
    func aGuessedReleaseDecidesNothing(selector: String, isUnknown: Bool) throws {
        let policy: String = Ledger.object("NetworkPolicy", "podSelector: {\(selector)}, ingress: []")
        let labels = ("{labels: {app: ledger}}", "{labels: {app: ledger, release: release-name}}")
        #expect(try unread(Ledger(), ["policy.yaml": policy], editing: labels) == (isUnknown ? ["release"] : []))
    }

    @Test(arguments: [("Never", true), ("OnFailure", true), ("Always", false)])
    func restartPolicy(policy: String, isUnknown: Bool) throws {
        let found = try unread(Ledger(container: ["restartPolicy: \(policy)"]), [:])
        #expect(found == (isUnknown ? ["restart-policy"] : []))
    }

    @Test(arguments: [
        "unknown anchor 'orrect-horse' referenced", "invalid value Y29ycmVjdC1ob3JzZQ==", "got correct-horse",
        #"invalid map key: map[interface {}]interface {}{"correct-horse":interface {}(nil)}"#, "bytes: [111 114 115]",
    ])
    func messagesKeepNoSecret(message: String) {
        let values = SourceFile(path: "v.yaml", text: "auth:\n  password: correct-horse\n")
        let shown = ProgramMessage.knownWords(of: "v.yaml: line 2: at <.Values.auth>: \(message)", files: [values])
        #expect(shown.hasPrefix("v.yaml: line 2: at <.Values.auth>: ") && !shown.contains(/horse|Y29|11/), "\(shown)")
        #expect(!ProgramMessage.withoutSecrets(message, of: [values.text]).contains(/horse|Y29/))
    }
}
