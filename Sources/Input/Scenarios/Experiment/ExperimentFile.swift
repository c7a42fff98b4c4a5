import InputFields
import RedisText
package import SavedText
package import SystemModel

/// The options of `rehearse sweep`, saved as a file. A sweep runs one scenario with several values of some settings,
/// and compares the results.
package struct ExperimentFile: Sendable {
    package var name = ""
    /// The model's directory, resolved so that it can be opened from the working directory.
    package var model = ""
    /// The model's directory as written in the file.
    package var writtenModel = ""
    package var scenario = ""
    /// `KEY=VALUE` pairs, as for `--set`.
    package var overrides: [String] = []
    /// The settings to vary, each with its values (`vary` in the file).
    package var factors: [Factor] = []
    /// The name of the alternative that the others are compared with.
    package var baseline: String?
    package var statistics: [Statistic] = []
    package var expectations: [ForecastExpectation] = []
    package var precision: PrecisionGoal?
    package var runCount: Int?
    package var minimumRuns: Int?
    package var maximumRuns: Int?
    package var seed: Int?

    /// Whether to read a file as an experiment: anything except CLUSTER NODES and Kubernetes manifests, which are
    /// models. `read` checks its kind.
    package static func isOne(_ path: String, in files: InputFiles) -> Bool {
        guard path != "-", let file = try? files.read(named: path), !PastedListing.isOne(file) else {
            return false
        }
        return file.text.contains("rehearse/") || !file.text.contains("apiVersion")
    }

    /// Reads an experiment; `-` is standard input. The thrown error lists all problems.
    package static func read(_ path: String, in files: InputFiles = InputFiles()) throws(ModelError) -> ExperimentFile {
        let log = DiagnosticLog()
        let file: SourceFile
        let documents: [YAMLNode]
        do throws(Diagnostic) {
            file = try files.read(named: path)
            documents = try YAMLReader.documents(of: file)
        } catch {
            throw ModelError([error])
        }
        guard documents.count == 1, let fields = Fields(documents[0], "an experiment", log) else {
            if log.errors.isEmpty {
                log.error(
                    at: documents.dropFirst().first?.location ?? .start(of: file.path),
                    documents.isEmpty ? "an empty file" : "a second document",
                    "an experiment file must have exactly one document",
                    instead: "write apiVersion, kind, metadata and spec")
            }
            throw ModelError(log.errors)
        }
        FileHeader.check(fields, kind: "Experiment")
        var experiment = ExperimentFile()
        experiment.name = FileHeader.name(fields) ?? ""
        let advice = "add spec: with model, scenario and vary"
        let spec = fields.require("spec", "it defines the comparison", instead: advice)
            .flatMap { Fields($0, "spec", log) }
        fields.finish()
        if let spec { experiment.read(spec, beside: file.path, log) }
        try log.throwIfFailed()
        return experiment
    }

    private mutating func read(_ spec: Fields, beside path: String, _ log: DiagnosticLog) {
        let why = "an experiment must run without command-line options"
        if let node = spec.require("model", why, instead: "add model: with the directory, relative to this file"),
            let text = Scalars.text(node, "model", log)
        {
            model = ExperimentFile.path(text, beside: path)
            writtenModel = text
        }
        scenario =
            spec.require("scenario", why, instead: "add scenario: with the scenario's name")
            .flatMap { Scalars.text($0, "scenario", log) } ?? ""
        overrides = spec.texts(
            "set", "a mapping from keys to values is needed", instead: "write environment.load: 60 under it"
        ).map { "\($0.key)=\($0.text)" }
        readFactors(spec, log)
        baseline = spec.text("baseline")
        statistics = ExpressionList.statistics(spec.take("statistics"), log)
        expectations = ExpressionList.expectations(spec.take("expect"), log)
        precision = ExpressionList.precision(spec.take("precision"), log)
        let validRunCounts: ClosedRange<Int> = 1...10_000_000
        runCount = spec.count("replications", in: validRunCounts)
        minimumRuns = spec.count("minReplications", in: validRunCounts)
        maximumRuns = spec.count("maxReplications", in: validRunCounts)
        seed = spec.count("seed", in: 0...Int.max)
        spec.finish()
    }

    private mutating func readFactors(_ spec: Fields, _ log: DiagnosticLog) {
        let instead = "write cluster-node-timeout: [2000, 5000], or scenario.after: 1s..30s:1s under it"
        let why = "without it there is nothing to compare"
        guard let node = spec.require("vary", why, instead: "add vary: and \(instead)") else { return }
        guard let entries = node.entries, !entries.isEmpty else {
            log.error(
                at: node.location, "\(node.displayName) as vary", "a mapping from keys to values is needed",
                instead: instead)
            return
        }
        var locations: [InputLocation] = []
        for entry in entries {
            guard let factor = ExperimentFile.factor(entry, instead, log) else { continue }
            factors.append(factor)
            locations.append(entry.keyLocation)
        }
        Factor.check(factors, at: { locations[$0] }, log)
    }

    private static func factor(_ entry: YAMLNode.Entry, _ instead: String, _ log: DiagnosticLog) -> Factor? {
        let location = entry.value.location
        if let text = entry.value.text { return Factor.read(key: entry.key, values: text, at: location, log) }
        let values = entry.value.elements?.compactMap { Scalars.text($0, "a value of \(entry.key)", log) } ?? []
        guard !values.isEmpty else {
            log.error(
                at: location, "\(entry.value.displayName) as values", "a list or a range is needed", instead: instead)
            return nil
        }
        do { return try Factor.checked(entry.key, values) } catch {
            log.error(at: location, error.what, error.why, instead: error.instead)
            return nil
        }
    }

    /// Resolves a relative path against the file's directory, or the working directory for standard input.
    private static func path(_ text: String, beside file: String) -> String {
        guard !text.hasPrefix("/"), let slash = file.lastIndex(of: "/") else { return text }
        return String(file[...slash]) + text
    }
}
