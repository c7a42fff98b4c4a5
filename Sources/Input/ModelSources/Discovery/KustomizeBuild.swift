import FoundationEssentials
import InputFields
import OperatingSystem
package import SavedText

/// The files that `kubectl kustomize` would load for a folder, through all of its bases.
package struct KustomizeBuild {
    package let folder: String
    /// The path of kustomization.yaml.
    package let file: String
    /// The first reference that looks remote. It only locates an error: kustomize runs without a network.
    package private(set) var remote: YAMLNode?
    /// The real paths of the local files, beginning with its own.
    package private(set) var files: [String] = []

    /// The fields that list the configurations of plugins, which may name further files.
    private static let pluginFields: Set<String> = ["generators", "transformers", "validators"]
    private static let pathFields: Set<String> = pluginFields.union([
        "resources", "bases", "components", "crds", "configurations", "patches", "patchesstrategicmerge", "path",
        "paths", "files", "env", "envs", "targetfilepath",
    ])

    /// Nil if the folder has no kustomization.
    init?(_ folder: String) {
        guard let file = Self.file(in: folder) else { return nil }
        self.folder = folder
        self.file = file
        load(folder, isPlugin: false)
    }

    /// The kustomizations in a tree that no other one includes. A Component is deployed only as part of another.
    static func outermost(among builds: [KustomizeBuild]) -> [KustomizeBuild] {
        builds.filter { build in
            YAMLNode(firstOf: build.file)?["kind"]?.text != "Component"
                && !builds.contains { $0.includes(build) && !build.includes($0) }
        }
    }

    package static func realPath(of file: String) -> String { URL(filePath: file).resolvingSymlinksInPath().path }

    package var mentionsServers: Bool { ManifestSources.mentionsServers(files) }

    private func includes(_ other: KustomizeBuild) -> Bool { files.dropFirst().contains(other.files[0]) }

    /// Flux's object of the same kind may have the same file name.
    private static func file(in folder: String) -> String? {
        ["kustomization.yaml", "kustomization.yml", "Kustomization"].map { "\(folder)/\($0)" }
            .first { SourceFile.exists($0) && YAMLNode(firstOf: $0)?["spec"] == nil }
    }

    private mutating func load(_ path: String, isPlugin: Bool) {
        let kustomization: String? = Self.file(in: path)
        let file: String = kustomization ?? path
        let realPath: String = Self.realPath(of: file)
        guard !files.contains(realPath) else { return }
        files.append(realPath)
        guard kustomization != nil || isPlugin, let source = try? SourceFile.read(file) else { return }
        // Kustomize accepts some text that is not YAML, such as a repeated key. Then any word may name a file.
        let documents: [YAMLNode] = (try? YAMLReader.documents(of: source)) ?? [Self.words(of: source)]
        for document in documents {
            follow(document, under: "paths", in: PathText.folder(of: file), isPlugin: isPlugin)
        }
    }

    private static func words(of file: SourceFile) -> YAMLNode {
        let words: [YAMLNode] = file.lines.enumerated().flatMap { index, line in
            line.prefix { $0 != "#" }.split { $0.isWhitespace || ",[]{}\"'".contains($0) }.map { word in
                YAMLNode(
                    content: .scalar(String(word), .quoted), location: .file(file.path, line: index + 1, column: 1))
            }
        }
        return YAMLNode(content: .sequence(words), location: .start(of: file.path))
    }

    private mutating func follow(_ node: YAMLNode, under field: String, in folder: String, isPlugin: Bool) {
        for entry in node.entries ?? [] {
            let key: String = entry.key.lowercased()
            follow(entry.value, under: key, in: folder, isPlugin: isPlugin || Self.pluginFields.contains(key))
        }
        for element in node.elements ?? [] { follow(element, under: field, in: folder, isPlugin: isPlugin) }
        guard Self.pathFields.contains(field), let text = node.text else { return }
        if text.contains(": ") {
            // A patch or a plugin's configuration is written in place.
            let inline = try? YAMLReader.documents(of: SourceFile(path: node.location.file ?? file, text: text))
            for document in inline ?? [] where isPlugin && document.entries != nil {
                follow(document, under: "", in: folder, isPlugin: true)
            }
        } else if text.contains(/:\/\/|^git::|^[\w.-]+@[\w.-]+[:\/]/) || text.lowercased().hasPrefix("github.com") {
            remote = remote ?? node
        } else if let name = text.split(separator: "=").last, FileKind(at: "\(folder)/\(name)") != .missing {
            // A generator names a file as `KEY=PATH`.
            load("\(folder)/\(name)", isPlugin: isPlugin)
        }
    }
}
