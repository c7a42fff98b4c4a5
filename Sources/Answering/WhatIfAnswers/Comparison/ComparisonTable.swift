import Documents

/// The table of `what-if` and `diff`. It has a row for each figure, such as an event's downtime, and a column for
/// today's cluster and for each alternative.
struct ComparisonTable {
    typealias Figure = DiffResult.Figure

    /// One figure in all alternatives.
    struct Row {
        /// The figure of the first alternative that has it. It supplies the row's name, kind and value today.
        let first: Figure
        /// Nil for an alternative that lacks the figure.
        let figures: [Figure?]
        /// One for each alternative.
        let standings: [DiffResult.Cluster.Standing?]

        var differs: Bool { figures.contains { $0?.differs == true } }
        var onlyBecomesUndecided: Bool { Set(standings.compactMap(\.self)) == [.undecided] }
        var isWorse: Bool { standings.contains(.worse) }
    }

    /// The alternatives that can run.
    let clusters: [DiffResult.Cluster]
    let allRows: [Row]

    init(_ alternatives: [DiffResult.Cluster]) {
        let clusters = alternatives.filter { $0.alternative?.obstacle == nil }
        var rows: [Row] = []
        for figure in clusters.flatMap({ $0.figures }) where !rows.contains(where: { $0.first.id == figure.id }) {
            let figures = clusters.map { $0.figures.first { $0.id == figure.id } }
            let standings = zip(clusters, figures).map { cluster, figure in figure.flatMap(cluster.standing) }
            rows.append(Row(first: figure, figures: figures, standings: standings))
        }
        self.clusters = clusters
        // The rows about load lead only if the result lists them first.
        var kinds = Figure.Kind.allCases.filter { $0 != .load }
        kinds.insert(.load, at: rows.first?.first.kind == .load ? 0 : 1)
        allRows = kinds.flatMap { kind in rows.filter { $0.first.kind == kind } }
    }

    /// `what-if` was asked about today's cluster alone.
    var hasNoChange: Bool { clusters.first?.alternative?.label.isEmpty == true }
    /// The table belongs to `diff`, not to `what-if`. It must have a cluster.
    var isDiff: Bool { clusters[0].alternative == nil }
    /// The user named specific events.
    var isNarrowed: Bool { clusters.first?.alternative?.events.isEmpty == false }

    /// The rows shown by default: those that change or were asked for, the yearly downtime, and the capacity limit that
    /// is reached first.
    var mainRows: [Row] {
        allRows.filter { row in
            switch row.first.kind {
            case .event: row.differs || hasNoChange || clusters[0].alternative?.events.contains(row.first.id) == true
            case .year: row.differs || row.first.id == DiffResult.YearFigure.Name.downtimeMinutes.rawValue
            case .limit where row.first.id == Figure.firstLimitID: row.differs || !isNarrowed
            case .limit: isDiff || row.figures.contains { $0?.verdict != nil }
            case .tradeOff: row.differs || (isNarrowed && Figure.costsOfEvent.contains(row.first.id))
            case .goal: true
            case .load, .resource: row.differs
            }
        }
    }

    /// The names of the columns with figures.
    var names: [String] {
        let labels = clusters.compactMap(\.alternative?.label)
        if labels.isEmpty { return ["before", "after"] }
        let baseline = clusters[0].alternative?.baseline ?? "today"
        if hasNoChange { return [baseline] }
        if labels.count == 1 {
            let hasSharedChanges = clusters[0].alternative?.shared.isEmpty == false
            if hasSharedChanges { return [baseline, "... \(labels[0])"] }
            let maxHeaderLength = 24
            return [baseline, labels[0].count > maxHeaderLength ? "with the changes" : labels[0]]
        }
        // The values of one setting need no name: `timeout=2s` becomes `2s`.
        let setting: String = labels[0].prefix { $0 != "=" } + "="
        let areValues: Bool = labels.allSatisfy { $0.hasPrefix(setting) && !$0.contains(" ") }
        return [baseline] + labels.map { areValues ? String($0.dropFirst(setting.count)) : $0 }
    }

    /// In the order of `names`.
    func cells(of row: Row) -> [Figure.Cell?] {
        // False failovers are only simulated for the alternatives that can change them.
        let unchanged: Figure.Cell? = row.first.id == Figure.falseFailoversID ? row.first.before : nil
        let today: Figure.Cell = row.figures.compactMap { $0?.before }.first { $0.brief == nil } ?? row.first.before
        return [today] + (hasNoChange ? [] : row.figures.map { $0?.after ?? unchanged })
    }

    /// With one alternative, each row starts with a verdict. With several, each cell ends with one.
    var hasVerdictColumn: Bool { clusters.count == 1 && !hasNoChange }

    func table(of rows: [Row]) -> Report.Table {
        let header =
            (hasVerdictColumn ? [""] : []) + [rows.first?.first.kind == .load ? "" : "event (median downtime)"] + names
        let body = rows.map { row -> [String] in
            // The header does not explain the events if the rows about load come first.
            let isUnexplained = row.first.kind == .event && rows[0].first.kind == .load
            let words = row.first.words + (isUnexplained ? " (median downtime)" : "")
            return (hasVerdictColumn ? [label(of: row)] : []) + [words] + texts(of: row, isBrief: false)
        }
        return Report.Table(header: header, rows: body, left: Set(header.indices))
    }

    /// The cells of a row, in the order of `names`.
    func texts(of row: Row, isBrief: Bool) -> [String] {
        let cells: [Figure.Cell?] = cells(of: row)
        // If one simulated cell needs its remarks, the others can only be compared with theirs.
        let isShort: Bool = isBrief && cells.allSatisfy { $0?.brief != nil || $0?.diagnosis == nil }
        return marked(cells.map { (isShort ? $0?.brief : nil) ?? $0?.text ?? "-" }, as: row, isBrief: isBrief)
    }

    /// Adds the row's verdicts to its cells, if there are several alternatives.
    func marked(_ cells: [String], as row: Row, isBrief: Bool) -> [String] {
        var texts: [String] = cells
        for case (let index, let standing?) in row.standings.enumerated() where clusters.count > 1 {
            // The first cell is today's, and an undecided one says so itself.
            guard standing != .undecided, standing == .worse || !isBrief else { continue }
            texts[index + 1] +=
                " (\(hasInitials && !isBrief ? String(standing.rawValue.prefix(1)) : standing.rawValue))"
        }
        return texts
    }

    func styledLabel(of row: Row) -> StyledLine {
        let styles: [DiffResult.Cluster.Standing?: StyledLine.Style] = [
            .worse: .bad, .better: .good, .cost: .warning, .undecided: .unknown,
        ]
        return StyledLine(label(of: row), styles[row.standings[0]] ?? .plain)
    }

    /// Many columns have no room for whole words.
    private var hasInitials: Bool { clusters.count > 4 }

    /// Explains the initials in a table with many alternatives.
    var legend: String? { hasInitials ? "(b) is better, (W) is WORSE, (c) is a cost, and (a) is accepted." : nil }

    private func label(of row: Row) -> String {
        switch row.standings[0] {
        case let standing?: return standing.rawValue
        case nil where row.first.hasLongerTail: return "mixed"
        case nil where !row.differs: return row.first.before.text == row.first.after.text ? "same" : "similar"
        case nil:
            guard row.first.kind == .limit, let before = row.first.before.value, let after = row.first.after.value
            else { return "" }
            let monthsBefore = row.first.before.months ?? .infinity
            let monthsAfter = row.first.after.months ?? .infinity
            return (monthsAfter, after) < (monthsBefore, before) ? "nearer" : "further"
        }
    }
}
