import ClusterAnswers
package import Documents
import Wording

/// `rehearse.diff/v1` as a report, and as a pull request comment.
extension DiffResult: Reportable {
    private static let eventColumns = ["", "if this happens", "downtime before", "downtime after"]
    private static let yearColumns = ["", "over a year", "before", "after"]

    private static let sizeColumns = ["", "size", "before", "after"]
    private static let fieldColumns = ["class", "object", "changed field", "reason"]

    private static func label(_ direction: Change.Direction?) -> String {
        direction.map { $0 == .worse ? "WORSE" : "better" } ?? "same"
    }

    private func eventRows(_ cluster: Cluster) -> [[String]] {
        cluster.changes.map { change in
            let label = change.becomesUndecided ? "undecided" : Self.label(change.verdict)
            return [change.accepted == nil ? label : "accepted", change.words, change.before, change.after]
        }
    }

    private func sizeRows(_ cluster: Cluster) -> [[String]] {
        cluster.sizes.map { [$0.verdict.map(Self.label) ?? "", $0.words, $0.before, $0.after] }
    }

    /// Empty if the two years are identical.
    private func yearRows(_ cluster: Cluster) -> [[String]] {
        guard cluster.year.contains(where: { $0.before != $0.after }) else { return [] }
        return cluster.year.map { [Self.label($0.verdict), $0.phrase, $0.text($0.before), $0.text($0.after)] }
    }

    package var document: Document {
        let screen: [Report.Section] = ComparisonScreen(result: self).sections
        var report: Report {
            var report: Report = isWhatIf ? WhatIfPage(result: self).report : reportOfFiles
            report.open(with: screen)
            return report
        }
        return Document(screen: screen, report: report)
    }

    private var reportOfFiles: Report {
        var report = Report(
            title: "\(Phrase.list(clusters.map(\.name) + gone)): \(old) and \(new)",
            question: "What does the change do to the cluster?", answer: [answer])
        Envelope(
            version: version, roles: roles, command: command, seed: seed, replications: replications,
            provenance: basis.provenance(command: command)
        ).fill(&report)
        report.sections = clusters.map { cluster in
            var blocks: [Report.Block] = (cluster.explanations + cluster.costSentences + cluster.notes).map {
                .paragraph($0)
            }
            if !cluster.items().isEmpty { blocks.append(.list(cluster.items().map { "\($0.label): \($0.text)" })) }
            let tables = [
                (Self.eventColumns, eventRows(cluster)), (Self.sizeColumns, sizeRows(cluster)),
                (Self.yearColumns, yearRows(cluster)), (Self.fieldColumns, cluster.fieldRows),
            ]
            for (columns, rows) in tables where !rows.isEmpty {
                blocks.append(.table(columns, rows, left: [0, 1, 2, 3]))
            }
            return Report.Section(cluster.headline, blocks).prominent()
        }
        return report.headed(by: dashboard)
    }

    /// The lines of a pull request comment in Markdown. Each cluster begins with a hidden marker, by which a CI
    /// script finds the comment to replace.
    ///
    /// - Parameter isWide: lists each changed field.
    package func comment(isWide: Bool) -> [String] {
        var lines = clusters.flatMap { cluster -> [String] in
            let headline = "**\(MarkdownText.escaped(cluster.headline))** \(cluster.rest)"
            var head = [Self.marker(cluster.name)] + notice + [headline, ""]
            let paragraphs = [SettingsLine.text(command: command)].compactMap(\.self) + cluster.costSentences
            for paragraph in Envelope.learned(in: basis.assumptions) + paragraphs {
                head += [MarkdownText.escaped(paragraph), ""]
            }
            let findingLines = cluster.items().map { "- **\($0.label)**: \(MarkdownText.escaped($0.text))" }
            let undecidedFootnote = "\\* Facts that the files don't show, such as the roles, could change this line."
            let parts = [
                findingLines, Self.table(Self.eventColumns, eventRows(cluster)),
                cluster.changes.contains { $0.undecided } ? [undecidedFootnote] : [],
                cluster.explanations.map { "- \(MarkdownText.escaped($0))" },
                Self.table(Self.sizeColumns, sizeRows(cluster)),
                Self.table(Self.yearColumns, yearRows(cluster)),
                Self.table(Self.fieldColumns, isWide ? cluster.fieldRows : []),
                cluster.notes.map(MarkdownText.escaped),
            ]
            return head + parts.filter { !$0.isEmpty }.flatMap { $0 + [""] }
        }
        lines += comments(onUnmatched: gone) {
            "**\($0): WORSE: it is only in the old files, so the change deletes it.**"
        }
        lines += comments(onUnmatched: added) { "\($0): only in the new files." }
        return lines
    }

    private static func marker(_ name: String) -> String { "<!-- rehearse \(name.filter { !"<>".contains($0) }) -->" }

    /// The lines of a Markdown table; empty without rows. The first cell of each row is a label, and WORSE is set in
    /// bold.
    private static func table(_ columns: [String], _ rows: [[String]]) -> [String] {
        guard !rows.isEmpty else { return [] }
        let body = rows.map { row in
            [row[0] == label(.worse) ? "**\(row[0])**" : row[0]] + row.dropFirst().map(MarkdownText.escaped)
        }
        return ([columns, columns.map { _ in "---" }] + body).map { "| \($0.joined(separator: " | ")) |" }
    }

    private var notice: [String] {
        guard let notice = roles?.notice, let command = roles?.command else { return [] }
        return [MarkdownText.escaped(notice), "", "    \(command.filter { !$0.isNewline })", ""]
    }

    /// The comments for clusters that only one side has.
    private func comments(onUnmatched names: [String], _ sentence: (String) -> String) -> [String] {
        names.flatMap { [Self.marker($0), sentence(MarkdownText.escaped($0)), ""] }
    }
}

extension DiffResult.Cluster {
    /// Each changed field of the manifests. The label says how the comparison treats it, such as "simulated", or
    /// "vouched for" if the user has declared it harmless.
    var changedFields: [(label: String, object: String, path: String, reason: String)] {
        fields.map { field in
            let label = field.class == .notUnderstood ? "not understood" : field.class.rawValue
            let reason = field.vouched ?? (field.class == .simulated ? "" : field.reason)
            return (field.vouched == nil ? label : "vouched for", field.object, field.path, reason)
        }
    }

    var fieldRows: [[String]] { changedFields.map { [$0.label, $0.object, $0.path, $0.reason] } }

    /// Sentences on the cost of rolling the change out as it is, and on the safer plan of `--patch`.
    var costSentences: [String] {
        let accepted = (rollout?.harms ?? []).compactMap { damage in
            damage.accepted.map { "Not counted as worse: it \(damage.words) (\($0))." }
        }
        var sentences = [rollout?.summary].compactMap(\.self) + accepted
        if let plan {
            sentences.append(plan.summary)
        } else if let noPlan {
            sentences.append("No plan was written: \(noPlan).")
        } else if let rollout, rollout.reshardingSeconds == nil {
            let hasCost = !rollout.harms.isEmpty || (rollout.downtimeSeconds ?? 0) >= 1
            if hasCost { sentences.append("To look for a safer order, add --patch FOLDER.") }
        }
        return sentences
    }

    /// New findings, open points (questions that the comparison can't decide) and resolved findings, each with its
    /// label.
    func items(withOpenPoints: Bool = true) -> [(label: String, text: String)] {
        let added = (newFindings ?? []).map { finding in
            ("new \(finding.severity.rawValue)", "\(finding.object): \(finding.finding); \(finding.advice)")
        }
        let resolved = (resolvedFindings ?? []).map { finding in
            ("resolved \(finding.severity.rawValue)", "\(finding.object): \(finding.headline ?? finding.finding)")
        }
        return added + (withOpenPoints ? unknown : []).map { ("undecided", $0) } + resolved
    }
}

extension DiffResult {
    package var dashboard: Dashboard {
        let regressions = conditions.count { $0.verdict == .failed }
        let undecided = conditions.count { $0.verdict == .undecided }
        let stillDown = clusters.reduce(0.0) { $0 + Double($1.stillDown) }
        let improvements = clusters.flatMap(\.changes).count { $0.verdict == .better }
        var tone: Tone = roles?.notice == nil ? .ok : .unknown
        if regressions > 0 {
            tone = .down
        } else if undecided > 0 || clusters.isEmpty {
            tone = .unknown
        } else if stillDown > 0 {
            tone = .warn
        }
        let tiles = [
            Tile(count: regressions, "regressions", .down), Tile(count: undecided, "undecided points", .unknown),
            Tile(count: improvements, "events get better", .ok),
            Tile(Amounts.grouped(stillDown), "unchanged events are DOWN", stillDown > 0 ? .warn : .unknown),
        ]
        var dashboard = Dashboard(statement: answer, tone: tone, tiles: tiles)
        dashboard.explanation += clusters.compactMap(\.rollout?.summary)
        return dashboard.gated(by: gate?.conditions)
    }
}
