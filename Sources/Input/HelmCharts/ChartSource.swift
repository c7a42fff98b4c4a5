import FoundationEssentials
import InputFields
package import Manifests
import ModelFile
import ModelSources
package import SavedText
import Wording

/// A Helm chart with its values, from `--chart` and `--values`.
///
/// The rendered text contains passwords, so it stays in memory. In a model's list of input paths, the chart is
/// represented by its command-line options (`word`).
package struct ChartSource: Sendable {
    /// A folder or a packaged chart.
    package var chart: String
    /// Later files win.
    package var valuesFiles: [String] = []
    /// Nil leaves the choice to Helm.
    package var release: String?
    package var namespace: String?
    /// The HelmRelease or Application that describes the release.
    package var gitOps: GitOpsRelease?
    /// For each of `valuesFiles` that contains a HelmRelease or an Application, the values extracted from that object.
    var unwrapped: [String: [YAMLNode]] = [:]
    /// The values of a HelmRelease or an Application among the model's files. `valuesFiles` override them.
    var baseValues: [YAMLNode] = []
    /// The other objects in those files, which are deployed with the release.
    var companions: [YAMLNode] = []
    /// Shared with the readers of the model, because a pipe can be read only once.
    package var files = InputFiles()
    /// The cluster into which it would be installed.
    package var target = ChartTarget()

    package init(chart: String, valuesFiles: [String], release: String?, namespace: String?) {
        self.chart = chart
        self.valuesFiles = valuesFiles
        self.release = release
        self.namespace = namespace
    }

    /// Whether one of a model's paths is a chart's `word`.
    package static func isWord(_ path: String) -> Bool { path.hasPrefix("--chart ") && !SourceFile.exists(path) }

    /// The path of the rendered text in messages and results. It is also the key under which
    /// `ClusterInput.read(with:patch:)` takes another rendering.
    package var name: String { "<helm template \(PrintableText.line(of: chart))>" }

    /// The options that reproduce this chart source, quoted for a shell.
    package var word: String {
        let options = DeployOptions(valuesFiles: valuesFiles, release: release, namespace: namespace)
        return (["--chart", chart] + options.arguments).map(Phrase.shellQuoted).joined(separator: " ")
    }

    /// A copy that is ready to render for the input at `paths`. It gains the values files of any patch folders there.
    /// If the release or the namespace is not set, it is taken from the Helm release in the cluster dump.
    package func matching(dump paths: [String]) throws -> ChartSource {
        var source = try unwrapping(beside: paths)
        let release = source.release
        let namespace = source.namespace
        source.valuesFiles += PatchIndex.valuesFiles(among: paths)
        guard release == nil || namespace == nil else { return source }
        let matchingReleases = HelmRelease.all(in: ModelInput(paths, files: files)).filter { other in
            (release == nil || other.name == release) && (namespace == nil || other.namespace == namespace)
        }
        guard matchingReleases.count < 2 else {
            let names = matchingReleases.map { PrintableText.line(of: "\($0.namespace ?? "default")/\($0.name)") }
            throw ModelError([
                Diagnostic(
                    at: .start(of: paths[0]), "several releases: \(names.joined(separator: ", "))",
                    "the chart can be rendered as only one", instead: "choose one with --release and --namespace")
            ])
        }
        source.release = release ?? matchingReleases.first?.name
        source.namespace = namespace ?? matchingReleases.first?.namespace
        return source
    }

    /// The rendered chart for the readers.
    ///
    /// - Parameter source: this chart as `matching(dump:)` returns it.
    package func text(renderedAs source: ChartSource) throws -> GeneratedText {
        let file = SourceFile(path: name, text: try source.render(), sha256: try source.digest())
        let title = release ?? URL(filePath: chart).standardizedFileURL.lastPathComponent.replacing(".tgz", with: "")
        let defaultsFile = SourceFile.exists(chart + "/values.yaml") ? chart + "/values.yaml" : chart
        let fileToEdit = valuesFiles.last { !SourceFile.isPiped($0) } ?? defaultsFile
        var text = GeneratedText(file, title: title, editedFile: fileToEdit, namespace: source.namespace)
        text.isOfChart = true
        text.gaps = try InstallProbes(source, rendered: file.text).gaps()
        return text
    }

    /// Runs `helm template`.
    ///
    /// - Parameter extraValues: YAML that overrides the values files.
    package func render(extraValues: String? = nil) throws -> String {
        var layers: [Helm.Values] = try valueLayers
        if let extraValues { layers.append(.text(extraValues, name: "the new values")) }
        return try render(layers) + companions.map { "\n---\n\($0.valuesText)" }.joined()
    }

    var valueLayers: [Helm.Values] {
        get throws {
            func texts(_ layers: [YAMLNode]) -> [Helm.Values] {
                layers.map { .text($0.valuesText, name: $0.location.fileAndLine) }
            }
            return try texts(baseValues) + valuesFiles.flatMap { try unwrapped[$0].map(texts) ?? [values(at: $0)] }
        }
    }

    /// The objects of a new rendering. Comparing two renderings reveals random values, such as passwords.
    package func objects(extraValues: String? = nil) throws -> [ListedObject] {
        let file = SourceFile(path: name, text: try render(extraValues: extraValues))
        return ListedObject.all(in: (try? YAMLReader.documents(of: file)) ?? [])
    }

    /// Whether an upgrade can keep a password that the chart has generated.
    package func keepsPasswords() throws -> Bool { try InstallProbes(self, rendered: "").looksUpSecrets }

    func render(_ values: [Helm.Values]) throws -> String {
        guard FileManager.default.fileExists(atPath: chart) else {
            throw error(
                "no such chart", "--chart takes a folder or a .tgz file",
                instead: "to get a chart from a repository, run helm pull first")
        }
        switch try template(values) {
        case .output(let text) where text.contains("kind:") || text.contains("\"kind\""): return text
        case .output: throw error("the chart renders no objects", "nothing is enabled", instead: "check the values")
        case .failure(let message): throw refusal(message, values)
        }
    }

    /// - Parameters:
    ///   - copy: a changed copy of the chart.
    ///   - options: they override those of the target.
    func template(_ values: [Helm.Values], of copy: String? = nil, options: [String] = []) throws -> Helm.Answer {
        let placement: [String] = namespace.map { ["--namespace=\($0)"] } ?? []
        let arguments: [String] = ["template"] + target.options + options + ["--skip-tests"] + placement
        let names: [String] = ["--"] + [release, copy ?? chart].compactMap(\.self)
        // Some charts refuse an upgrade unless they can look up their password.
        if let release, target.releases.contains(release), !options.contains("--is-upgrade"),
            case .output(let text) = try template(values, of: copy, options: options + ["--is-upgrade"])
        {
            return .output(text)
        }
        let answer: Helm.Answer = try Helm.run(arguments + names, values: values)
        // Helm wants the network only for the schemas that a chart refers to.
        guard case .failure(let message) = answer, Renderer.wantedNetwork(message) else { return answer }
        return try Helm.run(arguments + ["--skip-schema-validation"] + names, values: values)
    }

    private func refusal(_ message: String, _ values: [Helm.Values]) -> ModelError {
        if message.contains("missing in charts/") {
            return error(
                "the chart's dependencies are missing", "Rehearse downloads nothing",
                instead: "run helm dependency build \(ShellArgument.quoted(chart))")
        }
        if message.contains("unknown flag") {
            return error(
                "the chart refers to a remote schema", "only Helm 3.16 and later can skip it",
                instead: "upgrade helm, or pass the output of helm template as a file")
        }
        if let range = message.firstMatch(of: /^chart requires kubeVersion: (.*) which is incompatible/)?.1 {
            return error(
                "the chart needs Kubernetes \(range)",
                target.version.map { "the cluster has \($0)" } ?? "no Node shows the cluster's version",
                instead: target.version == nil
                    ? "pass the output of kubectl get nodes -o yaml too" : "use a version of the chart that fits")
        }
        let files: [SourceFile] = (try? ChartFiles(chart))?.texts ?? []
        // Helm reports the functions required and fail in these words, with a text from the chart's templates.
        let needsValue: Bool = message.contains("execution error")
        let prose: [String] = files.filter { needsValue && $0.path.contains("templates/") }.map(\.text)
        return error(
            "helm template failed",
            ProgramMessage.knownWords(of: message, files: files + values.compactMap(\.source), prose: prose),
            instead: (needsValue ? "pass any values that it asks for with -f FILE (any password will do); " : "")
                + "run \(command) for the whole message, which may show secrets")
    }

    /// The `helm template` command for the user.
    var command: String {
        let files: [String] = valuesFiles.map { unwrapped[$0] == nil && !SourceFile.isPiped($0) ? $0 : "VALUES" }
        let arguments: [String] =
            [release ?? "RELEASE", PrintableText.line(of: chart)] + (namespace.map { ["-n", $0] } ?? [])
            + ((baseValues.isEmpty ? [] : ["VALUES"]) + files).flatMap { ["-f", $0] }
        return "helm template " + arguments.map(Phrase.shellQuoted).joined(separator: " ")
    }

    func error(_ what: String, _ why: String, instead: String) -> ModelError {
        ModelError([Diagnostic(at: .start(of: chart), what, why, instead: instead)])
    }

    private func values(at path: String) throws(ModelError) -> Helm.Values {
        let file = try read(path)
        // A pipe can be read only once, and Helm takes commas and quotes in this option as list syntax.
        let canPassPath = !SourceFile.isPiped(path) && !path.contains { ",\"".contains($0) }
        return canPassPath ? .file(path) : .text(file.text, name: file.path)
    }

    package func read(_ path: String) throws(ModelError) -> SourceFile {
        do { return try files.read(named: path) } catch { throw ModelError([error]) }
    }

    /// A digest of Helm's input. The output can't be used, because it has random passwords and certificates.
    private func digest() throws -> String {
        var digest = InputDigest()
        for file in chartFiles {
            let path = file.isEmpty ? chart : "\(chart)/\(file)"
            guard let bytes = FileManager.default.contents(atPath: path) else { continue }
            digest.add(line: "\(SHA256.digits(of: Array(bytes)))  \(file)")
        }
        for path in valuesFiles { digest.add(line: "values \(try read(path).sha256)") }
        digest.add(line: "release \(release ?? "") in \(namespace ?? "")")
        return digest.description
    }

    /// Paths within the chart; one empty path for a packaged chart. Files beside Chart.yaml, such as saved results, are
    /// left out.
    private var chartFiles: [String] {
        let folder = URL(filePath: chart).resolvingSymlinksInPath().path
        guard SourceFile.exists(folder + "/Chart.yaml") else { return [""] }
        let nestedFiles = ["templates", "charts", "files"].flatMap { name in
            ((try? FileManager.default.subpathsOfDirectory(atPath: "\(folder)/\(name)")) ?? []).map { "\(name)/\($0)" }
        }
        return ["Chart.yaml", "values.yaml"] + nestedFiles.sorted()
    }
}
