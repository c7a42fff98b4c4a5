import Advice
import ArgumentParser
import Foundation
import ModelFile
import Reports
import SavedText
import Wording

/// What a change of files does to a cluster's page.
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
        let pages = [try page(words[0]), try page(words[1])]
        let document = DiffDocument(
            old: words[0], new: words[1], difference: OverviewDifference(from: pages[0], to: pages[1]),
            options: options,
            replications: pages.compactMap { $0["replications"]?.integer }.min() ?? options.replications
        ).document
        guard options.output.output.format.isText else { return try options.output.give(document) }
        let stream = ResultStream()
        for line in OverviewDifferencePage(document.result).markdown { stream.line(line) }
        stream.flush()
        try options.output.reporting.writer()?.write(document)
    }

    /// A page that was kept, or one made now.
    private func page(_ word: String) throws -> ResultValue {
        if word.lowercased().hasSuffix(".json"), let bytes = FileManager.default.contents(atPath: word),
            let file = try? ResultFile(name: word, bytes: Array(bytes))
        {
            guard file.format == "rehearse.overview/v1" else {
                throw ModelError([
                    Diagnostic(
                        at: .start(of: word), "not an overview", "it is a \(PrintableText.line(of: file.format))",
                        instead: "give what rehearse CLUSTER -o json printed")
                ])
            }
            return file.root
        }
        var side = options
        side.system.words = [word]
        let reports = try OverviewSurvey(options: side, clients: []).reports()
        guard reports.allSatisfy(\.study.isComplete) else { throw ExitCode(Interruption.exitStatus) }
        return OverviewDocument(reports: reports, options: side, gate: try Gate(nil, file: nil)).document.result
    }
}
