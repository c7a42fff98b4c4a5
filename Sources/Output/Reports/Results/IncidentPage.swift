import Results
import Wording

/// The incidents in servers' logs: the worst one in detail, and a list of all.
struct IncidentPage {
    let result: ReplayResult
    let logs: LogSummary
    let room: Report.Room

    private var incidents: [LoggedIncident] { result.recordings.compactMap(\.incident) }

    private var coverage: String { "the logs of \(Phrase.count(logs.servers.count, "server")) (\(logs.period))" }

    private var notes: [String] {
        let differences: [ModelCheck.Difference] = result.modelCheck?.differences ?? []
        return differences.map { "The model has \($0.setting) \($0.model), but the logs point to \($0.cluster)." }
            + logs.notes
    }

    var report: Report {
        var report = Report(title: "Incidents, \(logs.period)", question: "What happened, and why?", answer: [])
        Envelope(result.header, result.provenance, seed: result.seed, replications: result.replications).fill(&report)
        guard let index = logs.worst, result.recordings.indices.contains(index),
            let worst = result.recordings[index].incident
        else {
            let verdict: String = "No incident in \(coverage)"
            let remarks: [String] = ["A stall that is shorter than the node timeout leaves no line."] + notes
            report.answer = ["\(verdict)."]
            report.caption = remarks.joined(separator: " ")
            return report.headed(by: Dashboard(tone: .unknown, verdict: verdict, explanation: remarks), in: room)
        }
        let entry: ReplayedRecording = result.recordings[index]
        report.answer = ["\(worst.headline)."]
        report.caption = worst.circumstances
        let evidence: [[String]] = worst.evidence.map { [$0.clock, "\($0.file):\($0.line)", $0.text] }
        let explained: [Report.Section] = [
            Report.Section(
                "Why", [.paragraph("Why: \(worst.why)"), .table([], evidence, left: [0, 1, 2])], isPlain: true),
            Report.Section("Forecast", [.paragraph(expectation(worst))] + stageTable(entry, worst), isPlain: true),
            Report.Section(
                "Next", advice(worst).map { .paragraph($0) } + command.map { .line("  \($0)") }, isPlain: true),
        ]
        report.sections =
            explained.filter { !$0.blocks.isEmpty }.map { $0.onDashboard() } + [list.prominent(if: incidents.count > 1)]
        if room != .narrow {
            report.sections += incidents.indices.filter { !incidents[$0].timeline.isEmpty }.map { number in
                Report.Section(
                    "Timeline of \(incidents[number].began)", [.table(Self.table(incidents[number].timeline))]
                )
                .prominent(if: number == index)
            }
        }
        if room == .file, let timeline = result.scene {
            var builder = StoryPlaybackBuilder(
                timeline.scene, before: [], story: timeline.story, horizon: timeline.horizon)
            report.drawing = .story(builder.playback(end: "The incident is over."), headline: "\(worst.headline).")
        }
        return report.headed(by: dashboard(entry, worst), in: room)
    }

    private static func table(_ lines: [LoggedIncident.Line]) -> Report.Table {
        Report.Table(
            header: ["time", "server", "message", "line"],
            rows: lines.map { [$0.clock, $0.server, $0.text, "\($0.file):\($0.line)"] }, left: [0, 1, 2, 3])
    }

    private var list: Report.Section {
        let all: [LoggedIncident] = incidents
        let longest: [Int] = all.indices.sorted {
            ($0 == logs.worst ? 1 : 0, all[$0].shortest) > ($1 == logs.worst ? 1 : 0, all[$1].shortest)
        }
        let shown: [Int] = longest.prefix(room == .narrow ? 6 : all.count).sorted()
        var blocks: [Report.Block] = [.paragraph("\(Phrase.count(all.count, "incident")) in \(coverage).")]
        if all.count > 1 {
            let rows: [[String]] = shown.map { [all[$0].began, all[$0].downtime, all[$0].summary] }
            blocks.append(.table(["began", "downtime", "incident"], rows, left: [0, 2]))
        }
        if shown.count < all.count { blocks.append(.line("These are the longest. -o wide lists all.")) }
        return Report.Section("Incidents", blocks + notes.map { .line($0) }, isPlain: true)
    }

    private func expectation(_ incident: LoggedIncident) -> String {
        let verdict: String =
            switch result.verdict {
            case .agrees: incident.usesLoggedReturn ? "yes, given the time of the restart" : "yes"
            case .disagrees: "no"
            case .tooLittleData: "undecided"
            }
        return "To be expected: \(verdict). \(result.reasons.joined(separator: "; ").capitalizedFirst)."
    }

    private func stageTable(_ entry: ReplayedRecording, _ incident: LoggedIncident) -> [Report.Block] {
        guard !entry.stages.isEmpty else { return [] }
        let header: [String] = [
            "after \(incident.origin ?? "the fault")", "in the logs", "\(incident.simulated) (p5 to p95)",
        ]
        let rows: [[String]] = entry.stages.map { stage in
            [
                stage.words ?? stage.stage, Self.observed(stage.timing),
                entry.repeatable == true ? stage.timing.predicted.text : "",
            ]
        }
        return [.table(Report.Table(header: header, rows: rows).withoutEmptyLastColumn)]
    }

    private static func observed(_ timing: ReplayedRecording.Timing) -> String {
        guard let after = timing.after, let before = timing.before else { return "not shown" }
        return timeRange(after, before) + (after < before ? ", inferred" : "")
    }

    private var command: [String] { [logs.fix?.command].compactMap(\.self) }

    private func advice(_ incident: LoggedIncident) -> [String] {
        var sentences: [String] = incident.nextStep.map { ["Next: \($0)"] } ?? []
        guard let event = logs.event else { return sentences }
        if incident.cause == "shutdown", logs.fix?.words.contains("hook") == true { sentences = [] }
        let forecast: String = logs.forecast.map { "\(BriefTime($0).text) of downtime" } ?? "no recovery"
        sentences.append("For \(event), the model forecasts \(forecast).")
        return [
            (sentences + [logs.fix?.paragraph].compactMap(\.self)).joined(separator: " ")
                + command.map(PipedModel.explanation).joined()
        ]
    }

    private func dashboard(_ entry: ReplayedRecording, _ incident: LoggedIncident) -> Dashboard {
        let rows: [BarChart.Row] = entry.stages.map { stage in
            let forecast: ReplayedRecording.Prediction = stage.timing.predicted
            var row = BarChart.Row(label: stage.words ?? stage.stage, value: Self.observed(stage.timing), marks: [])
            if let low = forecast.p5, let median = forecast.p50, let high = forecast.p95 {
                row.marks = [.range(from: low, to: high), .rule(median)]
                row.detail = "\(incident.simulated) \(forecast.text)"
            }
            let bounds: [Double] = Set([stage.timing.after, stage.timing.before].compactMap(\.self)).sorted()
            row.marks += bounds.map { .dot($0, bounds.count == 1 ? .neutral : .unknown) }
            return row
        }
        let note: String =
            "Time after \(incident.origin ?? "the fault"). Dots are from the logs, and bands from the simulation."
        let diagnosis: [String] = logs.diagnosis.map { [Markup.note("In the model, \($0.paragraph)")] } ?? []
        let cards: [Card] = [
            Card(
                "Why", [Markup.text("p", incident.why.capitalizedFirst), Markup.table(Self.table(incident.evidence))]),
            Card(
                "Stages", width: .half,
                [Markup.text("p", expectation(incident)), BarChart(rows: rows, note: note, hasTimeAxis: true).markup]),
            Card(
                "What would have helped", width: .half,
                advice(incident).map { Markup.text("p", $0) } + command.map { Markup.code([$0]) } + diagnosis),
        ]
        let tone: Tone = result.verdict == .disagrees ? .down : .warn
        var tiles: [Tile] = [Tile(incident.downtime, "downtime", tone)]
        if let forecast = logs.forecast { tiles.append(Tile(BriefTime(forecast).text, "forecast of the model")) }
        tiles.append(Tile("\(incidents.count)", incidents.count == 1 ? "incident" : "incidents"))
        return Dashboard(
            tone: tone, verdict: incident.headline, explanation: [incident.circumstances] + notes, tiles: tiles,
            cards: cards
        )
        .gated(by: result.gate?.conditions)
    }
}

private func timeRange(_ low: Double, _ high: Double) -> String {
    let upper = BriefTime(high)
    return upper.number(low) == upper.number(high) ? upper.text : "\(upper.number(low)) to \(upper.text)"
}

extension LoggedIncident {
    fileprivate var simulated: String { usesLoggedReturn ? "replayed" : "forecast" }

    fileprivate var downtime: String {
        if beginning == "unknown", ending == "observed", ["hang", "cut", "hangOrCut"].contains(cause) {
            return "1 to 2 node timeouts + \(BriefTime(shortest).text)"
        }
        guard let longest else { return shortest > 0 ? "at least \(BriefTime(shortest).text)" : "unknown" }
        return longest > 0 ? timeRange(shortest, longest) : "none seen"
    }

    fileprivate var headline: String { "\(longest == 0 ? "No downtime seen" : "Downtime \(downtime)"): \(summary)" }

    fileprivate var circumstances: String {
        let shard: String = slots.isEmpty ? "" : ", in slots \(Phrase.shortened(Phrase.list(slots), to: 60))"
        let start: String =
            switch beginning {
            case "observed": "It began at \(began)\(shard)."
            case "inferred": "It began at about \(began)\(shard). That is inferred from later lines."
            case "fromTimeout": "It began at about \(began)\(shard). That is inferred from the node timeout."
            default: "It began before \(began)\(shard). The logs don't show how long before."
            }
        switch ending {
        case "inferred": return "\(start) Its end is inferred."
        case "unknown": return "\(start) The logs don't show its end."
        default: return start
        }
    }
}
