package import Documents
import Wording

/// One comparison with real servers, as a row in the chart of all comparisons on a page.
struct RecordingSet: Equatable {
    let engines: Set<String>
    private(set) var row: BarChart.Row
    private let count: Int
    /// The difference between the measured and the replayed median, in ms.
    private var gap: Double?

    /// Compares one measured time with its forecast: that of the recovery, or else of the last failover stage that
    /// was observed. If there was no failover, it uses the last kind of state transition.
    init(_ result: ReplayResult, fault: String) {
        engines = Set(result.recordings.map(\.engine))
        count = result.recordings.count
        row = BarChart.Row(label: ([fault] + engines.sorted()).joined(separator: ", "), value: "no times", marks: [])
        let stages = result.stages.filter { $0.observedMedian != nil }
        let stage = stages.first { $0.stage == "healed" } ?? stages.last
        let kind = result.transitions.last
        let timings = result.recordings.filter { $0.repeatable != false }.flatMap { recording in
            guard let stage else { return recording.transitions.filter { $0.kind == kind?.kind }.map(\.timing) }
            return recording.stages.filter { $0.stage == stage.stage }.map(\.timing)
        }
        let times = timings.compactMap(\.observed)
        guard let measured = stage?.observedMedian ?? times.median,
            let forecast = stage?.predictedMedian ?? timings.compactMap(\.predicted.p50).median
        else { return }
        let tone = ReplayDashboard(result: result).dashboard.tone
        gap = abs(measured - forecast)
        if let stage {
            row.detail = stage.words ?? Amounts.phrase(for: stage.stage)
        } else {
            row.detail = kind?.words ?? ""
        }
        if tone != .ok { row.detail += " (\(tone.label))" }
        row.value = "\(Amounts.duration(measured)) / \(Amounts.duration(forecast))"
        row.marks = [
            .range(from: times.min() ?? measured, to: times.max() ?? measured), .dot(measured, tone), .rule(forecast),
        ]
    }

    /// Adds the chart of all sets, and their totals, to the summary of a page.
    fileprivate static func add(_ sets: [RecordingSet], to summary: inout Dashboard) {
        guard let gap = sets.compactMap(\.gap).max() else { return }
        summary.tiles += [
            Tile(Digits.grouped(sets.map(\.count).reduce(0, +)), "recordings of real servers"),
            Tile(Amounts.duration(gap), "largest difference between the medians below"),
        ]
        let key =
            "The time from the fault to the stage in grey, as measured / replayed. The dot is the measured median, the "
            + "band spans all measurements, and the vertical mark is the replayed median."
        let chart = BarChart(rows: sets.map(\.row).sorted { $0.label < $1.label }, hasTimeAxis: true)
        summary.cards.append(Report.Section("Measured and replayed times", [.note(key), .bars(chart)]))
    }
}

extension ReportSet {
    /// Adds the comparisons with real clusters to the summary.
    ///
    /// - Parameter results: one for each report; nil if it is not about recordings.
    package func comparing(_ results: [ReplayResult?]) -> ReportSet {
        let all: [RecordingSet?] = results.map { $0.map { RecordingSet($0, fault: ReplayPage(result: $0).fault) } }
        let sets: [RecordingSet] = all.compactMap(\.self)
        var page: ReportSet = self
        page.labels = all.map { $0?.row.label }
        RecordingSet.add(sets, to: &page.summary)
        guard sets.count > 1, sets.count == all.count else { return page }
        page.title = "Real clusters of \(Phrase.list(Set(sets.flatMap(\.engines)).sorted()))"
        if summary.tone == .ok {
            page.summary.verdict = "The simulation agrees with real servers in all \(sets.count) sets of recordings"
        }
        let rows: [[String]] = zip(reports, sets.map(\.row)).map { [$0.tone.label, $1.label, $1.detail, $1.value] }
        let key: String =
            "Each row has the median time from the fault to one stage. OK means that the simulation agrees with the "
            + "recordings. The reports below have all stages."
        page.index = Report.Section(
            "The simulation compared with real clusters",
            [
                .paragraph(key),
                .table(["status", "recordings", "stage", "measured / replayed"], rows, left: [0, 1, 2]),
            ])
        return page
    }
}
