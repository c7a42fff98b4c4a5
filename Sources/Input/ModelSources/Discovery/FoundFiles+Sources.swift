import InputFields
import Manifests
import RedisText
import SavedText

/// The files that are deployed only as part of the output of Helm or kustomize, and so are never read as they are.
extension FoundFiles {
    func isKustomized(_ file: String) -> Bool {
        manifests.renderings.contains { !$0.sources.isEmpty && $0.sources.contains(KustomizeBuild.realPath(of: file)) }
    }

    /// Returns those of a tree, and records the kustomizations that have not been rendered.
    ///
    /// - Parameter isRendered: a chart or a kustomization in the tree deploys the servers. The other manifests in the
    ///   folders of charts and kustomizations are then not deployed.
    mutating func sourceFiles(in tree: FileTree, isRendered: Bool) -> Set<String> {
        let outer: KustomizeBuild? = tree.root == path ? nil : KustomizeBuild(path)
        let builds: [KustomizeBuild] =
            [outer].compactMap(\.self) + tree.kustomizations.compactMap { KustomizeBuild(tree.path($0)) }
        for build in KustomizeBuild.outermost(among: builds) where !isRendered && !isKustomized(build.file) {
            skipUnrendered(.kustomization(build))
        }
        let listed = Set<String>(builds.flatMap(\.files) + manifests.renderings.flatMap(\.sources))
        var sources: Set<String> = []
        if !listed.isEmpty {
            sources = Set(tree.files.filter { listed.contains(KustomizeBuild.realPath(of: tree.path($0))) })
        }
        guard isRendered else { return sources }
        let folders: [String] = builds.map(\.folder) + tree.charts.map(tree.path)
        for name in tree.files where !sources.contains(name) {
            let path: String = tree.path(name)
            guard folders.contains(where: { path.hasPrefix($0 + "/") }) else { continue }
            let file: SourceFile? = Self.mayHoldText(name) ? try? SourceFile.read(path) : nil
            // YAML that can't be read may describe the cluster, so it is left for the reader, which reports the cause.
            if file == nil, name.hasSuffix(".yaml") || name.hasSuffix(".yml") { continue }
            let documents: [YAMLNode] = file.flatMap { try? YAMLReader.documents(of: $0) } ?? []
            if let file, Self.describesCluster(file, documents) { continue }
            sources.insert(name)
            if builds.contains(where: { $0.folder == PathText.folder(of: path) && isKustomized($0.file) }) {
                manifests.unlisted += documents
            }
        }
        return sources
    }

    /// Saved Nodes, dumps, CLUSTER NODES and Rehearse's own files are not for deploying. Neither are the objects that
    /// tell Flux or Argo CD what to deploy.
    private static func describesCluster(_ file: SourceFile, _ documents: [YAMLNode]) -> Bool {
        file.text.contains(FileHeader.apiVersion) || PastedListing.isOne(file)
            || ListedObject.all(in: documents).contains { $0.isLive || $0.key.kind == "Node" || GitOpsSync($0) != nil }
    }
}
