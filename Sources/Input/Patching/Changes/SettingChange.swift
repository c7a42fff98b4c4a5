import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import SavedText
import SystemModel

/// All edits of one kind of setting, such as the preStop hook or the directives. It applies them to objects, or
/// expresses them as values for the keys of a chart or an operator's resource.
struct SettingChange {
    let setting: KeyTable.Setting
    let edits: [FileChange.Edit]

    /// Groups the edits by setting. The groups are in the order of their first edits.
    static func all(in change: FileChange) -> [SettingChange] {
        var settings: [KeyTable.Setting] = []
        for setting in change.edits.compactMap(KeyTable.Setting.init) where !settings.contains(setting) {
            settings.append(setting)
        }
        return settings.map { setting in
            SettingChange(setting: setting, edits: change.edits.filter { KeyTable.Setting($0) == setting })
        }
    }

    var directives: [DirectiveText] {
        edits.compactMap { edit in
            if case .directive(let name, let value) = edit { DirectiveText(name: name, value: value) } else { nil }
        }
    }

    /// The limit of the PodDisruptionBudget that it adds or changes.
    private var maxUnavailable: Fragment? {
        guard case .object(let budget)? = edits.first else { return nil }
        return budget[at: ["spec", "maxUnavailable"]]
    }

    /// For messages.
    var displayName: String {
        switch setting {
        case .hook: "the preStop hook"
        case .startHook: "the postStart hook"
        case .address: "cluster-announce-ip"
        case .claims: "the volume claims"
        case .budget: "the PodDisruptionBudget"
        case .objects: "the new objects"
        case .directives: directives.map { "\($0.name) \($0.value)" }.joined(separator: ", ")
        default: setting.field?.last ?? ""
        }
    }

    func applied(to editor: ObjectEditor) throws(UnsafeEdit) -> ObjectEditor {
        var editor = editor
        for edit in edits { try editor.apply(edit) }
        return editor
    }

    /// The objects after a person has made the edits, and has replaced any hook or probe that is in the way. Nil if
    /// the input does not show where to make them.
    func appliedByHand(to editor: ObjectEditor) -> ObjectEditor? {
        var replacing = editor
        replacing.replacesHandlers = true
        guard var edited = try? applied(to: replacing) else { return nil }
        edited.replacesHandlers = false
        return edited
    }

    /// Whether a model that was loaded with new values or a patch contains the change.
    func isApplied(in changed: LoadedModel) -> Bool {
        if setting == .directives {
            return directives.allSatisfy { directive in
                directive.names.contains { changed.writtenDirectives[$0]?.lowercased() == directive.value.lowercased() }
            }
        }
        guard case .kubernetes(let deployment) = changed.model.deployment else { return false }
        switch setting {
        // A chart may give the same affinity to its Job.
        case .affinity where deployment.hookJobs.contains { !$0.spec.affinity.podAnti.required.isEmpty }: return false
        case .claims: return deployment.files.allSatisfy { $0.identity >= .volume }
        case .budget:
            let specs = changed.editable.listed.filter { $0.key.kind == "PodDisruptionBudget" }.map { $0.node["spec"] }
            let hookJobLabels = HookJobReader.labels(ofJobsAmong: changed.editable.listed)
            let selectors = specs.compactMap { $0?["selector"] }.map { LabelSelector($0) }
            // The PDB must cover the servers, select no pod of a Helm hook's Job, and have the wanted limit.
            return deployment.hasPDB && !selectors.contains { hookJobLabels.contains(where: $0.matches) }
                && specs.contains { $0?["maxUnavailable"]?.text == maxUnavailable?.text && $0?["minAvailable"] == nil }
        default:
            // The change is present if making it again changes nothing.
            guard let editor = try? applied(to: ObjectEditor(changed)) else { return false }
            return editor.changed.isEmpty && editor.added.isEmpty
        }
    }

    // MARK: Values

    /// The values for one alternative set of keys; nil if these keys can't express the change, or would drop something.
    ///
    /// - Parameter spec: the custom resource's spec, if it is among the input.
    func values(_ alternative: [KeyTable.Key], of loaded: LoadedModel, spec: Fragment? = nil) -> Fragment? {
        let original = ObjectEditor(loaded)
        guard let editor = setting == .directives ? original : try? applied(to: original) else { return nil }
        var values: Fragment = [:]
        for key in alternative {
            let names = loaded.editable.workloads.map(\.name)
            // Followers that don't exist yet get the same change as the leaders.
            let workload = names.firstIndex { $0.hasSuffix(key.suffix ?? "") } ?? 0
            let value =
                setting == .directives
                ? directiveValue(key, in: editor.configuringTexts, spec: spec)
                : value(key, workload, editor, masters: loaded.model.shape.masters, spec: spec)
            guard let value else { return nil }
            values[at: key.path] = value
        }
        // New objects contain none of the user's data.
        let repeatsPassword = setting != .objects && values.hasPassword(orAnyOf: loaded.secretsOfServers)
        return values.entries?.isEmpty == false && !repeatsPassword ? values : nil
    }

    private func value(_ key: KeyTable.Key, _ workload: Int, _ editor: ObjectEditor, masters: Int, spec: Fragment?)
        -> Fragment?
    {
        func field(_ object: Fragment) -> Fragment? {
            guard let path = setting.field else { return nil }
            return (path.count == 1 ? editor.container(of: workload, in: object) : object)?[at: path]
        }
        let before = field(editor.workloads[workload].before)
        let after = field(editor.workloads[workload].after)
        let pods = podCount(editor)
        switch key.source {
        case .literal(let value): return value
        case .whole where setting == .objects: return editor.added.isEmpty ? nil : .list(editor.added)
        // Nulls in the difference remove entries from the user's values, such as another handler of the hook.
        case .whole: return after.map { $0.withoutNulls.overlaid(with: MergePatch.difference(before, $0)) }
        case .difference: return after.map { MergePatch.difference(before, $0) }
        case .extendedList:
            let old = before?.items ?? []
            let added = (after?.items ?? []).dropFirst(old.count)
            guard let spec else { return .list(old + added) }
            return .list((spec[at: key.path]?.items ?? []) + added)
        case .hookCommand(let hook): return after?[at: [hook, "exec", "command"]]
        case .ownProbe:
            var probe = after?.withoutNulls
            guard let spec, case .readiness(let script)? = edits.first else { return probe }
            if spec[at: key.path + ["exec"]] == nil { probe?[at: ["exec", "command"]] = script.command() }
            return probe.map { $0.overlaid(with: MergePatch.difference(spec[at: key.path], $0)) }
        case .containerPatches:
            guard let spec, let after else { return nil }
            return containerPatches(spec[at: key.path]?.items ?? [], before: before, after: after)
        case .jobAffinity:
            var affinity = after?.withoutNulls
            affinity?[at: ["podAntiAffinity"]] = [:]
            return affinity
        case .maxUnavailable: return maxUnavailable
        case .replicaCount: return .plain("\(pods - masters)")
        case .podCount: return editor.workloads.count == 1 ? .plain("\(pods)") : nil
        case .replicasPerMaster: return .plain("\(pods / max(1, masters) - 1)")
        case .configurationLines, .directive, .directiveMap: return nil
        }
    }

    /// The pods afterwards, including those of workloads that an operator will create.
    private func podCount(_ editor: ObjectEditor) -> Int {
        var replicasByWorkload: [String?: Fragment] = [:]
        for workload in editor.workloads.map(\.after) {
            replicasByWorkload[workload[at: ["metadata", "name"]]?.text] = workload[at: ["spec", "replicas"]] ?? 1
        }
        for case .only(let name, .workload(let entries)) in edits where setting == .replicas {
            replicasByWorkload[name] = entries.first?.value
        }
        return replicasByWorkload.values.reduce(0) { $0 + (Int($1.text ?? "") ?? 1) }
    }

    /// A merge patch replaces the whole list, so the user's other items are repeated.
    private func containerPatches(_ existing: [Fragment], before: Fragment?, after: Fragment) -> Fragment {
        var items = existing
        let index = items.firstIndex { $0["name"]?.text == "server" } ?? items.count
        if index == items.count { items.append(["name": "server"]) }
        var change: Fragment = [:]
        change[at: setting.field ?? []] = MergePatch.difference(before, after)
        if case .readiness(let script)? = edits.first, items[index][at: ["readinessProbe", "exec"]] == nil {
            change[at: ["readinessProbe", "exec", "command"]] = script.command()
        }
        items[index] = items[index].overlaid(with: change).withoutNulls
        return .list(items)
    }

    private func directiveValue(_ key: KeyTable.Key, in texts: Fragment, spec: Fragment?) -> Fragment? {
        let directives = directives
        switch key.source {
        case .directive(let name):
            guard directives.map(\.name) == [name], directives[0].count(in: texts) == (all: 1, options: 0) else {
                return nil
            }
            return .plain(directives[0].value)
        case .configurationLines(let start, let end, let isMarkerOptional):
            // An option on the command line would override the line.
            guard directives.allSatisfy({ $0.count(in: texts).options == 0 }) else { return nil }
            let lines = texts.texts.first { $0.contains(start) }?.split(
                separator: "\n", omittingEmptySubsequences: false)
            guard lines != nil || isMarkerOptional else { return nil }
            let userLines = (lines ?? []).drop { !$0.contains(start) }.dropFirst().prefix { String($0).trimmed != end }
            let kept = userLines.filter { line in
                !line.isEmpty && !directives.contains { $0.count(in: .string(String(line))).all > 0 }
            }
            return .script(kept.map { String($0).trimmed } + directives.map { "\($0.name) \($0.value)" })
        case .extendedList:
            // A merge patch replaces the whole list, so its other items must be known.
            // The operator sets the list after the start, which is too late to load an AOF.
            guard let spec, !directives.contains(where: { $0.name == "appendonly" }) else { return nil }
            let kept = (spec[at: key.path]?.items ?? []).filter { item in
                !directives.contains { $0.count(in: item).all > 0 }
            }
            return .list(kept + directives.map { .string("\($0.name) \($0.value)") })
        case .directiveMap(let operatorDirectives):
            return directives.contains { operatorDirectives.contains($0.name) }
                ? nil : .map(directives.map { .init($0.name, .string($0.value)) })
        default: return nil
        }
    }
}

extension Fragment {
    var withoutNulls: Fragment {
        guard let entries else { return self }
        return .map(entries.filter { $0.value != .null }.map { Entry($0.key, $0.value.withoutNulls) })
    }
}
