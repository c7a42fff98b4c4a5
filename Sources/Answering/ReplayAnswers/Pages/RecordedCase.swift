import Documents
import Wording

/// One recording of a replay: its faults, whether it matches the simulation, and each stage beside its prediction.
struct RecordedCase {
    let recording: ReplayedRecording
    /// False for a single recording, whose stages are drawn at the top of the page.
    let drawsStages: Bool
    /// Nil for a single recording, whose downtime opens the page.
    var downtimeNote: String?

    var sections: [Report.Section] {
        // The silences of a network fault are not actions.
        let hasOnlySymptoms = recording.networkFault != nil && !recording.noted
        let actions = hasOnlySymptoms ? [] : recording.done
        let typedCommands = (recording.typed ?? []).map { "typed at \(Amounts.duration($0.time)): \($0.text)" }
        let origin = recording.noted ? "Recorded actions:" : "Actions inferred from the servers:"
        let actionsHeading = actions.isEmpty ? "No crash, freeze or command was recognised." : origin
        let notes =
            recording.caveats.map { "Note: \($0)." } + [downtimeNote, initialStateNote, matchNote].compactMap(\.self)
        let lines = [clusterDescription, actionsHeading] + (actions + typedCommands).map { "  \($0)" } + notes
        return [
            Report.Section(recording.path, lines.map { .line($0) }),
            Report.Section("", isRepeatable ? stages : []),
        ]
    }

    /// Whether the simulator can repeat the recorded actions. Older results don't say, and count as repeatable.
    private var isRepeatable: Bool { recording.repeatable ?? true }

    private var clusterDescription: String {
        let masters = recording.masters
        let replicas = recording.nodes.count - masters
        return "\(Phrase.count(masters, "master")), \(Phrase.count(replicas, "replica")), "
            + "\(recording.engine), cluster-node-timeout \(nodeTimeout)"
    }

    private var nodeTimeout: String {
        guard let timeout = recording.nodeTimeout else { return "unknown" }
        let text = "\(timeout) ms"
        switch recording.nodeTimeoutSource {
        case .reckoned: return "\(text) (inferred from PFAIL times)"
        case .assumed: return "unknown"
        case .told, .set, nil: return text
        }
    }

    private var initialStateNote: String? {
        guard isRepeatable else { return nil }
        return recording.pingsKnown
            ? "Runs start with the ping ages from the first CLUSTER NODES replies."
            : "Runs start at a random moment between pings."
    }

    private var matchNote: String? {
        guard isRepeatable else { return "There is nothing to compare." }
        if let violation = recording.violation {
            return "Protocol violation: \(violation.seen). Expected: \(violation.expected)."
        }
        if let unpredicted = recording.unpredicted {
            return "Never seen in the simulation: \(unpredicted.seen), at "
                + "\(Amounts.duration(unpredicted.time))."
        }
        let count = recording.transitions.count
        return count > 0 ? "Each of the \(Phrase.count(count, "transition")) also occurs in the simulation." : nil
    }

    // MARK: Stages

    private struct Stage {
        var name: String
        /// In seconds after the fault; nil if the stage was not seen, or its time is imprecise.
        var observed: Double?
        /// The median, p5 and p95, in seconds.
        var predicted: Chart.Bar?
        var cells: [String]
    }

    private func stage(_ stage: ReplayedRecording.Stage) -> Stage {
        let timing = stage.timing
        let predicted = stage.timing.predicted
        // The recorder polls, so it only knows an interval for each stage. The midpoint is shown.
        var observed: Double?
        if let earliest = timing.after, let latest = timing.before { observed = earliest / 2 + latest / 2 }
        let quantiles = [predicted.p5, predicted.p50, predicted.p95]
        let name = stage.words ?? Amounts.phrase(for: stage.stage)
        var bar: Chart.Bar?
        if let p5 = predicted.p5, let p50 = predicted.p50, let p95 = predicted.p95 {
            bar = Chart.Bar(at: 0, value: p50 / 1e3, low: p5 / 1e3, high: p95 / 1e3)
        }
        var observedText = observed.map(Amounts.duration) ?? "not seen"
        if timing.isImprecise, let latest = timing.before { observedText = "by \(Amounts.duration(latest))" }
        return Stage(
            name: name, observed: timing.isImprecise ? nil : observed.map { $0 / 1e3 }, predicted: bar,
            cells: [name, observedText]
                + quantiles.map { $0.map(Amounts.duration) ?? "-" }
                + [timing.rank, predicted.share].map { $0.map(Phrase.percent) ?? "-" })
    }

    private var stages: [Report.Block] {
        let stages = recording.stages.map(stage)
        guard !stages.isEmpty else { return [] }
        let numbers = Report.Table(
            header: ["replay, after the fault", "observed", "p5", "p50", "p95", "percentile", "happens in"],
            rows: stages.map(\.cells))
        var bars: [Chart.Bar] = []
        var points: [Chart.Point] = []
        // Chart rows count from 1 at the bottom, and the first stage belongs at the top.
        for (index, stage) in stages.reversed().enumerated() {
            if var bar = stage.predicted {
                bar.at = Double(index + 1)
                bars.append(bar)
            }
            if let observed = stage.observed { points.append(Chart.Point(observed, Double(index + 1))) }
        }
        let chart = Chart.rows(
            stages.reversed().map(\.name), x: Chart.Axis("time after the fault, s", low: 0),
            marks: [
                .horizontalBars(bars, .first, name: "replayed: the median, and 5 to 95 %"),
                .points(points, .alert, name: "observed"),
            ])
        return [
            .figure(
                Report.Picture(
                    title: "Observed and replayed time of each stage",
                    description: "By chance alone, 1 observation in 10 falls outside its bar.",
                    chart: chart, numbers: numbers, textFallback: [.table(numbers), .code(chart.asText)]
                ).undrawn(if: !drawsStages))
        ]
    }
}
