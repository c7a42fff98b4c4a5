/// Renders reports as one self-contained HTML file. Styles and drawings are inline, it makes no requests, and its
/// scripts only play stories and copy commands.
package struct HTMLPage {
    private let set: ReportSet
    /// Nil omits the charts. Their numbers are still shown.
    private let gnuplot: Gnuplot?
    /// The day on which the page is written.
    private let date: String?

    package init(_ set: ReportSet, gnuplot: Gnuplot?, date: String? = nil) {
        self.set = set
        self.gnuplot = gnuplot
        self.date = date
    }

    private var masthead: String {
        let written = date.map { Markup.text("span", class: "muted", "Written \($0)") } ?? ""
        return Markup.element("p", class: "masthead", ["<b>Rehearse</b>", Markup.text("span", set.title), written])
    }

    package func text() throws(Gnuplot.Failure) -> String {
        let body = try body()
        // A script is included only if the body has an element that needs it. User text is escaped, so it can't match.
        var scripts: [PageScript] = []
        if body.contains(HTMLPage.storyTag) { scripts.append(StoryScript.script) }
        if body.contains(Markup.commandsTag) { scripts.append(PageScript.copyButtons) }
        let digests = scripts.map { "'sha256-\($0.digest)'" }
        let scriptPolicy = scripts.isEmpty ? "" : "; script-src \(digests.joined(separator: " "))"
        // The content security policy makes the browser enforce that nothing is fetched and no other script runs.
        return """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; \
            img-src data:\(scriptPolicy)">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="referrer" content="no-referrer">
            <meta name="generator" content="rehearse">
            <link rel="icon" href="data:,">
            <title>\(Markup.escaped(set.title))</title>
            <style>
            \(Stylesheet.text)
            </style>
            </head>
            <body>
            <main>
            \(masthead)
            \(body)
            </main>\(scripts.map { "\n<script>\($0.text)</script>" }.joined())
            </body>
            </html>

            """
    }

    /// The start of a story, which is the step-by-step playback of one run.
    private static let storyTag = "<section class=\"story\""

    /// Several reports get a common summary, and each report is folded under a line with its verdict.
    private func body() throws(Gnuplot.Failure) -> String {
        var blocks = HTMLBlocks(gnuplot: gnuplot)
        let articles = set.reports.enumerated().map { index, report in HTMLArticle(report: report, number: index + 1) }
        if articles.count == 1 { return try articles[0].markup(&blocks) }
        let summary: Dashboard = set.summary
        var parts = [HTMLArticle.top(of: summary), HTMLArticle.row(try blocks.cards(summary.cards), id: "all")]
        for (article, label) in zip(articles, set.labels) {
            let verdicts = article.dashboards.map(\.verdict).joined(separator: "; ")
            let title = [
                article.tone.badge(article.tone.label), Markup.text("b", label ?? verdicts),
                Markup.text("span", class: "muted", label == nil ? article.report.title : verdicts),
            ]
            let content = [Markup.element("summary", title), try article.markup(&blocks)]
            parts.append(Markup.element("details", class: "fold result", content))
        }
        return parts.joined(separator: "\n")
    }
}

/// Assumptions as rows.
package enum AssumptionTable {
    package static func of(_ assumptions: [Report.Assumption]) -> Report.Table {
        Report.Table(
            header: ["setting", "value", "source"], rows: assumptions.map { [$0.subject, $0.value, $0.source] },
            left: [0, 1, 2])
    }
}
