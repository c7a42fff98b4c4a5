import FoundationEssentials
import InputFields
import OperatingSystem
import Rollouts
package import SavedText

/// The Helm charts and kustomizations at a path that the user names.
package struct ManifestSources {
    package private(set) var charts: [String] = []
    package private(set) var kustomizations: [KustomizeBuild] = []
    /// The path itself is the chart or the kustomization.
    package private(set) var isAtRoot: Bool = true
    /// The files of a folder, apart from those in charts.
    private var otherFiles: [String] = []

    /// Nil if there are none. A chart or a kustomization at the path itself hides those below it.
    package init?(at path: String) {
        let name: String = PathText.name(of: path)
        let kind = FileKind(at: path)
        if kind == .folder {
            guard !PatchIndex.isPatch(path), !SourceFile.exists("\(path)/\(RolloutPlan.fileName)") else { return nil }
            search(PathText.withoutTrailingSlash(path))
        } else if kind == .file, name == "Chart.yaml" || Kustomization.names.contains(name.lowercased()) {
            search(PathText.folder(of: path))
        } else if kind == .file, name.hasSuffix(".tgz") {
            charts = [path]
        }
        if charts.isEmpty, kustomizations.isEmpty { return nil }
    }

    private mutating func search(_ root: String) {
        if SourceFile.exists(root + "/Chart.yaml") { return charts.append(root) }
        if let build = KustomizeBuild(root) { return kustomizations.append(build) }
        isAtRoot = false
        let tree = FileTree(root, limit: FoundFiles.fileLimit)
        guard tree.problem == nil else { return }
        let builds: [KustomizeBuild] = tree.kustomizations.compactMap { KustomizeBuild(tree.path($0)) }
        kustomizations = KustomizeBuild.outermost(among: builds)
        charts = tree.charts.map(tree.path).filter { chart in
            let files: [String] = (try? FileManager.default.subpathsOfDirectory(atPath: chart)) ?? []
            return YAMLNode(firstOf: chart + "/Chart.yaml")?["type"]?.text != "library"
                && Self.mentionsServers(files.filter(PathText.isYAML).map { "\(chart)/\($0)" })
        }
        otherFiles = tree.files.filter { file in !tree.charts.contains { file.hasPrefix($0 + "/") } }.map(tree.path)
    }

    static func mentionsServers(_ files: [String]) -> Bool {
        files.contains { file in (try? SourceFile.read(file)).map { ObjectUse.namesProduct($0.text) } ?? false }
    }

    /// The files that may override a chart's defaults: those beside it that are named so, and those with its keys.
    package func valuesFiles(for chart: String) -> [String] {
        let dependencies: [YAMLNode] = YAMLNode(firstOf: chart + "/Chart.yaml")?["dependencies"]?.elements ?? []
        var keys: [String] = YAMLNode(firstOf: chart + "/values.yaml")?.entries?.map(\.key) ?? []
        keys += dependencies.compactMap { ($0["alias"] ?? $0["name"])?.text }
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: chart)) ?? []
        let named: [String] = names.filter { $0.contains(/values|example/) && $0 != "values.yaml" }.map {
            "\(chart)/\($0)"
        }
        let tree = FileTree(chart, limit: FoundFiles.fileLimit)
        return Set(named + tree.files.map(tree.path) + otherFiles).sorted().filter { path in
            guard PathText.isYAML(path), !path.hasSuffix(".json"), let values = YAMLNode(firstOf: path),
                let entries = values.entries, values["apiVersion"] == nil
            else { return false }
            return named.contains(path) || 2 * entries.count(where: { keys.contains($0.key) }) > entries.count
        }
    }
}

extension YAMLNode {
    /// The first document of a file; nil if it can't be read.
    package init?(firstOf path: String) {
        guard let document = try? YAMLReader.documents(of: SourceFile.read(path)).first else { return nil }
        self = document
    }
}
