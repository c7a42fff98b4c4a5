import FoundationEssentials
import Glibc
import Manifests
import Rollouts
import Runbook
import SavedText
import SystemModel

/// The Helm release of a plan. The description of a revision shows whether it is this plan's. During a rollout the
/// StatefulSets are "held": they have `updateStrategy: OnDelete`, so that an upgrade restarts no pod.
final class HelmRelease {
    struct Revision {
        let number: Int
        let status: String
        let description: String

        /// Helm records the origin of a revision only in its description.
        var isRollback: Bool { description.hasPrefix("Rollback") }
        var isByRehearse: Bool { description.hasPrefix(HelmRelease.markPrefix) }

        func isRollback(to number: Int) -> Bool { description == "Rollback to \(number)" }
    }

    private let spec: ObjectChange.Release
    private let folder: PlanFolder
    private let client: KubernetesClient
    private let prompts: Prompts
    private let request: ApplyRequest
    /// How long to wait for Helm, in seconds.
    private var patience: Double { request.patience }
    /// The chart's hooks that an upgrade would run, according to the last rendering.
    private(set) var hooks: [String] = []
    private let name: String
    /// The description that this plan gives its revisions, by which a later run recognises them.
    private let revisionMark: String
    private var plan: RolloutPlan { folder.plan }
    private var isInstallation: Bool { plan.change?.isInstallation == true }

    private static let markPrefix: String = "rehearse apply"
    private static let heldSuffix = ", with updateStrategy OnDelete"

    init(
        _ spec: ObjectChange.Release, in folder: PlanFolder, client: KubernetesClient, prompts: Prompts,
        request: ApplyRequest
    ) throws(CallFailure) {
        guard client.options.cluster == nil else {
            throw CallFailure("Helm has no option --cluster; use --context", isFinal: true)
        }
        self.spec = spec
        self.folder = folder
        self.client = client
        self.prompts = prompts
        self.request = request
        if let known = spec.name {
            name = known
        } else {
            name = try prompts.value(of: "RELEASE", "the name of the Helm release")
        }
        let patches = try? folder.text(of: "\(PostRenderer.folder)/kustomization.yaml")
        let contents = try spec.valuesFiles.map(folder.text) + [folder.id, patches ?? ""]
        revisionMark = "\(Self.markPrefix) \(SHA256.digits(of: Array(contents.joined().utf8)).prefix(8))"
    }

    @discardableResult
    private func helm(_ arguments: [String], program: [String] = ["helm"], input: String = "", isSlow: Bool = false)
        throws(CallFailure)
        -> String
    {
        let command = program + arguments + ["--namespace=\(client.namespace)"] + client.options.forHelm
        // Helm's own timeout comes first, so that it can record a failure.
        let limit = isSlow ? ["--timeout=\(Int(max(patience, 1)))s"] : []
        let process = Subprocess(command + limit, input: input, timeout: client.timeout + (isSlow ? 2 * patience : 0))
        do { return try process.secretOutput() } catch {
            let files: [String] = zip(arguments, arguments.dropFirst()).filter { $0.0 == "-f" }.map(\.1)
            let values: [String] = [input] + files.compactMap { try? SourceFile.read($0).text }
            throw CallFailure(ProgramMessage.withoutSecrets(error.description, of: values), isFinal: error.isFinal)
        }
    }

    // MARK: Reading

    /// Nil if there is no such release. Waits up to `patience` for a pending operation to end, and then throws.
    ///
    /// - Parameter skippingFailed: returns the last revision that did not fail, if there is one.
    func latest(skippingFailed: Bool = false) throws(CallFailure) -> Revision? {
        let deadline = ContinuousClock.now + .seconds(patience)
        while true {
            let text: String
            do { text = try helm(["history", name, "--max", "20", "-o", "json"]) } catch {
                if error.description.contains("release: not found") { return nil }
                throw error
            }
            let entries = try Fragment(json: text).items ?? []
            let chosen = skippingFailed ? entries.last { $0.text("status") != "failed" } : nil
            guard let entry = chosen ?? entries.last, let status = entry.text("status"),
                let number = entry.text("revision").flatMap({ Int($0) })
            else { throw CallFailure("helm history shows no revision of \(name)") }
            guard status.hasPrefix("pending") else {
                return Revision(number: number, status: status, description: entry.text("description") ?? "")
            }
            let urgency = plan.change?.recreated.first.map { "; until then, \($0) may not exist" } ?? ""
            guard .now < deadline, !prompts.terminal.isInterrupted else {
                throw CallFailure(
                    "release \(name) stays \(status); if no helm is running, delete the Secret "
                        + "sh.helm.release.v1.\(name).v\(number), and run this again" + urgency, isFinal: true)
            }
            prompts.terminal.show("waiting: revision \(number) of release \(name) is \(status)")
            sleep(5)
        }
    }

    /// Whether the deployed revision is this plan's, held or not. It does not look at the live objects.
    func hasChange() throws(CallFailure) -> Bool {
        guard let revision = try latest(skippingFailed: true) else { return false }
        return revision.status == "deployed" && revision.description.hasPrefix(revisionMark)
    }

    private func manifest(of revision: Int? = nil) throws(CallFailure) -> String {
        try helm(["get", "manifest", name] + (revision.map { ["--revision=\($0)"] } ?? []))
    }

    /// Secrets and hooks are left to Helm.
    private func objects(in manifest: String) throws(CallFailure) -> [Fragment] {
        try client.parse(manifest).filter { object in
            object.text("kind") != "Secret" && object[at: ["metadata", "annotations", "helm.sh/hook"]] == nil
        }
    }

    /// Argo CD and `helm template` deploy a chart without a release. So this asks the user for a file with the rendered
    /// chart, unless the variable RENDERED names one.
    func renderedByUser() throws(CallFailure) -> [Fragment] {
        let prompt =
            "a file with the chart as you would now render it, with this folder's values and patches (helm template); "
            + "Helm has no release \(name), so Rehearse applies its objects, without Secrets and hooks"
        return try objects(in: folder.text(of: URL(filePath: prompts.value(of: "RENDERED", prompt)).path))
    }

    /// The effect on the live objects of going from one manifest to another, validated by the API server.
    private func edits(from old: String?, to new: String) throws(CallFailure) -> [ObjectEdit] {
        let before = try old.map(objects) ?? []
        var edits: [ObjectEdit] = []
        for object in try objects(in: new) {
            let edit = ObjectEdit(from: before.first { $0.objectName == object.objectName }, to: object)
            guard !edit.isEmpty else { continue }
            let live = try client.get(edit.name)
            if let live, live.needsRecreation(toBecome: object),
                plan.change?.recreated.contains(edit.name.resource) == true
            {
                edits.append(
                    try SetRecreation(client: client, resource: edit.name.resource).edit(from: live, to: object))
                continue
            }
            guard let live,
                let result = try client.patch(edit.name, edit.mergePatch.json, options: ["--dry-run=server"])
            else {
                edits.append(edit)
                continue
            }
            edits.append(ObjectEdit(from: live, to: result))
        }
        return edits.filter { !$0.isEmpty }
    }

    func preview() throws(CallFailure) -> [ObjectEdit] {
        guard try !hasChange() else { return [] }
        let rendered = try checkedRendering()
        guard !isInstallation else { return try edits(from: nil, to: rendered) }
        let deployed = try deployedManifest()
        let renderedObjects = try objects(in: rendered)
        let recreated = try checkedRecreations(as: renderedObjects).map(\.objectName.resource)
        try ReleaseSizes(plan: plan, old: objects(in: deployed), new: renderedObjects, recreated: recreated)
            .requirePlannedSizes()
        return try edits(from: deployed, to: rendered)
    }

    /// The live StatefulSets that must be deleted for the upgrade. Throws if Helm would create one with a difference
    /// that the plan's values and patches don't cause.
    private func checkedRecreations(as rendered: [Fragment]) throws(CallFailure) -> [Fragment] {
        let check = RecreationCheck(copies: ConfigMapCopies(plan: plan, client: client), accepted: request.accepted)
        var liveSets: [Fragment] = []
        var objectsWithoutPlan: [Fragment] = []
        for set in rendered where plan.change?.recreated.contains(set.objectName.resource) == true {
            guard let live = try client.get(set.objectName), live.needsRecreation(toBecome: set) else { continue }
            if objectsWithoutPlan.isEmpty { objectsWithoutPlan = try objects(in: rendering(.withoutPlan)) }
            let withoutPlan = objectsWithoutPlan.first { $0.objectName == set.objectName }
            let edit = try SetRecreation(client: client, resource: set.objectName.resource).edit(from: live, to: set)
            try check.require(edit, changesOnly: RecreationCheck.changedFields(from: withoutPlan, to: set))
            liveSets.append(live)
        }
        return liveSets
    }

    /// Throws if going from one manifest to the other would remove a pod.
    private func requireAllPods(from old: String, to new: String, recreating sets: [Fragment] = []) throws(CallFailure)
    {
        try ReleaseSizes(
            plan: plan, old: objects(in: old), new: objects(in: new), recreated: sets.map(\.objectName.resource)
        ).requireAllPods(client)
    }

    private func deployedManifest() throws(CallFailure) -> String {
        try manifest(of: latest(skippingFailed: true)?.number)
    }

    /// The values of each Secret. They are only compared, in memory.
    private func secrets(in manifest: String) throws(CallFailure) -> [String: [String: Data]] {
        var valuesBySecret: [String: [String: Data]] = [:]
        for object in try client.parse(manifest) where object.text("kind") == "Secret" {
            var values: [String: Data] = [:]
            for entry in object["data"]?.entries ?? [] {
                values[entry.key] = Data(base64Encoded: entry.value.text ?? "", options: .ignoreUnknownCharacters)
            }
            for entry in object["stringData"]?.entries ?? [] { values[entry.key] = Data((entry.value.text ?? "").utf8) }
            valuesBySecret[object.objectName.resource] = values
        }
        return valuesBySecret
    }

    /// The manifest that the upgrade would deploy. Throws if it would change a value in a Secret, as a chart that
    /// generates its password with randAlphaNum does. Only a `.conf` entry may change, and only if two renderings
    /// agree.
    private func checkedRendering() throws(CallFailure) -> String {
        let rendered = try rendering()
        guard !isInstallation else { return rendered }
        let old = try secrets(in: deployedManifest()).filter { !request.accepted.contains($0.key) }
        let new = old.isEmpty ? [:] : try secrets(in: rendered)
        for secret in old.keys.sorted() {
            for (key, value) in new[secret] ?? [:] {
                guard let oldValue = old[secret]?[key], oldValue != value else { continue }
                if key.hasSuffix(".conf"), try secrets(in: rendering())[secret]?[key] == value { continue }
                throw CallFailure(
                    "the upgrade would replace \(key) in \(secret), so new servers and clients may be unable to log "
                        + "in; put the current value in a values file, and name that file in HELM_VALUES (or add "
                        + "--accept \(secret))", isFinal: true)
            }
        }
        return rendered
    }

    /// The objects that an upgrade would change or delete even without the plan. Annotations often differ each time.
    func unplannedChanges() throws(CallFailure) -> [String] {
        func content(_ object: Fragment) -> [Substring] {
            var object = object
            for path in [["metadata"], ["spec", "template", "metadata"], ["spec", "updateStrategy"]] {
                object[at: path] = nil
            }
            return object.texts.filter { $0 != "null" }.flatMap { $0.split(whereSeparator: \.isWhitespace) }
        }
        let objectsWithoutPlan = try objects(in: rendering(.withoutPlan))
        return try objects(in: deployedManifest()).filter { old in
            !objectsWithoutPlan.contains { $0.objectName == old.objectName && content($0) == content(old) }
        }.map(\.objectName.resource)
    }

    /// The manifest from a dry run of the upgrade. It overwrites `hooks`, and may ask the user for the chart and for an
    /// earlier post-renderer.
    private func rendering(_ variant: PostRenderers.Variant = .planned) throws(CallFailure) -> String {
        let answer = try runUpgrade(["--dry-run=server", "-o", "json"], variant)
        // Helm prints its progress first if it pulls the chart from a registry.
        let release = try Fragment(json: String(answer.drop { $0 != "{" }))
        let upgradeHooks = (release["hooks"]?.items ?? []).filter { hook in
            hook["events"]?.texts.contains { $0.hasSuffix("upgrade") } == true
        }
        hooks = upgradeHooks.map { "\($0.text("kind")?.lowercased() ?? "")/\($0.text("name") ?? "")" }
        guard let manifest = release.text("manifest") else {
            throw CallFailure("the dry run of helm upgrade shows no manifest")
        }
        return manifest
    }

    // MARK: Upgrading

    /// Deploys the plan's revision. It first deletes each StatefulSet whose immutable fields change, leaving its pods.
    /// The caller must then call `SetRecreation.finish`, even if this throws.
    ///
    /// A chart that states its updateStrategy would end the hold, and so would a recreated StatefulSet. In those cases
    /// a post-renderer sets OnDelete.
    func upgrade() throws(CallFailure) {
        let manifest = try checkedRendering()
        let rendered = try objects(in: manifest).filter { plan.workloads.contains($0.objectName.resource) }
        let recreated = plan.change?.recreated ?? []
        let endsHold = !recreated.isEmpty || rendered.contains { $0[at: ["spec", "updateStrategy"]] != nil }
        let holding = plan.steps.contains(.hold) && endsHold
        let setsToDelete = try checkedRecreations(as: rendered)
        if !isInstallation {
            try requireAllPods(from: deployedManifest(), to: manifest, recreating: setsToDelete)
            try postRenderers().keepEarlier()
        }
        for live in setsToDelete { try SetRecreation(client: client, resource: live.objectName.resource).delete(live) }
        if holding {
            try runUpgrade(["--description", revisionMark + Self.heldSuffix], .holding(plan.workloads))
        } else {
            try runUpgrade(["--description", revisionMark], .planned)
        }
    }

    /// Records the chart's own strategy in a second revision, so that a later rollback does not bring OnDelete back. It
    /// is left out if the chart renders another pod template each time, because that would restart the pods.
    func endHold() throws(CallFailure) {
        guard try latest(skippingFailed: true)?.description == revisionMark + Self.heldSuffix else { return }
        let held = try manifest()
        let released = try rendering()
        guard try !edits(from: held, to: released).contains(where: \.changesTemplate) else { return }
        try requireAllPods(from: held, to: released)
        try runUpgrade(["--no-hooks", "--description", revisionMark], .planned)
    }

    private func postRenderers() throws(CallFailure) -> PostRenderers {
        try PostRenderers(of: folder, manifest: isInstallation ? "" : manifest(), prompts: prompts)
    }

    /// The release's own values. `--reuse-values` would keep the defaults of its old chart too, which the user's next
    /// upgrade would then change.
    private func deployedValues() throws(CallFailure) -> String {
        guard !isInstallation, let revision = try latest(skippingFailed: true)?.number else { return "{}" }
        return try helm(["get", "values", name, "--revision=\(revision)", "-o", "json"])
    }

    @discardableResult
    private func runUpgrade(_ options: [String], _ variant: PostRenderers.Variant) throws(CallFailure) -> String {
        let prompt = "the chart as you install it: a folder, REPOSITORY/NAME, or an oci:// reference"
        let known = spec.chart.flatMap { FileManager.default.fileExists(atPath: $0) ? $0 : nil }
        let chart = if let known { known } else { try prompts.value(of: "CHART", prompt) }
        // Later values win: the release's own (on standard input), HELM_VALUES, and then the plan's files.
        var arguments = ["upgrade", name, chart, isInstallation ? "--install" : "--reset-values", "-f", "-"]
        let values = try deployedValues()
        if let file = request.variables["HELM_VALUES"] { arguments += ["-f", file] }
        if let version = spec.version { arguments += ["--version", version] }
        if variant != .withoutPlan { arguments += spec.valuesFiles.flatMap { ["-f", folder.path($0)] } }
        return try postRenderers().withProgram(variant) { program throws(CallFailure) in
            try helm(arguments + options, program: program, input: values, isSlow: true)
        }
    }

    // MARK: Going back

    /// Whether the release is back at this revision. Throws if a rollback would overwrite somebody else's upgrade.
    private func isRolledBack(to revision: Int) throws(CallFailure) -> Bool {
        guard let latest = try latest(), latest.number != revision else { return true }
        if latest.status == "deployed", latest.isRollback(to: revision) { return true }
        let isFromRehearse = latest.status == "failed" ? latest.isRollback : latest.isByRehearse
        if isFromRehearse { return false }
        // Somebody else's upgrade is harmless if it has deployed the same objects as this plan's revision.
        let history = try Fragment(json: helm(["history", name, "-o", "json"])).items ?? []
        let number = history.last { $0.text("description")?.hasPrefix(revisionMark) == true }?.text("revision")
        let planObjects = try client.parse(manifest(of: number.flatMap { Int($0) } ?? revision + 1))
        let now = try client.parse(manifest())
        let isSame = planObjects.allSatisfy { object in
            now.contains {
                ObjectEdit(from: object, to: $0).isEmpty
                    && $0[at: ["spec", "replicas"]] == object[at: ["spec", "replicas"]]
            }
        }
        guard isSame, planObjects.count == now.count else {
            throw CallFailure(
                "release \(name) has been upgraded since the rollout, and undoing would overwrite that", isFinal: true)
        }
        return false
    }

    /// `helm rollback` would restart all pods without handovers. So these edits come first, while the pods are held.
    func reversals(to revision: Int) throws(CallFailure) -> [ObjectEdit] {
        guard try !isRolledBack(to: revision) else { return [] }
        let all = try edits(from: manifest(), to: manifest(of: revision))
        if let gone = all.first(where: { $0.old == nil && $0.new.text("kind") == "ConfigMap" }) {
            throw CallFailure(
                "the old pods may need \(gone.name.resource), which only helm rollback brings back; that restarts the "
                    + "pods without handovers", isFinal: true)
        }
        return all.filter { $0.old != nil }
    }

    /// Call this only after the `reversals` are written and the pods are replaced, so that it restarts none.
    func rollBack(to revision: Int) throws(CallFailure) {
        guard try !isRolledBack(to: revision) else { return }
        try requireAllPods(from: manifest(), to: manifest(of: revision))
        try helm(["rollback", name, "\(revision)", "--no-hooks"], isSlow: true)
    }
}
