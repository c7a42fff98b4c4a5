import Kubernetes
import SavedText
import SystemModel

/// Finds the files and objects that an edit belongs to, and makes it in all of them.
struct ManifestChange {
    private let files: [String: SourceFile]
    private let deployment: KubernetesDeployment
    private let directives: [(name: String, place: Place)]

    init(
        _ files: [String: SourceFile], _ deployment: KubernetesDeployment, _ directives: [(name: String, place: Place)]
    ) {
        self.files = files
        self.deployment = deployment
        self.directives = directives
    }

    /// A workload whose pods are servers.
    private struct Workload {
        var node: YAMLNode
        /// The list that it is an item of.
        var list: YAMLNode?
        /// Its index in the roster.
        var set: Int
    }

    /// The new texts. Empty unless the edit can be made in every workload, because a partial change would be wrong.
    func texts(with edit: FileChange.Edit, only name: String? = nil) -> [(path: String, text: String)] {
        switch edit {
        case .directive(let name, let value):
            return DirectiveChange(files, directives).text(setting: name, to: value).map { [$0] } ?? []
        case .only(let name, let edit): return texts(with: edit, only: name)
        default: break
        }
        var changed: [(path: String, text: String)] = []
        for file in files.values.sorted(by: { $0.path < $1.path }) {
            guard let documents = try? YAMLReader.manifests(of: file) else { continue }
            let found = documents.flatMap(workloads).filter {
                name == nil || deployment.roster.sets[$0.set].name == name
            }
            guard let first = found.first else { continue }
            var editor = ManifestEditor(file)
            if case .object = edit {
                guard apply(edit, to: first, &editor), let text = editor.patch.text else { return [] }
                return [(file.path, text)]
            }
            guard found.allSatisfy({ apply(edit, to: $0, &editor) }), let text = editor.patch.text else { return [] }
            changed.append((file.path, text))
        }
        return changed
    }

    private func workloads(in document: YAMLNode) -> [Workload] {
        let list = document["items"]?.elements == nil ? nil : document["items"]
        return (list?.elements ?? [document]).compactMap { node in
            let (name, namespace) = (node["metadata"]?["name"]?.text, node["metadata"]?["namespace"]?.text)
            let set = deployment.roster.sets.firstIndex { set in
                set.name == name && set.namespace == namespace ?? set.namespace
                    && set.controller.rawValue.lowercased() == node["kind"]?.text?.lowercased()
            }
            return set.map { Workload(node: node, list: list, set: $0) }
        }
    }

    private func apply(_ edit: FileChange.Edit, to workload: Workload, _ editor: inout ManifestEditor) -> Bool {
        guard let spec = workload.node["spec"], let pod = spec["template"]?["spec"] else { return false }
        let containers = pod["containers"]?.elements ?? []
        let server = containers.first { $0["name"]?.text == deployment.containers[workload.set].name }
        guard let container = server ?? containers.first else { return false }
        switch edit {
        case .workload(let entries): return editor.set(entries, in: spec)
        case .workloadItem(let key, let item): return editor.append(item, to: key, in: spec)
        case .pod(let entries): return editor.set(entries, in: pod)
        case .podItem(let key, let item): return editor.append(item, to: key, in: pod)
        case .withoutVolume(let name): return editor.remove(named: name, from: "volumes", in: pod)
        case .container(let entries): return editor.set(entries, in: container)
        case .containerItem(let key, let item): return editor.append(item, to: key, in: container)
        case .object(let object):
            if let list = workload.list { return editor.add(object, after: workload.node, in: list) }
            editor.add(document: object)
            return true
        case .directive, .only, .file: return false
        }
    }
}
