import Wording

/// One recording of a replay: what was done, whether it could have come from the simulation, and each stage beside its
/// prediction.
struct RecordedCase {
    let recording: ResultValue

    var sections: [Report.Section] {
        let actions = recording["done"]?.texts ?? []
        let typed = recording.list("typed").map { note in
            "typed at \(Amounts.duration(note["time"]?.number ?? 0)): \(note["text"]?.text ?? "")"
        }
        let done =
            actions.isEmpty
            ? "Nothing was done to it." : recording["noted"]?.boolean == true ? "As noted:" : "Inferred from the nodes:"
        let notes =
            (recording["caveats"]?.texts ?? []).map { "Note: \($0)." } + [beginning, acceptance].compactMap(\.self)
        let story = [servers, done] + (actions + typed).map { "  \($0)" } + notes
        return [
            Report.Section(recording["path"]?.text ?? "?", story.map { .line($0) }),
            Report.Section("", isRepeatable ? stages : []),
        ]
    }

    /// Older results lack this field.
    private var isRepeatable: Bool { recording["repeatable"]?.boolean ?? true }

    private var servers: String {
        let masters = recording["masters"]?.integer ?? 0
        let replicas = (recording["nodes"]?.elements.count ?? 0) - masters
        return "\(Phrase.count(masters, "master")), \(Phrase.count(replicas, "replica")), "
            + "\(recording["engine"]?.text ?? "?"), cluster-node-timeout \(nodeTimeout)"
    }

    private var nodeTimeout: String {
        let text = "\(recording["nodeTimeout"]?.scalar ?? "?") ms"
        switch recording["nodeTimeoutSource"]?.text {
        case "reckoned": return "\(text) by the suspicions"
        case "assumed": return "not told"
        default: return text
        }
    }

    private var beginning: String? {
        recording["pingsKnown"]?.boolean.map { isKnown in
            isKnown
                ? "Replications begin with the ages of the pings that the first views show."
                : "Replications begin at a random moment between pings."
        }
    }

    private var acceptance: String? {
        guard isRepeatable else { return "So there is nothing to compare." }
        if let violation = recording["violation"] {
            return "Not accepted: \(violation["seen"]?.text ?? "?"). Expected: \(violation["expected"]?.text ?? "?")."
        }
        if let strange = recording["unpredicted"] {
            return "Never seen in the simulation: \(strange["seen"]?.text ?? "?"), at "
                + "\(Amounts.duration(strange["time"]?.number ?? 0))."
        }
        let count = recording.list("transitions").count
        return count > 0 ? "Each of the \(Phrase.count(count, "transition")) also occurs in the simulation." : nil
    }

    // MARK: Stages

    private struct Stage {
        var name: String
        /// In seconds, like the fields below.
        var observed: Double?
        var predicted: Chart.Bar?
        var cells: [String]
    }

    private func stage(_ stage: ResultValue) -> Stage {
        let ends = ["after", "before"].compactMap { stage[$0]?.number }
        let observed = ends.count == 2 ? ends[0] / 2 + ends[1] / 2 : nil
        let quantiles = ["p5", "p50", "p95"].map { stage[path: "predicted.\($0)"]?.number }
        let known = quantiles.compactMap(\.self)
        let name = stage.words("stage")
        return Stage(
            name: name, observed: observed.map { $0 / 1e3 },
            predicted: known.count == 3
                ? Chart.Bar(at: 0, value: known[1] / 1e3, low: known[0] / 1e3, high: known[2] / 1e3) : nil,
            cells: [name, observed.map(Amounts.duration) ?? "not seen"]
                + quantiles.map { $0.map(Amounts.duration) ?? "-" }
                + [stage["rank"], stage[path: "predicted.share"]].map { $0?.number.map(Phrase.percent) ?? "-" })
    }

    private var stages: [Report.Block] {
        let stages = recording.list("stages").map(stage)
        guard !stages.isEmpty else { return [] }
        let numbers = Report.Table(
            header: ["after the fault", "observed", "p5", "p50", "p95", "percentile", "happens in"],
            rows: stages.map(\.cells))
        var (bars, points): ([Chart.Bar], [Chart.Point]) = ([], [])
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
                .horizontalBars(bars, .first, name: "predicted: the median, and 5 to 95 %"),
                .points(points, .alert, name: "observed"),
            ])
        return [
            .figure(
                Report.Picture(
                    title: "Each stage beside its prediction",
                    description: "By chance alone, 1 observation in 10 falls outside its bar.",
                    chart: chart, numbers: numbers, standIn: [.table(numbers), .code(chart.inLetters)]))
        ]
    }
}
