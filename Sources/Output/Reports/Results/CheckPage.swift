import Results
import Wording

/// The result of `check` (`rehearse.check/v1`) as a report: the findings, then how the files were interpreted.
struct CheckPage {
    let result: CheckResult
    let room: Report.Room

    private var isBrief: Bool { room == .narrow }

    var report: Report {
        let model = result.model
        var report = Report(
            title: "\(model): file check", question: "How were the files interpreted, and are there problems?",
            answer: ["\(model): \(counts)"])
        Envelope(version: result.header.version, roles: result.header.roles, command: result.command).fill(&report)
        report.validation = []
        let listed = [
            section("Assumptions (not specified in the files)", result.assumed),
            section("Estimates (environment values that were not measured)", result.guessed),
            Report.Section(
                "Ignored fields (no effect on the model)",
                [.table([], result.ignored.map(ignored), left: [0, 2])]),
        ]
        var found = Report.Section("Findings", findings)
        found.isOnDashboard = true
        var sections = [found, section("Configuration", result.understood)]
        if !isBrief { sections += listed }
        report.sections = sections.filter { !$0.isEmpty }
        let scenarios = result.scenarios.map(\.name)
        if isBrief { report.closing.append(.line(unlisted)) }
        if !scenarios.isEmpty { report.closing.append(.line("Scenarios: \(scenarios.joined(separator: ", "))")) }
        return report
    }

    // MARK: Findings

    private var counts: String {
        let counts = CheckResult.Finding.Severity.allCases.compactMap { severity in
            let count = result.findings.count { $0.severity == severity }
            return count > 0 ? Phrase.count(count, severity.rawValue) : nil
        }
        return counts.isEmpty ? "no problems found" : counts.joined(separator: ", ")
    }

    private var findings: [Report.Block] {
        func isCommon(_ finding: CheckResult.Finding) -> Bool { finding.scope == .mostClusters }
        let shown = result.findings.filter { !isBrief || !isCommon($0) }
        let remarks = shown.enumerated().map { index, finding in
            let words = [finding.severity.rawValue, finding.object, finding.finding]
            // A fix shared by several findings is printed after the last of them.
            let isShared = index + 1 < shown.count && shown[index + 1].advice == finding.advice
            return Report.Remark(text: words.joined(separator: ": "), remedy: isShared ? nil : finding.advice)
        }
        let common = isBrief ? result.findings.filter(isCommon).compactMap(\.headline) : []
        let others =
            "Also true here, as in most clusters: \(common.joined(separator: "; ")). --verbose explains them."
        var blocks: [Report.Block] = []
        if !remarks.isEmpty { blocks.append(.remarks(remarks)) }
        if !common.isEmpty { blocks.append(.paragraph(others)) }
        return blocks
    }

    // MARK: What was read

    private func section(_ heading: String, _ lines: [CheckResult.Line]) -> Report.Section {
        let rows = lines.map { [$0.subject, $0.text, $0.place.map { "(\(CheckPage.line($0)))" } ?? ""] }
        let table = Report.Table(header: [], rows: rows, left: [0, 1, 2]).withoutEmptyLastColumn
        return Report.Section(heading, [.table(table)])
    }

    private func ignored(_ field: CheckResult.IgnoredField) -> [String] {
        [field.field, Phrase.count(field.count, "time"), "(first \(CheckPage.line(field.first)))"]
    }

    /// `FILE:LINE:COLUMN` without the column.
    private static func line(_ location: String) -> String {
        let parts = location.split(separator: ":", omittingEmptySubsequences: false)
        let isFile = parts.count > 2 && parts.suffix(2).allSatisfy { Int($0) != nil }
        return parts.dropLast(isFile ? 1 : 0).joined(separator: ":")
    }

    private var unlisted: String {
        let parts = [
            Phrase.count(result.assumed.count, "assumption"), Phrase.count(result.guessed.count, "estimate"),
            "\(Phrase.count(result.ignored.count, "kind")) of fields ignored",
        ]
        return "Not listed: \(parts.joined(separator: ", ")). To list them: "
            + "\(result.command ?? "rehearse check MODEL") --verbose"
    }
}
