/// The reports of one file, and the summary with which it opens if there are several.
package struct ReportSet {
    package let reports: [Report]
    package var title: String
    /// The first screen of an HTML page.
    package var summary: Dashboard
    /// The same in Markdown.
    package var index: Report.Section
    /// A short name for each report, which then replaces its verdict in the list of an HTML page.
    package var labels: [String?]

    package init(_ reports: [Report]) {
        self.reports = reports
        let maxTitles: Int = 3
        let others: [String] = reports.count > maxTitles ? ["and \(reports.count - maxTitles) more"] : []
        title = (reports.prefix(maxTitles).map(\.title) + others).joined(separator: "; ")
        summary = Self.summary(of: reports.map(\.tone))
        let rows: [[String]] = reports.map { [$0.tone.label, $0.title, $0.answer.first ?? ""] }
        index = Report.Section(
            "\(reports.count) results", [.table(["status", "result", "answer"], rows, left: [0, 1, 2])])
        labels = reports.map { _ in nil }
    }

    private static func summary(of tones: [Tone]) -> Dashboard {
        let tiles = Tone.allCases.reversed().filter(tones.contains).map { tone in
            Tile("\(tones.count { $0 == tone }) \(tone.label)", "of \(tones.count) results", tone)
        }
        let needingAttention = tones.count { $0 > .neutral }
        let worst = tones.max() ?? .unknown
        let subject = needingAttention == 0 ? "None" : "\(needingAttention)"
        let verb = needingAttention > 1 ? "need" : "needs"
        let verdict =
            worst == .ok
            ? "All \(tones.count) results are OK" : "\(subject) of the \(tones.count) results \(verb) attention"
        return Dashboard(tone: worst, verdict: verdict, tiles: tiles)
    }
}

extension Report {
    /// The worst of its dashboards.
    package var tone: Tone { HTMLArticle(report: self, number: 1).tone }
}
