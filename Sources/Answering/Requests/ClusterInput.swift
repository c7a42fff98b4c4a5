package import Alternatives
import Dataset
package import HelmCharts
package import ModelFile
package import ModelSources
import Parallelism
package import SavedText
import Scenarios
package import SystemModel

/// A cluster as the user names it: files, a chart and `--set` options.
///
/// `read` turns it into a model without reporting warnings. `load` and `loadForSimulation` also report them.
package struct ClusterInput: Sendable {
    /// The directories and files. A Helm chart comes last, as a pseudo-path that holds its options
    /// (`ChartSource.word`).
    package var paths: [String]
    /// The `--set` options. Each has a full key, a shorthand such as `workers=3` that becomes an `InputDraft`, or a
    /// step such as `hook`.
    package var overrides: [String]
    /// Values that a live cluster has reported, in the form of `overrides`, which take precedence over them.
    package var observed: [String] = []
    /// A document with measurements of a live cluster, which is read after the paths but is in no command.
    package var measurements: SourceFile?
    /// The path of the workload file (`--demand`).
    package let demand: String?
    package var history = HistoryInput()
    /// Receives warnings, and supplies the current date.
    package let host: any StudyHost
    package private(set) var files: InputFiles
    /// The Helm chart, if any. Its release and namespace are matched to the cluster dump in `paths`.
    package private(set) var chart: ChartSource?
    /// The options for the paths. With `--chart`, they are part of the chart's word instead.
    private let deploying: DeployOptions
    private let traces = TraceCache()
    private let parsed = ParsedFiles()
    /// Caches `draft()` for all copies. The key is `[paths, overrides]`, and the measurements.
    private let drafts = Memo<[[String]], InputDraft?>()
    private let plannedSteps = Memo<[[String]], StepOverrides.Planned>()

    /// Renders any chart or kustomization, and throws if that fails. The model itself is read later.
    package init(
        _ paths: [String], overrides: [String] = [], demand: String? = nil, chart: ChartSource? = nil,
        deploying: DeployOptions = DeployOptions(), files: InputFiles = InputFiles(),
        host: any StudyHost = SilentHost()
    ) throws {
        self.paths = paths
        self.overrides = overrides
        self.files = files
        self.host = host
        self.demand = demand
        self.deploying = deploying
        self.files.namespace = deploying.namespace
        // A kustomization may have the HelmRelease of a chart at another path.
        for path in paths { _ = try render(path, beside: paths.filter { $0 != path }, withCharts: false) }
        if let chart {
            self.chart = try render(chart, beside: paths)
            self.paths.append(chart.word)
            return
        }
        for path in paths {
            if let found = try render(path, beside: paths.filter { $0 != path }) { self.chart = found }
        }
    }

    /// Renders the kustomizations at a path, and its chart unless the files describe a cluster as they are.
    ///
    /// - Parameter withCharts: if false, a path with a chart is left for a later call.
    /// - Returns: the chart, if it has rendered one.
    package mutating func render(_ path: String, beside others: [String], withCharts: Bool = true) throws
        -> ChartSource?
    {
        guard files.generated[path] == nil, files.additions[path] == nil, let sources = ManifestSources(at: path),
            withCharts || sources.charts.isEmpty
        else { return nil }
        let kustomized = try KustomizedTexts(sources)
        files.additions[path] = kustomized.additions
        let alone = ModelInput([path], files: files)
        var whole: ModelInput = replacing(paths: [path] + others).forReader
        whole.files.generated = files.generated.filter { !SourceFile.exists($0.key) }
        func isReadable(_ input: ModelInput) -> Bool {
            (try? AlternativeReader.read(input)) != nil || !ModelReader.clusters(in: input).isEmpty
        }
        if kustomized.hasServers {
            if !sources.isAtRoot, !deploying.needsChart, let more = kustomized.additions(to: alone), isReadable(alone) {
                files.additions[path]? += more
                return nil
            }
        } else if sources.charts.isEmpty || !deploying.needsChart && (isReadable(alone) || isReadable(whole)) {
            return nil
        }
        let rest = ModelInput(others, overrides: StepOverrides(overrides).settings, files: files)
        guard let rendering = try Rendering.of(sources, kustomized, at: path, deploying, beside: rest) else {
            return nil
        }
        files.generated[path] = rendering.text
        host.report("note: \(rendering.note)")
        // A value may have its effect in the part that could not be rendered.
        var ownValues: ChartSource? = rendering.text.gaps.isEmpty ? rendering.chart : nil
        ownValues?.valuesFiles = deploying.valuesFiles
        for warning in try ownValues?.unusedValues() ?? [] { host.report("warning: \(warning)") }
        return rendering.chart
    }

    /// Renders a chart, and stores the manifests under its pseudo-path. Returns the chart with the release and the
    /// namespace that were used.
    package mutating func render(_ requestedChart: ChartSource, beside paths: [String]) throws -> ChartSource {
        var chart = requestedChart
        chart.files = files
        var matchedChart = try chart.matching(dump: paths)
        matchedChart.target = ChartTarget(paths, overrides: StepOverrides(overrides).settings, files: files)
        guard files.generated[chart.word] == nil else { return matchedChart }
        let text: GeneratedText = try chart.text(renderedAs: matchedChart)
        files.generated[chart.word] = text
        guard text.gaps.isEmpty else { return matchedChart }
        for warning in try chart.unwrapping(beside: paths).unusedValues() { host.report("warning: \(warning)") }
        return matchedChart
    }

    /// This input in the form that the model readers take.
    package var forReader: ModelInput {
        let steps = StepOverrides(overrides)
        var files: InputFiles = files
        if let file = measurements {
            files.generated[file.path] = GeneratedText(file, title: file.path, editedFile: file.path)
        }
        let measured: [String] = measurements.map { [$0.path] } ?? []
        var input = ModelInput(paths + measured, overrides: steps.settings, files: files)
        if !steps.isEmpty {
            input.planSteps = { [plannedSteps, overrides, host] plain throws(ModelError) in
                try plannedSteps.value(for: [plain.paths, plain.overrides, overrides]) { () throws(ModelError) in
                    try steps.plan(for: plain) {
                        if plain.overrides == steps.settings { host.report("warning: \($0)") }
                    }
                }
            }
        }
        input.observed = observed
        input.demand = demand
        input.history = history
        input.traces = traces
        input.parsed = parsed
        input.today = host.today
        return input
    }

    /// The options that say how the paths are deployed, and those that choose the workload.
    package var flags: [String] { deploying.arguments + (demand.map { ["--demand", $0] } ?? []) + history.arguments }

    /// The arguments that name this cluster in another command, apart from `--set`.
    package var arguments: [String] { paths + flags }

    /// The name of the input in messages: its paths.
    package var name: String { paths.joined(separator: " ") }

    /// The command line that runs a command with only this input.
    package func command(_ name: String) -> String { CommandText.of(name, arguments, overrides) }

    /// Another command about this cluster, in the form that the user has used.
    ///
    /// - Parameter words: its arguments besides the cluster and `--set`.
    package func followUp(_ name: String, _ words: [String] = []) -> String {
        guard let options = host.kubectlOptions else {
            return CommandText.followUp(name, paths + words + flags, overrides)
        }
        return "kubectl "
            + CommandText.suggestion(name, options + paths.filter { $0 != "-" } + words + flags, overrides)
    }

    package func replacing(paths: [String]? = nil, overrides: [String]? = nil) -> ClusterInput {
        var input = self
        input.paths = paths ?? self.paths
        input.overrides = overrides ?? self.overrides
        return input
    }

    /// Reads the files, and derives the dataset's times from the workload. Warnings are not reported.
    ///
    /// - Parameter texts: contents to use in place of the files at these paths.
    package func read(with texts: [String: String] = [:], patch: ModelPatch? = nil) throws(ModelError) -> LoadedModel {
        var input = forReader
        input.files.edited.merge(texts) { _, new in new }
        input.patch = patch
        return try AlternativeReader.read(input, with: draft()).withDataset
    }

    /// The overrides with full keys in place of shorthands, for a plan that is applied later.
    package var absoluteOverrides: [String] { AlternativeReader.overrides(overrides, with: try? draft()) }

    /// Whether `--set` changes the objects or the workers, so that a plan would not fit the real cluster.
    package var changesObjects: Bool {
        get throws(ModelError) { try draft()?.changesObjects == true || !StepOverrides(overrides).isEmpty }
    }

    /// The same cluster in another design: another folder or overlay in place of the servers' manifests, a further
    /// values file of the chart, or a patch folder or manifests on top of the input.
    ///
    /// - Parameter today: this input, as it was read.
    package func design(from path: String, replacing today: LoadedModel) throws -> ClusterInput {
        var others: [String] = paths.filter { !ChartSource.isWord($0) }
        var source: ChartSource? = others.count < paths.count ? chart : nil
        var options: DeployOptions = deploying
        if chart != nil, path.contains(/\.(ya?ml|json)$/) {
            source?.valuesFiles.append(path)
            if source == nil {
                options = DeployOptions(
                    valuesFiles: deploying.valuesFiles + [path], release: deploying.release,
                    namespace: deploying.namespace)
            }
        } else if today.hasDump && source == nil || others.isEmpty || PatchIndex.isPatch(path) {
            others.append(path)
        } else {
            let file: String = today.editable.workloads.first?.node.location.file ?? ""
            others[others.firstIndex { file == $0 || file.hasPrefix($0 + "/") } ?? 0] = path
        }
        var design = try ClusterInput(
            others, overrides: overrides, demand: demand, chart: source, deploying: options, host: host)
        (design.observed, design.history) = (observed, history)
        return design
    }

    /// The edits that shorthands such as `workers=3` make; nil if the overrides have none.
    package func draft() throws(ModelError) -> InputDraft? {
        try drafts.value(for: [paths, overrides, [measurements?.path ?? ""]]) { () throws(ModelError) in
            try AlternativeReader.draft(for: forReader)
        }
    }

    /// Reads the model, and reports its warnings.
    package func load() throws -> LoadedModel {
        var reporter = WarningReporter(host: host)
        return try reporter.read(self)
    }

    /// Loads the model for a command that simulates it, and also warns about pods that never start.
    ///
    /// - Parameter scenario: the scenario that will run, if known.
    package func loadForSimulation(scenario: String? = nil) throws -> LoadedModel {
        var reporter = WarningReporter(host: host)
        let loaded = try reporter.readForSimulation(self, scenario: scenario)
        for item in loaded.model.evidence.unread {
            host.report("warning: \(item.location): \(item.clause); the simulation leaves it out")
        }
        return loaded
    }

    /// The scenario of that name, or the default one.
    package func scenario(_ name: String?, of loaded: LoadedModel) throws -> Scenario {
        let scenario = try loaded.scenario(named: name ?? loaded.firstScenario, overrides: overrides)
        if let name, !loaded.scenarioNames.contains(name) {
            host.report("note: for this cluster, \(name) means \(scenario.name)")
        }
        if let warning = scenario.horizonWarning { host.report("warning: \(warning)") }
        return scenario
    }
}
