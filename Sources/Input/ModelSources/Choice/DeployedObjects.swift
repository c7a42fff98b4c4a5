import InputFields
import Manifests
import SavedText

extension GeneratedText {
    /// An object in the namespace of the release. If that is unknown, the object states none, although Helm has
    /// filled in "default".
    func placing(_ object: YAMLNode) -> YAMLNode {
        let isGuessed: Bool = isOfChart && namespace == nil && object["metadata"]?["namespace"]?.text == "default"
        return isGuessed ? object.setting(["metadata", "namespace"], to: nil) : object.placed(inNamespace: namespace)
    }
}

extension FoundFiles {
    /// The documents without the hooks that an install does not leave in the cluster.
    var deployedDocuments: [YAMLNode] {
        let objects: [ListedObject] = ListedObject.all(in: manifests.documents)
        let isUpgrade: Bool = objects.contains { $0.isLive && $0.key.isWorkload }
        var edits: [ListedObject.Position: YAMLNode?] = [:]
        for object in objects where !object.isLive && !isDeployed(object, isUpgrade: isUpgrade) {
            edits.updateValue(nil, forKey: object.position)
        }
        return ListedObject.editing(manifests.documents, edits)
    }

    private func isDeployed(_ object: ListedObject, isUpgrade: Bool) -> Bool {
        func annotation(_ name: String) -> [String]? {
            object.node["metadata"]?["annotations"]?[name]?.text?.lowercased().split { ", ".contains($0) }
                .map(String.init)
        }
        // A hook's Job matters while it runs, with its scripts.
        let isForJob: Bool = ["Job", "Pod", "ConfigMap", "Secret"].contains(object.key.kind)
        if let phases = annotation("argocd.argoproj.io/hook"), !isFromHelm(object) {
            let isRemoved: Bool = annotation("argocd.argoproj.io/hook-delete-policy")?.contains("hooksucceeded") == true
            return phases.contains { $0.hasSuffix("sync") } && (isForJob || !isRemoved)
        }
        // For kubectl, Helm's annotations mean nothing.
        guard let events = annotation("helm.sh/hook"), isFromHelm(object) else { return true }
        let runs: Bool = events.contains {
            $0.hasSuffix("-install") || ($0.hasSuffix("-upgrade") && (isUpgrade || isForJob))
        }
        return runs && (isForJob || annotation("helm.sh/hook-delete-policy")?.contains("hook-succeeded") != true)
    }

    private func isFromHelm(_ object: ListedObject) -> Bool {
        object.node.location.file.flatMap { texts.files[$0] }.map { TextBytes.has("# Source: ", in: $0.text) } ?? false
    }

    /// Warns of the files beside a kustomization that it leaves out, if the servers would use their objects.
    func warnOfUnlistedFiles(_ notes: inout Notes) {
        guard !manifests.unlisted.isEmpty else { return }
        let use = ObjectUse(ListedObject.all(in: manifests.documents))
        var seen: Set<String> = []
        for object in ListedObject.all(in: manifests.unlisted) where use.mayAffectServers(object.node) {
            guard let file = object.node.location.file, texts.files[file] == nil, seen.insert(file).inserted else {
                continue
            }
            notes.warn(
                at: object.node.location, "the kustomization in this folder does not list this file",
                "the answer assumes that \(object.key.reference) is not deployed",
                instead: "if it is, add \(ShellArgument.quoted(file)) to the command")
        }
    }
}
