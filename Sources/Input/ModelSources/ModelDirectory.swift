package import InputFields
package import Manifests
package import RedisText
package import SavedText
package import SystemModel

/// The files of a model, which are in its directory or are named one by one. They are parsed, but not yet interpreted.
///
/// Its properties forward to the results of four stages:
/// 1. `FoundFiles` sorts the files by kind.
/// 2. `ChosenFiles` picks one file of each kind that must be unique.
/// 3. `OverlaidFiles` replaces live objects (from `kubectl get`) with the user's manifests for them.
/// 4. `PatchedFiles` applies patch folders and edits.
///
/// It is immutable. It is a class only because many readers keep it, and copying it would be costly.
package final class ModelDirectory {
    private let input: ModelInput
    private let found: FoundFiles
    private let chosen: ChosenFiles
    private let overlaid: OverlaidFiles
    private let patched: PatchedFiles

    package static func read(_ input: ModelInput, _ log: DiagnosticLog) throws(ModelError) -> ModelDirectory {
        let patchFolders: [String] = PatchIndex.folders(among: input.paths)
        let stages: ParsedFiles.Stages = try input.parsed.stages(of: input, besides: patchFolders, log)
        let (found, chosen): (FoundFiles, ChosenFiles) = (stages.found, stages.chosen)
        let overlaid = OverlaidFiles(chosen, in: input.context, log)
        if !found.manifests.exist, chosen.environment == nil, overlaid.listing == nil {
            refuseLoneInfo(among: overlaid.reports, log)
        }
        let patched = PatchedFiles(overlaid, texts: chosen.texts, folders: patchFolders, input, log)
        return ModelDirectory(input, found, chosen, overlaid, patched)
    }

    private init(
        _ input: ModelInput, _ found: FoundFiles, _ chosen: ChosenFiles, _ overlaid: OverlaidFiles,
        _ patched: PatchedFiles
    ) {
        self.input = input
        self.found = found
        self.chosen = chosen
        self.overlaid = overlaid
        self.patched = patched
    }

    /// Refuses an input that has only INFO output, which does not show the members of the cluster. The message is the
    /// one for any text that begins like INFO.
    private static func refuseLoneInfo(among reports: [ServerReport], _ log: DiagnosticLog) {
        guard let report = reports.first(where: { !$0.isForAllServers }), log.errors.isEmpty,
            let refusal = CapturedClientError("redis_version:")
        else { return }
        log.error(at: report.location, refusal.what, refusal.why, instead: refusal.instead)
    }

    // MARK: The input

    private var root: ModelRoot { found.texts.root }
    /// The path as the user gave it. For several files, all their names.
    package var path: String { root.path }
    /// The location for messages about the model as a whole.
    package var location: InputLocation { root.location }
    /// The model's name, unless it states one.
    package var name: String { root.name }
    package var isFolder: Bool { root.isFolder }
    package var context: ReadingContext { input.context }
    package var traces: TraceCache { input.traces }
    package var inputFiles: InputFiles { patched.texts.inputFiles }
    /// The texts that were read, by path.
    package var files: [String: SourceFile] { patched.texts.files }
    /// The files and folders that were skipped.
    package var unread: [IgnoredField] { patched.texts.unread }
    package var notes: Notes { patched.notes }

    // MARK: Rehearse's own files

    package var environment: YAMLNode? { chosen.environment }
    /// The workload file, which gives the size of the dataset.
    package var demand: SourceFile? { chosen.demand }
    /// The folder's own workload file, if the user has named another one.
    package var replacedDemand: SourceFile? { chosen.replacedDemand }
    /// The history of the load, as CSV.
    package var history: SourceFile? { found.history }
    package var nfsStatistics: [NFSStatistics] { found.nfsStatistics }
    /// The measurement that `kubectl rehearse` appends to the objects.
    package var storageLatency: YAMLNode? { found.storageLatency }
    /// Sorted by name.
    package var scenarios: [ScenarioFile] { found.scenarios }

    // MARK: Manifests

    package var hasManifests: Bool { found.manifests.exist }
    /// The objects, with all patches and edits.
    package var manifests: [YAMLNode] { patched.manifests }
    /// Where the manifests are: kubernetes/, or the model's directory itself.
    package var manifestRoot: String { found.manifests.root }
    package var hasRenderedChart: Bool { patched.texts.hasRenderedChart }
    /// Charts, kustomizations and templates that are not rendered.
    package var unrendered: [UnrenderedManifests] { found.manifests.unrendered }
    /// The output of Helm and kustomize for this input.
    package var renderings: [GeneratedText] { found.manifests.renderings }
    /// The live objects that written manifests have replaced.
    package var overlay: ManifestOverlay { overlaid.overlay }
    /// The compose file that the model is made from.
    package var compose: ComposeCluster? { chosen.compose }

    /// The end of a shell command that saves its output as a new manifest file, without overwriting any.
    ///
    /// - Parameter names: candidate file names, without an extension.
    package func newFile(_ names: String...) -> String {
        // Nil if the model is a directory, where a new file is picked up without being named.
        let folder = root.firstFile.map { file in file.lastIndex(of: "/").map { String(file[...$0]) } ?? "" }
        let prefix = folder ?? manifestRoot + "/"
        let candidates = names.map { "\(prefix)\($0).yaml" }
        let path = candidates.first { !SourceFile.exists($0) } ?? UnusedPath.after(candidates[0])
        return "> \(ShellArgument.quoted(path))" + (folder == nil ? "" : ", and pass that file as well")
    }

    // MARK: Servers

    /// The servers' configuration, with its included files.
    package var redisConf: NamedConfiguration? { chosen.redisConf }
    /// The output of CLUSTER NODES.
    package var listing: ClusterListing? { overlaid.listing }
    /// The servers' own INFO and CONFIG.
    package var reports: [ServerReport] { overlaid.reports }
    /// False if the manifests change the settings that the servers report.
    package var usesReportedSettings: Bool { overlaid.usesReportedSettings }

    /// The clients that the servers report; nil if there are no such reports.
    ///
    /// - Parameter serverCount: used to count the servers without a report if the input lacks CLUSTER NODES.
    package func clients(ofServers serverCount: Int) -> ConnectedClients? {
        guard var clients = overlaid.reportedClients else { return nil }
        if chosen.listingFile == nil {
            let reportsWithClients = reports.filter { $0.clients != nil }
            clients.unaskedServers = max(clients.unaskedServers, serverCount - reportsWithClients.count)
        }
        return clients
    }

    // MARK: Patches

    package var hasPatchFolder: Bool { patched.hasPatchFolder }
    /// The names of the changes that the patch folders leave to a person.
    package var unwrittenChanges: [YAMLNode] { patched.unwrittenChanges }
    /// The effects of the patches' commands.
    package var outcomes: [PatchOutcome] { patched.outcomes }
    package var edits: InputEdits { patched.edits }

    /// Gives a model the workers, the placement and the roles that the patches and the edits leave.
    package func arrange(_ model: inout SystemModel, in namespace: String?, _ log: DiagnosticLog) -> Notes {
        patched.arrange(&model, in: namespace, log)
    }

    /// The same files with an earlier revision of the manifests, and without the effects of the patches' commands.
    package func reverted(to manifests: [YAMLNode]) -> ModelDirectory {
        ModelDirectory(input, found, chosen, overlaid, patched.reverted(to: manifests))
    }
}
