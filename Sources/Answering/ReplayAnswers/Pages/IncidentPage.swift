import ClusterAnswers
import Documents
import Wording

/// The incidents in servers' logs: the worst one in detail, and a list of all.
struct IncidentPage {
    let result: ReplayResult
    let logs: LogSummary

    private var incidents: [LoggedIncident] { result.recordings.compactMap(\.incident) }

    var maker: IncidentAnswer { IncidentAnswer(result: result, logs: logs) }

    var report: Report {
        let answer: ShortAnswer = maker.answer
        var report = Report(
            title: "Incidents, \(logs.period)", question: "What happened, and why?", answer: [answer.headline])
        Envelope(result.header, result.provenance, seed: result.seed, replications: result.replications).fill(&report)
        report.open(with: [answer.section])
        report.sections = [finalStates].filter { !$0.isEmpty }
        guard let entry = maker.entry, let worst = entry.incident else {
            return report.headed(by: Dashboard(answer, tone: maker.tone, cards: []))
        }
        let diagnosis: [Report.Block] = logs.diagnosis.map { [.paragraph("In the model, \($0.paragraph)")] } ?? []
        report.sections += [
            Report.Section("Simulation", [.paragraph(maker.expectation)] + stageTable(entry, worst) + diagnosis),
            list.prominent(if: incidents.count > 1),
        ]
        report.sections += incidents.enumerated().filter { !$1.timeline.isEmpty }.map { number, incident in
            Report.Section("Timeline of \(incident.began)", [.table(Self.table(incident.timeline))])
                .prominent(if: number == logs.worst)
        }
        if let timeline = result.scene {
            var builder = StoryPlaybackBuilder(
                timeline.scene, before: [], story: timeline.story, horizon: timeline.horizon)
            report.drawing = .story(builder.playback(end: "The incident is over."), headline: answer.headline)
        }
        let dashboard = Dashboard(answer, tone: maker.tone, cards: cards(entry, worst))
        return report.headed(by: dashboard.gated(by: result.gate?.conditions))
    }

    private static func table(_ lines: [LoggedIncident.Line]) -> Report.Table {
        Report.Table(
            header: ["time", "server", "message", "line"],
            rows: lines.map { [$0.clock, $0.server, $0.text, "\($0.file):\($0.line)"] }, left: [0, 1, 2, 3])
    }

    private var list: Report.Section {
        let rows: [[String]] = incidents.map { incident in
            let clauses: [String] = [incident.summary] + incident.losses.map(\.summary)
            return [incident.began, incident.downtime, clauses.joined(separator: "; ")]
        }
        let count: String = "\(Phrase.count(rows.count, "incident")) in \(maker.coverage)."
        return Report.Section(
            "Incidents", [.paragraph(count), .table(["began", "downtime", "incident"], rows, left: [0, 2])])
    }

    private var finalStates: Report.Section {
        let states: [LogSummary.FinalState] = logs.finalStates
        let lines: [LoggedIncident.Line] = states.flatMap(\.evidence) + logs.unknownWarnings
        let blocks: [Report.Block] = states.map { .line("\($0.summary).") }
        return Report.Section("When the logs end", blocks + (lines.isEmpty ? [] : [.table(Self.table(lines))]))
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
        return loggedRange(after, before) + (after < before ? ", inferred" : "")
    }

    private func cards(_ entry: ReplayedRecording, _ incident: LoggedIncident) -> [Report.Section] {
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
        return rows.isEmpty
            ? [] : [Report.Section("Stages", [.bars(BarChart(rows: rows, note: note, hasTimeAxis: true))])]
    }
}
