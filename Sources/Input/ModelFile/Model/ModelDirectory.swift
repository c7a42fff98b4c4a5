import Foundation
package import SavedText
import SystemModel

/// The files of a model, found and read but not yet interpreted. They are in its directory, or are named individually
/// (see `NamedFiles`).
package struct ModelDirectory {
    static let fileLimit = 2000
    /// The limit on the total size of all files, in bytes.
    static let sizeLimit = 128 << 20

    /// The path as the user gave it. For several files, all their names.
    let path: String
    /// The location for messages about the model as a whole.
    let location: InputLocation
    /// The model's name, unless it states one.
    let name: String
    let inputFiles: InputFiles
    /// The texts by path, used to locate positions inside block scalars.
    var files: [String: SourceFile] = [:]
    var manifests: [YAMLNode] = []
    var hasManifests = false
    /// The live objects that written manifests have replaced.
    var overlay = ManifestOverlay()
    var context = ReadingContext.none
    var traces = TraceCache()
    /// False if the manifests change the settings that the servers report.
    var usesReportedSettings = true
    /// Where the manifests are: kubernetes/, or the model's directory itself.
    var manifestRoot: String
    /// Charts, kustomizations and templates that are not rendered.
    var unrendered: [UnrenderedManifests] = []
    /// Sorted by name.
    var scenarios: [ScenarioFile] = []
    var unread: [IgnoredField] = []
    var size = 0
    var values = 0

    /// Candidates for the files of which a model has only one; `settle` chooses among them.
    var environments = FileCandidates<YAMLNode>()
    var configurations = FileCandidates<SourceFile>()
    var demands = FileCandidates<SourceFile>()
    var listings = FileCandidates<SourceFile>()
    /// Pasted output of CONFIG GET for all directives, converted to redis.conf.
    var answers = FileCandidates<SourceFile>()
    /// The servers' own INFO and CONFIG.
    var reports: [ServerReport] = []
    /// The sum of the reports' clients, taken before any manifests change the cluster.
    var reportedClients: ConnectedClients?
    /// ServerReport documents that have yet to be read.
    var reportDocuments: [YAMLNode] = []
    var kustomizations: [(node: YAMLNode, path: String)] = []
    /// The kustomizations in the directory whose manifests are read without rendering.
    var plainKustomizations: [(node: YAMLNode, path: String)] = []
    var composed: [ComposeCluster] = []
    /// The compose file that the model is made from.
    var compose: ComposeCluster?

    var environment: YAMLNode? { environments.winner?.value }
    /// The workload file, which gives the size of the dataset.
    var demand: SourceFile? { demands.winner?.value }
    /// The servers' configuration, with its included files.
    var redisConf: NamedConfiguration?
    /// The output of CLUSTER NODES.
    var listing: ClusterListing?
    /// The choices made between several files of one kind.
    var notes = Notes()
    /// Whether the directory's own files have been searched for manifests.
    var isSearched = false

    /// The patch folders that are applied on top of the files, and the effects of their commands.
    var patchFolders: [String] = []
    /// The names of the changes that these folders leave to a person.
    var unwrittenChanges: [YAMLNode] = []
    var outcomes: [PatchOutcome] = []
    var edits = InputEdits()
    /// The number of `outcomes` that come before the edits.
    var outcomesBeforeEdits: Int = 0

    /// The first of the files that were named one by one; nil for a directory.
    private let firstFile: String?
    var isFolder: Bool { firstFile == nil }

    /// The end of a shell command that saves its output as a new manifest file, without overwriting any.
    ///
    /// - Parameter names: candidate file names, without an extension.
    func newFile(_ names: String...) -> String {
        let folder = firstFile.map { file in file.lastIndex(of: "/").map { String(file[...$0]) } ?? "" }
        let candidates = (names + names.map { "more-\($0)" }).map { "\(folder ?? manifestRoot + "/")\($0).yaml" }
        let path = candidates.first { !SourceFile.exists($0) } ?? "another.yaml"
        return "> \(ShellArgument.quoted(path))" + (folder == nil ? "" : ", and pass that file as well")
    }

    /// Creates an empty model, to which the files are added one by one.
    init(of files: [String], in inputFiles: InputFiles) {
        self.inputFiles = inputFiles
        firstFile = files.first.map { inputFiles.generated[$0] == nil ? $0 : "" }
        path = files.map { $0 == "-" ? SourceFile.standardInput : $0 }.joined(separator: " ")
        manifestRoot = ModelInput(files, files: inputFiles).location
        location = .start(of: manifestRoot)
        let first = files.first { !SourceFile.isPiped($0) }
        name = first.map { inputFiles.generated[$0]?.title ?? Self.stem(of: $0) } ?? "cluster"
    }

    init(_ directory: String, in inputFiles: InputFiles, log: DiagnosticLog) {
        self.inputFiles = inputFiles
        path = directory.count > 1 && directory.hasSuffix("/") ? String(directory.dropLast()) : directory
        manifestRoot = path + "/kubernetes"
        location = .start(of: path)
        firstFile = nil
        name = Self.folderName(path)
        let isEmpty = readEnvironment(log)
        readManifests(log)
        // An empty file counts as absent if there are manifests: the shell may have just created it for our output.
        if let isEmpty, !hasManifests {
            environments.add(YAMLNode(content: .mapping([]), location: .start(of: isEmpty)), isEmpty, .usual)
        }
        readBesideManifests(log)
        addConfiguration(at: path + "/redis.conf", log)
        if let file = Self.demandPath(in: path).flatMap({ source(at: $0, log) }) {
            demands.add(file, file.path, .usual)
        }
        let own = PatchIndex.ownFiles.map { "\(path)/\($0)" }
        unread.removeAll { files[$0.first.file ?? ""] != nil || own.contains($0.first.file ?? "") }
        listScenarios(log)
    }

    /// Resolves `.` and `..` to the folder's real name.
    private static func folderName(_ path: String) -> String {
        let last = path.split(separator: "/").last.map(String.init) ?? path
        guard last == "." || last == ".." else { return last }
        return URL(filePath: path).standardizedFileURL.lastPathComponent
    }

    /// The workload file of a model's directory; nil if it has none.
    static func demandPath(in directory: String) -> String? {
        ["demand.yaml", "demand.yml", "demand.json"].map { "\(directory)/\($0)" }.first { SourceFile.exists($0) }
    }

    static func isYAML(_ name: String) -> Bool {
        [".yaml", ".yml", ".json"].contains { name.lowercased().hasSuffix($0) }
    }

    static let environmentNames = ["environment.yaml", "environment.yml", "environment.json"]

    /// Returns the path of the environment file if it is empty; otherwise nil.
    private mutating func readEnvironment(_ log: DiagnosticLog) -> String? {
        let there = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        let present = Self.environmentNames.flatMap { name in there.filter { $0.lowercased() == name }.sorted() }.map {
            "\(path)/\($0)"
        }
        guard let first = present.first else { return nil }
        if present.count > 1 {
            log.error(
                at: .start(of: present[1]), "a second environment", "\(first) already exists",
                instead: "keep one of them")
        }
        let documents = documents(at: first, log)
        if documents.count > 1 {
            log.error(
                at: documents[1].location, "a second document", "an environment is one document",
                instead: "merge it into the first")
        }
        if let document = documents.first { environments.add(document, first, .usual) }
        return documents.isEmpty && log.errors.isEmpty ? first : nil
    }

    static func name(of file: String) -> String { file.split(separator: "/").last.map(String.init) ?? file }

    /// A path in the form used in the model's listings.
    func relative(_ file: String) -> String {
        isFolder && file.hasPrefix(path + "/") ? String(file.dropFirst(path.count + 1)) : file
    }

    /// Records a file that exists but is not read.
    mutating func recordSkipped(_ file: String, _ kind: String = "file") {
        files[file] = nil
        unread.append(IgnoredField(path: "\(kind) \(relative(file))", count: 1, first: .start(of: file)))
    }

    /// Reads a file of the model, unless the total size limit is exceeded.
    mutating func source(at file: String, isNamed: Bool = false, _ log: DiagnosticLog) -> SourceFile? {
        guard size <= Self.sizeLimit else { return nil }
        do {
            let read = try isNamed ? inputFiles.read(named: file) : inputFiles.read(file)
            guard fitsLimits(for: read.text.utf8.count, at: read.path, log) else { return nil }
            files[read.path] = read
            return read
        } catch {
            log.add(error)
            return nil
        }
    }

    private mutating func fitsLimits(for bytes: Int, at file: String, _ log: DiagnosticLog) -> Bool {
        size += bytes
        if size <= Self.sizeLimit { return true }
        log.error(
            at: .start(of: file), "more than \(Self.sizeLimit >> 20) MiB up to this file",
            "that is the size limit for a model's files", instead: "keep only the objects that Redis needs")
        return false
    }

    private mutating func listScenarios(_ log: DiagnosticLog) {
        let directory = path + "/scenarios"
        for name in names(in: directory, log) ?? [] {
            guard Self.isYAML(name), let dot = name.lastIndex(of: ".") else {
                unread.append(
                    IgnoredField(path: "file scenarios/\(name)", count: 1, first: .start(of: "\(directory)/\(name)")))
                continue
            }
            guard fitsLimits(for: SourceFile.size(of: "\(directory)/\(name)"), at: "\(directory)/\(name)", log) else {
                return
            }
            let scenario = String(name[..<dot])
            if let twin = scenarios.first(where: { $0.name == scenario }) {
                log.error(
                    at: .start(of: "\(directory)/\(name)"), "a second scenario \(YAMLNode.shortened(scenario))",
                    "\(twin.path) already has that name", instead: "rename one of the two files")
            }
            scenarios.append(ScenarioFile(name: scenario, path: "\(directory)/\(name)"))
        }
        scenarios.sort { $0.name < $1.name }
    }

    /// The visible names in a directory, sorted; nil if there is none.
    func names(in directory: String, _ log: DiagnosticLog) -> [String]? {
        guard SourceFile.exists(directory) else { return nil }
        guard let found = try? FileManager.default.contentsOfDirectory(atPath: directory) else {
            log.error(
                at: .start(of: directory), "can't be listed", "it is not a directory, or not readable",
                instead: "make it a readable directory")
            return nil
        }
        let visible = found.filter { !$0.hasPrefix(".") }.sorted()
        guard visible.count <= Self.fileLimit else {
            log.error(
                at: .start(of: directory), "\(visible.count) files", "at most \(Self.fileLimit) are read",
                instead: "put the objects into fewer files")
            return nil
        }
        return visible
    }

    mutating func documents(at file: String, _ log: DiagnosticLog) -> [YAMLNode] {
        guard let read = source(at: file, log), values <= YAMLReader.nodeLimit else { return [] }
        do {
            return try YAMLReader.manifests(of: read, counting: &values)
        } catch {
            log.add(error)
            return []
        }
    }
}

/// A scenario's file. It is read with the model, so that a result's input digest matches what was simulated. A read
/// error is reported only when the scenario is used.
package struct ScenarioFile: Sendable {
    package let name: String
    package let path: String
    package var source: Result<SourceFile, Diagnostic> { load() }
    private let load: @Sendable () -> Result<SourceFile, Diagnostic>
    /// Whether the scenario ships with Rehearse.
    var isBuiltIn = false
    /// The user named this file, so it is the scenario to run.
    var isGiven = false
    /// It uses the default layout of zones and racks.
    var usesDefaultLayout = false

    init(name: String, path: String, source: Result<SourceFile, Diagnostic>) {
        (self.name, self.path, load) = (name, path, { source })
    }

    init(name: String, path: String) {
        let source: Result<SourceFile, Diagnostic>
        do throws(Diagnostic) { source = .success(try SourceFile.read(path)) } catch { source = .failure(error) }
        self.init(name: name, path: path, source: source)
    }

    /// A built-in scenario. Its text is made when it is needed, because a default may be costly to find.
    /// The text is part of the input digest: rewording it would make saved journals and parts unusable.
    init(builtIn name: String, text: @escaping @Sendable () -> String) {
        let path = "built-in/\(name).yaml"
        (self.name, self.path, isBuiltIn) = (name, path, true)
        load = { .success(SourceFile(path: path, text: text())) }
    }
}
