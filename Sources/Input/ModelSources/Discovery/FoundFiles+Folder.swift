import FoundationEssentials
import InputFields
import Manifests
import RedisText
import SavedText

/// The files in a model's directory: manifests, and other files that are recognised by their content.
///
/// `texts.files` holds the files that count as input, so a file that turns out to be irrelevant is removed from it.
/// `texts.unread` lists the skipped files for the user.
extension FoundFiles {
    /// Reads the manifests in kubernetes/, or else those in the model's directory itself.
    ///
    /// - Parameter isRendered: the output of its chart or kustomization is part of the input.
    mutating func readManifests(isRendered: Bool, _ log: DiagnosticLog) {
        // No manifest has been read yet, so only a kubernetes/ folder can have set this flag.
        let hasManifestFolder = manifests.exist
        let tree = FileTree(
            hasManifestFolder ? manifests.root : path, limit: Self.fileLimit,
            except: hasManifestFolder ? [] : Self.reservedNames(in: path))
        if let problem = tree.problem { return log.add(problem) }
        let kustomizedFiles = sourceFiles(in: tree, isRendered: isRendered)
        for folder in tree.charts where !isRendered {
            let chart = YAMLNode(firstOf: tree.path(folder) + "/Chart.yaml")
            skipUnrendered(.chart(in: folder, chart, tree))
        }
        for file in tree.files where !kustomizedFiles.contains(file) { readManifest(file, tree, log) }
        for folder in tree.skipped { texts.recordSkipped(tree.path(folder), "folder") }
        if isRendered { manifests.unrendered = [] }
        guard !manifests.exist else { return }
        manifests.exist = isRendered || !manifests.documents.isEmpty || !manifests.unrendered.isEmpty
        if manifests.exist { manifests.root = path } else { texts.unread = [] }
    }

    /// Parses the objects of a file with an error one by one, and records those that fail. Nil if that finds no error.
    mutating func readableDocuments(of file: SourceFile) -> [YAMLNode]? {
        let isRendered: Bool = texts.inputFiles.generatedText(at: file.path) != nil
        let starts: [Int] = file.lines.indices.filter { $0 == 0 || file.lines[$0].hasPrefix("---") }
        guard !texts.exceedsNodeLimit, starts.count * file.lines.count < 2_000_000,
            PathText.isYAML(file.path) || SourceFile.isPiped(file.path) || isRendered,
            file.lines.contains(where: { $0.hasPrefix("kind:") })
        else { return nil }
        let knownErrors: Int = manifests.unparsed.count
        var documents: [YAMLNode] = []
        for (start, end) in zip(starts, starts.dropFirst() + [file.lines.count]) {
            let part: SourceFile = file.part(from: start + 1, to: end + 1)
            do throws(Diagnostic) {
                if !isRendered { try UnrenderedManifests.refuseTemplate(part) }
                documents += try texts.parse(part)
            } catch {
                manifests.unparsed.append((Array(file.lines[start..<end]), error))
            }
        }
        return manifests.unparsed.count > knownErrors ? documents : nil
    }

    /// The file and folder names that belong to the model itself and are not manifests.
    private static func reservedNames(in directory: String) -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
        return environmentNames(among: names, in: directory)
            + names.filter { name in
                if ["scenarios", "recordings", "redis.conf"].contains(name) { return true }
                if name == PatchIndex.patchesName, PatchIndex.isPatch(directory) { return true }
                return "\(directory)/\(name)" == demandPath(in: directory)
            }
    }

    /// Reads the directory's top level if `readManifests` has not: the manifests have their own folder, or the model
    /// has none. It may hold an environment, a workload, a scenario, a configuration or CLUSTER NODES under any name.
    mutating func readBesideManifests(_ log: DiagnosticLog) {
        let reserved = Self.reservedNames(in: path)
        let entries = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        let names = entries.filter { !$0.hasPrefix(".") && !reserved.contains($0) }.sorted()
        for name in names.prefix(Self.fileLimit) where Self.mayHoldText(name) {
            let path = "\(self.path)/\(name)"
            guard let file = try? texts.inputFiles.read(path) else { continue }
            texts.files[path] = file
            guard PathText.isYAML(name) else {
                if !takeText(file) { texts.files[path] = nil }
                continue
            }
            var documents: [YAMLNode] = []
            if file.text.contains("rehearse/") || file.text.contains("Rehearse/") {
                do { documents = try texts.parse(file) } catch {
                    // Without their reports, servers would count as healthy.
                    if file.text.contains(ServerReport.kind) { log.add(error) }
                }
            }
            let unusedDocuments = takeRehearseDocuments(documents, of: file, .found)
            if unusedDocuments.count == documents.count { texts.files[path] = nil }
        }
    }

    private mutating func readManifest(_ file: String, _ tree: FileTree, _ log: DiagnosticLog) {
        let path = tree.path(file)
        if manifests.exist, PathText.name(of: file) == "redis.conf" { return addConfiguration(at: path, log) }
        guard PathText.isYAML(file) || Self.isClearly(manifest: path) else {
            if Self.mayHoldText(file), let text = try? texts.inputFiles.read(path), takeText(text) { return }
            if manifests.exist { texts.recordSkipped(path) }
            return
        }
        guard let source = texts.source(at: path, log), !texts.exceedsNodeLimit else { return }
        do {
            let documents = try texts.parse(source)
            if documents.contains(where: Self.isTemplate), skipTemplate(file, source, tree) { return }
            // Other YAML may be next to manifests: chart values, pipelines, dashboards.
            let others = takeRehearseDocuments(documents, of: source, .found)
            if documents.isEmpty || others.contains(where: Self.isObject) {
                manifests.documents += ListedObject.apart(others)
            } else if others.count == documents.count {
                texts.recordSkipped(path)
            }
        } catch {
            if skipTemplate(file, source, tree) { return }
            if let readable = readableDocuments(of: source) {
                manifests.documents += ListedObject.apart(takeRehearseDocuments(readable, of: source, .found))
            } else if source.text.contains(/\bkind["']?\s*[:=]/.wordBoundaryKind(.simple)) || texts.exceedsNodeLimit {
                // A syntax error matters only in a file that may be a manifest.
                log.add(error)
            } else {
                texts.recordSkipped(path)
            }
        }
    }

    /// Records a Helm template as unrendered. Returns false if the file is not one.
    private mutating func skipTemplate(_ file: String, _ source: SourceFile, _ tree: FileTree) -> Bool {
        guard let location = UnrenderedManifests.templateAction(in: source) else { return false }
        texts.files[source.path] = nil
        skipUnrendered(.template(at: location, file, tree))
        return true
    }

    /// Whether the document has {{ }} in place of names or numbers.
    private static func isTemplate(_ document: YAMLNode) -> Bool {
        func hasPlaceholder(_ node: YAMLNode) -> Bool {
            if let text = node.text { return text.contains("{{") }
            return (node.entries?.map(\.value) ?? node.elements ?? []).contains(where: hasPlaceholder)
        }
        return [document["metadata"], document["spec"]].contains { $0.map(hasPlaceholder) ?? false }
    }

    /// Whether a document is meant for Kubernetes, even if it has a typo.
    static func isObject(_ document: YAMLNode) -> Bool {
        if let elements = document.elements { return !elements.isEmpty && elements.allSatisfy(isObject) }
        let hasObjectKey = document["kind"] != nil || document["apiVersion"] != nil || document["items"] != nil
        let hasObjectBody = document["metadata"] != nil && document["spec"] != nil
        return hasObjectKey || hasObjectBody
    }

    /// Decides by the file name: programs, images and web pages are not opened.
    static func mayHoldText(_ file: String) -> Bool {
        let name = PathText.name(of: file).lowercased()
        return !name.contains(".") || PathText.isYAML(name)
            || [".txt", ".conf", ".cnf", ".cfg", ".out", ".log"].contains(where: name.hasSuffix)
    }

    /// Whether a file is clearly a manifest, although its name does not say so.
    private static func isClearly(manifest path: String) -> Bool {
        let name = PathText.name(of: path)
        guard !name.contains(".") || name.lowercased().hasSuffix(".txt"), let file = try? SourceFile.read(path) else {
            return false
        }
        if file.text.first == "{" { return file.text.contains("\"kind\"") && file.text.contains("\"apiVersion\"") }
        return ["kind:", "apiVersion:"].allSatisfy { key in file.lines.contains { $0.hasPrefix(key) } }
    }

    mutating func skipUnrendered(_ source: UnrenderedManifests) {
        manifests.unrendered.append(source)
        if let file = source.refusal.location.file { texts.files[file] = nil }
        let name = source.name.replacing(path + "/", with: "")
        texts.unread.append(IgnoredField(path: name, count: 1, first: source.refusal.location))
    }
}
