import InputFields
import RedisText
import SavedText

/// The first stage of reading files: all files of the input, sorted by kind. Nothing is chosen or interpreted yet.
/// Only its initialisers change it, through the extensions in this folder.
struct FoundFiles: Sendable {
    /// The maximum number of files that are read from a directory.
    static let fileLimit: Int = 2000

    /// The Kubernetes objects, and the files that generate or change them.
    struct ManifestFiles {
        /// Where the manifests are: kubernetes/, or the model's directory itself.
        var root: String
        /// The model runs on Kubernetes, even if none of its manifests could be read.
        var exist: Bool = false
        var documents: [YAMLNode] = []
        /// Charts, kustomizations and templates that are not rendered.
        var unrendered: [UnrenderedManifests] = []
        /// The documents that can't be parsed. Their errors count only if the servers may use them.
        var unparsed: [(lines: [Substring], error: Diagnostic)] = []
        /// The objects beside a rendered kustomization that it does not list.
        var unlisted: [YAMLNode] = []
        /// The output of Helm and kustomize for this input.
        var renderings: [GeneratedText] = []
    }

    /// The files of which a model has only one. `ChosenFiles` chooses among them.
    struct Candidates: Sendable {
        var environments = FileCandidates<YAMLNode>()
        var configurations = FileCandidates<SourceFile>()
        var demands = FileCandidates<SourceFile>()
        /// The workload file that `--demand` has replaced.
        var replacedDemand: SourceFile?
        /// The output of CLUSTER NODES.
        var listings = FileCandidates<SourceFile>()
        /// Pasted output of CONFIG GET for all directives, converted to redis.conf.
        var configGetReplies = FileCandidates<SourceFile>()
        var composed: [ComposeCluster] = []
    }

    var texts: FileTexts
    var manifests: ManifestFiles
    var candidates = Candidates()
    /// Sorted by name.
    var scenarios: [ScenarioFile] = []
    /// The history of the load, as CSV.
    var history: SourceFile?
    /// Pasted output of INFO and CONFIG GET.
    var reports: [ServerReport] = []
    /// Pasted statistics of NFS clients.
    var nfsStatistics: [NFSStatistics] = []
    var storageLatency: YAMLNode?
    /// Pasted output of `kubectl get pods -o wide`.
    var podTable: PodTable?
    /// Pasted output of `kubectl get nodes`.
    var workerRows: [WorkerRow] = []
    /// ServerReport documents that have yet to be read.
    var reportDocuments: [YAMLNode] = []

    var path: String { texts.root.path }

    /// Starts without a directory. The files have yet to be added.
    init(of files: [String], in inputFiles: InputFiles, renderings: [GeneratedText]) {
        texts = FileTexts(of: ModelRoot(files: files, in: inputFiles), in: inputFiles)
        manifests = ManifestFiles(root: ModelInput(files, files: inputFiles).location, renderings: renderings)
    }

    init(_ directory: String, in inputFiles: InputFiles, renderings: [GeneratedText], log: DiagnosticLog) {
        texts = FileTexts(of: ModelRoot(directory: directory), in: inputFiles)
        manifests = ManifestFiles(root: texts.root.path + "/kubernetes", renderings: renderings)
        let emptyEnvironmentPath: String? = readEnvironment(log)
        let hasManifestFolder: Bool = SourceFile.exists(manifests.root)
        let spec: YAMLNode? = candidates.environments.winner?.value["spec"]
        let describesHosts: Bool = ["hosts", "storage", "redisConf"].contains { spec?[$0] != nil }
        manifests.exist = hasManifestFolder
        let isRendered: Bool = inputFiles.generated[directory] != nil
        if hasManifestFolder || !describesHosts { readManifests(isRendered: isRendered, log) }
        // An empty file counts as absent if there are manifests: the shell may have just created it for our output.
        if let emptyEnvironmentPath, !manifests.exist {
            let document = YAMLNode(content: .mapping([]), location: .start(of: emptyEnvironmentPath))
            candidates.environments.add(document, emptyEnvironmentPath, .usual)
        }
        if hasManifestFolder || describesHosts { readBesideManifests(log) }
        // Rendered manifests bring their own configuration. A file beside them is its source, or has another use.
        if isRendered { candidates.configurations = .init() } else { addConfiguration(at: path + "/redis.conf", log) }
        if let file = Self.demandPath(in: path).flatMap({ texts.source(at: $0, log) }) {
            candidates.demands.add(file, file.path, .usual)
        }
        let usedPaths: Set<String> = Set(texts.files.keys).union(PatchIndex.ownFiles.map { "\(path)/\($0)" })
        texts.unread.removeAll { usedPaths.contains($0.first.file ?? "") }
        listScenarios(log)
    }

    /// The workload file of a model's directory; nil if it has none.
    static func demandPath(in directory: String) -> String? {
        ["demand.yaml", "demand.yml", "demand.json"].map { "\(directory)/\($0)" }.first { SourceFile.exists($0) }
    }

    /// The names of a directory's environment files. Conda's files and manifests may have such a name too.
    static func environmentNames(among entries: [String], in directory: String) -> [String] {
        let usual: [String] = ["environment.yaml", "environment.yml", "environment.json"]
        return usual.flatMap { name in entries.filter { $0.lowercased() == name }.sorted() }.filter { name in
            guard let node = YAMLNode(firstOf: "\(directory)/\(name)"), node["spec"] == nil else { return true }
            return ["dependencies", "channels", "data", "stringData"].allSatisfy { node[$0] == nil }
        }
    }

    /// Adds the directory's environment file to the candidates. An empty file is not added: its path is returned for
    /// the caller to decide. In all other cases the result is nil.
    private mutating func readEnvironment(_ log: DiagnosticLog) -> String? {
        let entries: [String] = names(in: path, log) ?? []
        // Any of these may be input, which only its content would show.
        for entry in entries.filter(Self.mayHoldText).map({ FolderEntry("\(path)/\($0)") }) where !entry.isFolder {
            if let denial = entry.denial { log.add(denial) }
        }
        let paths = Self.environmentNames(among: entries, in: path).map { "\(path)/\($0)" }
        guard let environmentPath = paths.first else { return nil }
        if paths.count > 1 {
            log.error(
                at: .start(of: paths[1]), "a second environment", "\(environmentPath) already exists",
                instead: "keep one of them")
        }
        let documents = texts.documents(at: environmentPath, log)
        if documents.count > 1 {
            log.error(
                at: documents[1].location, "a second document", "an environment is one document",
                instead: "merge it into the first")
        }
        if let document = documents.first { candidates.environments.add(document, environmentPath, .usual) }
        return documents.isEmpty && log.errors.isEmpty ? environmentPath : nil
    }

    private mutating func listScenarios(_ log: DiagnosticLog) {
        let directory = path + "/scenarios"
        for name in scenarioNames(in: directory, log) {
            let filePath = "\(directory)/\(name)"
            guard PathText.isYAML(name), let dot = name.lastIndex(of: ".") else {
                texts.unread.append(
                    IgnoredField(path: "file scenarios/\(name)", count: 1, first: .start(of: filePath)))
                continue
            }
            guard texts.fitsLimits(for: SourceFile.size(of: filePath), at: filePath, log)
            else {
                return
            }
            let scenario = String(name[..<dot])
            if let existing = scenarios.first(where: { $0.name == scenario }) {
                log.error(
                    at: .start(of: filePath), "a second scenario \(YAMLNode.shortened(scenario))",
                    "\(existing.path) already has that name", instead: "rename one of the two files")
            }
            scenarios.append(ScenarioFile(name: scenario, path: filePath))
        }
        scenarios.sort { $0.name < $1.name }
    }

    /// The sorted names in a directory, without dot files. Nil if it is missing, or after logging an error.
    private func names(in directory: String, _ log: DiagnosticLog) -> [String]? {
        guard SourceFile.exists(directory) else { return nil }
        do { return try FolderEntry.names(in: directory) } catch {
            log.add(error)
            return nil
        }
    }

    private func scenarioNames(in directory: String, _ log: DiagnosticLog) -> [String] {
        let visible: [String] = names(in: directory, log) ?? []
        guard visible.count <= Self.fileLimit else {
            log.error(
                at: .start(of: directory), "\(visible.count) files", "at most \(Self.fileLimit) are read",
                instead: "put the objects into fewer files")
            return []
        }
        return visible
    }

    /// Adds the file with the conventional name, if it exists.
    mutating func addConfiguration(at file: String, _ log: DiagnosticLog) {
        guard SourceFile.exists(file), let source = texts.source(at: file, log) else { return }
        candidates.configurations.add(source, file, .usual)
    }
}
