import FoundationEssentials
import Manifests
package import ModelFile
package import ModelSources
package import Patching
import Rollouts
import Runbook
import SavedText
import SystemModel

/// The files of a patch folder, except the plan and its README.
package struct PatchLayout {
    /// A file for `kubectl patch`.
    struct Patch {
        let path: String
        let kind: String
        let name: String
        /// The object's name for kubectl: `statefulset/redis`.
        let resource: String
    }

    package private(set) var files: [PatchFolder.File] = []
    /// The files that are new or differ from their originals.
    package private(set) var changedPaths: [String] = []
    private(set) var patches: [Patch] = []
    /// The folder has patches of objects that Helm owns. They are not among `patches`.
    package private(set) var hasPostRenderer = false
    private(set) var hasComponent = false
    /// The files for `kubectl apply`.
    private(set) var manifests: [String] = []
    /// The edited redis.conf, if the user must put it in place.
    private(set) var configuration: String?
    /// The kinds and names of the objects that the patch adds, and the images that they run.
    private(set) var additions: [String] = []
    private var index: PatchIndex
    private let loaded: LoadedModel

    package init(_ changed: ChangedFiles, _ loaded: LoadedModel, outcome: PatchOutcome) {
        self.loaded = loaded
        index = PatchIndex(outcome: outcome)
        additions = changed.addedObjects.map(Self.describe)
        addCopies(changed)
        addPatches(changed)
        if let values = changed.values {
            let comments = [
                "Values for \(changed.owner.displayName). Pass this file after your own values, or merge it into them.",
                "Lists and strings here replace yours, and include your existing content.",
            ]
            add(Fragment.file(of: [values], comments: comments), at: PatchIndex.valuesName)
            index.hasValues = true
        }
        for (name, text) in changed.added.sorted(by: { $0.key < $1.key }) { add(text, at: name) }
        index.unwritten = changed.omissions.map(\.what)
        index.equivalents = changed.equivalentsWithoutPasswords
        files.append(.init(path: PatchIndex.fileName, text: index.text))
    }

    private static func describe(_ object: Fragment) -> String {
        let name = "\(object["kind"]?.text ?? "") \(object[at: ["metadata", "name"]]?.text ?? "")"
        let pod = object[at: ["spec", "jobTemplate", "spec", "template", "spec"]]
        let images = ["initContainers", "containers"].flatMap { pod?[$0]?.items ?? [] }.compactMap { $0["image"]?.text }
        return images.isEmpty ? name : "\(name) (it runs \(images.joined(separator: " and ")))"
    }

    private mutating func add(_ text: String, at path: String, like original: String? = nil) {
        files.append(.init(path: path, text: text, original: original))
        changedPaths.append(path)
    }

    // MARK: Copies of the user's files

    /// If only the user's own files change, the unchanged files are copied too, so that the folder is a complete model.
    /// That is not done if one of them has a secret.
    private mutating func addCopies(_ changed: ChangedFiles) {
        let paths = paths
        let secrets: KnownSecrets = loaded.secrets
        index.isWholeModel =
            changed.isUserFilesOnly
            && !loaded.fileTexts.contains { name, text in changed.texts[name] == nil && secrets.occur(in: text) }
        for (name, text) in loaded.fileTexts {
            let path = paths[name] ?? name
            if let edited = changed.texts[name] {
                add(edited, at: path, like: name)
                if changed.applicable.contains(name) {
                    manifests.append(path)
                    index.objectFiles.append(path)
                }
                if name == changed.looseConfiguration { configuration = path }
            } else if index.isWholeModel {
                files.append(.init(path: path, text: text, original: name))
            }
        }
        for (name, text) in loaded.ownScenarioTexts where index.isWholeModel && paths[name] == nil {
            files.append(.init(path: "scenarios/\(URL(filePath: name).lastPathComponent)", text: text, original: name))
        }
    }

    /// The path in the patch folder for each input file. Files whose short paths collide keep their directories.
    private var paths: [String: String] {
        let files = loaded.fileTexts.map { name, _ in name }
        let shortPaths = files.map(path)
        var pathsByFile: [String: String] = [:]
        for (file, shortPath) in zip(files, shortPaths) {
            if shortPaths.count(where: { $0 == shortPath }) > 1 {
                pathsByFile[file] = file.split(separator: "/").filter { $0 != ".." && $0 != "." }.joined(separator: "/")
            } else {
                pathsByFile[file] = shortPath
            }
        }
        return pathsByFile
    }

    /// The file's path within the patch folder: its path within the model's folder, or just its name if it was named
    /// individually.
    private func path(of file: String) -> String {
        // Piped input gets a file name that the folder reader recognises.
        if file == "<stdin>" { return loaded.isListing(file) ? "nodes.txt" : "cluster.yaml" }
        if let root = loaded.folder, file.hasPrefix(root + "/") { return String(file.dropFirst(root.count + 1)) }
        let name = file.split(separator: "/").last.map(String.init) ?? "cluster.yaml"
        if PatchIndex.ownFiles.contains(name) {
            return "original-\(name)"
        }
        // In a folder, saved CLUSTER NODES output is read only if its name has no extension or ends in .txt.
        return loaded.isListing(file) && name.contains(".") && !name.hasSuffix(".txt") ? "\(name).txt" : name
    }

    // MARK: Patches

    /// Patches go in a subfolder, so that `kubectl apply -f FOLDER` does not treat them as whole objects.
    ///
    /// If a chart owns the objects, the files become a post-renderer, and `patches` ends up empty.
    private mutating func addPatches(_ changed: ChangedFiles) {
        let isOwnedByChart = if case .chart = changed.owner { true } else { false }
        let folder = isOwnedByChart ? PostRenderer.folder : PatchIndex.patchesName
        let comment =
            isOwnedByChart
            ? "For the post-renderer. Don't apply it with kubectl." : "For kubectl patch, not kubectl apply."
        var names: [String] = []
        for patch in changed.patches {
            let kind = patch["kind"]?.text ?? ""
            let name = patch["metadata"]?["name"]?.text ?? ""
            let stem = "\(kind)-\(name)".lowercased().map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "-" }
            let uniqueSuffix = names.contains("\(String(stem)).yaml") ? "-\(names.count)" : ""
            let file = String(stem) + uniqueSuffix + ".yaml"
            names.append(file)
            add(
                Fragment.file(of: [patch], comments: [comment]), at: "\(folder)/\(file)"
            )
            let group = patch["apiVersion"]?.text?.split(separator: "/").dropLast().first { $0 != "apps" }
            let type = kind.lowercased() + (group.map { ".\($0)" } ?? "")
            patches.append(Patch(path: "\(folder)/\(file)", kind: kind, name: name, resource: "\(type)/\(name)"))
            if !changed.lacksTarget(patch) { index.patchFiles.append("\(folder)/\(file)") }
        }
        let newObjectsPath = "\(PatchIndex.patchesName)/new-objects.yaml"
        if !changed.objects.isEmpty {
            add(Fragment.file(of: changed.objects), at: newObjectsPath)
            manifests.append(newObjectsPath)
            index.objectFiles.append(newObjectsPath)
        }
        if !isOwnedByChart, changed.texts.isEmpty { addComponent(Array(zip(names, changed.patches)), changed) }
        guard isOwnedByChart, !patches.isEmpty else { return }
        // Helm would undo kubectl patches at the next upgrade, so a post-renderer applies them instead.
        patches = []
        hasPostRenderer = true
        let id = String(SHA256.digits(of: Array(Fragment.file(of: changed.patches).utf8)).prefix(12))
        let kustomization = PostRenderer.kustomization(of: Array(zip(names, changed.patches)), id: id)
        add(Fragment.file(of: [kustomization], comments: ["See helm.sh."]), at: "\(folder)/kustomization.yaml")
        add(PostRenderer.script, at: "\(folder)/helm.sh")
    }

    /// Makes the patches a kustomize component, so that the same change goes into a repository in one step.
    private mutating func addComponent(_ patches: [(file: String, patch: Fragment)], _ changed: ChangedFiles) {
        guard !patches.isEmpty || !changed.objects.isEmpty else { return }
        let entries = patches.map { file, patch -> Fragment in
            let kind = patch["kind"] ?? ""
            let name = patch["metadata"]?["name"]?.text ?? ""
            // kustomize adds the hash to a generated name after the patches.
            let generator = kind.text == "ConfigMap" ? ObjectChange.generatorName(ofConfigMap: name) : nil
            return ["path": .string(file), "target": ["kind": kind, "name": .string(generator ?? name)]]
        }
        var component: Fragment = ["apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component"]
        if !changed.objects.isEmpty { component[at: ["resources"]] = ["new-objects.yaml"] }
        if !entries.isEmpty { component[at: ["patches"]] = .list(entries) }
        let comment = "List this folder under components. With a namePrefix, remove that prefix from the names here."
        let text = Fragment.file(of: [component], comments: [comment])
        files.append(.init(path: "\(PatchIndex.patchesName)/kustomization.yaml", text: text))
        hasComponent = true
    }
}
