import Testing

@testable import Commands
@testable import Documents

@Suite("Client recovery times")
struct ClientsPageTests {
    private func result(_ clients: String) throws -> ResultFile {
        try Samples.result(
            """
            {"format": "rehearse.clients/v1", "model": "m", "scenario": "kill", "horizon": 60000,
             "servers": {"count": 4, "unended": 0, "p50": 8000, "p90": 9000, "p99": 9500},
             "version": "0.1.0", "engine": "redis:7.0", "seed": 1, "replications": 4, "set": [], "complete": true,
             "answer": "", "notes": [], "clients": [\(clients)], "others": [], \(Samples.provenance)}
            """)
    }

    private func page(_ clients: String) throws -> Report {
        let file = try result(clients)
        return try #require(ReportSet(of: [file]).reports.first)
    }

    private func client(_ name: String, _ access: String, _ p50: String, _ p90: String) -> String {
        """
        {"client": "\(name)", "access": "\(access)", "summary": "", "source": "", "measured": null,
         "back": {"count": 4, "unended": 0, "p50": \(p50), "p90": \(p90), "p99": null}}
        """
    }

    private func figure(_ report: Report) -> Report.Picture? {
        report.sections.flatMap(\.blocks).compactMap { if case .figure(let figure) = $0 { figure } else { nil } }.first
    }

    @Test("Each client has a row, and a bar without an end reaches the edge")
    func rows() throws {
        let report = try page(
            [
                client("quick", "addresses", "8500", "9500"), client("quick", "service", "12000", "13000"),
                client("slow", "addresses", "40000", "null"), client("lost", "addresses", "null", "null"),
            ].joined(separator: ", "))
        let chart = try #require(figure(report)).chart
        #expect(chart.y.ticks?.map(\.text) == ["lost *", "slow *", "quick *"])
        #expect(chart.x.high == 60)
        #expect(chart.legend.map(\.name).count == 3)
        let boxes = chart.marks.compactMap { mark -> [ClosedRange<Double>]? in
            if case .boxes(let boxes, _, _, _) = mark { boxes.map(\.x) } else { nil }
        }
        #expect(boxes == [[0...40, 0...8.5], [8.5...9.5], [0...60, 40...60]])
        #expect(chart.marks.last == .verticalRule(8, "", .text))
    }

    @Test("A client whose library was not measured is marked")
    func untried() throws {
        let report = try page(client("quick", "addresses", "8500", "9500"))
        let text = MarkdownPage(ReportSet([report])).text
        #expect(text.contains("| quick \\* |") || text.contains("| quick * |"), "\(text)")
        #expect(text.contains("and not measured"))
    }

    @Test("A narrow page keeps the Service row that the headline quotes")
    func quotedRow() throws {
        let clients = [
            client("quick", "addresses", "8500", "9500"), client("quick", "service", "8600", "9500"),
            client("slow", "addresses", "9100", "9500"), client("slow", "service", "9200", "9500"),
        ]
        let text = try #require(result(clients.joined(separator: ", ")).result).document.text(isWide: false).markdown
        #expect(text.contains("9.20") && !text.contains("8.60"), "\(text)")
    }

    @Test("No chart is drawn if no client ever recovers")
    func nobody() throws {
        #expect(figure(try page(client("lost", "addresses", "null", "null"))) == nil)
    }
}
