import Wording

/// Rolling restarts and drains (`rehearse.maintenance/v1`) as a report.
struct MaintenancePage {
    let root: ResultValue

    private var works: [ResultValue] { root.list("works") }
    private var doneWorks: [ResultValue] { works.filter { MaintenancePage.failure($0) == nil } }

    var report: Report {
        StudyFrame(root: root).report(
            "maintenance",
            question:
                "How much write downtime does a rolling restart or a drain cause, and what shortens "
                + "it?", subject: "Maintenance of", sections: [totals, remains, pods] + hook)
    }

    /// Why a restart or drain did not finish; its downtime so far is then meaningless. Older results lack this field.
    private static func failure(_ work: ResultValue) -> String? {
        work["end"]?.text.flatMap { $0 == "done" ? nil : $0 == "never done" ? "hangs" : $0 }
    }

    /// "draining node2 with a PodDisruptionBudget, CLUSTER FAILOVER first".
    private func name(_ work: ResultValue) -> String { (work["name"] ?? work["work"])?.text ?? "?" }

    private var totals: Report.Section {
        let rows = works.map { work -> [String] in
            let figures =
                MaintenancePage.failure(work).map { [$0, "-", "-", "-"] }
                ?? ["anySlot", "worstSlot"].flatMap { slots in
                    ["p50", "p99"].map { Amounts.estimate(work[slots], $0) }
                }
            // A blocked drain has no after-effects to show either.
            guard MaintenancePage.failure(work) == nil else { return [name(work)] + figures + ["-", "-", ""] }
            let length = work["takes"].map { Phrase.workingTime(($0["p50"]?.number ?? .infinity) * 1e6) } ?? "-"
            return [name(work)] + figures + [length, Amounts.share(work["recovered"]), Amounts.stillMissing(work)]
        }
        let table = Report.Table(
            header: [
                "operation", "any slot, p50", "p99", "worst shard, p50", "p99", "duration, p50",
                "done, all "
                    + "slots served",
                "but then",
            ], rows: rows, left: [0, 7]
        ).withoutEmptyLastColumn
        return Report.Section("Write downtime", [figure(table)])
    }

    private func figure(_ numbers: Report.Table) -> Report.Block {
        let longest = doneWorks.compactMap { Amounts.bar($0["anySlot"], "p50")?.high }.max() ?? 0
        let bars = works.compactMap { work -> (String, Chart.Bar)? in
            // Shorten the names for phone screens.
            let name = name(work).replacing("PodDisruptionBudget", with: "budget")
                .replacing("CLUSTER FAILOVER", with: "failover")
            guard let failure = MaintenancePage.failure(work) else {
                return Amounts.bar(work["anySlot"], "p50").map { (name, $0) }
            }
            // As long as the picture is wide: it has no end.
            let end = max(1.1 * longest, 1)
            return failure == "hangs" ? ("\(name): hangs", Chart.Bar(at: 0, value: end, low: end, high: end)) : nil
        }
        guard !bars.isEmpty else { return .table(numbers) }
        return .figure(
            Report.Picture(
                title: "Write downtime of each operation",
                description: "Summed over the whole operation: the median of each variant, with its 95 % interval."
                    + (works.contains { MaintenancePage.failure($0) == "hangs" }
                        ? " What hangs has a bar without end." : ""),
                chart: .horizontal(Array(bars.reversed()), axis: Chart.Axis("write downtime, s", low: 0)),
                numbers: numbers, standIn: [.table(numbers)]))
    }

    private var remains: Report.Section {
        let rows = works.compactMap { work in work["remains"]?.text.map { [name(work), $0] } }
        return Report.Section(
            "What is still wrong at the end", [.table(["operation", "most often"], rows, left: [0, 1])])
    }

    /// Older results lack this field.
    private var pods: Report.Section {
        let names = works.first?["pods"]?.elements.compactMap { $0["pod"]?.text } ?? []
        let rows = doneWorks.compactMap { work -> [String]? in
            let means = work.list("pods").compactMap { $0[path: "caused.value"]?.number }
            return means.isEmpty ? nil : [name(work)] + means.map(Amounts.duration)
        }
        return Report.Section(
            "Write downtime that each pod causes, mean",
            [
                .paragraph(
                    "Downtime is counted for the pod whose slots are down longest. Other masters may refuse "
                        + "writes during that time too."),
                .table(["operation"] + names, rows),
            ])
    }

    /// Nothing if the best change is the hook, and shown as such.
    private var hook: [Report.Section] {
        let best = root.advisedChange?["apply"]?.texts ?? []
        guard let lines = root["hook"]?.texts, !lines.isEmpty, !best.contains(where: { $0.contains("preStop") }),
            works.contains(where: { $0["failoverFirst"]?.boolean == true })
        else { return [] }
        return [
            Report.Section(
                "CLUSTER FAILOVER first: the preStop hook",
                [
                    .paragraph(
                        "To upgrade workers: drain one, upgrade it, uncordon it, and wait until all "
                            + "replicas are in sync (master_link_status:up) before the next one."), .code(lines),
                ])
        ]
    }
}
