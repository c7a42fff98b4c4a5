import Alternatives
import Assessment
import ClusterAnswers
import Dataset
import Documents
import Findings
import FoundationEssentials
package import HelmCharts
import JSON
import Kubernetes
import Manifests
import ModelFile
import ModelSources
package import PatchFolders
package import Requests
import Rollouts
import SavedText
import SystemModel

/// Reads and simulates the two sides of `diff`.
package struct DiffSurvey {
    struct Comparison {
        var clusters: [DiffResult.Cluster] = []
        /// The names of the clusters that only the old version has.
        var gone: [String] = []
        /// The names of the clusters that only the new version has.
        var added: [String] = []
        var overviews: [OverviewResult] = []
        /// Nil if the input shows the roles.
        var roles: RoleSource?
        /// The output of `--patch`, if a plan was made.
        var folder: ChangeFolder?
    }

    /// The overview of the old or the new version, and its clusters.
    private typealias Version = (overview: OverviewResult, clusters: [DiffSide])

    /// `options.input` has the files that both versions share (`--on`).
    private(set) var options: StudyOptions
    /// The old and the new version. If there is only the new one, it is compared with the shared files.
    let sides: [String]
    /// With a chart, each side is a values file, which overrides those of the chart.
    package var chart: ChartSource?
    package var isStrict = false
    package var gate = DiffGate()
    /// True with `--patch`.
    package var makesPlan: Bool = false
    /// The number of shards after the plan; nil if it follows from the number of pods.
    package var shards: Int?
    /// A second rendering of each side's chart, which reveals its generated passwords. It has no objects if an upgrade
    /// would replace those, so that they count as changed.
    private var renderings: FieldAccount.Renderings?

    package init(_ options: StudyOptions, sides: [String]) {
        self.options = options
        self.options.isComparison = true
        self.sides = sides
    }

    package func answer() throws -> (result: DiffResult, folder: ChangeFolder?) {
        var survey = self
        survey.chart?.files = options.input.files
        var secondRenderings: [[ListedObject]] = []
        // With a chart, render it for each values file, and use the rendering's name in place of a path.
        let paths = try sides.map { side in
            guard var chart else {
                if let found = try survey.options.input.render(side, beside: options.input.paths) {
                    secondRenderings.append(try found.objects())
                }
                return side
            }
            chart.valuesFiles.append(side)
            let source = try survey.options.input.render(chart, beside: options.input.paths)
            secondRenderings.append(try source.keepsPasswords() ? source.objects() : [])
            survey.chart?.release = source.release
            return chart.word
        }
        if secondRenderings.count == 2 { survey.renderings = (secondRenderings[0], secondRenderings[1]) }
        let comparison = try survey.comparison(of: paths)
        return (result(of: comparison), comparison.folder)
    }

    private func result(of comparison: DiffSurvey.Comparison) -> DiffResult {
        let sharedPaths = options.input.paths
        let overviews = comparison.overviews
        let arguments = sides + sharedPaths.flatMap { ["--on", $0] } + options.input.flags + gate.arguments
        var command = CommandText.of("diff", arguments, options.input.overrides)
        if let chart { command += " \(chart.word)" }
        let gone = comparison.gone.map { "\($0): only in the old files." }
        let runCount: Int = overviews.map(\.replications).min() ?? options.runCount
        options.reportRaisedRuns(to: runCount)
        return DiffResult(
            format: DiffResult.format, version: ResultHeader.currentVersion, roles: comparison.roles, command: command,
            seed: UInt64(options.seed), replications: runCount,
            old: sides.count == 2 ? sides[0] : sharedPaths[0], new: sides[sides.count - 1],
            answer: (comparison.clusters.map { "\($0.headline) \($0.rest)" } + gone).joined(separator: " "),
            clusters: comparison.clusters, gone: comparison.gone, added: comparison.added,
            gate: gate.judge(comparison.clusters, gone: comparison.gone),
            basis: ResultBasis(joining: overviews.compactMap { $0.basis.provenance(command: $0.command) }))
    }

    /// Compares the two versions. New manifests for a running cluster are handed to `RolloutSurvey`. In all other
    /// cases, each version is simulated on its own or read from a saved overview.
    private func comparison(of arguments: [String]) throws -> Comparison {
        let sharedPaths = options.input.paths
        let oldPaths = Array(arguments.dropLast())
        var newPaths = Array(arguments.suffix(1))
        let savedOld = try oldPaths.first.flatMap(Self.savedOverview)
        let savedNew = try newPaths.first.flatMap(Self.savedOverview)
        let plan = ChangeFolder.plan(in: newPaths[0])
        // A folder that `diff --patch` wrote has the changed manifests in a single file.
        let isChangeFolder = plan?.change?.manifests == [ChangeFolder.manifestName] && !PatchIndex.isPatch(newPaths[0])
        if isChangeFolder { newPaths = ["\(newPaths[0])/\(ChangeFolder.manifestName)"] }
        let isPatch = newPaths.allSatisfy(PatchIndex.isPatch)
        if savedOld == nil, isPatch {
            // A patch is incomplete by itself, so it is read on top of the old files.
            newPaths = oldPaths + newPaths
        } else if savedOld == nil, savedNew == nil,
            var change = try PlannedChange(
                on: options.input.forReader, old: oldPaths, new: newPaths, isPartial: isChangeFolder)
        {
            change.reader = AlternativeReader.read(_:)
            return try RolloutSurvey(change: change, survey: self, plan: isChangeFolder ? plan : nil).comparison()
        }
        guard !makesPlan else {
            throw UsageError(
                "--patch needs new manifests and the running cluster: rehearse diff OLD NEW --on DUMP --on NODES")
        }
        func version(_ paths: [String], saved: OverviewResult?, otherPaths: [String]?) throws -> Version {
            if let saved { return (saved, saved.clusters.map { DiffSide(overview: $0) }) }
            return try simulate(sharedPaths + paths, comparedWith: otherPaths.map { sharedPaths + $0 })
        }
        let oldVersion = try version(oldPaths, saved: savedOld, otherPaths: savedNew == nil ? newPaths : nil)
        let newVersion = try version(newPaths, saved: savedNew, otherPaths: savedOld == nil ? oldPaths : nil)
        var comparison = try pairing(oldVersion.clusters, newVersion.clusters) { diff, before, after in
            // A patch folder has its own plan, and two dumps imply no rollout, so no merge is simulated.
            guard !isPatch, !after.isOtherDump(than: before) else {
                diff.affectsServers = nil
                diff.rollout = plan.map(RolloutResult.init)
                return
            }
            let fields = fields(from: before, to: after)
            try diff.addMerge(
                MergeStudy(from: before, to: after, fields: fields, clients: gate.clients), fields, options.effort())
        }
        comparison.overviews = [oldVersion.overview, newVersion.overview]
        comparison.roles = Self.roles(
            query: (newVersion.clusters + oldVersion.clusters).lazy.compactMap(\.overview.roles.query).first,
            use: "as nodes.txt in the folder of each side")
        return comparison
    }

    func fields(from old: LoadedModel, to new: LoadedModel, change: PlannedChange? = nil) -> FieldAccount {
        var account = FieldAccount(from: old, to: new, change: change, renderings: renderings)
        account.vouched = gate.vouching.vouched
        return account
    }

    /// Matches the clusters of the two versions by name, and compares each pair.
    private func pairing(
        _ old: [DiffSide], _ new: [DiffSide], addRollout: (inout ClusterDiff, LoadedModel, LoadedModel) throws -> Void
    ) throws -> Comparison {
        // If each side has one cluster, they are the same cluster, regardless of folder names.
        let isSingleCluster = old.count == 1 && new.count == 1
        func counterpart(of side: DiffSide, in others: [DiffSide]) -> DiffSide? {
            others.first { isSingleCluster || $0.overview.name == side.overview.name }
        }
        let clusters = try new.compactMap { after -> DiffResult.Cluster? in
            guard let before = counterpart(of: after, in: old) else { return nil }
            var diff = try ClusterDiff(from: before, to: after, gate: gate)
            if let old = before.loaded, let new = after.loaded { try addRollout(&diff, old, new) }
            let facts: ClusterFacts = diff.facts
            return DiffResult.Cluster(facts, headline: facts.headline)
        }
        return Comparison(
            clusters: clusters,
            gone: old.filter { counterpart(of: $0, in: new) == nil }.map(\.overview.name),
            added: new.filter { counterpart(of: $0, in: old) == nil }.map(\.overview.name))
    }

    /// The notice that roles are assumed. The overview's notice can't be reused, because its command reruns the
    /// overview.
    static func roles(query: String?, use: String) -> RoleSource? {
        query.map { query in
            let (output, file): (String, String) =
                query.contains("CLUSTER NODES") ? ("CLUSTER NODES", "nodes.txt") : ("the table of pods", "pods.txt")
            return RoleSource(
                source: "assumed", notice: "Roles are assumed. Save \(output) \(use).",
                command: "\(query) > \(UnusedPath.like(file))", query: query)
        }
    }

    // MARK: One side

    func overviewSurvey(of paths: [String]) -> OverviewSurvey {
        var side = options
        side.input.paths = paths
        var survey = OverviewSurvey(options: side, scope: .events)
        survey.isStrict = isStrict
        survey.gate = gate.vouching
        survey.gate.clientLimit = gate.clientLimit
        survey.clients = gate.clients
        return survey
    }

    /// Returns the report, or throws if it was interrupted.
    static func complete(_ report: OverviewReport) throws -> OverviewReport {
        guard report.isComplete else { throw Interrupted() }
        return report
    }

    private func simulate(_ paths: [String], comparedWith otherPaths: [String]?) throws -> Version {
        let survey = overviewSurvey(of: paths)
        let reports = try survey.choices.map { statefulSetNames in
            let input = options.input.replacing(paths: paths, overrides: survey.overrides(choosing: statefulSetNames))
            var reporter = WarningReporter(host: options.host)
            if let otherPaths, !input.overrides.isEmpty,
                let other = try? AlternativeReader.read(input.replacing(paths: otherPaths).forReader)
            {
                reporter.otherVersions = [other]
            }
            var loaded = try reporter.readForSimulation(input)
            // Without Node objects, the workers are inferred from the placement rules. Changing those rules does not
            // change the real workers, so this version also gets the workers that are assumed for the other one.
            if Self.assumedWorkers(of: loaded) != nil, let otherPaths,
                let otherModel = try? AlternativeReader.read(input.replacing(paths: otherPaths).forReader),
                let workers = Self.assumedWorkers(of: otherModel)
            {
                var withWorkers = input.forReader
                withWorkers.context = .assuming(workers)
                loaded = try AlternativeReader.read(withWorkers).withDataset
            }
            return try Self.complete(survey.report(of: loaded, sets: statefulSetNames))
        }
        return (survey.result(of: reports), reports.map(DiffSide.init))
    }

    /// Nil if the files have Node objects, or place the pods.
    private static func assumedWorkers(of loaded: LoadedModel) -> [KubernetesNode]? {
        guard case .kubernetes(let deployment) = loaded.model.deployment, deployment.placement == nil,
            loaded.model.evidence.workers == .unknown
        else { return nil }
        return deployment.objects.nodes
    }

    /// Reads the saved JSON of `rehearse CLUSTER`. Nil if the file is not a Rehearse result; throws for other results.
    private static func savedOverview(_ path: String) throws -> OverviewResult? {
        guard path.lowercased().hasSuffix(".json"), let bytes = FileManager.default.contents(atPath: path),
            let json = try? JSONValue(parsing: Array(bytes)[...]), let header = try? json.decoded(as: ResultHeader.self)
        else { return nil }
        var problem = "it is a \(PrintableText.line(of: header.format))"
        if header.format == OverviewResult.format {
            do { return try json.decoded(as: OverviewResult.self) } catch { problem = error.description }
        }
        throw ModelError([
            Diagnostic(
                at: .start(of: path), "not an overview", problem,
                instead: "pass the unmodified output of rehearse CLUSTER -o json")
        ])
    }
}
