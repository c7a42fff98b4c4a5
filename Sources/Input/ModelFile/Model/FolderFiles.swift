import Foundation
package import SavedText

/// The files in a model's directory: manifests, and other files that are recognised by their content.
extension ModelDirectory {
    /// Reads the manifests in kubernetes/, or else those in the model's directory itself if it has no other model.
    mutating func readManifests(_ log: DiagnosticLog) {
        hasManifests = SourceFile.exists(manifestRoot)
        if !hasManifests {
            let spec = environment?["spec"]
            guard !["hosts", "storage", "redisConf"].contains(where: { spec?[$0] != nil }) else { return }
        }
        let tree = FileTree(
            hasManifests ? manifestRoot : path, limit: Self.fileLimit,
            except: hasManifests ? [] : Self.ownNames(in: path))
        isSearched = !hasManifests
        if let problem = tree.problem { return log.add(problem) }
        let changed = readKustomizations(tree, log)
        for folder in tree.charts {
            let chart = documents(at: tree.path(folder) + "/Chart.yaml", log).first
            skipUnrendered(.chart(in: folder, chart, tree))
        }
        for file in tree.files where !changed.contains(file) { readManifest(file, tree, log) }
        for folder in tree.skipped { recordSkipped(tree.path(folder), "folder") }
        guard !hasManifests else { return }
        hasManifests = !manifests.isEmpty || !unrendered.isEmpty
        if hasManifests { manifestRoot = path } else { unread = [] }
    }

    /// The file and folder names that belong to the model itself and are not manifests.
    private static func ownNames(in directory: String) -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        return names.filter { name in
            ["scenarios", "recordings", "redis.conf"].contains(name)
                || name == PatchIndex.patchesName && PatchIndex.isPatch(directory)
                || environmentNames.contains(name.lowercased()) || "\(directory)/\(name)" == demandPath(in: directory)
        }
    }

    /// If the manifests have their own folder, or the environment lists the hosts, the other files may still be an
    /// environment, a workload, a scenario, a configuration or CLUSTER NODES.
    mutating func readBesideManifests(_ log: DiagnosticLog) {
        guard !isSearched else { return }
        let own = Self.ownNames(in: path)
        let entries = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        let names = entries.filter { !$0.hasPrefix(".") && !own.contains($0) }.sorted()
        for name in names.prefix(Self.fileLimit) where Self.mayHoldText(name) {
            let path = "\(self.path)/\(name)"
            guard let file = try? inputFiles.read(path) else { continue }
            files[path] = file
            guard Self.isYAML(name) else {
                if !takeText(file) { files[path] = nil }
                continue
            }
            var documents: [YAMLNode] = []
            if file.text.contains("rehearse/") || file.text.contains("Rehearse/") {
                do { documents = try YAMLReader.manifests(of: file, counting: &values) } catch {
                    // Without their reports, servers would count as healthy.
                    if file.text.contains(ServerReport.kind) { log.add(error) }
                }
            }
            if takeOwn(documents, of: file, .found).count == documents.count { files[path] = nil }
        }
    }

    /// Returns the files that can't be read as they are, because a kustomization changes them.
    private mutating func readKustomizations(_ tree: FileTree, _ log: DiagnosticLog) -> Set<String> {
        var all: [Kustomization] = []
        for file in tree.files where Kustomization.names.contains(Self.name(of: file).lowercased()) {
            let path = tree.path(file)
            let (node, source) = (documents(at: path, log).first, files[path])
            let kustomization = Kustomization(node, at: file, tree)
            all.append(kustomization)
            recordSkipped(path)
            guard let node, !kustomization.needsRendering else { continue }
            plainKustomizations.append((node, path))
            files[path] = source
        }
        let toRender = all.filter(\.needsRendering)
        // A kustomization that is included by one that needs rendering can't be read as it is either.
        var changing = toRender
        var others = all.filter { !$0.needsRendering }
        while let index = others.firstIndex(where: { other in changing.contains { $0.includes(other.file) } }) {
            changing.append(others.remove(at: index))
        }
        let outermost = toRender.filter { one in
            !toRender.contains { $0.file != one.file && $0.includes(one.file) }
        }
        if let first = outermost.first ?? toRender.first {
            let folders = outermost.isEmpty ? [first.folder] : outermost.map(\.folder)
            skipUnrendered(.kustomization(first.file, in: folders, tree))
        }
        var excluded = Set(all.map(\.file))
        excluded.formUnion(tree.files.filter { file in changing.contains { $0.includes(file) } })
        return excluded
    }

    private mutating func readManifest(_ file: String, _ tree: FileTree, _ log: DiagnosticLog) {
        let path = tree.path(file)
        if hasManifests, Self.name(of: file) == "redis.conf" { return addConfiguration(at: path, log) }
        guard Self.isYAML(file) || Self.isClearly(manifest: path) else {
            guard Self.mayHoldText(file), let text = try? inputFiles.read(path), takeText(text) else {
                if hasManifests { recordSkipped(path) }
                return
            }
            return
        }
        guard let read = source(at: path, log), values <= YAMLReader.nodeLimit else { return }
        do {
            let documents = try YAMLReader.manifests(of: read, counting: &values)
            if documents.contains(where: Self.isTemplate), skipTemplate(file, read, tree) { return }
            // Other YAML may be next to manifests: chart values, pipelines, dashboards.
            let others = takeOwn(documents, of: read, .found)
            if documents.isEmpty || others.contains(where: Self.isObject) {
                manifests += Self.apart(others)
            } else if others.count == documents.count {
                recordSkipped(path)
            }
        } catch {
            if skipTemplate(file, read, tree) { return }
            if read.text.contains("kind") || values > YAMLReader.nodeLimit {
                log.add(error)
            } else {
                recordSkipped(path)
            }
        }
    }

    /// False if the file is not a Helm template.
    private mutating func skipTemplate(_ file: String, _ read: SourceFile, _ tree: FileTree) -> Bool {
        guard let location = UnrenderedManifests.templateAction(in: read) else { return false }
        files[read.path] = nil
        skipUnrendered(.template(at: location, file, tree))
        return true
    }

    /// Whether the document has {{ }} in place of names or numbers.
    private static func isTemplate(_ document: YAMLNode) -> Bool {
        func hasAction(_ node: YAMLNode) -> Bool {
            if let text = node.text { return text.contains("{{") }
            return (node.entries?.map(\.value) ?? node.elements ?? []).contains(where: hasAction)
        }
        return [document["metadata"], document["spec"]].contains { $0.map(hasAction) ?? false }
    }

    /// Splits an array, such as the output of `jq .items`, into its objects.
    package static func apart(_ documents: [YAMLNode]) -> [YAMLNode] {
        documents.flatMap { document -> [YAMLNode] in
            guard let elements = document.elements, elements.allSatisfy({ $0.entries != nil }) else {
                return [document]
            }
            return elements
        }
    }

    /// Whether a document is meant for Kubernetes, even if it has a typo.
    static func isObject(_ document: YAMLNode) -> Bool {
        if let elements = document.elements { return !elements.isEmpty && elements.allSatisfy(isObject) }
        let hasObjectKey = document["kind"] != nil || document["apiVersion"] != nil || document["items"] != nil
        let hasObjectBody = document["metadata"] != nil && document["spec"] != nil
        return hasObjectKey || hasObjectBody
    }

    /// Decides by the file name: programs, images and web pages are not opened.
    private static func mayHoldText(_ file: String) -> Bool {
        let name = name(of: file).lowercased()
        return !name.contains(".") || isYAML(name)
            || [".txt", ".conf", ".cnf", ".cfg", ".out", ".log"].contains(where: name.hasSuffix)
    }

    /// Whether a file is clearly a manifest, although its name does not say so.
    private static func isClearly(manifest path: String) -> Bool {
        let name = name(of: path)
        guard !name.contains(".") || name.lowercased().hasSuffix(".txt"), let file = try? SourceFile.read(path) else {
            return false
        }
        if file.text.first == "{" { return file.text.contains("\"kind\"") && file.text.contains("\"apiVersion\"") }
        return ["kind:", "apiVersion:"].allSatisfy { key in file.lines.contains { $0.hasPrefix(key) } }
    }

    private mutating func skipUnrendered(_ source: UnrenderedManifests) {
        unrendered.append(source)
        if let file = source.refusal.location.file { files[file] = nil }
        let name = source.name.replacing(path + "/", with: "")
        unread.append(IgnoredField(path: name, count: 1, first: source.refusal.location))
    }
}
