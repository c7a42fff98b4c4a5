import Manifests
import ModelFile
import ModelSources
package import SavedText

extension ChartSource {
    /// Parses a values file. Syntax errors are left for Helm to report, except in a Flux or Argo CD object, which Helm
    /// would mistake for plain values.
    private func documents(of path: String) throws -> [YAMLNode] {
        let file = try read(path)
        do { return try YAMLReader.documents(of: file) } catch {
            if ["HelmRelease", "argoproj.io"].contains(where: file.text.contains) { throw ModelError([error]) }
            return []
        }
    }

    /// The same chart with the values, the name and the namespace of a Flux HelmRelease or an Argo CD Application.
    ///
    /// - Parameter paths: the model's other files, which may have that object or those that it refers to.
    package func unwrapping(beside paths: [String]) throws -> ChartSource {
        var source = self
        let objects = GitOpsRelease.objects(in: ModelInput(paths, files: files))
        for path in valuesFiles {
            guard let found = try GitOpsRelease.find(in: documents(of: path), beside: objects, named: release)
            else { continue }
            source.companions += try documents(of: path).filter { document in
                guard let kind = document["kind"]?.text else { return false }
                return kind != found.kind
            }
            source.unwrapped[path] = try found.values(chart: chart)
            source.gitOps = source.gitOps ?? found
        }
        // If no values file describes the release, one of the model's files may.
        if source.gitOps == nil, let found = try GitOpsRelease.find(in: objects, beside: [], named: release) {
            source.baseValues = try found.values(chart: chart)
            source.gitOps = found
        }
        source.release = release ?? source.gitOps?.name
        source.namespace = namespace ?? source.gitOps?.namespace
        return source
    }

    /// A warning for each key of the values that changes nothing.
    package func unusedValues() throws -> [Diagnostic] {
        let layers = try baseValues + valuesFiles.flatMap { try unwrapped[$0] ?? documents(of: $0) }
        guard !layers.isEmpty, let file = try defaultValues, let defaults = try? YAMLReader.documents(of: file).first
        else { return [] }
        return UnusedValues(layers, defaults: defaults).warnings { try? render([.text($0, name: "the values")]) }
    }

    private var defaultValues: SourceFile? {
        get throws {
            if SourceFile.exists(chart + "/Chart.yaml") { return try? SourceFile.read(chart + "/values.yaml") }
            guard case .output(let text) = try Helm.run(["show", "values", "--", chart], values: []) else { return nil }
            return SourceFile(path: chart, text: text)
        }
    }
}
