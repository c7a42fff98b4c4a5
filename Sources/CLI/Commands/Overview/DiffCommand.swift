import ArgumentParser
import Foundation
import JSON
import ModelFile
import Reports
import Results
import SavedText
import Wording

/// Compares the overviews of two inputs.
struct DiffCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff",
        abstract: "Say what a change of files does to a cluster: what gets worse, what gets better.",
        usage: "rehearse diff <old> <new> [<options>]",
        discussion: """
            Each side is an input for rehearse CLUSTER, or its output with -o json. The answer is Markdown
            for a merge request: only what changed.

              rehearse diff before/ after/
              rehearse main.yaml -o json > main.json && rehearse diff main.json mine.yaml
            """.flowing)

    @OptionGroup var options: StudyOptions

    @Flag(help: "Assume nothing: if a side does not show the servers' health and settings, its verdicts are undecided.")
    var strict = false

    @Flag(help: "Accepted for symmetry with rehearse CLUSTER: diff never simulates fixes.")
    var noAdvice = false

    func validate() throws {
        guard options.system.words.count == 2 else {
            throw ValidationError("name two clusters: rehearse diff OLD NEW")
        }
        guard options.system.words.count(where: { $0 == "-" }) < 2 else {
            throw ValidationError("standard input can be read only once")
        }
    }

    func run() throws {
        let words = options.system.words
        let result = result(from: try overview(words[0]), to: try overview(words[1]))
        guard options.output.output.format.isText else { return try options.output.give(result) }
        let stream = ResultStream()
        for line in result.markdown { stream.line(line) }
        stream.flush()
        try options.output.reporting.writer()?.write(result)
    }

    private func result(from old: OverviewResult, to new: OverviewResult) -> DiffResult {
        let (words, difference) = (options.system.words, OverviewDifference(from: old.clusters, to: new.clusters))
        // A side's command ends by asking for the overview again, which is another question here.
        let roles = (new.clusters + old.clusters).lazy.compactMap(\.roles.query).first.map { query in
            RoleSource(
                source: "assumed",
                notice: "Roles are assumed. Save CLUSTER NODES as nodes.txt in the folder of each side.",
                command: "\(query) > nodes.txt")
        }
        return DiffResult(
            format: DiffResult.format, version: Rehearse.version, roles: roles,
            command: ResultEnvelope.command("diff", words, options.system.overrides), seed: UInt64(options.random.seed),
            replications: min(old.replications, new.replications), old: words[0], new: words[1],
            answer: difference.clusters.map { "\($0.headline) \($0.rest)" }.joined(separator: " "),
            clusters: difference.clusters, gone: difference.gone, added: difference.new,
            basis: ResultBasis(joining: [old, new].compactMap { $0.basis.provenance(command: $0.command) }))
    }

    /// An overview that was saved, or one made now.
    private func overview(_ word: String) throws -> OverviewResult {
        if word.lowercased().hasSuffix(".json"), let saved = try savedOverview(word) { return saved }
        var side = options
        side.system.words = [word]
        let survey = OverviewSurvey(options: side, scope: .events, isStrict: strict)
        let reports = try survey.reports()
        guard reports.allSatisfy(\.isComplete) else { throw ExitCode(Interruption.exitStatus) }
        return survey.result(of: reports)
    }

    /// Nil if the file is no result; it may hold Kubernetes objects.
    private func savedOverview(_ path: String) throws -> OverviewResult? {
        guard let bytes = FileManager.default.contents(atPath: path),
            let json = try? JSONValue(parsing: Array(bytes)[...]), let header = try? json.decoded(as: ResultHeader.self)
        else { return nil }
        var problem = "it is a \(PrintableText.line(of: header.format))"
        if header.format == OverviewResult.format {
            do { return try json.decoded(as: OverviewResult.self) } catch { problem = error.description }
        }
        throw ModelError([
            Diagnostic(
                at: .start(of: path), "not an overview", problem,
                instead: "give what rehearse CLUSTER -o json printed, unchanged")
        ])
    }
}
