/// Embeds gnuplot's SVG in a page: colours become the page's variables, IDs become unique, and a description is added.
struct ThemedDrawing {
    /// Unique in the page; letters, digits and hyphens.
    let identifier: String
    let title: String
    let description: String
    let chart: Chart
    var isNarrow = false

    /// Draws the chart and returns its markup.
    func markup(by gnuplot: Gnuplot) throws(Gnuplot.Failure) -> String {
        markup(of: try gnuplot.draw(ChartScript(chart: chart, width: width).text))
    }

    private var width: Int { isNarrow ? ChartScript.narrowWidth : ChartScript.width }

    func markup(of drawing: String) -> String {
        var lines: [Substring] = []
        var isBody = false
        for line in drawing.split(separator: "\n") {
            let trimmed = line.drop { $0 == " " || $0 == "\t" }
            // Skip gnuplot's header and symbol definitions. The only symbol in use, the dot, is defined below.
            if trimmed == "</defs>" {
                isBody = true
            } else if isBody, trimmed != "</svg>", !trimmed.isEmpty {
                lines.append(trimmed)
            }
        }
        // The opening tag of gnuplot's outer canvas group was removed with the head, so remove its closing tag too.
        if lines.last == "</g>" { lines.removeLast() }
        let body = ThemedDrawing.withoutEmptyGroups(lines.map(themed)).joined(separator: "\n")
        let names = "\(identifier)-title \(identifier)-desc"
        return """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 \(width) \(chart.height)" role="img" \
            class="\(isNarrow ? "narrow" : "wide")" \
            aria-labelledby="\(names)">
            <title id="\(identifier)-title">\(Markup.escaped(title))</title>
            <desc id="\(identifier)-desc">\(Markup.escaped(description))</desc>
            <defs><circle id="\(identifier)-dot" r="1" fill="currentColor" stroke="none"/></defs>
            \(body)
            </svg>
            """
    }

    /// A line with the page's colours and fonts in place of the drawing's own.
    private func themed(_ line: Substring) -> String {
        var text = String(line)
        // Leave text elements alone: they hold our labels, which must not be mistaken for attributes.
        guard !text.hasPrefix("<text>") else { return text }
        for (found, replacement) in [
            (" color=\"black\"", ""), (" color=\"white\"", ""), (" font-family=\"Arial\"", ""),
            (" font-family=\"sans-serif\"", ""), ("fill=\"black\"", "fill=\"var(--text)\""),
            ("xlink:href='#gpPt6'", "href=\"#\(identifier)-dot\""),
        ] { text = text.replacing(found, with: replacement) }
        text = text.replacing(/\ ?id="gnuplot_plot_\d+" ?/, with: "")
        // A tooltip would show the gnuplot plot command.
        text = text.replacing(/<title>(gnuplot_plot_\d+|\$d\d+ using [\d:]+)<\/title>/, with: "")
        return text.replacing(/rgb\( *(\d+), *(\d+), *(\d+)\)/) { match in
            guard let red = Int(match.1), let green = Int(match.2), let blue = Int(match.3),
                let ink = InkCode.ink(red: red, green: green, blue: blue)
            else { return String(match.0) }
            return "var(--\(ink.rawValue))"
        }
    }

    /// gnuplot opens and closes groups in which nothing is drawn.
    private static func withoutEmptyGroups(_ lines: [String]) -> [String] {
        var kept: [String] = []
        for line in lines {
            if line == "</g>", let last = kept.last, last.hasPrefix("<g"), last.hasSuffix(">"), !last.contains("</") {
                kept.removeLast()
            } else {
                kept.append(line)
            }
        }
        return kept
    }
}
