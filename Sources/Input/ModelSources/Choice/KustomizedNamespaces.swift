import FoundationEssentials
import InputFields
import Manifests
import SavedText

extension FoundFiles.ManifestFiles {
    /// The documents, with each object in the namespace that its kustomization gives it.
    func inKustomizedNamespaces(_ log: DiagnosticLog) -> [YAMLNode] {
        let layers = (plainKustomizations + kustomizations).map { NamespaceLayer($0.node, at: $0.path) }
        guard layers.contains(where: { $0.namespace != nil }) else { return documents }
        var namespacesByFile: [String: [YAMLNode]] = [:]
        /// An outer kustomization overrides those that it includes.
        func namespaces(of file: String) -> [YAMLNode] {
            if let found = namespacesByFile[file] { return found }
            // This ends the recursion if kustomizations include each other.
            namespacesByFile[file] = []
            let found = layers.filter { $0.lists(file) }.flatMap { layer in
                let outer = namespaces(of: layer.path)
                return outer.isEmpty ? [layer.namespace].compactMap(\.self) : outer
            }
            var seen = Set<String?>()
            let distinct = found.filter { seen.insert($0.text).inserted }
            namespacesByFile[file] = distinct
            return distinct
        }
        var edits: [ListedObject.Position: YAMLNode?] = [:]
        for object in ListedObject.all(in: documents) where object.key.isNamespaced {
            let found = object.node.location.file.map(namespaces) ?? []
            guard found.count < 2 || !ObjectUse(ListedObject.all(in: documents)).mayUse(object.node) else {
                log.error(
                    at: found[1].location, "a second namespace for \(object.key.reference)",
                    "\(found[0].location) puts it into another one",
                    instead: "run kubectl kustomize FOLDER | rehearse -, with the folder that is deployed")
                return documents
            }
            guard let namespace = found.first else { continue }
            edits[object.position] = object.node.setting(["metadata", "namespace"], to: namespace)
        }
        return ListedObject.editing(documents, edits)
    }

    /// Warns of the files beside a kustomization that it leaves out, if the servers may use their objects.
    func warnOfUnlistedFiles(_ notes: inout Notes) {
        warnOfUnrenderedKustomizations(&notes)
        let layers = plainKustomizations.map { NamespaceLayer($0.node, at: $0.path) }
        guard !layers.isEmpty else { return }
        let objects: [ListedObject] = ListedObject.all(in: documents)
        let use = ObjectUse(objects)
        let folders = Set<String>(layers.map { PathText.folder(of: $0.path) })
        var seen: Set<String> = []
        for object in objects where object.key.isNamespaced && !object.key.isState && !object.isLive {
            guard let file = object.node.location.file, folders.contains(PathText.folder(of: file)),
                use.mayUse(object.node), seen.insert(file).inserted, !layers.contains(where: { $0.lists(file) })
            else { continue }
            let folder: String = ShellArgument.quoted(PathText.folder(of: file))
            notes.warn(
                at: object.node.location, "the kustomization in this folder does not list this file",
                "the answer assumes that \(object.key.reference) is deployed in another way",
                instead: "if it is not, run kubectl kustomize \(folder) | rehearse -")
        }
    }

    /// Warns if the servers' file is beside a kustomization that does not list it, and whose own files are not read.
    private func warnOfUnrenderedKustomizations(_ notes: inout Notes) {
        for path in unrendered.compactMap(\.refusal.location.file)
        where Kustomization.names.contains(PathText.name(of: path).lowercased()) {
            let folder: String = PathText.folder(of: path)
            let servers: YAMLNode? = ListedObject.all(in: documents).map(\.node).first {
                $0.location.file.map(PathText.folder) == folder && ObjectUse.mayRunServers($0)
            }
            guard let servers, let file = servers.location.file else { continue }
            notes.warn(
                at: servers.location, "the kustomization in this folder does not list this file",
                "the answer is for the servers without the kustomization's objects, such as its NetworkPolicies",
                instead: "if both are deployed, run kubectl kustomize \(ShellArgument.quoted(folder)) | rehearse - "
                    + ShellArgument.quoted(file))
        }
    }

    /// Rejects kustomizations that are named or piped in, like those in a directory.
    func refuseKustomizations(beside texts: FileTexts, _ log: DiagnosticLog) {
        for (node, path) in kustomizations {
            guard Kustomization.needsRendering(node, at: path, beside: texts.files.keys.sorted(), exist) else {
                continue
            }
            let folder: String = PathText.folder(of: path)
            let target = path == SourceFile.standardInput ? "FOLDER" : ShellArgument.quoted(folder)
            log.error(
                at: node.location, "a kustomization that is not rendered", "it modifies the manifests that it lists",
                instead: "run kubectl kustomize \(target) | rehearse run -")
        }
    }
}

/// A kustomization's namespace, and the files and folders that it applies to.
private struct NamespaceLayer {
    let path: String
    let namespace: YAMLNode?
    private let resourcePaths: [String]

    init(_ node: YAMLNode, at path: String) {
        self.path = path
        namespace = node["namespace"].flatMap { $0.text?.isEmpty == false ? $0 : nil }
        let names = Kustomization.objects.flatMap { node[$0]?.elements ?? [] }.compactMap(\.text)
        resourcePaths = names.map { Self.absolute("\(path)/../\($0)") }
    }

    func lists(_ file: String) -> Bool {
        // Piped manifests have lost their names.
        if path == SourceFile.standardInput { return file == path }
        let isKustomization = Kustomization.names.contains(PathText.name(of: file).lowercased())
        return resourcePaths.contains(Self.absolute(isKustomization ? file + "/.." : file))
    }

    private static func absolute(_ path: String) -> String {
        PathText.joined(FileManager.default.currentDirectoryPath, path)
    }
}
