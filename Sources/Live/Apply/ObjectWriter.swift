import Manifests
import Patching
import Rollouts
import Runbook
import SystemModel

/// Makes a plan's change of objects, checks it, and takes it back. Each function may be called again after a failure.
///
/// A rollout calls `apply`, replaces the pods, and calls `finish`. An undo does the same with `revert` and
/// `finishRevert`. `release` writes the objects of a Helm chart, and `pending` finds the edits of all others.
final class ObjectWriter {
    /// Changes the backup, and returns once that is saved.
    typealias Remember = ((inout ObjectBackup) -> Void) throws(CallFailure) -> Void

    private let client: KubernetesClient
    private let plan: RolloutPlan
    private let change: ObjectChange
    private let pending: PendingEdits
    private let release: HelmRelease?
    let copies: ConfigMapCopies
    /// The programs that the new hooks and probes of the last preview run; nil if it has none.
    private(set) var neededPrograms: [String]?
    /// The objects that the last preview found to be changed or new, as they would be written.
    private(set) var previewedObjects: [Fragment] = []
    /// The user says that the objects of a new cluster exist already.
    private let isInstalled: Bool

    init(
        _ change: ObjectChange, in folder: PlanFolder, client: KubernetesClient, request: ApplyRequest, prompts: Prompts
    ) throws(CallFailure) {
        self.client = client
        plan = folder.plan
        self.change = change
        copies = ConfigMapCopies(plan: folder.plan, client: client)
        isInstalled = change.isInstallation && request.variables["INSTALLED"] == "yes"
        var objects = try change.manifests.map(folder.text).map(client.parse).flatMap(\.self)
        var release = try change.release.map { spec throws(CallFailure) in
            try HelmRelease(spec, in: folder, client: client, prompts: prompts, request: request)
        }
        if let missing = release, !change.isInstallation, try missing.latest() == nil {
            release = nil
            if !request.isUndo { objects += try missing.renderedByUser() }
        }
        self.release = release
        pending = PendingEdits(
            client: client, folder: folder, change: change, objects: objects,
            recreationCheck: RecreationCheck(copies: copies, accepted: request.accepted))
    }

    // MARK: Before the first change

    /// Checks that the objects are those of the plan's input.
    func checkFingerprints() throws(CallFailure) {
        let byResource = Dictionary(grouping: change.fingerprints, by: \.resource)
        for (resource, planned) in byResource.sorted(by: { $0.key < $1.key }) {
            let liveFingerprints =
                try client.get(ObjectName(resource: resource)).map(ObjectChange.Fingerprint.all) ?? []
            guard let changed = planned.first(where: { !liveFingerprints.contains($0) }) else { continue }
            throw CallFailure(
                "\(resource) is not as in the plan's input: \(changed.field) differs; make a new plan from the cluster",
                isFinal: true)
        }
    }

    /// Has the API server validate each change, and describes those that are left. It also sets `neededPrograms` and
    /// `previewedObjects`. Throws if the files would do more than the plan intends, or miss a planned restart.
    ///
    /// - Parameter wasWritten: an earlier run has made the change, so another image is somebody else's doing.
    func preview(isResumed: Bool, hasOutdatedPods: Bool = false, wasWritten: Bool = false) throws(CallFailure)
        -> [String]
    {
        guard !isInstalled else { return [] }
        let edits = try pending.all()
        if change.isInstallation, !isResumed,
            try release?.latest() != nil || edits.count(where: { $0.old == nil }) < pending.objects.count
        {
            throw CallFailure(
                "some objects of this cluster exist already; if you have created them from this folder, set "
                    + "INSTALLED=yes", isFinal: true)
        }
        for edit in edits where plan.irreversible == nil && edit.old != nil {
            // This throws if the backup would have to contain a password.
            _ = try FieldBackup.all(from: edit.old, to: edit.new)
        }
        let helmEdits = try release?.preview() ?? []
        for edit in helmEdits + edits where plan.workloads.contains(edit.name.resource) {
            let isOtherImage = edit.changesImages && change.changesImages != true && !wasWritten
            let isUnplannedRestart = edit.changesTemplate && !plan.restartsPods
            guard isOtherImage || isUnplannedRestart else { continue }
            let effect = isOtherImage ? "change the images" : "restart the pods"
            throw CallFailure(
                "the files would \(effect) of \(edit.name.resource), which the plan does not intend; make a new plan "
                    + "from the manifests or the chart version that the cluster runs", isFinal: true)
        }
        for name in change.newTemplates ?? [] where !isResumed && !hasOutdatedPods {
            guard !(helmEdits + edits).contains(where: { $0.name.resource == name && $0.changesTemplate }) else {
                continue
            }
            throw CallFailure(
                "the plan restarts the pods of \(name), but its files would not change their template; if the change "
                    + "only removes fields, make the plan with the old manifests", isFinal: true)
        }
        neededPrograms = Self.programs(ofNewScriptsIn: helmEdits + edits)
        previewedObjects = (helmEdits + edits).map(\.new)
        func line(_ edit: ObjectEdit) -> String {
            if edit.needsRecreation { return "delete \(edit.name.resource) and create it again; its pods keep running" }
            return "\(edit.old == nil ? "create" : "change") \(edit.name.resource)"
        }
        return helmEdits.map { "\(line($0)) (with Helm)" } + edits.map(line)
            + (release?.hooks ?? []).map { "run the chart's hook \($0)" }
    }

    /// The shell tools that Rehearse's new hooks and probes call; nil if there are no such scripts. Edits that change
    /// an image are skipped, because only the running image can be checked for them.
    private static func programs(ofNewScriptsIn edits: [ObjectEdit]) -> [String]? {
        var scripts: [String] = []
        for edit in edits where edit.changesTemplate && !edit.changesImages {
            let old: [String] = edit.old?.texts ?? []
            scripts += edit.new[at: Fragment.templatePath]?.texts.filter { !old.contains($0) } ?? []
        }
        scripts.removeAll { !$0.contains(HookScript.markerPrefix) }
        let words: [String] = scripts.joined().split { $0.isWhitespace || "(|;".contains($0) }.map { String($0) }
        let programs = ["awk", "cut", "getent", "grep", "head", "sed", "seq", "sleep", "timeout", "tr"]
        return scripts.isEmpty ? nil : programs.filter { words.contains($0) }
    }

    /// Risks that the user must confirm.
    func cautions() throws(CallFailure) -> [String] {
        guard !change.isInstallation, let names = try release?.unplannedChanges(), !names.isEmpty else { return [] }
        return [
            "check that the upgrade may also change or delete \(names.joined(separator: ", ")), which the plan does "
                + "not ask for; the release may have a post-renderer of your own, or another version of the chart"
        ]
    }

    // MARK: Applying

    /// Writes the change. It first creates any StatefulSet that an interrupted run left deleted, because `unpin` needs
    /// it to point the templates back at the original ConfigMaps. Each backup is saved before its write.
    ///
    /// - Parameter isOverwritten: something other than Helm has changed the ConfigMaps since an earlier call.
    func apply(_ backup: ObjectBackup, isOverwritten: Bool, remember: Remember) throws(CallFailure) {
        guard !isInstalled else { return }
        if let name = change.passwordSecret { try createPassword(name) }
        try finishRecreations()
        try copies.unpin()
        if let release {
            let revision = try release.latest(skippingFailed: true)?.number
            // On a repeated call the latest revision may be this plan's, so the first number is kept for the undo.
            try remember { $0.helmRevision = $0.helmRevision ?? revision }
            do {
                if try !release.hasChange() || backup.isReverting || isOverwritten { try release.upgrade() }
            } catch {
                // Without their StatefulSet, lost pods would not be created again.
                try? finishRecreations()
                throw error
            }
            try finishRecreations()
            if backup.isReverting { try remember { $0.isReverting = false } }
        }
        for edit in try pending.all() {
            if plan.irreversible == nil, let entry = try Self.entry(for: edit, in: backup) {
                try remember { saved in
                    saved.entries.removeAll { $0.name == edit.name }
                    saved.entries.append(entry)
                }
            }
            try client.write(edit)
        }
    }

    private func finishRecreations() throws(CallFailure) {
        for set in change.recreated { try SetRecreation(client: client, resource: set).finish() }
    }

    /// Nil if the backup needs no change. A second write, of an edited file, must still lead back to the original.
    private static func entry(for edit: ObjectEdit, in backup: ObjectBackup) throws(CallFailure) -> ObjectBackup.Entry?
    {
        var original = edit.old
        if let earlier = backup.entries.first(where: { $0.name == edit.name }) {
            guard let fields = earlier.fields else { return nil }
            for field in fields { original = original.flatMap(field.restored) }
            if original == nil { return nil }
        }
        guard let original else { return .init(name: edit.name, fields: nil) }
        return .init(name: edit.name, fields: try FieldBackup.all(from: original, to: edit.new))
    }

    private func createPassword(_ name: String) throws(CallFailure) {
        guard try client.run(["get", "secret/\(name)", "--ignore-not-found", "-o", "name"]).isEmpty else { return }
        let password = (0..<48).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
        try client.run(["create", "secret", "generic", name, "--from-file=password=/dev/stdin"], input: password)
    }

    /// The part of the change that the cluster lacks; nil if it has all of it.
    func unwrittenPart() throws(CallFailure) -> String? {
        guard !isInstalled else { return nil }
        if let edit = try pending.all().first { return "\(edit.name.resource) does not have the change" }
        if try release?.hasChange() == false { return "the latest revision of the Helm release is not this plan's" }
        return nil
    }

    /// Like `unwrittenPart`, but also checks the user's manual edits.
    func missingPart() throws(CallFailure) -> String? {
        if let part = try unwrittenPart() { return part }
        for name in plan.workloads where !change.manualMarkers.isEmpty {
            let template = try client.get(ObjectName(resource: name))?[at: ["spec", "template"]]?.json ?? ""
            if let marker = change.manualMarkers.first(where: { !template.contains($0) }) {
                return "\(name) lacks the script \"\(marker)\" of a manual step"
            }
        }
        return nil
    }

    /// Gives the objects back to the tool that deploys them, and checks that they have the change. It deletes the
    /// copies of the ConfigMaps, so the pods must have been replaced.
    func finish(_ backup: ObjectBackup) throws(CallFailure) {
        try release?.endHold()
        try disown(backup.entries.map(\.name))
        if let missing = try missingPart() {
            throw CallFailure(
                "\(missing): something else may have undone it; the next run writes it again", isFinal: true)
        }
        try copies.delete()
    }

    /// Gives up the field ownership of these objects, and always that of the plan's workloads.
    private func disown(_ names: [ObjectName]) throws(CallFailure) {
        let others = names.filter { !plan.workloads.contains($0.resource) }
        for name in plan.workloads.map({ ObjectName(resource: $0) }) + others { try client.disown(name) }
    }

    // MARK: Undoing

    /// The edits that restore the objects, validated by the API server.
    func reversals(_ backup: ObjectBackup) throws(CallFailure) -> [ObjectEdit] {
        var edits: [ObjectEdit] = []
        if let revision = backup.helmRevision { edits = try release?.reversals(to: revision) ?? [] }
        for entry in backup.entries {
            guard let fields = entry.fields, let live = try client.get(entry.name) else { continue }
            var object = live
            for field in fields {
                guard let restored = field.restored(in: object) else {
                    // A later kubectl apply or an operator has written its own annotations.
                    if field.path.first == "metadata" { continue }
                    throw CallFailure(
                        "\(field.path.joined(separator: ".")) of \(entry.name.resource) has changed since the "
                            + "rollout, and undoing would overwrite that; take that change back first", isFinal: true)
                }
                object = restored
            }
            edits.append(ObjectEdit(from: live, to: object))
        }
        edits.removeAll(where: \.isEmpty)
        for edit in edits where !edit.needsRecreation {
            try client.patch(edit.name, edit.mergePatch.json, options: ["--dry-run=server"])
        }
        // The old pods need the old generated ConfigMap, which a sync may have pruned.
        for patch in change.patches where !edits.isEmpty {
            guard try client.get(ObjectName(resource: patch.resource)) == nil else { continue }
            throw CallFailure("\(patch.resource) no longer exists; create it from your repository first", isFinal: true)
        }
        return edits
    }

    func revert(_ backup: ObjectBackup, remember: Remember) throws(CallFailure) {
        try remember { $0.isReverting = true }
        try finishRecreations()
        try copies.unpin()
        for edit in try reversals(backup) {
            try client.write(edit)
            try client.disown(edit.name)
        }
    }

    /// Rolls the Helm release back, and deletes the objects that the rollout created, except volumes, claims and
    /// namespaces. This comes last, because the new pods use those objects until they are replaced.
    func finishRevert(_ backup: ObjectBackup) throws(CallFailure) {
        if let edit = try reversals(backup).first {
            throw CallFailure(
                "\(edit.name.resource) has the change again: something else has applied it", isFinal: true)
        }
        try disown([])
        try copies.delete()
        if let revision = backup.helmRevision { try release?.rollBack(to: revision) }
        // A claim or a namespace may hold data by now.
        let preservedResourcePrefixes = ["persistentvolume", "namespace/"]
        for entry in backup.entries
        where entry.fields == nil && !preservedResourcePrefixes.contains(where: entry.name.resource.hasPrefix) {
            try client.run(["delete", entry.name.resource, "--ignore-not-found"], in: entry.name.namespace)
        }
    }
}
