import ClusterAnswers
import Documents
import Planning
import Wording

/// The summary of `what-if` for one cluster: a choice of design, one change, or today's events.
struct ChoiceSummary {
    private typealias Figure = DiffResult.Figure

    let result: DiffResult
    let notes: ComparisonNotes

    /// More rows don't fit on one sheet.
    private static let maxFigures: Int = 11
    private static let maxChanges: Int = 7

    private var table: ComparisonTable { notes.table }
    private var names: OptionNames { OptionNames(notes.clusters) }
    private var isChoice: Bool { notes.clusters.count > 1 }

    /// The option to which the advice points.
    private var favourite: DiffResult.Cluster? {
        guard !table.hasNoChange else { return nil }
        return isChoice
            ? table.clusters.first { $0.alternative?.isNext == true && $0.alternative?.keepsToday == false }
            : table.clusters.first
    }

    var summary: ReportSummary {
        let subject: String = isChoice ? "A choice of design for" : table.hasNoChange ? "Failures of" : "A change to"
        var summary = ReportSummary(
            title: "\(subject) \(notes.clusters[0].name)", chart: chart, table: figures, advice: advice,
            certainty: certainty)
        let omitted: Int = differing.count - Self.maxFigures
        summary.tableNote =
            "The time beside an event is how long writes typically stop."
            + (figures.rows.joined().contains { $0.contains("not certain") }
                ? " \"Not certain\" marks a result that holds only if the assumptions below do." : "")
            + (omitted > 0 ? " \(Phrase.count(omitted, "smaller difference")) can be found in the sections below." : "")
        return summary
    }

    // MARK: The decision

    var decision: String {
        let choice: String? = isChoice ? notes.clusters.last?.alternative?.fix?.text : nil
        let headline: String = choice ?? String(notes.clusters.summary.dropFirst(notes.clusters[0].name.count + 2))
        return names.applied(to: headline).capitalizedFirst
    }

    var reasons: [String] {
        let defect: String? = notes.clusters.lazy.compactMap(\.alternative?.defect).first
        let impossible: [String] = notes.clusters.filter { $0.obstacle != nil }.map(names.name)
        let obstacles: [String] = [
            defect.map { "Today's cluster can't work as configured: \($0)." },
            notes.clusters.lazy.compactMap(\.alternative?.restartRisk).first.map {
                "Before any pod restarts, correct the start script, or \($0)."
            },
            impossible.isEmpty
                ? nil : "\(Phrase.list(impossible).capitalizedFirst) can't run: the section for engineers says why.",
        ].compactMap(\.self)
        guard let favourite else { return obstacles }
        let name: String = names.name(of: favourite)
        let year: String? = favourite.year.first { $0.id == .downtimeMinutes }.map {
            "We expect \($0.text($0.before)) without writes a year today, and \($0.text($0.after)) with \(name)."
        }
        let target: String? = allowedMinutes.map { "The target allows \(YearFormat.time(minutes: $0))." }
        return [meaning(of: favourite), year, target].compactMap(\.self) + obstacles
    }

    private var allowedMinutes: Double? { notes.clusters.lazy.compactMap(\.alternative?.allowedMinutes).first }

    /// The changes behind a design's name; nil if it has no name.
    private func meaning(of design: DiffResult.Cluster) -> String? {
        guard isChoice, design.alternative?.design != nil,
            let column = table.clusters.firstIndex(where: { $0.alternative?.label == design.alternative?.label })
        else { return nil }
        let parts: [String] = allChanges.filter { $0[column + 2] != $0[1] }.map { row in
            row[column + 2] == "yes" && row[1] == "no" ? row[0] : "\(row[0]) \(row[column + 2])"
        }
        return parts.isEmpty ? nil : "\"\(names.name(of: design))\" means: \(parts.joined(separator: "; "))."
    }

    // MARK: The chart

    private var columns: [String] {
        guard !table.clusters.isEmpty else { return [] }
        return [table.names[0]] + (table.hasNoChange ? [] : table.clusters.map(names.name))
    }

    private func row(_ id: String) -> ComparisonTable.Row? { table.allRows.first { $0.first.id == id } }

    private var chart: BarChart {
        guard !table.isNarrowed, !table.hasNoChange, let year = row(DiffResult.YearFigure.Name.downtimeMinutes.rawValue)
        else {
            let events: [ComparisonTable.Row] = differing.filter { $0.first.kind == .event }
            let rows: [BarChart.Row] = events.prefix(max(1, Self.maxFigures / max(1, columns.count))).flatMap(bars)
            return BarChart(
                title: "How long writes typically stop", rows: rows,
                note: rows.contains { $0.tone == .down }
                    ? "A hatched bar does not end by itself, or leaves damage." : "")
        }
        let allowed: Double? = allowedMinutes
        let options: [(cost: [Double], row: BarChart.Row)] = table.cells(of: year).enumerated().map { index, cell in
            let (cost, text): ([Double], String) = cost(inColumn: index)
            let isMet: Bool? = allowed.map { cell?.value ?? .infinity <= $0 }
            let row = BarChart.Row(
                label: columns[index], value: cell?.text ?? "unknown", tone: isMet == false ? .warn : .neutral,
                marks: (cell?.value.map { [.bar($0)] } ?? []) + (allowed.map { [.rule($0)] } ?? []), detail: text)
            return (cost, row)
        }
        return BarChart(
            title: "Downtime a year against \(row(Figure.monthlyCostID) == nil ? "size" : "cost"), the cheapest first",
            rows: options.sorted { $0.cost.lexicographicallyPrecedes($1.cost) }.map(\.row),
            note: allowed.map { "The line is the \(YearFormat.time(minutes: $0)) that the target allows." } ?? "")
    }

    /// The money if prices are known, then the workers and the servers.
    private func cost(inColumn index: Int) -> (rank: [Double], text: String) {
        let alternative: DiffResult.Alternative? = table.clusters[max(0, index - 1)].alternative
        let layout: ClusterOverview.Topology? = index == 0 ? alternative?.layoutBefore : alternative?.layout
        let money: Figure.Cell? = row(Figure.monthlyCostID).flatMap { table.cells(of: $0)[index] }
        let counts: [Int] = layout.map { [$0.workers.count, $0.workers.flatMap(\.servers).count] } ?? []
        let parts: [String] =
            (money.map { ["\($0.text) a month"] } ?? [])
            + zip(counts, ["worker", "server"]).map { Phrase.count($0, $1) }
        return ([money?.value ?? 0] + counts.map(Double.init), parts.joined(separator: ", "))
    }

    private func bars(of event: ComparisonTable.Row) -> [BarChart.Row] {
        zip(columns, table.cells(of: event)).map { column, cell in
            BarChart.Row(
                label: EventName.clause(event.first.id),
                value: cell?.value.map {
                    cell?.isDown == true
                        ? "may not "
                            + "recover" : EventTime.precise($0)
                } ?? Self.text(of: cell),
                tone: cell?.isDown == true ? .down : .neutral,
                marks: cell?.isDown == true ? [.bar(nil)] : cell?.value.map { [.bar($0)] } ?? [],
                detail: columns.count > 1 ? column : "")
        }
    }

    // MARK: The table

    /// The figures that differ or were asked for, the most important first.
    private var differing: [ComparisonTable.Row] {
        func rank(_ row: ComparisonTable.Row) -> Double {
            let figures: [Figure] = row.figures.compactMap(\.self)
            if row.first.id == DiffResult.YearFigure.Name.downtimeMinutes.rawValue || row.first.kind == .goal {
                return 9
            }
            if row.isWorse || row.first.kind == .resource || row.standings.contains(.cost) { return 5 }
            if table.clusters[0].askedEvents.contains(where: { $0.id == row.first.id }) { return 8 }
            if row.first.kind == .year { return 0.5 }
            return figures.contains { $0.after.isDown == true } ? 2 : figures.map(\.magnitude).max() ?? 0
        }
        let shown: [String] = table.mainRows.filter { $0.differs || $0.first.kind != .limit }.map(\.first.id)
        return table.allRows.filter { row in
            shown.contains(row.first.id)
                || (row.first.kind == .event && row.first.after.isDown == true && !table.isNarrowed)
        }.sorted { rank($0) > rank($1) }
    }

    private var figures: Report.Table {
        let shown: [String] = differing.prefix(Self.maxFigures).map(\.first.id)
        let kinds: [Figure.Kind] = [.goal, .year, .event, .load, .limit, .tradeOff, .resource]
        let rows: [[String]] = kinds.flatMap { kind in
            table.allRows.filter { $0.first.kind == kind && shown.contains($0.first.id) }.map { row in
                let label: String =
                    kind == .event ? EventName.clause(row.first.id) : names.applied(toFigure: row.first.words)
                let marks: [String] = [""] + row.standings.map { $0 == .worse ? " (worse)" : "" }
                return [label] + zip(table.cells(of: row), marks).map { Self.text(of: $0) + $1 }
            }
        }
        return Report.Table(header: [""] + columns, rows: changes + rows, left: Set(0...columns.count))
    }

    private static func text(of cell: Figure.Cell?) -> String {
        guard let cell else { return "-" }
        if cell.isDown == true, cell.diagnosis != nil, cell.value != nil, cell.harm == nil {
            return "\(EventTime.precise(cell.value)), may not recover"
        }
        let text: String = cell.brief ?? cell.text
        let marked: String = cell.isUndecided && cell.brief != nil ? "\(text), undecided" : text
        return plainWords.reduce(marked) { $0.replacing($1.key, with: $1.value) }
            .replacing(/(\d[\d.]* %) stay down/) { "but needs a repair in \($0.1) of cases" }
            .replacing(/\b(?:p99|worst of \d+:)/, with: "sometimes")
    }

    /// The terminal's short words, and those of a summary.
    private static let plainWords: KeyValuePairs<String, String> = [
        "until you act": "until repaired", "as lose-worker": "as a worker", "undecided": "not certain",
        "next loss may be fatal": "leaves an unsafe layout",
    ]

    private var changes: [[String]] {
        let all: [[String]] = allChanges
        guard all.count > Self.maxChanges + 1 else { return all }
        return all.prefix(Self.maxChanges) + [
            ["and \(all.count - Self.maxChanges) more changes"] + columns.map { _ in "" }
        ]
    }

    /// A row for each setting or step, or one for all steps that the same options have.
    private var allChanges: [[String]] {
        guard !table.hasNoChange else { return [] }
        let settings: [[DiffResult.Alternative.Setting]] = table.clusters.map { $0.alternative?.settings ?? [] }
        var values: [[String]] = []
        var steps: [(titles: [String], cells: [String])] = []
        for name in settings.joined().map(\.name).distinct where row(name) == nil {
            let own: [DiffResult.Alternative.Setting?] = settings.map { $0.first { $0.name == name } }
            guard let kind = Proposal.Kind.allCases.first(where: { $0.traits.id == name }) else {
                let before: String = own.lazy.compactMap { $0?.before }.first ?? "-"
                values.append([OptionNames.words(forSetting: name), before] + own.map { $0?.after ?? before })
                continue
            }
            let title: String = (kind.brief ?? own.lazy.compactMap { $0?.after }.first ?? name).lowercasedFirst
            let cells: [String] = ["no"] + own.map { $0 == nil ? "no" : "yes" }
            if let index = steps.firstIndex(where: { $0.cells == cells }) {
                steps[index].titles.append(title)
            } else {
                steps.append(([title], cells))
            }
        }
        return values + steps.map { [$0.titles.joined(separator: "; ")] + $0.cells }
    }

    // MARK: The advice

    private var advice: [Report.Block] {
        guard let favourite else {
            let down: [String] = table.allRows.filter { $0.first.kind == .event && $0.first.before.isDown == true }.map
            { EventName.plain($0.first.id) }
            let fix: EventFix? = table.hasNoChange ? table.clusters[0].alternative?.fix : nil
            let cure: Report.Block? = fix.map {
                $0.words.isEmpty ? .paragraph($0.text) : .line(lead: "We recommend: ", $0.text)
            }
            let risks: String = "The cluster may not recover by itself from \(Phrase.list(down, "or"))."
            return [cure, down.isEmpty ? nil : .line(lead: "Today's risks. ", risks)].compactMap(\.self)
        }
        let name: String = names.name(of: favourite)
        let costs: [Figure] = favourite.figures.filter { favourite.standing(of: $0) == .cost }
        var price: [String] = costs.map { Phrase.statement(names.applied(toFigure: $0.changeClause)) }
        if row(Figure.monthlyCostID) == nil {
            price.append(
                costs.contains { $0.kind == .resource }
                    ? "No prices were given." : "It needs no further workers or servers.")
        }
        let down: [String] = favourite.figures.filter { $0.kind == .event && $0.after.isDown == true }.map {
            EventName.plain($0.id)
        }
        let worse: [String] = favourite.regressions.map {
            $0.kind == .event ? EventName.plain($0.id) : names.applied(toFigure: $0.words)
        }
        let limit: Figure.Cell? = favourite.figures.first { $0.id == Figure.firstLimitID }?.after
        let risks: [String] = [
            worse.isEmpty ? nil : "These get worse, or uncertain: \(Phrase.list(worse)).",
            down.isEmpty ? nil : "The cluster does not always recover by itself from \(Phrase.list(down, "or")).",
            favourite.wearOff?.sentence,
            limit.flatMap { $0.months ?? .infinity <= 12 ? $0.detail : nil }.map {
                limit?.months == 0
                    ? "The workload already exceeds the \($0)." : "The workload outgrows the \($0) within a year."
            },
        ].compactMap(\.self)
        let cured: [String] = favourite.curedEvents.map(\.id)
        let when: [Report.Block] =
            cured.isEmpty || !worse.isEmpty || (isChoice && favourite.alternative?.isChosen != true)
            ? []
            : [
                .line(
                    lead: "When. ",
                    favourite.alternative?.defect == nil ? Urgency.sentence(curing: cured) : "Start now.")
            ]
        return when + [.line(lead: "The cost of \(name). ", price.joined(separator: " "))]
            + (risks.isEmpty ? [] : [.line(lead: "What is left with \(name). ", risks.joined(separator: " "))])
    }

    private var certainty: ReportSummary.Certainty {
        var certainty = ReportSummary.Certainty(
            roles: result.roles, isPlacementAssumed: notes.clusters[0].alternative?.layoutBefore?.observed == false,
            assumptions: result.basis.assumptions ?? [])
        if table.clusters.contains(where: { !$0.unknown.isEmpty || $0.alternative?.missing.isEmpty == false }) {
            certainty.assumed.insert("The input lacks facts that could make some results worse.", at: 0)
        }
        if row(DiffResult.YearFigure.Name.downtimeMinutes.rawValue)?.first.estimate != nil {
            certainty.assumed.append("The rates of failures and maintenance are general averages, not this cluster's.")
        }
        if !table.hasNoChange {
            certainty.assumed.append("The figures are for the finished change, without its rollout.")
        }
        return certainty
    }
}
