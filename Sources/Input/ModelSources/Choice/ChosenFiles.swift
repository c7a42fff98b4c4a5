import ContainerScripts
import FoundationEssentials
import InputFields
import Manifests
import RedisText
import SavedText

/// The second stage of reading files: the one environment, workload, redis.conf and CLUSTER NODES that the model uses.
///
/// `FoundFiles` supplies the candidates of each kind. A candidate's claim is its priority: named on the command line
/// (`.named`), then having the standard file name (`.usual`), then recognised by content (`.found`).
struct ChosenFiles: Sendable {
    private(set) var texts: FileTexts
    /// The objects that the cluster has or gets.
    private(set) var manifests: [YAMLNode] = []
    let unparsed: [(lines: [Substring], error: Diagnostic)]
    private(set) var reports: [ServerReport]
    private(set) var compose: ComposeCluster?
    private(set) var redisConf: NamedConfiguration?
    private(set) var listing: ClusterListing?
    /// The choices made between several files of one kind.
    private(set) var notes = Notes()
    private var candidates: FoundFiles.Candidates
    private let hasManifests: Bool

    var environment: YAMLNode? { candidates.environments.winner?.value }
    var demand: SourceFile? { candidates.demands.winner?.value }
    var replacedDemand: SourceFile? { candidates.replacedDemand ?? candidates.demands.losers.first?.value }
    var listingFile: SourceFile? { candidates.listings.winner?.value }
    private var root: ModelRoot { texts.root }

    init(_ found: FoundFiles, _ log: DiagnosticLog) {
        texts = found.texts
        reports = found.reports
        unparsed = found.manifests.unparsed
        candidates = found.candidates
        hasManifests = found.manifests.exist
        // A compose file adds candidates for the environment and the configuration, so it precedes those choices.
        if !hasManifests, environment == nil, listingFile == nil { resolveCompose(log) }
        reports += found.reportDocuments.compactMap { ServerReport($0, log) }
        reportChoice("environment", candidates.environments, log)
        reportChoice("demand", candidates.demands, log)
        chooseConfiguration(log)
        resolveListing(log)
        found.usePodTable(for: &listing, &notes, log)
        manifests = found.deployedDocuments
        found.warnOfUnlistedFiles(&notes)
        if let namespace = texts.inputFiles.namespace { place(in: namespace, log) }
        manifests += found.podsOfTable(among: manifests, &notes)
        manifests += found.workersOfTable(among: manifests, &notes)
    }

    /// Applies `--namespace`. Like kubectl, it refuses servers that state another one.
    private mutating func place(in namespace: String, _ log: DiagnosticLog) {
        let objects: [ListedObject] = ListedObject.all(in: manifests)
        let servers: [ListedObject] = objects.filter { ObjectUse.mayRunServers($0.node) }
        if let first = servers.first, !servers.contains(where: { ($0.key.namespace ?? namespace) == namespace }) {
            log.error(
                at: first.node.location, "\(first.key.reference) is not in the namespace \(namespace)",
                "its files put it in \(YAMLNode.shortened(first.key.namespace ?? ""))", instead: "leave out --namespace"
            )
        } else if !hasManifests {
            notes.warn(
                at: root.location, "--namespace has no effect", "there are no manifests", instead: "leave it out")
        }
        var edits: [ListedObject.Position: YAMLNode?] = [:]
        for object in objects { edits[object.position] = object.node.placed(inNamespace: namespace) }
        manifests = ListedObject.editing(manifests, edits)
    }

    /// Uses the services of a compose file if nothing else describes the servers.
    private mutating func resolveCompose(_ log: DiagnosticLog) {
        guard let composed = candidates.composed.first, case .file(let path, _, _) = composed.environment.location
        else { return }
        if let difference = composed.difference { log.add(difference) }
        candidates.environments.add(composed.environment, path, .found)
        notes.assume("hosts", "the services of \(path) all run on one host")
        if composed.hasMixedRestartPolicies {
            notes.warn(
                at: composed.environment.location, "the servers have different restart policies",
                "the weakest policy is simulated for all of them",
                instead: "use the same restart: value for all services")
        }
        if let conf = composed.configurationPath, SourceFile.exists(conf), let file = texts.source(at: conf, log) {
            candidates.configurations.add(file, conf, .usual)
        }
        compose = composed
    }

    /// Tells the user which files of one kind are not used. A tie between two files is an error.
    private mutating func reportChoice<Value>(_ fileKind: String, _ files: FileCandidates<Value>, _ log: DiagnosticLog)
    {
        guard let winner = files.winner else { return }
        if let other = files.runnerUp { rejectDuplicate(fileKind, other.path, winner.path, log) }
        for other in files.losers {
            texts.recordSkipped(other.path)
            guard winner.claim != .named else {
                notes.assume(
                    fileKind,
                    "\(root.relative(winner.path)) is used instead of \(root.relative(other.path)), "
                        + "because it is on the command line"
                )
                continue
            }
            notes.warn(
                at: .start(of: other.path), "a second \(fileKind), which is ignored",
                "\(root.relative(winner.path)) is used, because it has the standard file name",
                instead: "to use it, pass it after the directory: rehearse run \(ShellArgument.quoted(root.path)) "
                    + ShellArgument.quoted(other.path))
        }
    }

    private func rejectDuplicate(
        _ fileKind: String, _ second: String, _ first: String, _ log: DiagnosticLog, at location: InputLocation? = nil
    ) {
        log.error(
            at: location ?? .start(of: second), "a second \(fileKind)",
            "a model can have only one, and it already has \(root.relative(first))",
            instead: root.isFolder
                ? "pass the one to use after the directory, or move the other away" : "pass only one of the two files")
    }

    private mutating func resolveListing(_ log: DiagnosticLog) {
        guard let winner = candidates.listings.winner else { return }
        if let other = candidates.listings.runnerUp, Set(other.value.lines) != Set(winner.value.lines) {
            rejectDuplicate("CLUSTER NODES", other.path, winner.path, log)
        }
        texts.files[winner.path] = texts.files[winner.path] ?? winner.value
        listing = ClusterListing(PastedListing(winner.value), isInventory: !hasManifests, log)
    }

    /// Chooses the configuration with the highest priority. A file that another includes is part of that file.
    private mutating func chooseConfiguration(_ log: DiagnosticLog) {
        // A server's reply overrides any file, but serves as the configuration file only if there is no other.
        let isConfigGet = candidates.configurations.all.isEmpty
        if isConfigGet { candidates.configurations = candidates.configGetReplies }
        let configurations = candidates.configurations.all
        candidates.configurations.keep { candidate in
            let isIncluded = configurations.contains { other in
                other.path != candidate.path && other.claim >= candidate.claim && other.value.includes(candidate.path)
            }
            return !isIncluded
        }
        guard let winner = candidates.configurations.winner ?? configurations.first else { return }
        let equallyRanked = candidates.configurations.all.filter { $0.claim == winner.claim && $0.path != winner.path }
        // Manifests have their own configuration, so files that were merely found beside them may disagree.
        let mustAgree = winner.claim == .named || (winner.claim == .found && !hasManifests)
        for other in equallyRanked where mustAgree {
            guard let line = winner.value.difference(other.value) else { continue }
            rejectDuplicate("redis.conf", other.path, winner.path, log, at: .file(other.path, line: line, column: 1))
        }
        let folder: String = PathText.folder(of: winner.path)
        texts.files[winner.path] = texts.files[winner.path] ?? winner.value
        let text = RedisConfText(file: winner.value, origin: root.relative(winner.path))
            .withIncludes(at: winner.path, log) { pattern in included(pattern, beside: folder, log) }
        redisConf = NamedConfiguration(
            path: winner.path, text: text, isNamed: winner.claim == .named, isConfigGet: isConfigGet)
    }

    /// The files that an include refers to. An absolute path is matched by its end, since a copy of /etc/redis/conf.d
    /// may be next to redis.conf as conf.d. Nil if there is none.
    private mutating func included(
        _ pattern: String, beside directory: String, _ log: DiagnosticLog
    ) -> [IncludedFile]? {
        let parts = pattern.split(separator: "/").map(String.init)
        guard !parts.isEmpty, !parts.contains("..") else { return nil }
        let suffixCount = pattern.hasPrefix("/") ? parts.count : 1
        for firstPart in 0..<suffixCount {
            // A wildcard alone would match every file in the directory.
            let isOnlyFileNameLeft = firstPart > 0 && firstPart == parts.count - 1
            if isOnlyFileNameLeft, ShellPattern.isOne(parts[firstPart]) { break }
            let matchingPaths = Self.files(matching: parts[firstPart...], in: directory)
            guard !matchingPaths.isEmpty else { continue }
            return matchingPaths.compactMap { file in
                (texts.files[file] ?? texts.source(at: file, log)).map {
                    IncludedFile(path: file, text: RedisConfText(file: $0, origin: root.relative(file)))
                }
            }
        }
        return nil
    }

    /// Matches files one path component at a time, like glob(3).
    private static func files(matching parts: ArraySlice<String>, in directory: String) -> [String] {
        guard let part = parts.first else { return [directory] }
        var names = [part]
        if ShellPattern.isOne(part) {
            let present = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
            names = present.filter { RedisConfText.matches($0, part) }.sorted()
        }
        let paths = names.map { directory == "." ? $0 : "\(directory)/\($0)" }
        return paths.filter(SourceFile.exists).flatMap {
            files(matching: parts.dropFirst(), in: $0)
        }
    }
}
