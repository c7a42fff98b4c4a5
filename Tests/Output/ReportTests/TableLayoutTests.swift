import Testing

@testable import Documents

@Suite("Tables in pages")
struct TableLayoutTests {
    @Test("A table that fits on a phone stays a table")
    func narrow() {
        let html: String = Markup.table(Report.Table(header: ["event", "p50"], rows: [["drain", "20 s"]]))
        #expect(html.contains("<td class=\"n\">20 s</td>") && !html.contains("stacked"))
    }

    @Test("Each cell of a wide table has its column's name, which stays text")
    func wide() {
        let figure = "8.20 s (8.02 to 8.45 s)"
        let table = Report.Table(header: ["client", "\"><b>", "p90", "note"], rows: [["jedis", figure, figure, ""]])
        let html: String = Markup.table(table)
        #expect(html.contains("<table class=\"stacked\">"))
        #expect(html.matches(of: /data-label="([^"]*)"/).map(\.1) == ["&quot;&gt;&lt;b&gt;", "p90"])
    }
}
