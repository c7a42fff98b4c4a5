import Results
import Wording

/// The events that need attention, as a table for a terminal. The explanation of an event is on the line below it.
struct EventTable {
    private struct Column {
        let heading: String
        let cells: [StyledLine]
        var isRightAligned = false

        var width: Int { max(heading.count, cells.map(\.text.count).max() ?? 0) }
    }

    let events: [ClusterOverview.Event]
    let shards: Int
    let labelWidth: Int
    let width: Int

    private static let gap = 2

    /// A narrow table has no room for the p99 and the limit. The explanation has them if they matter.
    private var isWide: Bool { width >= 80 }

    private var showsLostKeys: Bool { width >= 100 && events.contains { $0.lostShards != nil } }

    /// An earlier event of the table whose explanation holds for this one too, apart from the times.
    private func eventWithSameCause(as index: Int) -> ClusterOverview.Event? {
        let event: ClusterOverview.Event = events[index]
        guard let diagnosis = event.diagnosis, !event.isHarmless, event.subjectClause(beside: event.words) == nil,
            event.consequence == nil || event.isExplainedByConsequence
        else { return nil }
        return events[..<index].first { earlier in
            guard let other = earlier.diagnosis, earlier.id != event.id, other.kind == diagnosis.kind,
                other.cause == diagnosis.cause
            else { return false }
            return diagnosis.kind == .downtime ? other.noFailover == diagnosis.noFailover : other.text == diagnosis.text
        }
    }

    /// The event's column shows its lost keys, and an earlier line has their cause.
    private func repeatsLostKeys(_ index: Int) -> Bool {
        let event: ClusterOverview.Event = events[index]
        return showsLostKeys && event.lostShards != nil && event.verdict.harm == "keysLost"
            && events[..<index].contains { $0.diagnosis?.cause == event.diagnosis?.cause }
    }

    var lines: [StyledLine] {
        guard !events.isEmpty else { return [] }
        let figures = figures
        let nameWidth = width - labelWidth - figures.map { $0.width + Self.gap }.reduce(0, +)
        let names = events.map { Phrase.shortened($0.words, to: max(nameWidth, 20)) }
        let columns = [Column(heading: "EVENT", cells: names.map { StyledLine($0) })] + figures
        var lines = [row(StyledLine(), columns.map { StyledLine($0.heading, .strong) }, in: columns)]
        for (index, event) in events.enumerated() {
            lines.append(row(StyledLine(event.label, event.style), columns.map { $0.cells[index] }, in: columns))
            if isWide, let earlier = eventWithSameCause(as: index) {
                let line: StyledLine = lines[lines.count - 1] + StyledLine("  see \(earlier.id)", .muted)
                if line.text.count <= width {
                    lines[lines.count - 1] = line
                    continue
                }
            }
            if repeatsLostKeys(index) { continue }
            var clauses = [event.mainExplanation, event.subjectClause(beside: names[index])]
            if !isWide { clauses.insert(event.limitClause, at: 0) }
            let explanation = clauses.compactMap(\.self).joined(separator: "; ")
            lines += StyledLine.paragraph(explanation, .muted, indent: labelWidth + 2, width: width)
        }
        return lines
    }

    /// It has no room for the number of runs.
    private var tailHeading: String {
        let hasP99: [Bool] = events.filter { $0.ends == .alone }.map { $0.downtime.count >= Phrase.runsForP99 }
        guard hasP99.contains(true) else { return "WORST" }
        return hasP99.contains(false) ? "TAIL" : "p99"
    }

    private var figures: [Column] {
        func column(_ heading: String, isNumber: Bool = true, _ cell: (ClusterOverview.Event) -> StyledLine) -> Column {
            Column(heading: heading, cells: events.map(cell), isRightAligned: isNumber)
        }
        var columns = [
            column("ID", isNumber: false) { StyledLine($0.id) },
            column("DOWNTIME p50") { StyledLine($0.downtimeText, $0.ends == .alone ? .plain : $0.style) },
        ]
        if isWide {
            columns.append(column(tailHeading) { StyledLine($0.tailText, $0.limitClause == nil ? .plain : .warning) })
            columns.append(column("LIMIT") { StyledLine($0.limitText) })
        }
        if showsLostKeys {
            let keys = column("LOST KEYS", isNumber: false) { event in
                guard let lost = event.lostShards else { return StyledLine() }
                return StyledLine(lost < shards ? "\(lost) of \(shards) shards" : "all")
            }
            columns.append(keys)
        }
        return columns
    }

    private func row(_ label: StyledLine, _ cells: [StyledLine], in columns: [Column]) -> StyledLine {
        var line = label
        var start = labelWidth
        for (cell, column) in zip(cells, columns) {
            let inset = column.isRightAligned ? column.width - cell.text.count : 0
            if !cell.text.isEmpty { line = line + .blanks(start + inset - line.text.count) + cell }
            start += column.width + Self.gap
        }
        return line
    }
}
