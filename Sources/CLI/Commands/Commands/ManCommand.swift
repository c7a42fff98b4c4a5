import ArgumentParser
import Foundation
import SavedText

/// Generates the manual from the command definitions and the guides in docs/.
struct ManCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "man",
        abstract: "Show the manual: all commands, one of them, or a guide to models, scenarios or results.",
        discussion: """
            On a terminal man shows the page; otherwise its roff source is printed.

            EXAMPLES
              rehearse man                            # all commands
              rehearse man run                        # one of them
              rehearse man models                     # what is read of your files
              rehearse man --into ~/.local/share/man  # for man rehearse, man rehearse-models and so on
            """.flowing)

    @Argument(
        help: "A command, or one of \(Guide.allCases.map(\.rawValue).joined(separator: ", ")).",
        completion: .custom { _, _, _ in Manual.topics })
    var topic: String?

    @Option(help: ArgumentHelp("Write all pages below this folder, in man's layout.", valueName: "folder"))
    var into: String?

    func run() throws {
        let manual = try Manual()
        do {
            if let into { return try manual.write(into: into) }
        } catch let error as CocoaError {
            Console.error("\(into ?? ""): the manual can't be written: \(error.localizedDescription)")
            throw ExitCode(ResultStream.writeFailure)
        }
        let page = try page(of: manual)
        if isatty(STDOUT_FILENO) == 1 { Pager.show(page.text) }
        let stream = ResultStream()
        stream.write(page.text)
        stream.flush()
    }

    private func page(of manual: Manual) throws -> Manual.Page {
        guard let topic else { return manual.overview }
        if let page = try manual.page(on: topic) { return page }
        let hint = Suggestion.nearest(to: topic, among: Manual.topics).map { "did you mean \"\($0)\"?" }
        throw ValidationError("there is no page on \"\(topic)\"; \(hint ?? "rehearse man --help says which there are")")
    }
}
