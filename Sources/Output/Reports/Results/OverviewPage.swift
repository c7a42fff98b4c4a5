import Foundation
import Wording

/// Clusters on one page (`rehearse.overview/v1`) as a report: the screen's lines as a table.
struct OverviewPage {
    let root: ResultValue

    private var clusters: [ResultValue] { root.list("clusters") }

    var report: Report {
        let names = clusters.compactMap { $0["name"]?.text }
        var report = Report(
            title: names.count == 1 ? names[0] : "\(names.count) clusters",
            question: "Which failures stop writes, for how long, and what helps?",
            answer: clusters.map { "\($0["name"]?.text ?? "?"): \($0["headline"]?.text ?? "")." })
        Envelope(root: root).fill(&report)
        report.notice = clusters.flatMap { cluster -> [Report.Block] in
            guard let notice = cluster[path: "roles.notice"]?.text, let command = cluster[path: "roles.command"]?.text
            else { return [] }
            let condition = cluster[path: "roles.survivedOnlyIf"]?.text.map { " \($0)" } ?? ""
            return [.paragraph("\(notice)\(condition) To use the real roles:"), .code([command])]
        }
        report.sections = clusters.flatMap(sections).filter { !$0.isEmpty }
        return report
    }

    private func sections(_ cluster: ResultValue) -> [Report.Section] {
        let name = clusters.count > 1 ? "\(cluster["name"]?.text ?? "?"): " : ""
        let screen = OverviewScreen(cluster, replications: 0, width: 110)
        let events = cluster.list("events")
        let rows = (events.filter { $0["status"]?.text != "ok" } + events.filter { $0["status"]?.text == "ok" }).map {
            event -> [String] in
            let isAlone = event["ends"]?.text == "alone"
            let isOpen = !screen.star(event).isEmpty
            return [
                (event["status"]?.text?.uppercased() ?? "") + (isOpen ? " *" : ""), event["words"]?.text ?? "?",
                isAlone ? OverviewScreen.time(event[path: "downtime.p50"]?.number) : "does not end by itself",
                isAlone ? OverviewScreen.time(event[path: "downtime.p99"]?.number) : "",
                OverviewScreen.fix(event) ?? "",
                screen.consequence(event),
            ]
        }
        let fixes = cluster.list("fixes").flatMap { fix -> [Report.Block] in
            return [
                .paragraph("[\(fix["id"]?.scalar ?? "?")] \(OverviewScreen.words(ofFix: fix))"),
                .code(fix["apply"]?.texts ?? []),
            ]
        }
        let others = [screen.growth, screen.applications].filter { !$0.isEmpty }.map { lines in
            Report.Block.paragraph(lines.map { $0.trimmingCharacters(in: .whitespaces) }.joined(separator: " "))
        }
        return [
            Report.Section(
                "\(name)If this happens",
                [.table(["", "event", "downtime, p50", "p99", "with fix", "then"], rows, left: [0, 1, 5])] + others),
            Report.Section("\(name)What to do", fixes),
        ]
    }
}
