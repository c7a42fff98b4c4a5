package import Documents
import Wording

/// The result of `check` (`rehearse.check/v1`) as a report: the findings, then how the files were interpreted.
struct CheckPage {
    let result: CheckResult

    /// The command prints the errors and the gate itself.
    var screen: [Report.Section] {
        var brief: Report = frame
        brief.closing.insert(.line(unlisted), at: 0)
        let configuration: [Report.Section] = [section("Configuration", result.understood)].filter { !$0.isEmpty }
        return brief.text(around: [findings([], foldsCommon: true)] + configuration)
    }

    var report: Report {
        var report: Report = frame
        report.sections = [
            section("Configuration", result.understood),
            section("Assumptions (not specified in the files)", result.assumed),
            section("Estimates (environment values that were not measured)", result.guessed),
            Report.Section(
                "Ignored fields (no effect on the model)", [.table([], result.ignored.map(ignored), left: [0, 2])]),
        ].filter { !$0.isEmpty }
        return report.headed(by: dashboard(report.answer[0]))
    }

    private var frame: Report {
        let model = result.model
        var report = Report(
            title: "\(model): file check", question: "How were the files interpreted, and are there problems?",
            answer: ["\(model): \(counts)"])
        Envelope(version: result.header.version, roles: result.header.roles, command: result.command).fill(&report)
        report.validation = []
        let scenarios = result.scenarios.map(\.name)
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

    private func dashboard(_ statement: String) -> Dashboard {
        func count(_ severity: CheckResult.Finding.Severity) -> Int {
            result.findings.count { $0.severity == severity }
        }
        let problemCount = count(.problem) + result.scenarioErrors.count
        // Findings about the placement can't be ruled out if the roles are assumed.
        var tone: Tone = result.header.roles?.notice == nil ? .ok : .unknown
        if count(.warning) > 0 { tone = .warn }
        if problemCount > 0 { tone = .down }
        let tiles = [
            Tile(count: problemCount, "problems", .down), Tile(count: count(.warning), "warnings", .warn),
            Tile(count: count(.note), "notes", .neutral),
            Tile(count: result.guessed.count, "estimated inputs", .neutral),
        ]
        let errors: [Report.Block] = result.scenarioErrors.map { .status(Tone.down, label: "PROBLEM", $0) }
        let verdict = statement + (errors.isEmpty ? "" : "; \(Phrase.count(errors.count, "scenario error"))")
        return Dashboard(statement: verdict, tone: tone, tiles: tiles, cards: [findings(errors, foldsCommon: false)])
            .gated(by: result.gate?.conditions)
    }

    private func findings(_ errors: [Report.Block], foldsCommon: Bool) -> Report.Section {
        func isCommon(_ finding: CheckResult.Finding) -> Bool { foldsCommon && finding.scope == .mostClusters }
        let remarks = result.findings.filter { !isCommon($0) }.map { finding in
            Report.Remark(
                tone: finding.tone, severity: finding.severity.rawValue, subject: finding.object,
                finding: finding.finding, remedy: finding.advice)
        }
        let common = result.findings.filter(isCommon).compactMap(\.headline)
        let others = "Also true here, as in most clusters: \(common.joined(separator: "; ")). --verbose explains them."
        return Report.Section("Findings", errors + [.remarks(remarks), .paragraph(common.isEmpty ? "" : others)])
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

extension CheckResult.Finding {
    fileprivate var tone: Tone {
        switch severity {
        case .problem: .down
        case .warning: .warn
        case .note: .neutral
        }
    }
}

extension CheckResult: Reportable {
    package var document: Document {
        let page = CheckPage(result: self)
        return Document(screen: page.screen, report: page.report)
    }
}
