package import Answers
import Wording

/// A cluster on one screen: its events with the worst first, the fixes, and the assumptions. Verdicts are ASCII words,
/// so that the text means the same without colour.
package struct OverviewScreen {
    private let cluster: ClusterOverview
    private let width: Int
    private let patch: String?

    /// - Parameters:
    ///   - width: characters per line.
    ///   - patch: the folder to which the fixes are written.
    package init(_ cluster: ClusterOverview, width: Int, patch: String? = nil) {
        (self.cluster, self.patch) = (cluster, patch)
        self.width = min(max(width, 60), 110)
    }

    package var lines: [StyledLine] { eventLines + laterLines }

    /// The headline and the events, which are known first.
    package var eventLines: [StyledLine] {
        let style: StyledLine.Style = cluster.keepGreen == nil ? .strong : .good
        let heading = missingEvidence + paragraph("\(cluster.name): \(cluster.headline)", style) + [counts]
        let table = EventTable(cluster: cluster, width: width).lines
        return heading + [StyledLine()] + table + notes + paragraph(cluster.legend, .muted)
    }

    /// The forecasts, the plan and the assumptions.
    var laterLines: [StyledLine] { [forecasts, fixes, basis].filter { !$0.isEmpty }.flatMap { [StyledLine()] + $0 } }

    static func whereFilesAre(_ patch: String?) -> String {
        patch.map { "The files are in \(Phrase.shellQuoted($0))." } ?? "To write the plan as files, add --patch fix."
    }

    private func paragraph(_ text: String, _ style: StyledLine.Style = .plain) -> [StyledLine] {
        StyledLine.paragraph(text, style, width: width)
    }

    private func labelled(_ label: StyledLine, _ text: String, indent: Int = EventTable.labelWidth) -> [StyledLine] {
        StyledLine.paragraph(text, label: label, indent: indent, width: width)
    }

    private var missingEvidence: [StyledLine] {
        (cluster.missing ?? []).flatMap { gap in
            let text = "Unknown: \(gap.text).\(gap.command == nil ? "" : " To find out:")"
            // A command is never wrapped, so that it can be copied.
            let command = gap.command.map { [StyledLine("  \($0)")] } ?? []
            return labelled(StyledLine("*", .unknown), text, indent: 2) + command
        }
    }

    private var counts: StyledLine {
        let counts = cluster.statusCounts.map { status, count in
            StyledLine("\(count) \(status.rawValue.uppercased())", count > 0 ? status.style : .plain)
        }
        let accepted = cluster.counts.accepted.map { ", \($0) accepted" } ?? ""
        return counts.dropFirst().reduce(counts[0]) { $0 + StyledLine(", ") + $1 }
            + StyledLine("\(accepted). \(cluster.sizeNote)")
    }

    private var notes: [StyledLine] {
        (cluster.verdictNotes + [cluster.growthNote]).flatMap { note in
            labelled(StyledLine(note.label, note.style), note.text)
        } + cluster.sharedNotes.flatMap { labelled(StyledLine("NOTE", .muted), $0) }
    }

    private var forecasts: [StyledLine] {
        let year = cluster.yearNote.map { labelled(StyledLine("YEAR", .strong), "\($0) More: rehearse availability") }
        let objective = cluster.slo.map { labelled(StyledLine("SLO", $0.status.style), $0.sentence) }
        let clients = cluster.applicationNote.map { labelled(StyledLine("APP", .strong), $0) }
        let problems = cluster.problemNote.map { labelled(StyledLine("CHECK", .warning), $0) }
        let load = cluster.loadNotes.flatMap { labelled(StyledLine("LOAD", .strong), $0) }
        let cache = cluster.cache.map { labelled(StyledLine("CACHE", .strong), $0) }
        return [problems, cache, load, year, objective, clients].flatMap { $0 ?? [] }
    }

    private var fixes: [StyledLine] {
        let notes = cluster.planNotes.flatMap { paragraph($0) }
        // A command is never wrapped, so that it can be copied.
        let green = paragraph("There is nothing left to fix. To catch regressions, run this in CI:", .good)
        let gate = cluster.keepGreen.map { green + [StyledLine("  \($0)")] } ?? []
        guard !cluster.fixes.isEmpty else { return notes + gate }
        let steps = cluster.fixes.flatMap { fix in
            labelled(
                StyledLine("[\(fix.id)]", .good), fix.sentences(downtimes: cluster.downtimes(after: fix)), indent: 4)
        }
        let hasFigures = cluster.fixes.contains { cluster.downtimes(after: $0) != nil }
        let note = hasFigures ? " (\"Afterwards\" is the median downtime once all steps are applied)" : ""
        let skip = cluster.plan == nil ? "" : " To leave a step out, add --skip ID."
        return [StyledLine("PLAN", .strong) + StyledLine(note, .muted)] + steps
            + notes
            + paragraph(Self.whereFilesAre(patch) + skip)
    }

    private var basis: [StyledLine] {
        let assumptions = cluster.assumptionNote.map { note in
            paragraph(note.text) + (note.command.map { [StyledLine("To check the live servers: \($0)")] } ?? [])
        }
        let method = "\(cluster.methodNote) For a page to send, add --report FILE.html; for every number, -o json"
        return (assumptions ?? []) + paragraph(method, .muted)
    }
}
