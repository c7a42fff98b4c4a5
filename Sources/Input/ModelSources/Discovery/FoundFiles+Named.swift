import FoundationEssentials
import InputFields
import Manifests
import OperatingSystem
import RedisText
import SavedText

/// A model from files that the user names one by one or pipes in. Each is recognised by its content.
extension FoundFiles {
    /// - Parameters:
    ///   - input: at most one directory, and any number of files.
    ///   - patches: the paths in `input` that are patch folders. A later stage reads them.
    init(_ input: ModelInput, besides patches: [String], _ log: DiagnosticLog) throws(ModelError) {
        let files: InputFiles = input.patchedFiles
        let clusterPaths = try PatchIndex.cluster(among: input.paths, besides: patches)
        var paths: [String] = []
        let recordings: [String] = clusterPaths.count > 1 ? clusterPaths.filter(RecordingFiles.areAt) : []
        let others: [String] = clusterPaths.filter { !recordings.contains($0) }
        let folder: String? = files.generatedTexts(for: others).isEmpty ? Self.folder(expandedAs: clusterPaths) : nil
        let arguments: [String] = (folder.map { [$0] } ?? others) + recordings.flatMap(RecordingFiles.paths)
        for path in arguments where !paths.contains(path) {
            paths.append(path)
        }
        let kinds = try paths.map { path throws(ModelError) in files.generated[path] == nil ? try PathKind(path) : .file
        }
        var directories = zip(paths, kinds).filter { _, kind in kind == .directory }.map { path, _ in path }
        if directories.isEmpty, let rendered = paths.first(where: { FileKind(at: $0) == .folder }) {
            directories = [rendered]
        }
        guard directories.count < 2 else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: directories[1]), "a second directory", "\(directories[0]) is already a model",
                    instead: "pass only one directory, plus any extra files or folders of recordings (*.jsonl)")
            ])
        }
        let renderings: [GeneratedText] = files.generatedTexts(for: paths)
        if let directory = directories.first {
            self.init(directory, in: files, renderings: renderings, log: log)
        } else {
            self.init(of: paths, in: files, renderings: renderings)
        }
        for (path, kind) in zip(paths, kinds) where kind == .file {
            if files.generated[path] != nil || !isKustomized(path) { add(path, log) }
        }
        for addition in paths.flatMap({ files.additions[$0] ?? [] }) where !addition.file.text.isEmpty {
            texts.files[addition.file.path] = addition.file
            addDocuments(of: addition.file, log)
        }
        if let path = input.demand { replaceDemand(by: path, log) }
        chooseHistory(input.history, in: directories.first, log)
    }

    /// The directory to read instead of `paths`, if they are a shell's expansion of `DIRECTORY/*` that includes
    /// subfolders or files of unknown types. Otherwise nil, and the paths are read one by one.
    private static func folder(expandedAs paths: [String]) -> String? {
        guard paths.count > 1 else { return nil }
        let slash = paths[0].lastIndex(of: "/")
        let folder = slash.map { String(paths[0][..<$0]) } ?? "."
        let prefix = slash == nil ? "" : folder + "/"
        guard paths.allSatisfy({ $0.hasPrefix(prefix) && !$0.dropFirst(prefix.count).contains("/") }),
            let folderEntries = try? FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "/" : folder)
        else { return nil }
        let names = paths.map { String($0.dropFirst(prefix.count)) }
        let hasFoldersOrUnknownFiles = paths.contains { path in
            (FileKind(at: path) == .folder || hasUnknownExtension(path)) && !RecordingFiles.areAt(path)
        }
        // Reading a folder skips copies and backups, but a backup that is named explicitly must be read.
        guard hasFoldersOrUnknownFiles, !paths.contains(where: isBackup),
            Set(names) == Set(folderEntries.filter { !$0.hasPrefix(".") })
        else { return nil }
        // The same applies to CLUSTER NODES in a file whose name a folder would skip.
        let hasClusterNodes = paths.contains {
            hasUnknownExtension($0) && (try? SourceFile.read($0)).map(PastedListing.isOne) == true
        }
        return hasClusterNodes ? nil : folder
    }

    private static func hasUnknownExtension(_ path: String) -> Bool {
        !PathText.isYAML(path) && PathText.name(of: path).contains(".") && !path.hasSuffix(".txt")
            && !path.hasSuffix(".conf")
    }

    /// Whether the name is like redis.conf.bak.
    private static func isBackup(_ path: String) -> Bool {
        let name = PathText.name(of: path).lowercased()
        return name.contains("conf") && ![".conf", ".txt", ".cnf", ".cfg"].contains(where: name.hasSuffix)
    }

    private enum PathKind {
        case directory, file

        init(_ path: String) throws(ModelError) {
            if path == "-" {
                self = .file
            } else if !path.isEmpty, !path.contains("\0"), FileKind(at: path) != .missing {
                self = FileKind(at: path) == .folder ? .directory : .file
            } else {
                throw ModelError([
                    Diagnostic(
                        at: .start(of: path), "no such file or directory",
                        "a model is a directory, or files with the output of kubectl get or CLUSTER NODES",
                        instead: "pass one, such as models/two-nodes-six-pods, or - for standard input")
                ])
            }
        }
    }

    /// Reads one named file, and decides from its content which kind of input it is.
    private mutating func add(_ path: String, _ log: DiagnosticLog) {
        guard let file = texts.source(at: path, isNamed: true, log) else { return }
        if file.text.isEmpty, texts.inputFiles.generated[path] != nil { return }
        if RecordingFiles.isOne(file) { return texts.unread.removeAll { $0.first.file == file.path } }
        if let refusal = ForeignFormat.refusal(of: file.path, lines: file.lines) { return log.add(refusal) }
        if takeHistory(file, log) { return }
        let firstObjectLine = file.lines.firstIndex { $0.hasPrefix("kind:") || $0.hasPrefix("apiVersion:") }
        let hasTables: Bool = firstObjectLine == nil && takeTables(file)
        if PastedListing.isOne(file), firstObjectLine == nil || !PastedListing.isWithinText(file) {
            if let line = firstObjectLine {
                log.error(
                    at: .file(file.path, line: line + 1, column: 1), "Kubernetes objects mixed with CLUSTER NODES",
                    "a file can hold only one of the two",
                    instead: "save each to a file, and pass both: rehearse run FILE FILE")
            }
            candidates.listings.add(file, file.path, .named)
            // CLUSTER NODES and other input may arrive through one pipe.
            let rest = SourceFile(path: file.path, text: PastedListing.others(file).joined(separator: "\n"))
            _ = takeConfiguration(rest, .named)
        } else if hasTables {
            _ = takeConfiguration(file, .named)
        } else if firstObjectLine != nil, let (rest, configuration) = JoinedFiles.withoutConfiguration(file) {
            candidates.configurations.add(configuration, file.path, .named)
            addDocuments(of: rest, log)
        } else if file.text.contains(ServerReport.kind) || !takeConfiguration(file, .named) {
            addDocuments(of: file, log)
        }
    }

    private mutating func replaceDemand(by path: String, _ log: DiagnosticLog) {
        // A file that also has other documents stays part of the model.
        for replaced in candidates.demands.all where texts.files[replaced.path]?.text == replaced.value.text {
            texts.files[replaced.path] = nil
        }
        candidates.replacedDemand = candidates.demands.winner?.value
        candidates.demands = FileCandidates()
        if let file = texts.source(at: path, isNamed: true, log) { candidates.demands.add(file, file.path, .named) }
    }

    /// Parses a named file as YAML, and adds its Rehearse documents and Kubernetes objects. If it has neither, logs an
    /// error that is as specific as the content allows.
    private mutating func addDocuments(of file: SourceFile, _ log: DiagnosticLog) {
        let isRendered: Bool = texts.inputFiles.generatedText(at: file.path) != nil
        var documents: [YAMLNode] = []
        do throws(Diagnostic) {
            if !isRendered { try UnrenderedManifests.refuseTemplate(file) }
            for part in JoinedFiles.parts(file) { documents += try texts.parse(part) }
        } catch {
            // A client's error message or a script also fails to parse as YAML.
            guard let readable = readableDocuments(of: file) else {
                let isTemplate: Bool = UnrenderedManifests.templateAction(in: file) != nil
                if isTemplate || (!reportClientError(file, log) && !takeScript(file)) { log.add(error) }
                return
            }
            if readable.isEmpty { return }
            documents = readable
        }
        if let chart = documents.first(where: { Self.isChart($0, path: file.path) }) {
            return log.add(UnrenderedManifests.chart(named: file.path, at: chart.location))
        }
        if let kustomization = documents.first(where: { Kustomization.isOne($0, file.path) }) {
            let folder: String = SourceFile.isPiped(file.path) ? "FOLDER" : PathText.folder(of: file.path)
            return log.add(UnrenderedManifests.kustomization(in: folder, at: kustomization.location))
        }
        let others = takeRehearseDocuments(documents, of: file, .named)
        if let unknownDocument = others.first(where: { $0["apiVersion"]?.text?.hasPrefix("rehearse/") ?? false }) {
            let kind = unknownDocument["kind"] ?? unknownDocument
            return log.error(
                at: kind.location, "\(kind.displayName) as kind",
                "a model has an Environment, a Demand, Scenarios and ServerReports",
                instead: "write one of these; pass an Experiment to rehearse sweep")
        }
        let rendering: GeneratedText? = texts.inputFiles.generatedText(at: file.path)
        let objects = others.filter(Self.isObject).map { rendering?.placing($0) ?? $0 }
        if !objects.isEmpty {
            manifests.documents += ListedObject.apart(objects)
            manifests.exist = true
        }
        let isUnrecognized = objects.isEmpty && others.count == documents.count
        guard isUnrecognized, !reportClientError(file, log), !takeScript(file) else { return }
        if let compose = documents.first(where: ComposeCluster.isOne) {
            return log.add(ComposeCluster.refusal(of: compose, at: file.path))
        }
        log.error(
            at: .start(of: file.path), documents.isEmpty ? "an empty file" : "a file of an unknown kind",
            "a model consists of Kubernetes objects, CLUSTER NODES output, redis.conf, or Rehearse's own files",
            instead:
                "pipe one in: redis-cli cluster nodes | rehearse run -, or "
                + "kubectl get nodes,pods,sts,pvc,pv,sc,svc,cm,pdb,cj,netpol,hpa -o yaml | rehearse run -"
                + (documents.first?.entries == nil ? "" : "; for Helm values, write --chart PATH -f FILE"))
    }

    /// Chart.yaml, or the values beside it.
    private static func isChart(_ document: YAMLNode, path: String) -> Bool {
        guard document["kind"] == nil else { return false }
        if document["apiVersion"] != nil { return document["name"]?.text != nil && document["version"] != nil }
        let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        return PathText.name(of: path).hasPrefix("values") && SourceFile.exists(folder + "Chart.yaml")
    }

    /// Takes a script or README with the command that created the cluster, which gives the roles.
    private mutating func takeScript(_ file: SourceFile) -> Bool {
        guard ["--cluster create", "redis-trib.rb create"].contains(where: file.text.contains) else { return false }
        let location = InputLocation.start(of: file.path)
        func text(_ text: String) -> YAMLNode { YAMLNode(content: .scalar(text, .quoted), location: location) }
        func mapping(_ entries: [(String, YAMLNode)]) -> YAMLNode {
            YAMLNode(
                content: .mapping(entries.map { key, value in .init(key: key, keyLocation: location, value: value) }),
                location: location)
        }
        // Treat it as a ConfigMap script that is run by hand.
        let name = PathText.name(of: file.path)
        manifests.documents.append(
            mapping([
                ("apiVersion", text("v1")), ("kind", text("ConfigMap")),
                ("metadata", mapping([("name", text("named-scripts"))])),
                ("data", mapping([(name, text(Self.commands(in: file)))])),
            ]))
        return true
    }

    /// The whole text of a shell script. For prose such as a README, only the commands that create a cluster.
    private static func commands(in file: SourceFile) -> String {
        guard !file.text.hasPrefix("#!"), !file.path.hasSuffix(".sh") else { return file.text }
        var lines: [Substring] = []
        var isContinued = false
        for line in file.lines {
            let beginsCommand = line.contains("--cluster create") || line.contains("redis-trib.rb create")
            guard beginsCommand || isContinued else { continue }
            let programStart = ["redis-cli", "valkey-cli", "redis-trib.rb"].compactMap {
                line.firstRange(of: $0)?.lowerBound
            }
            .min()
            if beginsCommand, let programStart { lines.append(line[programStart...]) } else { lines.append(line) }
            isContinued = line.trimmed.hasSuffix("\\")
        }
        return lines.joined(separator: "\n")
    }

    /// Whether the file holds a client's error message, which is then logged.
    private func reportClientError(_ file: SourceFile, _ log: DiagnosticLog) -> Bool {
        guard let refusal = CapturedClientError(file.text) else { return false }
        log.error(at: .start(of: file.path), refusal.what, refusal.why, instead: refusal.instead)
        return true
    }
}
