package import Results
import Wording

/// `rehearse.overview/v1` as a report: the screen's lines as a table.
extension OverviewResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        var report = Report(
            title: clusters.count == 1 ? clusters[0].name : "\(clusters.count) clusters",
            question: "Which failures stop writes, for how long, and what helps?",
            answer: clusters.map { "\($0.name): \($0.headline)." })
        var envelope = Envelope(header, basis.provenance(command: command), seed: seed, replications: replications)
        envelope.command = command
        envelope.fill(&report)
        report.notice = clusters.flatMap(notice)
        report.sections = (clusters.flatMap(sections) + [gateSection]).filter { !$0.isEmpty }
        return report
    }

    private func notice(_ cluster: ClusterOverview) -> [Report.Block] {
        let roles = cluster.roles.command.map { command -> [Report.Block] in
            let sentences = [cluster.roles.notice, cluster.roles.survivedOnlyIf?.value].compactMap(\.self)
            return [.paragraph("\(sentences.joined(separator: " ")) To use the real roles:"), .code([command])]
        }
        let others = (cluster.missing ?? []).filter { $0.command != cluster.roles.command }.flatMap { gap in
            [Report.Block.paragraph("Unknown: \(gap.text).")] + (gap.command.map { [.code([$0])] } ?? [])
        }
        return (roles ?? []) + others
    }

    private func sections(_ cluster: ClusterOverview) -> [Report.Section] {
        let name = clusters.count > 1 ? "\(cluster.name): " : ""
        let events = cluster.events.filter { $0.status != .ok } + cluster.events.filter { $0.status == .ok }
        let rows = events.map { event -> [String] in
            let downtime = event.ends == .alone ? event.downtimeColumns : (p50: "does not end by itself", p99: "")
            let status = event.status.rawValue.uppercased() + (event.isUndecided ? " *" : "")
            return [status, event.words, downtime.p50, downtime.p99, event.fixColumn ?? "", event.thenColumn]
        }
        let notes =
            (cluster.verdictNotes + [cluster.growthNote]).map(\.text)
            + [cluster.yearNote, cluster.applicationNote].compactMap(\.self)
        let method = [cluster.assumptionNote?.text, cluster.methodNote].compactMap(\.self)
        let table = Report.Block.table(
            ["", "event", "downtime, p50", "p99", "with fix", "then"], rows, left: [0, 1, 5])
        let fixes = cluster.fixes.flatMap { [Report.Block.paragraph("[\($0.id)] \($0.sentences)"), .code($0.apply)] }
        return [
            Report.Section(
                "\(name)If this happens",
                [table] + (notes.map { "\($0.capitalizedFirst)." } + method).map(Report.Block.paragraph)),
            Report.Section("\(name)What to do", fixes),
        ]
    }

    private var gateSection: Report.Section {
        let rows = (gate?.conditions ?? []).map { [$0.verdict.rawValue, $0.cluster, $0.id, $0.found, $0.allowed] }
        let table = Report.Block.table(["", "cluster", "event", "found", "allowed"], rows, left: [0, 1, 2, 3])
        return Report.Section("Gate", rows.isEmpty ? [] : [table])
    }
}
