import ArgumentParser
import FoundationEssentials
import OperatingSystem
import SavedText

/// Generates the manual from the command definitions and the guides in docs/.
struct ManCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "man",
        abstract: "Show the manual for a command, or a guide.",
        discussion: """
            EXAMPLES
              rehearse man                            # all commands
              rehearse man run                        # one command
              rehearse man models                     # the guide to input files
              rehearse man --into ~/.local/share/man  # install the pages for man

            In a terminal, the page opens in man. Otherwise, its roff source is printed.
            """.reflowed)

    @Argument(
        help: "A command, or one of \(Guide.allCases.map(\.rawValue).joined(separator: ", ")).",
        completion: .custom { _, _, _ in Manual.topics })
    var topic: String?

    @Option(help: ArgumentHelp("Write all pages to this folder, in the layout that man expects.", valueName: "folder"))
    var into: String?

    func run() throws {
        let manual = try Manual()
        do {
            if let into { return try manual.write(into: into) }
        } catch let error as CocoaError {
            Console.error("\(into ?? ""): the manual can't be written: \(error.systemMessage)")
            throw ExitCode(ResultStream.writeFailure)
        }
        let page = try page(of: manual)
        // `Pager.show` replaces this process, and returns only if man can't be started.
        if StandardStream.output.isTerminal { Pager.show(page.text) }
        ResultStream.print(page.text)
    }

    private func page(of manual: Manual) throws -> Manual.Page {
        guard let topic else { return manual.overview }
        if let page = try manual.page(on: topic) { return page }
        let hint = Suggestion.nearest(to: topic, among: Manual.topics).map { "did you mean \"\($0)\"?" }
        throw ValidationError("no manual page for \"\(topic)\"; \(hint ?? "rehearse man --help lists the pages")")
    }
}
