import Wording

/// A restart against the failover (`rehearse.restart/v1`) as a report.
struct RestartPage {
    let root: ResultValue

    private var curves: [ResultValue] { root.list("curves") }

    var report: Report {
        StudyFrame(root: root).report(
            "a restart against the failover",
            question: "For how long may a master be away before its replica is promoted?",
            subject: "Restarts of",
            sections: [Report.Section("The race", [figure].compact)] + curves.map(section) + [own])
    }

    private static func cells(_ result: ResultValue) -> [String] {
        [Amounts.share(result["promoted"])] + ["p50", "p99"].map { Amounts.estimate(result["outage"], $0) }
    }

    private func section(_ curve: ResultValue) -> Report.Section {
        let rows = curve.list("points").map { point in
            [point["away"]?.number.map(Amounts.duration) ?? "?"] + RestartPage.cells(point)
        }
        return Report.Section(
            "The master comes back \(curve.words("returns"))",
            [.table(["away", "promoted", "write downtime, p50", "p99"], rows)])
    }

    private var own: Report.Section {
        let rows = [("a master's pod is deleted", "asModelled"), ("only its process crashes", "crashed")].compactMap {
            fault, name in root[name].map { [fault] + RestartPage.cells($0) }
        }
        return Report.Section(
            "With the times that environment.yaml gives for starts and stops",
            [.table(["fault", "promoted", "write downtime, p50", "p99"], rows)])
    }

    private var figure: Report.Picture? {
        var marks: [Chart.Mark] = []
        for (index, curve) in curves.enumerated() {
            let bars = curve.list("points").compactMap { point in
                Chart.Bar(
                    point[path: "promoted.value"], point[path: "promoted.interval"], scale: 100,
                    at: (point["away"]?.number ?? 0) / 1e3)
            }
            guard !bars.isEmpty else { continue }
            let line = bars.map { Chart.Point($0.at, $0.value) }
            marks.append(.line(line, .series(index), dashed: index > 0, name: "back \(curve.words("returns"))"))
            marks.append(.verticalBars(bars, .series(index), name: nil))
        }
        guard !marks.isEmpty else { return nil }
        return Report.Picture(
            title: "Probability that the replica is promoted, by how long the master is away",
            description: "With 95 % intervals. "
                + curves.compactMap { curve in
                    curve[path: "crossing.value"]?.number.map {
                        "Back \(curve.words("returns")): one half at \(Amounts.duration($0))."
                    }
                }.joined(separator: " "),
            chart: Chart(
                x: Chart.Axis("the master is away for, s"), y: Chart.Axis("% promoted", low: 0, high: 105),
                marks: marks),
            numbers: nil)
    }
}
