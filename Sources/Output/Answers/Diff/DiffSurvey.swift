import Alternatives
import Assessment
import Dataset
import FieldChanges
import FoundationEssentials
package import HelmCharts
import JSON
import Kubernetes
import Manifests
import ModelFile
import ModelSources
package import Requests
package import Results
import Rollouts
package import SafeChanges
import SavedText
import SystemModel

/// Reads and simulates the two sides of `diff`.
package struct DiffSurvey {
    struct Comparison {
        var clusters: [DiffResult.Cluster] = []
        /// Clusters that only one side has.
        var gone: [String] = []
        var added: [String] = []
        var overviews: [OverviewResult] = []
        /// Nil if the input shows the roles.
        var roles: RoleSource?
        var folder: ChangeFolder?
    }

    /// The input of the options has the files that both sides share.
    private(set) var options: StudyOptions
    /// The old and the new version. If there is only the new one, it is compared with the shared files.
    let sides: [String]
    /// With a chart, each side is a values file, which overrides those of the chart.
    package var chart: ChartSource?
    package var isStrict = false
    package var gate = DiffGate()
    package var makesPlan: Bool = false
    /// The number of shards after the plan; nil if it follows from the number of pods.
    package var shards: Int?
    private var renderings: FieldAccount.Renderings?

    package init(_ options: StudyOptions, sides: [String]) {
        self.options = options
        self.sides = sides
    }

    package func answer() throws -> (result: DiffResult, folder: ChangeFolder?) {
        var survey = self
        survey.chart?.files = options.input.files
        var repeated: [[ListedObject]] = []
        let paths = try sides.map { side in
            guard var chart else { return side }
            chart.valuesFiles.append(side)
            let source = try survey.options.input.render(chart, beside: options.input.paths)
            repeated.append(try source.objects())
            survey.chart?.release = source.release
            return chart.word
        }
        if repeated.count == 2 { survey.renderings = (repeated[0], repeated[1]) }
        let comparison = try survey.comparison(of: paths)
        return (result(of: comparison), comparison.folder)
    }

    private func result(of comparison: DiffSurvey.Comparison) -> DiffResult {
        let on = options.input.paths
        let overviews = comparison.overviews
        let chart = chart.map { " \($0.word)" } ?? ""
        let gone = comparison.gone.map { "\($0): only in the old files." }
        var result = DiffResult(
            format: DiffResult.format, version: ResultHeader.currentVersion, roles: comparison.roles,
            command: CommandText.of(
                "diff", sides + on.flatMap { ["--on", $0] } + options.input.demandOption + gate.arguments,
                options.input.overrides)
                + chart,
            seed: UInt64(options.seed), replications: overviews.map(\.replications).min() ?? options.runCount,
            old: sides.count == 2 ? sides[0] : on[0], new: sides[sides.count - 1],
            answer: (comparison.clusters.map { "\($0.headline) \($0.rest)" } + gone).joined(separator: " "),
            clusters: comparison.clusters, gone: comparison.gone, added: comparison.added,
            basis: ResultBasis(joining: overviews.compactMap { $0.basis.provenance(command: $0.command) }))
        result.gate = gate.judge(result)
        return result
    }

    private func comparison(of arguments: [String]) throws -> Comparison {
        let live = options.input.paths
        let old = Array(arguments.dropLast())
        var new = Array(arguments.suffix(1))
        let saved = try [old, new].map { try $0.first.flatMap(Self.savedOverview) }
        let plan = ChangeFolder.plan(in: new[0])
        let isChange = plan?.change?.manifests == [ChangeFolder.manifestName] && !PatchIndex.isPatch(new[0])
        if isChange { new = ["\(new[0])/\(ChangeFolder.manifestName)"] }
        let isPatch = new.allSatisfy(PatchIndex.isPatch)
        if saved[0] == nil, isPatch {
            // Only over its cluster does a patch show its new workers and roles.
            new = old + new
        } else if saved.allSatisfy({ $0 == nil }),
            var change = try PlannedChange(on: options.input.forReader, old: old, new: new, isPartial: isChange)
        {
            change.reader = AlternativeReader.read(_:)
            return try RolloutSurvey(change: change, survey: self, plan: isChange ? plan : nil).comparison()
        }
        guard !makesPlan else {
            throw UsageError(
                "--patch needs new manifests and the running cluster: rehearse diff OLD NEW --on DUMP --on NODES")
        }
        let sides = try [(old, new, saved[0], saved[1]), (new, old, saved[1], saved[0])].map { own, other, kept, peer in
            try kept.map { ($0, $0.clusters.map { DiffSide(overview: $0) }) }
                ?? side(live + own, comparedWith: peer == nil ? live + other : nil)
        }
        var comparison = try pairing(sides[0].1, sides[1].1) { diff, before, after in
            guard !isPatch, !after.isOtherDump(than: before) else {
                diff.affectsServers = nil
                diff.rollout = plan.map(RolloutResult.init)
                return
            }
            let fields = fields(from: before, to: after)
            try diff.addMerge(
                MergeStudy(from: before, to: after, fields: fields, clients: gate.clients), fields, options.effort())
        }
        comparison.overviews = sides.map(\.0)
        comparison.roles = Self.roles(
            query: (sides[1].1 + sides[0].1).lazy.compactMap(\.overview.roles.query).first,
            use: "as nodes.txt in the folder of each side")
        return comparison
    }

    func fields(from old: LoadedModel, to new: LoadedModel, change: PlannedChange? = nil) -> FieldAccount {
        var account = FieldAccount(from: old, to: new, change: change, renderings: renderings)
        account.vouched = gate.vouching.vouched
        return account
    }

    private func pairing(
        _ old: [DiffSide], _ new: [DiffSide], addRollout: (inout ClusterDiff, LoadedModel, LoadedModel) throws -> Void
    ) throws -> Comparison {
        // If each side has one cluster, they are the same cluster, regardless of folder names.
        let isOne = old.count == 1 && new.count == 1
        func twin(of side: DiffSide, in others: [DiffSide]) -> DiffSide? {
            others.first { isOne || $0.overview.name == side.overview.name }
        }
        let clusters = try new.compactMap { after -> DiffResult.Cluster? in
            guard let before = twin(of: after, in: old) else { return nil }
            var diff = ClusterDiff(from: before, to: after, gate: gate)
            if let old = before.loaded, let new = after.loaded { try addRollout(&diff, old, new) }
            return diff.result
        }
        return Comparison(
            clusters: clusters,
            gone: old.filter { twin(of: $0, in: new) == nil }.map(\.overview.name),
            added: new.filter { twin(of: $0, in: old) == nil }.map(\.overview.name))
    }

    /// A side's own command ends by running the overview again, which does not apply to a diff.
    static func roles(query: String?, use: String) -> RoleSource? {
        query.map { query in
            RoleSource(
                source: "assumed", notice: "Roles are assumed. Save CLUSTER NODES \(use).",
                command: "\(query) > nodes.txt")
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

    static func complete(_ report: OverviewReport) throws -> OverviewReport {
        guard report.isComplete else { throw Interrupted() }
        return report
    }

    private func side(_ paths: [String], comparedWith other: [String]?) throws -> (OverviewResult, [DiffSide]) {
        let survey = overviewSurvey(of: paths)
        let reports = try survey.choices.map { sets in
            let input = options.input.replacing(paths: paths, overrides: survey.overrides(choosing: sets))
            var reporter = WarningReporter(host: options.host)
            var loaded = try reporter.readForSimulation(input)
            // Assumed workers follow from the placement rules, and a change of rules does not change the workers.
            if Self.assumedWorkers(of: loaded) != nil, let other,
                let workers = (try? AlternativeReader.read(input.replacing(paths: other).forReader)).flatMap(
                    Self.assumedWorkers)
            {
                var withWorkers = input.forReader
                withWorkers.context = .assuming(workers)
                loaded = try AlternativeReader.read(withWorkers).withDataset
            }
            return try Self.complete(survey.report(of: loaded, sets: sets))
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

    /// Nil if the file is not a result; it may hold Kubernetes objects.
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
