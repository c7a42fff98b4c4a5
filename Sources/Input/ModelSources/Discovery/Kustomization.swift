import InputFields
import SavedText

/// A kustomization.yaml: which files it uses, and whether it changes their objects.
package struct Kustomization {
    package static let names = ["kustomization.yaml", "kustomization.yml", "kustomization"]

    /// The path relative to the root of the manifests.
    let file: String
    let folder: String
    /// The files and folders that it names, relative to the root.
    let parts: [String]
    /// True if the rendered objects differ from those in the files.
    let needsRendering: Bool

    /// Fields that need no rendering. `inKustomizedNamespaces` applies the namespace.
    private static let ignorable = [
        "apiVersion", "kind", "metadata", "namespace", "commonLabels", "labels", "commonAnnotations", "buildMetadata",
        "sortOptions", "generatorOptions", "openapi", "crds",
    ]
    /// The fields that only list other manifests.
    static let objects = ["resources", "bases"]

    init(_ node: YAMLNode?, at file: String, _ tree: FileTree) {
        self.file = file
        let folder = file.split(separator: "/").dropLast().joined(separator: "/")
        self.folder = folder
        var parts: [String] = []
        var needsRendering = false
        for entry in node?.entries ?? [] where !Self.ignorable.contains(entry.key) {
            let texts = Self.texts(in: entry.value)
            let found = texts.compactMap { Self.part($0, of: folder, tree) }
            parts += found
            let onlyListsLocalFiles = Self.objects.contains(entry.key) && found.count == texts.count
            if !onlyListsLocalFiles, !texts.isEmpty { needsRendering = true }
        }
        self.parts = parts
        self.needsRendering = needsRendering
    }

    /// Whether a named or piped document is a kustomization.
    static func isOne(_ document: YAMLNode, _ path: String) -> Bool {
        let version = document["apiVersion"]?.text
        return version?.hasPrefix("kustomize.config.k8s.io/")
            ?? names.contains(PathText.name(of: path).lowercased())
    }

    /// Whether the rendered objects differ from those in the adjacent files, or some objects are missing from them.
    static func needsRendering(_ node: YAMLNode, at path: String, beside files: [String], _ hasManifests: Bool) -> Bool
    {
        let others = (node.entries ?? []).filter { !ignorable.contains($0.key) && !texts(in: $0.value).isEmpty }
        guard others.allSatisfy({ objects.contains($0.key) }), hasManifests else { return true }
        // The directory of piped input is unknown.
        guard path != SourceFile.standardInput else { return false }
        let folder = path.split(separator: "/", omittingEmptySubsequences: false).dropLast()
        return others.flatMap { texts(in: $0.value) }.contains { name in
            guard let found = resolve(name[...], in: Array(folder)) else { return true }
            return !files.contains { $0 == found || $0.hasPrefix(found + "/") }
        }
    }

    /// Appends a relative path to a folder's components. Nil if `..` leads above the first component.
    private static func resolve(_ name: Substring, in folder: [Substring]) -> String? {
        var components = folder
        for component in name.split(separator: "/") where component != "." {
            if component == ".." {
                guard components.popLast() != nil else { return nil }
            } else {
                components.append(component)
            }
        }
        return components.joined(separator: "/")
    }

    /// Whether a file is one of the parts, or is inside one.
    func includes(_ path: String) -> Bool { parts.contains { path == $0 || $0.isEmpty || path.hasPrefix($0 + "/") } }

    private static func texts(in node: YAMLNode) -> [String] {
        if let text = node.text { return [text] }
        return (node.entries?.map(\.value) ?? node.elements ?? []).flatMap(texts)
    }

    /// The file or folder of the tree that an entry refers to. `redis.conf=conf/redis.conf` also names a file.
    private static func part(_ text: String, of folder: String, _ tree: FileTree) -> String? {
        let name = text.split(separator: "=").last ?? ""
        guard !name.isEmpty, !name.contains("\n"), !name.hasPrefix("/") else { return nil }
        guard let found = resolve(name, in: folder.split(separator: "/")) else { return nil }
        let isThere = tree.files.contains { $0 == found || $0.hasPrefix(found + "/") }
        return isThere || found.isEmpty ? found : nil
    }
}
