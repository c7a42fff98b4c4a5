import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import SavedText
import SystemModel

/// The reason why an edit can't be made automatically.
struct UnsafeEdit: Error {
    let reason: String
    /// The user can't make it by hand either.
    let isFinal: Bool

    init(_ reason: String, isFinal: Bool = false) {
        self.reason = reason
        self.isFinal = isFinal
    }
}

/// Makes edits in copies of a model's objects. It knows nothing of files, charts or operators.
struct ObjectEditor {
    struct Object {
        let node: YAMLNode
        let before: Fragment
        var after: Fragment

        init(_ node: YAMLNode) {
            self.node = node
            before = Fragment(node)
            after = Fragment(node)
        }

        var isChanged: Bool { !before.isSame(as: after) }
        var patch: Fragment { MergePatch.between(before, after) }
    }

    private let originals: EditableObjects
    private let network: ServerCommandLine.PodNetwork
    private(set) var workloads: [Object]
    private(set) var configMaps: [Object]
    /// Existing objects that take the place of new ones: the failback job, and a PodDisruptionBudget.
    private(set) var updated: [Object] = []
    private(set) var added: [Fragment] = []
    /// The text of the redis.conf beside the manifests.
    private(set) var configuration: String?
    /// An existing hook or probe is replaced by the new one, instead of running after it.
    var replacesHandlers = false

    init(_ loaded: LoadedModel) {
        originals = loaded.editable
        network = .init(family: loaded.model.podAddressFamily, usesSecondAddress: loaded.model.usesSecondPodAddress)
        workloads = originals.workloads.map { Object($0.node) }
        configMaps = originals.configMaps.map(Object.init)
        configuration = loaded.modelFiles.first { $0.path == loaded.editable.configuration }?.text
    }

    var changed: [Object] { (workloads + configMaps + updated).filter(\.isChanged) }

    /// The server's container in a version of the workload with this index.
    func container(of workload: Int, in object: Fragment) -> Fragment? {
        containerIndex(of: workload, in: object).flatMap {
            object[at: WorkloadPath.podSpec + ["containers"]]?.items?[$0]
        }
    }

    private func containerIndex(of workload: Int, in object: Fragment) -> Int? {
        let containers = object[at: WorkloadPath.podSpec + ["containers"]]?.items ?? []
        return containers.firstIndex { $0["name"]?.text == originals.workloads[workload].container }
            ?? containers.indices.first
    }

    /// Does nothing if the objects already contain the edit.
    mutating func apply(_ edit: FileChange.Edit, only name: String? = nil) throws(UnsafeEdit) {
        switch edit {
        case .file: return
        case .only(let name, let edit): return try apply(edit, only: name)
        case .directive(let name, let value): return try set(DirectiveText(name: name, value: value))
        case .object(let object) where !workloads.isEmpty: return add(object)
        default: break
        }
        guard !workloads.isEmpty else { throw UnsafeEdit("the input has no StatefulSet or Deployment for the servers") }
        for index in workloads.indices where name == nil || originals.workloads[index].name == name {
            var object = workloads[index].after
            switch edit {
            case .workload(let entries): Self.set(entries, at: ["spec"], in: &object)
            case .workloadItem(let key, let item): Self.append(item, at: ["spec", key], in: &object)
            case .pod(let entries): Self.set(entries, at: WorkloadPath.podSpec, in: &object)
            case .podItem(let key, let item): Self.append(item, at: WorkloadPath.podSpec + [key], in: &object)
            case .withoutVolume(let volume):
                let path = WorkloadPath.podSpec + ["volumes"]
                object[at: path] = object[at: path]?.items.map { .list($0.filter { $0["name"]?.text != volume }) }
            default: try editContainer(edit, of: index, in: &object)
            }
            workloads[index].after = object
        }
    }

    private func editContainer(_ edit: FileChange.Edit, of workload: Int, in object: inout Fragment) throws(UnsafeEdit)
    {
        guard var containers = object[at: WorkloadPath.podSpec + ["containers"]]?.items,
            let index = containerIndex(of: workload, in: object)
        else { return }
        switch edit {
        case .container(let entries): Self.set(entries, at: [], in: &containers[index])
        case .containerItem(let key, let item): Self.append(item, at: [key], in: &containers[index])
        case .preStop(let hook):
            guard replacesHandlers || !originals.workloads[workload].hookFailsOverToSelf else {
                throw UnsafeEdit("the existing hook sends CLUSTER FAILOVER to its own server, and must be replaced")
            }
            try setHook("preStop", hook, in: &containers[index])
        case .announcePodAddress:
            let settings = configuringTexts.texts + [configuration].compactMap(\.self)
            try ServerCommandLine.requirePodNetwork(of: object, settings: settings, pods: network)
            try ServerCommandLine.announcePodAddress(in: &containers[index])
        case .postStart(let hook): try setHook("postStart", hook, in: &containers[index])
        case .readiness(let script):
            containers[index][at: ["readinessProbe"]] = try Self.probe(
                script, before: replacesHandlers ? nil : containers[index]["readinessProbe"])
        default: return
        }
        object[at: WorkloadPath.podSpec + ["containers"]] = .list(containers)
    }

    /// A hook has one handler, so the existing one becomes the last command of the new one.
    private func setHook(_ name: String, _ hook: HookScript, in container: inout Fragment) throws(UnsafeEdit) {
        let existing = replacesHandlers ? nil : container[at: ["lifecycle", name]]
        if existing?.runs(hook) == true { return }
        var command: [Fragment] = []
        for entry in existing?.entries ?? [] where entry.value != .null {
            switch entry.key {
            case "exec": command = entry.value["command"]?.items ?? []
            case "sleep": command = ["sleep", .string(entry.value["seconds"]?.text ?? "0")]
            default: throw UnsafeEdit("the container has a \(name) hook of type \(entry.key), and can have only one")
            }
        }
        // An earlier version of our hook has the user's own command after `sh -c SCRIPT sh`.
        if name == "preStop", command.count > 2, let script = command[2].text,
            script.contains("\(hook.function)() ("), script.contains("preStop: no handover")
        {
            command = Array(command.dropFirst(4))
        }
        let combined = hook.command(then: command.map { .string($0.text ?? "") })
        container[at: ["lifecycle", name]] = ["exec": ["command": combined]]
    }

    /// The existing probe keeps its timings, and its command runs after the script. The script makes a connection, so
    /// it replaces a tcpSocket.
    private static func probe(_ script: HookScript, before existing: Fragment?) throws(UnsafeEdit) -> Fragment {
        guard var probe = existing, probe.entries?.isEmpty == false else {
            return .map([.init("exec", ["command": script.command()])] + FileChange.probeTimings)
        }
        if probe.runs(script) { return probe }
        for handler in ["httpGet", "grpc"] where (probe[handler] ?? .null) != .null {
            throw UnsafeEdit("the container has a readinessProbe of type \(handler), and can have only one")
        }
        let command = probe[at: ["exec", "command"]]?.items ?? []
        probe[at: ["tcpSocket"]] = nil
        probe[at: ["exec"]] = ["command": script.command(then: command.map { .string($0.text ?? "") })]
        return probe
    }

    private static func set(_ entries: [Fragment.Entry], at path: [String], in object: inout Fragment) {
        object[at: path] = (object[at: path] ?? [:]).overlaid(with: .map(entries))
    }

    private static func append(_ item: Fragment, at path: [String], in object: inout Fragment) {
        let items = object[at: path]?.items ?? []
        if !items.contains(where: item.isSame) { object[at: path] = .list(items + [item]) }
    }

    /// Manifests without a namespace are applied with `-n`, and their new objects must be too.
    private mutating func add(_ object: Fragment) {
        var object = object
        let path = ["metadata", "namespace"]
        if workloads[0].before[at: path] == nil { object[at: path] = nil }
        let key = ObjectKey(object.node(at: workloads[0].node.location))
        let exists = originals.listed.contains { key?.matches($0.key) == true && Fragment($0.node).contains(object) }
        guard !exists, !added.contains(object) else { return }
        guard let old = originals.listed.first(where: { key?.matches($0.key) == true }),
            let paths = Self.fieldsToUpdate(in: old, from: object)
        else { return added.append(object) }
        var existing = Object(old.node)
        for path in paths { existing.after[at: path] = object[at: path] }
        updated.removeAll { $0.before == existing.before }
        updated.append(existing)
    }

    /// The fields that an existing object takes from a new one of the same name; nil if it is replaced as a whole.
    private static func fieldsToUpdate(in old: ListedObject, from new: Fragment) -> [[String]]? {
        switch old.key.kind {
        case "CronJob":
            // The user's schedule stays.
            return ["initContainers", "containers"].map { ["spec", "jobTemplate"] + WorkloadPath.podSpec + [$0] }
        case "PodDisruptionBudget":
            let selectors = [old.node, new.node(at: old.node.location)].map { object in
                object["spec"]?["selector"].map { LabelSelector($0) }
            }
            return selectors[0] == selectors[1] ? [["spec", "maxUnavailable"], ["spec", "minAvailable"]] : nil
        default: return nil
        }
    }

    // MARK: Directives

    /// The parts of the objects that may set a directive.
    var configuringTexts: Fragment {
        var copy = self
        var parts: [Fragment] = []
        copy.editTexts { part, _ in parts.append(part) }
        return .list(parts)
    }

    /// Visits the values of the ConfigMaps, with their keys, and the command lines and variables of the containers.
    private mutating func editTexts(_ edit: (inout Fragment, _ key: String?) -> Void) {
        for index in configMaps.indices where configMaps[index].after["immutable"]?.text != "true" {
            for var entry in configMaps[index].after["data"]?.entries ?? [] where !entry.key.contains("sentinel") {
                edit(&entry.value, entry.key)
                configMaps[index].after[at: ["data", entry.key]] = entry.value
            }
        }
        for index in workloads.indices {
            let server = containerIndex(of: index, in: workloads[index].after)
            for list in ["containers", "initContainers"] {
                guard var containers = workloads[index].after[at: WorkloadPath.podSpec + [list]]?.items else {
                    continue
                }
                for position in containers.indices where list != "containers" || position == server {
                    for key in ["command", "args", "env"] {
                        guard var part = containers[position][key] else { continue }
                        edit(&part, nil)
                        containers[position][at: [key]] = part
                    }
                }
                workloads[index].after[at: WorkloadPath.podSpec + [list]] = .list(containers)
            }
        }
    }

    /// Every place that sets the directive gets the value, so it does not matter which of them wins.
    private mutating func set(_ directive: DirectiveText) throws(UnsafeEdit) {
        let isSetInObjects = directive.count(in: configuringTexts).all > 0
        var isWritten = isSetInObjects
        var comesFromVariable = false
        editTexts { part, key in
            if isSetInObjects {
                guard let changed = directive.replacing(in: part) else {
                    comesFromVariable = true
                    return
                }
                part = changed
            } else if let key, key.contains("conf"), let text = part.text, DirectiveText.configuresCluster(text) {
                part = .string(directive.appended(to: text))
                isWritten = true
            } else if let changed = directive.inserted(in: part) {
                part = changed
                isWritten = true
            }
        }
        if comesFromVariable { throw UnsafeEdit("its value comes from a variable") }
        if let text = configuration {
            let isSetInFile = directive.count(in: .string(text)).all > 0
            configuration = isSetInFile ? directive.replacing(in: .string(text))?.text : directive.appended(to: text)
            isWritten = isWritten || configuration != nil
        }
        guard isWritten else {
            throw UnsafeEdit("the input does not show the servers' configuration in a form that can be edited")
        }
    }
}

extension Fragment {
    fileprivate func runs(_ script: HookScript) -> Bool {
        texts.contains { $0.hasPrefix(script.definition.joined(separator: "\n")) }
    }

    /// Whether this fragment has all values of another, and possibly more keys.
    fileprivate func contains(_ other: Fragment) -> Bool {
        if let entries = other.entries { return entries.allSatisfy { self[$0.key]?.contains($0.value) ?? false } }
        if let items, let others = other.items { return items.elementsEqual(others) { $0.contains($1) } }
        return text != nil && text == other.text
    }
}
