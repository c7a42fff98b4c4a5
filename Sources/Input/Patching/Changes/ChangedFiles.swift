import Indirection
import InputFields
import Manifests
package import ModelFile
package import ModelSources
import SavedText
package import SystemModel

/// A change in the form that the user edits: values for a chart, a patch of a custom resource, edited copies of their
/// own manifests, or patches of live objects.
///
/// The change is split into parts, one for each kind of setting. A part goes into the chart's values or the operator's
/// resource if they have a key for it, else into the objects themselves. If neither is safe, it becomes an `Omission`.
/// A `ModelRereader`, if given, loads the model again with a part applied, to confirm that it takes effect.
package struct ChangedFiles: Sendable {
    /// A part of the change that is not written to any file.
    package struct Omission: Sendable {
        package let what: String
        package let why: String
        /// How to make it by hand; empty if an operator would undo that.
        package let lines: [String]
        /// A person can make it, and the patch is read back as if they had.
        package let isPossible: Bool
    }

    package let owner: ManifestOwner
    /// Edited copies, by the path of the original.
    package private(set) var texts: [String: String] = [:]
    /// The edited manifests that are safe for `kubectl apply`. Changes to the other manifests are in `patches`.
    package private(set) var applicable: [String] = []
    /// The texts of new files, by name.
    package private(set) var added: [String: String] = [:]
    /// Values for the chart.
    package private(set) var values: Fragment?
    /// For `kubectl patch`, or for the post-renderer of a chart.
    package private(set) var patches: [Fragment] = []
    /// New objects that are not part of an edited copy.
    package private(set) var objects: [Fragment] = []
    package private(set) var omissions: [Omission] = []
    /// The changes for which the chart has no key.
    package private(set) var unsupportedByChart: [String] = []
    /// StatefulSets that must be deleted and created again, because their volumeClaimTemplates change.
    package private(set) var recreated: [String] = []

    /// The objects with the edits that are made in the objects themselves.
    private var direct: ObjectEditor
    /// The objects as they will be after the edits that are made through chart values, a custom resource or by hand.
    private var indirect: ObjectEditor
    private var resourceSpec: Fragment?
    /// The edits that `direct` contains, for the instructions of `lines`.
    private var directEdits = FileChange()
    /// The edits that were tried so far, in any form. They serve only as the cache key of `ModelRereader.confirms`.
    private var triedEdits = FileChange()
    @Indirect private var loaded: LoadedModel

    package init(_ change: FileChange, of loaded: LoadedModel, rereader: ModelRereader? = nil) {
        self.loaded = loaded
        owner = loaded.owner
        direct = ObjectEditor(loaded)
        indirect = direct
        for case .file(let name, let lines) in change.edits { added[name] = lines.joined(separator: "\n") + "\n" }
        for part in parts(of: change, rereader) {
            triedEdits.edits += part.edits
            do {
                try add(part, rereader)
            } catch {
                let lines = error.isFinal ? [] : FileChange(part.edits).lines(template: "the workload's spec.template")
                let edited = error.isFinal ? nil : part.appliedByHand(to: indirect)
                indirect = edited ?? indirect
                // The running servers get a directive by CONFIG SET, whatever the files say.
                let isPossible = edited != nil || part.setting == .directives && !error.isFinal
                omissions.append(
                    Omission(what: part.displayName, why: error.reason, lines: lines, isPossible: isPossible))
            }
        }
        // This must follow the loop, because `write` replaces `patches` for each direct edit.
        if let patch = resourcePatch(resourceSpec) { patches.append(patch) }
        recreated = (direct.changed + indirect.changed).filter {
            $0.patch[at: ["spec", "volumeClaimTemplates"]] != nil
        }
        .compactMap { $0.before[at: ["metadata", "name"]]?.text }
    }

    /// A PodDisruptionBudget that the chart's keys don't describe is treated like any other object.
    private func parts(of change: FileChange, _ rereader: ModelRereader?) -> [SettingChange] {
        let parts = SettingChange.all(in: change)
        guard case .chart(let chart) = owner, let budget = parts.first(where: { $0.setting == .budget }),
            !usesChartKeys(for: budget, chart, rereader)
        else { return parts }
        let edits = parts.filter(\.setting.addsObjects).flatMap(\.edits)
        return parts.filter { !$0.setting.addsObjects } + [SettingChange(setting: .objects, edits: edits)]
    }

    /// An existing PodDisruptionBudget changes through the keys only if they have created it. A new one is not left
    /// to a chart that would also select the pods of its Job.
    private func usesChartKeys(for budget: SettingChange, _ chart: ManifestOwner.Chart, _ rereader: ModelRereader?)
        -> Bool
    {
        if let existing = (try? budget.applied(to: direct))?.updated.first {
            // Without Helm to confirm the effect, only the chart's usual label tells it from one in extraDeploy.
            let hasChartLabel = existing.before[at: ["metadata", "labels", "app.kubernetes.io/name"]] != nil
            guard isOwnedByHelm(existing.node), hasChartLabel || rereader?.rendersChart == true else { return false }
        } else if chart.known?.hookJob != nil {
            return false
        }
        return chartValues(for: budget, chart, rereader) != nil
    }

    private func isOwnedByHelm(_ object: YAMLNode) -> Bool {
        object["metadata"]?["annotations"]?["meta.helm.sh/release-name"] != nil
            || object.location.file.flatMap { loaded.generatedText(at: $0) } != nil
    }

    /// Throws if Helm owns an object of the part: after `kubectl apply` of it, Helm 4 would refuse the next upgrade.
    private func requireUnowned(_ part: SettingChange) throws(UnsafeEdit) {
        let edited = try part.applied(to: direct)
        let keys = (edited.added + edited.updated.map(\.after)).compactMap { ObjectKey($0.node(at: location)) }
        let owned = loaded.editable.listed.first { isOwnedByHelm($0.node) && keys.contains(where: $0.key.matches) }
        if let owned { throw UnsafeEdit("Helm owns \(owned.key.reference), so it must change in your values") }
    }

    private mutating func add(_ part: SettingChange, _ rereader: ModelRereader?) throws(UnsafeEdit) {
        switch owner {
        case .user: try makeDirectly(part, rereader)
        case .chart(let chart):
            guard let newFields = chartValues(for: part, chart, rereader) else {
                if part.setting.addsObjects { try requireUnowned(part) }
                try makeDirectly(part, rereader)
                if !part.setting.addsObjects { unsupportedByChart.append(part.displayName) }
                return
            }
            values = values?.overlaid(with: newFields) ?? newFields
            indirect = (try? part.applied(to: indirect)) ?? indirect
        case .resource where part.setting.addsObjects: try makeDirectly(part, rereader)
        case .resource(let resource):
            guard let newFields = fields(for: part, resource, rereader) else {
                if part.setting == .claims, let fields = resource.release?.claimFields {
                    throw UnsafeEdit(
                        "they need new StatefulSets, so create \(owner.displayName) with \(fields)", isFinal: true)
                }
                let version = resource.release?.simulatedTag ?? ""
                var reason = "make this change in \(owner.displayName), if it has a field for it"
                if resource.table != nil {
                    reason = "\(owner.displayName) has no suitable field in version \(version)"
                    if resource.node == nil { reason += ", or is not in the input" }
                }
                throw UnsafeEdit(
                    "\(reason); its operator would undo a direct change to the StatefulSet or Deployment",
                    isFinal: resource.table != nil)
            }
            resourceSpec = resourceSpec?.overlaid(with: newFields) ?? newFields
            indirect = (try? part.applied(to: indirect)) ?? indirect
        }
    }

    // MARK: Charts and operators

    /// The first values that make the change without removing any of the chart's objects; nil if there are none.
    private func chartValues(for part: SettingChange, _ chart: ManifestOwner.Chart, _ rereader: ModelRereader?)
        -> Fragment?
    {
        let renderer = rereader.flatMap { $0.rendersChart ? $0 : nil }
        // Only Helm can tell whether a chart has a conventional key, and a list such as extraDeploy may be in use.
        let table = chart.table ?? (renderer == nil ? nil : KeyTable.conventional)
        guard renderer != nil || part.setting != .objects else { return nil }
        for alternative in table?.alternatives[part.setting] ?? [] {
            guard let chartValues = part.values(alternative, of: loaded) else { continue }
            var values: Fragment = [:]
            values[at: chart.valuesPath] = chartValues
            guard let renderer else { return values }
            guard let changed = renderer.read(ModelPatch(values: Fragment.file(of: [values]))),
                part.isApplied(in: changed)
            else { continue }
            let keys = Set(changed.editable.listed.map(\.key))
            if loaded.editable.listed.allSatisfy({ keys.contains($0.key) }) { return values }
        }
        return nil
    }

    /// The fields of the custom resource's spec that make the change; nil if there are none.
    private func fields(for part: SettingChange, _ resource: ManifestOwner.Resource, _ rereader: ModelRereader?)
        -> Fragment?
    {
        let spec = resource.node?["spec"].map { Fragment($0).overlaid(with: resourceSpec ?? [:]) }
        for alternative in resource.table?.alternatives[part.setting] ?? [] {
            guard let fields = part.values(alternative, of: loaded, spec: spec) else { continue }
            // A new number of replicas can't be checked here, because it needs the rest of the patch.
            guard let rereader, spec != nil, part.setting != .replicas, let patch = resourcePatch(fields) else {
                return fields
            }
            if let changed = rereader.read(ModelPatch(patches: [patch], at: location)), part.isApplied(in: changed) {
                return fields
            }
        }
        return nil
    }

    private func resourcePatch(_ spec: Fragment?) -> Fragment? {
        guard let spec, case .resource(let resource) = owner else { return nil }
        var version = resource.node?["apiVersion"]?.text ?? resource.apiVersion
        // kubectl patches the preferred version, which came with the same release.
        if resource.release?.has(.nodeConfVolume) == true { version.replace("/v1beta1", with: "/v1beta2") }
        var patch: Fragment = [
            "apiVersion": .string(version),
            "kind": .string(resource.kind), "metadata": ["name": .string(resource.name)], "spec": spec,
        ]
        let namespaceSource = resource.node ?? loaded.editable.workloads.first?.node
        patch[at: ["metadata", "namespace"]] = namespaceSource?["metadata"]?["namespace"].map(Fragment.init)
        return patch
    }

    // MARK: Objects

    /// Works on a copy, so that a part that throws leaves no partial edit behind.
    private mutating func makeDirectly(_ part: SettingChange, _ rereader: ModelRereader?) throws(UnsafeEdit) {
        var next = self
        next.direct = try part.applied(to: direct)
        try next.write()
        if part.setting == .directives, let rereader {
            let hasEffect = rereader.confirms(ModelRereader.Edits(triedEdits, of: loaded)) {
                rereader.read(next.patch).map(part.isApplied) == true
            }
            guard hasEffect else {
                throw UnsafeEdit("something that can't be edited here would override the new value")
            }
        }
        next.directEdits.edits += part.edits
        self = next
    }

    /// The file in which the user keeps an object; nil for a dump, or if the object is generated.
    private func userFile(of node: YAMLNode) -> SourceFile? {
        guard case .user = owner, !loaded.editable.isPatched, let path = node.location.file else { return nil }
        let isDump = loaded.editable.objects(inFile: path).contains {
            $0.key.kind == "Pod" || $0.isLive && !$0.key.isState
        }
        return isDump || loaded.generatedText(at: path) != nil ? nil : loaded.modelFiles.first { $0.path == path }
    }

    /// The input is the user's own files, without a dump, a rendered chart or an earlier patch.
    package var isUserFilesOnly: Bool {
        guard !loaded.hasDump, !loaded.editable.isPatched else { return false }
        guard let workload = direct.workloads.first else { return loaded.editable.listed.isEmpty }
        return userFile(of: workload.node) != nil
    }

    /// Turns the direct edits into edited copies of the user's files, and into patches for all other objects.
    /// Each call rebuilds `texts`, `applicable`, `patches` and `objects` in memory. Nothing is written to disk.
    private mutating func write() throws(UnsafeEdit) {
        texts = [:]
        applicable = []
        let first = direct.workloads.first?.node
        let workloadFile = first.flatMap(userFile)
        let changed = direct.changed
        var files = changed.compactMap { userFile(of: $0.node) }
        if !direct.added.isEmpty, let workloadFile { files.append(workloadFile) }
        var areNewObjectsInApplicableFile = false
        while let file = files.first {
            files.removeAll { $0.path == file.path }
            var filePatches = changed.filter { $0.node.location.file == file.path }.map(\.patch)
            // The namespace may be the command line's, and not the file's.
            for index in filePatches.indices where loaded.editable.hasNamespaceOption {
                filePatches[index][at: ["metadata", "namespace"]] = nil
            }
            let neighbour = first.flatMap { ObjectKey($0) }
            if file.path == workloadFile?.path,
                let text = try? EditedManifest.text(
                    of: file, patches: filePatches, adding: direct.added, beside: neighbour)
            {
                texts[file.path] = text
                areNewObjectsInApplicableFile = isApplicable(file)
            } else {
                texts[file.path] = try EditedManifest.text(of: file, patches: filePatches, adding: [], beside: nil)
            }
            if isApplicable(file) { applicable.append(file.path) }
        }
        patches = changed.filter { !applicable.contains($0.node.location.file ?? "") }.map(\.patch)
        objects = areNewObjectsInApplicableFile ? [] : direct.added
        // The patch of the failback job (a CronJob) is exempt, because Rehearse generates all of its text.
        let secrets: KnownSecrets = loaded.secretsOfServers
        guard !patches.contains(where: { $0["kind"]?.text != "CronJob" && $0.hasPassword(orAnyOf: secrets) }) else {
            throw UnsafeEdit("a patch would have to repeat a password that is written next to it")
        }
        if let (path, text) = configuration { texts[path] = text }
    }

    /// Whether applying the whole file is safe. Nodes and Rehearse's own documents only describe the cluster, and a
    /// Secret may hold a placeholder.
    private func isApplicable(_ file: SourceFile) -> Bool {
        let objects = loaded.editable.objects(inFile: file.path)
        return !objects.contains { ["Node", "Secret"].contains($0.key.kind) || $0.isLive }
            && !file.text.contains(FileHeader.apiVersion)
    }

    /// The edited redis.conf, if there is one next to the manifests.
    private var configuration: (path: String, text: String)? {
        guard let path = loaded.editable.configuration, let text = direct.configuration,
            text != loaded.modelFiles.first(where: { $0.path == path })?.text
        else { return nil }
        return (path, text)
    }

    /// The path of a redis.conf that changes, unless the manifests have the same change.
    package var looseConfiguration: String? {
        let isInManifests = direct.configuringTexts != ObjectEditor(loaded).configuringTexts
        return isInManifests ? nil : configuration?.path
    }

    // MARK: Reading it

    private var location: InputLocation { loaded.editable.workloads.first?.node.location ?? loaded.location }

    /// The object changes caused by the values, or by patching a resource that the input lacks.
    /// They let the changed model be read without Helm or that resource. They also include the edits to make by hand.
    private var equivalents: (patches: [Fragment], objects: [Fragment]) {
        if case .resource(let resource) = owner, resource.node != nil { return ([], []) }
        return (indirect.changed.map(\.patch), indirect.added)
    }

    /// The new objects, in whichever form they are written.
    package var addedObjects: [Fragment] { direct.added + indirect.added }

    /// The equivalents that may be written to a file.
    package var equivalentsWithoutPasswords: (patches: [Fragment], objects: [Fragment]) {
        let secrets: KnownSecrets = loaded.secretsOfServers
        return (equivalents.patches.filter { !$0.hasPassword(orAnyOf: secrets) }, equivalents.objects)
    }

    /// Whether a patch is for a custom resource that is not among the input.
    package func lacksTarget(_ patch: Fragment) -> Bool {
        guard case .resource(let resource) = owner else { return false }
        return resource.node == nil && patch["kind"]?.text == resource.kind
    }

    /// The whole change, as a patch to apply when the model is loaded.
    package var patch: ModelPatch {
        let resource = [resourcePatch(resourceSpec)].compactMap(\.self).filter { !lacksTarget($0) }
        var patch = ModelPatch(patches: direct.changed.map(\.patch) + resource, objects: direct.added, at: location)
        patch.values = values.map { Fragment.file(of: [$0]) }
        patch.equivalentPatches = equivalents.patches.map { $0.node(at: location) }
        patch.equivalentObjects = equivalents.objects.map { $0.node(at: location) }
        patch.areEquivalentsOfValues = values != nil
        patch.hasEditsByHand = omissions.contains(where: \.isPossible)
        if let (path, text) = configuration { patch.texts[path] = text }
        return patch
    }

    /// How to make the change by hand. Parts of the user's own objects are not repeated: they may hold secrets.
    ///
    /// - Parameter template: "the StatefulSet's spec.template".
    package func lines(template: String) -> [String] {
        var lines: [String] = []
        if let values {
            let keys = values.readable.yaml()
            lines += ["# in your values for \(owner.displayName)"]
            let maxListedLines = 80
            lines += keys.count > maxListedLines ? ["# --patch FOLDER writes them to FOLDER/values.yaml"] : keys
        }
        if let resourceSpec {
            lines += ["# in \(owner.displayName)"] + Fragment.map([.init("spec", resourceSpec)]).yaml()
        }
        if !unsupportedByChart.isEmpty {
            lines.append(
                "# no key is known in \(owner.displayName) for \(unsupportedByChart.joined(separator: ", ")): "
                    + "--patch writes a post-renderer"
            )
        }
        // A generated script has this text if it goes on to run the user's own command.
        let wrapsExistingCommand = direct.changed.contains { $0.patch.texts.contains { $0.contains("\"$@\" && exit") } }
        if wrapsExistingCommand {
            lines.append("# keep your existing hook or probe: --patch writes one that runs both")
        }
        lines += directEdits.lines(template: template)
        lines += added.keys.sorted().map { "# --patch FOLDER writes FOLDER/\($0)" }
        lines += omissions.flatMap { ["# by hand: \($0.why)"] + $0.lines }
        guard let options = loaded.optionsMissing(for: lines.joined(separator: "\n")) else { return lines }
        return ["# add \(options) to see this change, which contains that name"]
    }
}

extension LoadedModel {
    /// The model's files with a change applied.
    package func files(with change: FileChange) -> ChangedFiles { ChangedFiles(change, of: self) }
}
