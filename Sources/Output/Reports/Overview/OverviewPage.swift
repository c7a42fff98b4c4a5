package import Results
import Wording

/// `rehearse.overview/v1` as a report. An HTML page shows a dashboard in place of the sections.
extension OverviewResult: Reportable {
    package func report(in room: Report.Room) -> Report {
        var report = Report(
            title: clusters.count == 1 ? clusters[0].name : "\(clusters.count) clusters",
            question: "Which failures stop writes, for how long, and what helps?",
            answer: clusters.map { "\($0.name): \($0.headline)." })
        var envelope = Envelope(header, basis.provenance(command: command), seed: seed, replications: replications)
        envelope.command = command
        envelope.fill(&report)
        report.notice = clusters.flatMap(notice) + envelope.learnedNotice
        report.sections = (clusters.flatMap(sections) + [gateSection]).filter { !$0.isEmpty }
        for index in report.sections.indices { report.sections[index].isOnDashboard = true }
        if room == .file { report.dashboards = clusters.map { OverviewDashboard(cluster: $0, result: self).dashboard } }
        return report.interrupted(if: !complete, in: room)
    }

    private func notice(_ cluster: ClusterOverview) -> [Report.Block] {
        var blocks: [Report.Block] = []
        if let command = cluster.roles.command {
            let sentences = [cluster.roles.notice, cluster.roles.survivedOnlyIf?.value].compactMap(\.self)
            blocks += [.paragraph("\(sentences.joined(separator: " ")) To use the real roles:"), .code([command])]
        }
        for gap in cluster.missing ?? [] where gap.command != cluster.roles.command {
            blocks.append(.paragraph("Unknown: \(gap.text)."))
            if let command = gap.command { blocks.append(.code([command])) }
        }
        return blocks
    }

    private func sections(_ cluster: ClusterOverview) -> [Report.Section] {
        let name = clusters.count > 1 ? "\(cluster.name): " : ""
        let rows = cluster.eventsByStatus.map { event -> [String] in
            var status = event.accepted == nil ? event.status.label : ClusterOverview.acceptedLabel
            if event.isUndecided { status += " *" }
            let tail: String = event.tailText.isEmpty ? "" : "\(event.tailText) (\(event.downtime.tailName))"
            let figures = [event.downtimeText, tail, event.limitText, event.fixColumn ?? ""]
            return [status, event.words, event.id] + figures + [cluster.explanation(of: event) ?? ""]
        }
        var notes = (cluster.verdictNotes + [cluster.growthNote]).map { "\($0.text.capitalizedFirst)." }
        notes += cluster.loadNotes
        notes += cluster.sharedNotes.map { "Note on \($0)." }
        if let year = cluster.yearNote { notes.append("In a year: \(year)") }
        if let slo = cluster.slo { notes.append("The SLO of \(slo.sentence)") }
        notes += [cluster.cache, cluster.problemNote].compactMap(\.self)
        notes += cluster.applicationNotes
        let check = cluster.assumptionNote?.command.map { "To check the live servers: \($0)" }
        let method = [cluster.legend, cluster.assumptionNote?.text, check, cluster.methodNote].compactMap(\.self)
        let table = Report.Block.table(
            ["", "event", "ID", "downtime, p50", "tail", "limit", "with fix", "notes"], rows, left: [0, 1, 2, 7])
        let fixes = cluster.fixes.flatMap { [Report.Block.paragraph("[\($0.id)] \($0.sentences)"), .code($0.apply)] }
        let gate = cluster.keepGreen.map {
            [Report.Block.paragraph("To catch regressions, run this in CI:"), .code([$0])]
        }
        return [
            Report.Section(
                "\(name)Events",
                [table] + (notes + method).map(Report.Block.paragraph)),
            Report.Section("\(name)Commands to recover", cluster.eventsByStatus.flatMap(recovery)),
            Report.Section("\(name)Plan", fixes + cluster.planNotes.map(Report.Block.paragraph) + (gate ?? [])),
        ]
    }

    private func recovery(_ event: ClusterOverview.Event) -> [Report.Block] {
        var blocks: [Report.Block] = []
        for step in event.recoverySteps {
            blocks.append(.paragraph(step.lead))
            if !step.commands.isEmpty { blocks.append(.code(step.commands)) }
        }
        if let risk = event.then?.risk { blocks.append(.paragraph(risk)) }
        return blocks
    }

    private var gateSection: Report.Section {
        let rows = (gate?.conditions ?? []).map { [$0.status.label, $0.cluster, $0.id, $0.found, $0.allowed] }
        let table = Report.Block.table(["", "cluster", "event", "found", "allowed"], rows, left: [0, 1, 2, 3])
        return Report.Section("Gate", rows.isEmpty ? [] : [table])
    }
}
