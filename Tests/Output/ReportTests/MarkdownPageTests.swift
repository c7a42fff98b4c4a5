import Foundation
import Testing

@testable import Commands
@testable import Documents
@testable import WhatIfAnswers

@Suite("Reports in Markdown")
struct MarkdownPageTests {
    private func page(_ results: ResultFile...) -> String { MarkdownPage(ReportSet(of: results)).text }

    @Test("A what-if has the figures that change, which HTML shows on its dashboard")
    func whatIf() throws {
        let report: Report = try Samples.pinned("what-if", as: DiffResult.self).document.report
        #expect(MarkdownPage(ReportSet([report])).text.contains("\n| better | "))
        #expect(try !HTMLPage(ReportSet([report]), gnuplot: nil).text().contains("Main figures"))
        #expect(try HTMLPage(ReportSet([report]), gnuplot: nil).text().contains("<section class=\"answer\">"))
    }

    @Test("Long tables and scripts are folded in a file, but not by -o markdown", arguments: [3, 40])
    func folds(length: Int) {
        let lines: [String] = (1...length).map { "line \($0)" }
        var report: Report = Report(title: "t", question: nil, answer: ["a"])
        report.sections = [Report.Section("s", [.code(lines), .table(["h"], lines.map { [$0] })])]
        let text: String = MarkdownPage(ReportSet([report])).text
        #expect(text.ranges(of: "</summary>\n\n").count == (length == 40 ? 2 : 0))
        #expect(text.ranges(of: "line \(length)").count == 2)
        #expect(!TerminalPage(report.sections).markdown.contains("<details>"))
    }

    @Test("Two charts of the same numbers have one table")
    func repeatedNumbers() throws {
        #expect(page(try Samples.forecast()).ranges(of: "| any slot, at most |").count == 1)
    }

    @Test("Several results open with a summary, and their names stay text")
    func summary() throws {
        let replay: ResultFile = try Samples.result(Samples.replay)
        #expect(page(replay, replay).hasPrefix("# The simulation compared with real clusters\n"))
        let text: String = page(try Samples.forecast(named: "<b>\n\nx"), replay)
        #expect(text.hasPrefix("# 2 results\n") && text.contains("<summary>&lt;b&gt; x"))
    }

    @Test("The index of the shipped reports links to each in Markdown, and to no missing file")
    func shippedIndex() throws {
        let folder: URL = Samples.package.appending(path: "reports")
        let index: String = try String(contentsOf: folder.appending(path: "README.md"), encoding: .utf8)
        let files: [String] = try FileManager.default.contentsOfDirectory(atPath: folder.path)
        let links: [String] = index.matches(of: /\]\(([^)]+)\)/).map { String($0.1) }
        #expect(!links.isEmpty && links.allSatisfy(files.contains))
        for page in files where page.hasSuffix(".html") {
            #expect(links.contains(page.replacing(".html", with: ".md")))
        }
    }
}
