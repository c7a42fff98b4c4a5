package import Results
import Wording

/// `rehearse.diff/v1` as a report, and as the comment of a pull request.
extension DiffResult: Reportable {
    private static let columns = ["", "if this happens", "downtime before", "downtime after"]

    private func rows(_ cluster: Cluster) -> [[String]] {
        cluster.changes.map { [$0.verdict == .worse ? "WORSE" : "better", $0.words, $0.before, $0.after] }
    }

    package func report(in room: Report.Room) -> Report {
        var report = Report(
            title: "\(old) and \(new)", question: "What does the change do to the cluster?", answer: [answer])
        Envelope(
            version: version, roles: roles, command: command, seed: seed, replications: replications,
            provenance: basis.provenance(command: command)
        ).fill(&report)
        report.sections = clusters.map { cluster in
            Report.Section(cluster.headline, [.table(Self.columns, rows(cluster), left: [0, 1, 2, 3])])
        }
        return report
    }

    /// The first line tells a script which comment to replace.
    package var markdown: [String] {
        clusters.flatMap { cluster -> [String] in
            let headline = "**\(MarkdownText.escaped(cluster.headline))** \(cluster.rest)"
            let head = ["<!-- rehearse \(cluster.name.filter { !"<>".contains($0) }) -->"] + notice + [headline, ""]
            guard !cluster.changes.isEmpty else { return head }
            let body = zip(cluster.changes, rows(cluster)).map { change, row in
                [change.verdict == .worse ? "**WORSE**" : "better"] + row.dropFirst().map(MarkdownText.escaped)
            }
            let table = ([Self.columns, ["---", "---", "---", "---"]] + body).map {
                "| \($0.joined(separator: " | ")) |"
            }
            let note = ["\\* Facts that the files don't show, such as the roles, could change this line.", ""]
            return head + table + [""] + (cluster.changes.contains { $0.undecided == true } ? note : [])
        } + single(gone, "only in the old files") + single(added, "only in the new files")
    }

    private var notice: [String] {
        guard let notice = roles?.notice, let command = roles?.command else { return [] }
        return [MarkdownText.escaped(notice), "", "    \(command.filter { !$0.isNewline })", ""]
    }

    private func single(_ names: [String], _ words: String) -> [String] {
        names.isEmpty ? [] : ["\(names.map(MarkdownText.escaped).joined(separator: ", ")): \(words)"]
    }
}
