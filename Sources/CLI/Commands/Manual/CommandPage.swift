import ArgumentParser
import FoundationEssentials
import Wording

/// Builds man pages from ArgumentParser's description of the commands, so that they always match `--help`.
struct CommandPage {
    private typealias Command = CommandDump.Command
    private typealias Argument = CommandDump.Argument

    private let root: Command

    init(of command: any ParsableCommand.Type) throws {
        root = try CommandDump(of: command).command
    }

    // MARK: Pages

    /// One page with all commands, and references to the rest of the manual.
    func all(_ edition: Manual.Edition) -> Roff {
        var page = Self.page(root, name: root.commandName, edition)
        page.section("Synopsis")
        page.paragraph("\(Roff.bold(root.commandName)) \(Roff.italic("command")) [\(Roff.italic("options"))]")
        page.section("Description")
        Self.addDiscussion(root.discussion, to: &page) { page, title in page.section(title) }
        page.section("Commands")
        for command in root.shownSubcommands { Self.addSubcommand(command, below: root.commandName, to: &page) }
        Self.addReferences(to: root.shownSubcommands.map { "\(root.commandName)-\($0.commandName)" }, &page)
        return page
    }

    /// The page of one command, with the Markdown of its guide; nil if there is no command of that name.
    func one(named name: String, guide: String?, _ edition: Manual.Edition) -> Roff? {
        guard let command = root.shownSubcommands.first(where: { $0.commandName == name }) else { return nil }
        var page = Self.page(command, name: "\(root.commandName)-\(name)", edition)
        page.section("Synopsis")
        page.paragraph(Self.synopsis(of: command, "\(root.commandName) \(name)"))
        let paragraphs: [String] = command.paragraphs
        let description: [String] = ["DESCRIPTION", command.abstract ?? ""] + paragraphs.dropFirst()
        for paragraph in paragraphs.prefix(1) + description {
            Self.addDiscussion(paragraph, to: &page) { page, title in page.section(title) }
        }
        if let guide { GuidePage.append(guide, to: &page) }
        page.section("Options")
        Self.addArguments(command.positionals, to: &page)
        let sections: [OptionSection] = OptionSection.all(of: command)
        for section in sections {
            if sections.count > 1 { page.subsection(section.title) }
            Self.addArguments(section.options, to: &page)
        }
        for child in command.shownSubcommands {
            Self.addSubcommand(child, below: "\(root.commandName) \(name)", to: &page)
        }
        Self.addReferences(to: [root.commandName], &page)
        return page
    }

    private static func page(_ command: Command, name: String, _ edition: Manual.Edition) -> Roff {
        var summary = command.abstract ?? ""
        if summary.hasSuffix(".") { summary.removeLast() }
        return Roff(
            name: name, section: 1, summary: summary.lowercasedFirst, date: edition.date,
            source: edition.source)
    }

    // MARK: Parts

    /// Adds references to commands' pages, and to the guides that have their own pages.
    private static func addReferences(to commands: [String], _ page: inout Roff) {
        let guides = Guide.allCases.filter { $0.section != 1 }.map { (name: $0.page, section: $0.section) }
        let all = commands.map { (name: $0, section: 1) } + guides
        page.section("See also")
        page.paragraph(all.map { "\(Roff.bold(Roff.plain($0.name)))(\($0.section))" }.joined(separator: ", "))
    }

    private static func addSubcommand(_ command: Command, below parent: String, to page: inout Roff) {
        let name = "\(parent) \(command.commandName)"
        page.subsection(name)
        page.paragraph(Roff.plain(command.abstract ?? ""))
        page.paragraph(synopsis(of: command, name))
        addDiscussion(command.discussion, to: &page) { page, title in page.paragraph(Roff.bold(Roff.plain(title))) }
        addArguments(command.shown, to: &page)
        for child in command.shownSubcommands { addSubcommand(child, below: name, to: &page) }
    }

    private static func synopsis(of command: Command, _ name: String) -> String {
        let words = command.shown.map { argument in
            (argument.isOptional ? "[\(term(argument))]" : term(argument)) + (argument.isRepeating ? "..." : "")
        }
        return ([Roff.bold(Roff.plain(name))] + words).joined(separator: " ")
    }

    private static func addArguments(_ arguments: [Argument], to page: inout Roff) {
        for argument in arguments {
            var words = [argument.abstract ?? ""]
            if let values = argument.allValues, !values.isEmpty {
                words.append("One of \(values.joined(separator: ", ")).")
            }
            if let value = argument.defaultValue { words.append("Default: \(value).") }
            page.item(term(argument), Roff.plain(words.joined(separator: " ")))
        }
    }

    /// `-o, --output OUTPUT`, or a positional argument.
    private static func term(_ argument: Argument) -> String {
        let value = Roff.italic(Roff.plain(argument.valueName ?? "value"))
        if argument.isPositional { return value }
        let names = argument.spellings.map { Roff.bold(Roff.plain($0)) }
        return names.joined(separator: ", ") + (argument.takesValue ? " \(value)" : "")
    }

    /// Adds a command's discussion. Indented lines are verbatim examples, a line in capitals is a heading, and other
    /// lines are paragraphs.
    private static func addDiscussion(_ discussion: String?, to page: inout Roff, heading: (inout Roff, String) -> Void)
    {
        var indented: [String] = []
        var words: [String] = []
        // The extra empty line flushes the last block or paragraph.
        for line in (discussion ?? "").components(separatedBy: "\n") + [""] {
            let isHeading = !line.isEmpty && line == line.uppercased() && !line.hasPrefix(" ")
            if line.hasPrefix("  ") {
                indented.append(String(line.dropFirst(2)))
            } else {
                flushIndentedBlock(&indented, to: &page)
            }
            if line.isEmpty || isHeading || line.hasPrefix("  ") {
                if !words.isEmpty { page.paragraph(Roff.plain(words.joined(separator: " "))) }
                words = []
            } else {
                words.append(line)
            }
            if isHeading { heading(&page, line) }
        }
    }

    /// Adds the collected lines to the page and clears them. If each starts with a number or `name:`, as exit statuses
    /// do, they become a definition list. Otherwise they are printed verbatim as shell commands.
    private static func flushIndentedBlock(_ indented: inout [String], to page: inout Roff) {
        guard !indented.isEmpty else { return }
        defer { indented = [] }
        let definitions = indented.compactMap { $0.wholeMatch(of: /(\d+ |[\w-]+:) *(.+)/) }
        guard definitions.count == indented.count else {
            return page.verbatim(ManualWidth.fitted(indented, isShell: true), indent: ManualWidth.indent)
        }
        for definition in definitions {
            let (_, label, explanation) = definition.output
            let term = label.prefix { $0 != " " && $0 != ":" }
            page.item(Roff.bold(Roff.plain(String(term))), Roff.plain(String(explanation)))
        }
    }
}
