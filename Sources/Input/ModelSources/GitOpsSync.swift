import FoundationEssentials
import InputFields
package import Manifests
import OperatingSystem
package import SavedText

/// A Flux Kustomization or an Argo CD Application, which deploys a folder and may change its objects on the way.
///
/// Any field counts as such a change, unless it is known to be none.
package struct GitOpsSync {
    /// The command that prints the objects as they are deployed.
    package let command: String
    /// The folder in the repository; nil for a chart from a registry.
    private let path: String?
    private let changes: [YAMLNode.Entry]
    /// The sources of an Application that each deploy objects.
    private var sources: [YAMLNode] = []
    private let file: String

    private static let fluxFields: Set<String> = [
        "path", "sourceRef", "interval", "retryInterval", "timeout", "prune", "deletionPolicy", "suspend", "force",
        "wait", "dependsOn", "healthChecks", "healthCheckExprs", "serviceAccountName", "kubeConfig", "decryption",
        "validation", "ignoreMissingComponents",
    ]
    /// `GitOpsRelease` reads `chart` and `helm`.
    private static let argoFields: Set<String> = ["repoURL", "path", "targetRevision", "ref", "name", "chart", "helm"]

    /// Nil for any other object.
    package init?(_ object: ListedObject) {
        let group: String = object.node["apiVersion"]?.text ?? ""
        let name: String = ShellArgument.quoted(object.key.name)
        guard let spec = object.node["spec"] else { return nil }
        file = object.node.location.file ?? ""
        if group.hasPrefix("kustomize.toolkit.fluxcd.io/") {
            let folder: String = spec["path"]?.text ?? "."
            path = folder
            changes = (spec.entries ?? []).filter { !Self.fluxFields.contains($0.key) && !$0.value.isBlank }
            let namespace: String = object.key.namespace.map { " -n \(ShellArgument.quoted($0))" } ?? ""
            command = "flux build kustomization \(name)\(namespace) --path \(ShellArgument.quoted(folder))"
        } else if group.hasPrefix("argoproj.io/"), object.key.kind.hasPrefix("Application") {
            let application: YAMLNode = spec["template"]?["spec"] ?? spec
            let sources: [YAMLNode] = application["sources"]?.elements ?? [application["source"]].compactMap(\.self)
            let folders: [String] = sources.compactMap { $0["path"]?.text }
            path = folders.count > 1 ? "." : folders.first
            self.sources = sources.filter { $0["path"] != nil || $0["chart"] != nil }
            let fields: [YAMLNode.Entry] = sources.flatMap { $0.entries ?? [] }.filter { field in
                let onlyRecurses: Bool = field.value.entries?.map(\.key) == ["recurse"]
                return !Self.argoFields.contains(field.key) && !onlyRecurses
                    && (field.key == "plugin" || !field.value.isBlank)
            }
            changes = fields + (spec.entries ?? []).filter { $0.key == "templatePatch" }
            command = "argocd app manifests \(spec["template"] == nil ? name : "APPLICATION")"
        } else {
            return nil
        }
    }

    /// The first field with which it may change the servers, or objects that affect them.
    ///
    /// - Parameter objects: those of the input that may affect the servers.
    package func change(to objects: [ListedObject]) -> (field: String, location: InputLocation)? {
        guard let path else { return nil }
        let folder: String? = localFolder(path)
        let texts: [String]? = folder.flatMap(Self.textsAboutServers)
        if texts?.isEmpty == true { return nil }
        let change: YAMLNode.Entry? = changes.first { field in
            switch field.key {
            case "targetNamespace": objects.contains { ($0.key.namespace ?? field.value.text) != field.value.text }
            // The variable may be in the values of a HelmRelease, which its rendering no longer shows.
            case "postBuild":
                objects.contains { $0.node.mentions("${") } || (texts ?? []).contains { $0.contains("${") }
            default: true
            }
        }
        if let change { return (change.key, change.keyLocation) }
        if let absent = absentSource { return ("a source that is not in the input", absent.location) }
        let names: [String] = folder.flatMap { try? FileManager.default.contentsOfDirectory(atPath: $0) } ?? []
        return names.sorted().first { $0.hasPrefix(".argocd-source") }.map { ($0, .start(of: "\(folder ?? "")/\($0)")) }
    }

    /// A source that is deployed together with one that affects the servers, and whose folder is not there.
    private var absentSource: YAMLNode? {
        let folders: [String?] = sources.map { $0["path"]?.text.flatMap(localFolder) }
        guard sources.count > 1, folders.contains(where: { $0.map { Self.textsAboutServers(in: $0) != [] } == true })
        else { return nil }
        return zip(sources, folders).first { $0.1 == nil && $0.0["chart"] == nil }?.0
    }

    /// The repository's root is some folder above its own file. Nil if the path is not there.
    private func localFolder(_ path: String) -> String? {
        guard path.contains(where: { !"./".contains($0) }) else { return nil }
        let own: String = file.hasPrefix("<kubectl kustomize ") ? String(file.dropFirst(19).dropLast()) + "/." : file
        var root: String = PathText.joined(FileManager.default.currentDirectoryPath, own)
        while root.count > 1 {
            if FileKind(at: "\(root)/\(path)") == .folder { return PathText.joined(root, "./" + path) }
            root = PathText.folder(of: root)
        }
        return nil
    }

    /// The files that may affect the servers; nil if the folder can't be read. Further Kustomizations or Applications
    /// count too, because a change may pass through them.
    private static func textsAboutServers(in folder: String) -> [String]? {
        let tree = FileTree(folder, limit: FoundFiles.fileLimit)
        let files: [String] =
            tree.files.map(tree.path) + tree.kustomizations.flatMap { KustomizeBuild(tree.path($0))?.files ?? [] }
        guard tree.problem == nil else { return nil }
        let words: [String] = ["NetworkPolicy", "kustomize.toolkit.fluxcd.io/", "kind: Application"]
        return files.filter(FoundFiles.mayHoldText).compactMap { try? SourceFile.read($0).text }.filter { text in
            ObjectUse.namesProduct(text) || words.contains(where: text.contains)
        }
    }
}
