import ArgumentParser
import Documents
import Glibc
import OperatingSystem
import SavedText

/// Builds reports from saved results.
struct ReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Create an HTML or Markdown report from JSON results.",
        discussion: """
            EXAMPLES
              rehearse run models/two-nodes-six-pods --scenario delete-pod -o json > failover.json
              rehearse report failover.json -o failover.html     # a self-contained page with charts
              rehearse report failover.json replay.json -o failover.html
              rehearse report failover.json                      # Markdown on standard output

            A report starts with the question and the answer. It then lists the command to reproduce it, the assumptions
            (estimates first), the limitations and the validation. If you include the result of a replay, it is shown as
            validation of the other results. The same results always produce the same report.

            Charts need gnuplot (Debian: gnuplot-nox). Without it, the page has tables in their place.
            """.reflowed)

    @Argument(
        help: ArgumentHelp("Result files from -o json, or - for standard input.", valueName: "result"),
        completion: .file(extensions: ["json"]))
    var results: [String]

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("FILE.html or FILE.md. (default: Markdown on standard output)", valueName: "file"),
        completion: .file(extensions: ["html", "md"]))
    var output: String?

    @Flag(help: "Omit the charts and show only their numbers.")
    var noFigures = false

    @Flag(
        help:
            "Write a Markdown index, with a one-line answer and a link to NAME.md or NAME.html for each NAME.json.")
    var index = false

    func validate() throws {
        if let output {
            let form = try ReportWriter.Form(of: output)
            if index, form != .markdown { throw ValidationError("--index writes Markdown: use -o FILE.md") }
        }
        if results.count(where: { $0 == "-" }) > 1 { throw ValidationError("standard input can be read only once") }
    }

    func run() throws {
        let files = try results.map(ReportCommand.read)
        if index {
            try writeText(ReportIndex(files).text(exists: isBesideIndex))
        } else if let output {
            try ReportWriter(path: output, withoutFigures: noFigures).write(ReportSet(of: files))
        } else {
            try writeText(MarkdownPage(ReportSet(of: files)).text)
        }
    }

    /// An index on standard output is taken to belong beside the first result.
    private func isBesideIndex(_ name: String) -> Bool {
        let path: String = output ?? results[0]
        let folder: Substring = path.lastIndex(of: "/").map { path[...$0] } ?? ""
        return access("\(folder)\(name)", F_OK) == 0
    }

    private func writeText(_ text: String) throws {
        if let output { return try ReportWriter.replace(output, by: text) }
        ResultStream.print(text)
    }

    private static func read(_ path: String) throws -> ResultFile {
        let displayName = path == "-" ? "<stdin>" : path
        do {
            return try ResultFile(name: path, bytes: try bytes(of: path, displayName))
        } catch let fault as ResultFile.Fault {
            throw ModelError([
                Diagnostic(
                    at: .file(displayName, line: fault.line, column: fault.column), fault.what, fault.why,
                    instead: fault.instead)
            ])
        }
    }

    /// 256 MiB. Only results written with --samples are larger, and a report does not show samples.
    private static let sizeLimit = 256 << 20

    private static func bytes(of path: String, _ displayName: String) throws -> [UInt8] {
        do {
            let file = try path == "-" ? OpenFile(duplicating: STDIN_FILENO) : OpenFile(path)
            let data = try file.read(upTo: sizeLimit + 1)
            guard data.count <= sizeLimit else {
                throw inputError(
                    displayName, "more than \(sizeLimit >> 20) MiB", "reports need results without --samples")
            }
            return data
        } catch let error as ModelError {
            throw error
        } catch {
            throw inputError(displayName, "can't be read", "it is not a file, or permission is denied")
        }
    }

    private static func inputError(_ displayName: String, _ problem: String, _ reason: String) -> ModelError {
        ModelError([
            Diagnostic(
                at: .start(of: displayName), problem, reason, instead: "use the output of a command with -o json")
        ])
    }
}
