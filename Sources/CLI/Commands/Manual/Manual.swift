import ArgumentParser
import FoundationEssentials
import SystemModel

/// The manual's pages: one for all commands, one for each command, and the user guides under docs/.
struct Manual {
    /// The footer of each page.
    struct Edition {
        let source = "rehearse \(Rehearse.version)"
        let date: String = CivilDate.current().description
    }

    struct Page {
        let name: String
        let section: Int
        let text: String
    }

    /// The names of the manual's pages, except the page of all commands.
    static let topics: [String] = {
        let commands = Rehearse.configuration.subcommands.map { $0._commandName }
        return commands + Guide.allCases.map(\.rawValue).filter { !commands.contains($0) }
    }()

    private let commands: CommandPage
    private let edition = Edition()

    init() throws { commands = try CommandPage(of: Rehearse.self) }

    var overview: Page { Page(name: "rehearse", section: 1, text: commands.all(edition).text) }

    /// Nil if there is no such page. If a command and a guide have the same name, the page has both.
    func page(on topic: String) throws -> Page? {
        // The guide to fixes explains `apply`.
        let guide: Guide? = topic == "apply" ? .fixes : Guide(rawValue: topic)
        if let page = commands.one(named: topic, guide: try? guide?.text(), edition) {
            return Page(name: "rehearse-\(topic)", section: 1, text: page.text)
        }
        guard let guide else { return nil }
        var page = Roff(
            name: guide.page, section: guide.section, summary: guide.summary, date: edition.date,
            source: edition.source)
        GuidePage.append(try guide.text(), to: &page, opening: "Description")
        return Page(name: guide.page, section: guide.section, text: page.text)
    }

    /// Writes the pages in the folder layout that man expects: man1/rehearse.1 and so on.
    func write(into folder: String) throws {
        for page in try [overview] + Manual.topics.compactMap(page) {
            let directory = URL(filePath: folder).appending(path: "man\(page.section)")
            try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
            try Data(page.text.utf8).write(to: directory.appending(path: "\(page.name).\(page.section)"))
        }
    }
}
