import FoundationEssentials
import Manifests
package import ModelSources
package import SavedText
import Wording

/// The options with which the user deploys the named files, chart or kustomization.
package struct DeployOptions: Sendable {
    package let valuesFiles: [String]
    package let release: String?
    package let namespace: String?

    package init(valuesFiles: [String] = [], release: String? = nil, namespace: String? = nil) {
        self.valuesFiles = valuesFiles
        self.release = release
        self.namespace = namespace
    }

    package var needsChart: Bool { !valuesFiles.isEmpty || release != nil }

    package var arguments: [String] {
        var arguments: [String] = valuesFiles.flatMap { ["--values", $0] }
        if let release { arguments += ["--release", release] }
        if let namespace { arguments += ["--namespace", namespace] }
        return arguments
    }
}

/// The output of the one chart or kustomization at a path that deploys the servers.
package struct Rendering {
    package let text: GeneratedText
    /// Nil for a kustomization.
    package let chart: ChartSource?
    /// Tells the user how it was made.
    package private(set) var note: String

    /// Nil if none of several sources has servers.
    ///
    /// - Parameter others: the rest of the input, which may name the release.
    /// - Throws: the choices, if there are several.
    package static func of(
        _ sources: ManifestSources, _ kustomized: KustomizedTexts, at path: String, _ options: DeployOptions,
        beside others: ModelInput
    ) throws -> Rendering? {
        var attempts: [(path: String, result: Result<Rendering, any Error>)] = []
        var valuesByChart: [String: [String]] = [:]
        for folder in sources.charts {
            var chart = ChartSource(
                chart: folder, valuesFiles: options.valuesFiles, release: options.release, namespace: options.namespace)
            chart.files = others.files
            let paths: [String] = others.paths + chart.releaseFolder(path)
            var matched: ChartSource = try chart.matching(dump: paths)
            matched.target = ChartTarget(others.paths + [path], overrides: others.overrides, files: others.files)
            if options.valuesFiles.isEmpty, matched.gitOps == nil {
                valuesByChart[folder] = sources.valuesFiles(for: folder)
            }
            attempts.append((folder, Result { try Rendering(matched) }))
        }
        for (build, result) in kustomized.candidates where !options.needsChart {
            attempts.append((build.folder, result.map { Rendering($0, of: build) }))
        }
        if attempts.count > 1 {
            attempts.removeAll { attempt in
                // Other values may turn the servers on.
                let values: [YAMLNode] = valuesByChart[attempt.path, default: []].compactMap(YAMLNode.init(firstOf:))
                let keys: [String] = values.flatMap { $0.entries ?? [] }.map(\.key)
                return (try? attempt.result.get())?.text.hasServers == false
                    && !keys.contains(where: ObjectUse.namesProduct)
            }
        }
        if attempts.count == 1, let values = valuesByChart[attempts[0].path], !values.isEmpty {
            let defaults: Rendering? = (try? attempts[0].result.get()).flatMap { $0.text.hasServers ? $0 : nil }
            if defaults == nil, values.count == 1 {
                let only = DeployOptions(valuesFiles: values, release: options.release, namespace: options.namespace)
                return try ManifestSources(at: attempts[0].path).flatMap {
                    try of($0, kustomized, at: path, only, beside: others)
                }
            }
            // A file in the chart may be an example, but one outside it is likely to be deployed.
            let folder: String = attempts[0].path + "/"
            // So is one of several that are named after environments.
            let hasEnvironments: Bool =
                values.count > 1 && values.contains { $0.dropFirst(folder.count).contains(/prod|prd|stag|dev|live/) }
            if var defaults, !hasEnvironments, values.allSatisfy({ $0.hasPrefix(folder) }) {
                let verb: String = values.count == 1 ? "is" : "are"
                defaults.note += PrintableText.line(of: ", such as \(Phrase.list(values)), which \(verb) not used")
                return defaults
            }
        }
        let choices: [[String]] = attempts.flatMap { attempt -> [[String]] in
            let values: [String] = valuesByChart[attempt.path] ?? []
            let defaults: [String] = [attempt.path + "/values.yaml"].filter(SourceFile.exists)
            return values.isEmpty ? [[attempt.path]] : (values + defaults).map { [attempt.path, $0] }
        }
        guard choices.joined().count > 1 else { return try attempts.first?.result.get() }
        let lines: [String] = choices.map { "\n  " + $0.map(ShellArgument.quoted).joined(separator: " -f ") }
        throw ModelError([
            Diagnostic(
                at: .start(of: path), attempts.count > 1 ? "several overlays or charts" : "a choice of values files",
                "the files don't show which is deployed", instead: "name one of these instead:" + lines.joined())
        ])
    }

    private init(_ text: GeneratedText, of build: KustomizeBuild) {
        self.text = text
        chart = nil
        note = "rendered with \(build.command)"
    }

    private init(_ source: ChartSource) throws {
        let unbuilt: [String] = ChartSource.lackingDependencies(source.chart)
        guard unbuilt.isEmpty else {
            let commands: [String] = unbuilt.map { "helm dependency build \(ShellArgument.quoted($0))" }
            throw source.error(
                "the chart's dependencies are missing", "Rehearse downloads nothing",
                instead: "run " + commands.joined(separator: " && "))
        }
        text = try source.text(renderedAs: source)
        chart = source
        let values: [String] = (source.gitOps.map { ["\($0.kind) \($0.name)"] } ?? []) + source.valuesFiles
        let origin: String =
            values.isEmpty ? "its default values.yaml; add yours with -f FILE" : "the values of \(Phrase.list(values))"
        let hasGuess: Bool = text.file.text.contains(HelmRelease.placeholder)
        let guess: String =
            hasGuess && source.release == nil
            ? "; \(HelmRelease.placeholder) stands for your release: state it with --release" : ""
        note = PrintableText.line(of: "rendered the chart \(source.chart) with \(origin)\(guess)")
    }
}

extension ChartSource {
    /// The folder, if it has a HelmRelease or an Application for this chart.
    fileprivate func releaseFolder(_ folder: String) -> [String] {
        let name: String = URL(filePath: chart).standardizedFileURL.lastPathComponent
        let hasRelease: Bool = GitOpsRelease.objects(in: ModelInput([folder], files: files)).contains { object in
            let source: YAMLNode? = ["source", "sources", "chart"].compactMap { object["spec"]?[$0] }.first
            return GitOpsRelease(object) != nil && source?.mentions(name) == true
        }
        return hasRelease ? [folder] : []
    }

    /// The charts that need `helm dependency build`, the innermost first. Helm itself checks only the outermost.
    fileprivate static func lackingDependencies(_ chart: String, depth: Int = 0) -> [String] {
        guard depth < 5 else { return [] }
        let dependencies: [YAMLNode] = ["Chart.yaml", "requirements.yaml"].flatMap {
            YAMLNode(firstOf: "\(chart)/\($0)")?["dependencies"]?.elements ?? []
        }
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: chart + "/charts")) ?? []
        var inner: [String] = names.sorted().filter { !$0.hasPrefix(".") }.map { "\(chart)/charts/\($0)" }
        let isLacking: Bool = inner.count < Set(dependencies.map { $0["name"]?.text }).count
        for url in dependencies.compactMap({ $0["repository"]?.text }) where isLacking && url.hasPrefix("file://") {
            inner.append("\(chart)/\(url.trimmingPrefix("file://"))")
        }
        return inner.flatMap { lackingDependencies($0, depth: depth + 1) } + (isLacking ? [chart] : [])
    }
}
