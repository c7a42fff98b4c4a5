import Results
import Wording

/// Rolling restarts and drains (`rehearse.maintenance/v1`) as a report.
struct MaintenancePage {
    private typealias Operation = MaintenanceResult.Operation

    let result: MaintenanceResult

    private var works: [Operation] { result.works }
    private var finishedOperations: [Operation] { works.filter { $0.end == .done } }

    var report: Report {
        StudyFrame(result.header, result.study, result.advice, result.provenance).report(
            "maintenance",
            question:
                "How much write downtime does a rolling restart or a drain cause, and what shortens "
                + "it?", subject: "Maintenance of", sections: [totals, remains, pods] + hook)
    }

    private var totals: Report.Section {
        let rows = works.map { work -> [String] in
            // The downtime of an unfinished operation is meaningless, and it has no after-effects to show.
            guard work.end == .done else {
                return [work.name, work.end == .hangs ? "hangs" : work.end.rawValue, "-", "-", "-", "-", "-", ""]
            }
            let figures = [work.anySlot, work.worstSlot].flatMap { downtime in
                [.p50, .p99].map { Amounts.estimate(downtime.estimate($0)) }
            }
            let length = work.takes.map { Phrase.workingTime(($0.p50 ?? .infinity) * 1e6) } ?? "-"
            let ending = [length, Amounts.share(work.aftermath.recovered), Amounts.stillMissing(work.aftermath)]
            return [work.name] + figures + ending
        }
        let table = Report.Table(
            header: [
                "operation", "any slot, p50", "p99", "worst shard, p50", "p99", "duration, p50",
                "done, all "
                    + "slots served",
                "remaining issue",
            ], rows: rows, left: [0, 7]
        ).withoutEmptyLastColumn
        return Report.Section("Write downtime", [.table(table)])
    }

    private var remains: Report.Section {
        let rows = works.compactMap { work -> [String]? in
            let sentences = [work.remains, work.drift.map { "\($0.words.capitalizedFirst)." }].compactMap(\.self)
            return sentences.isEmpty ? nil : [work.name, sentences.joined(separator: " ")]
        }
        return Report.Section(
            "Remaining problems", [.table(["operation", "most often"], rows, left: [0, 1])])
    }

    private var pods: Report.Section {
        let names = works.first?.pods.map(\.pod) ?? []
        let rows = finishedOperations.compactMap { work -> [String]? in
            let means = work.pods.compactMap(\.caused.value)
            return means.isEmpty ? nil : [work.name] + means.map(Amounts.duration)
        }
        return Report.Section(
            "Mean write downtime caused by each pod",
            [
                .paragraph(
                    "Downtime is counted for the pod whose slots are down longest. Other masters may refuse "
                        + "writes during that time too."),
                .table(["operation"] + names, rows),
            ])
    }

    /// Empty if the hook is already shown as the best change.
    private var hook: [Report.Section] {
        let best = result.advice.change?.apply ?? []
        guard !result.hook.isEmpty, !best.contains(where: { $0.contains("preStop") }),
            works.contains(where: \.failoverFirst)
        else { return [] }
        return [
            Report.Section(
                "CLUSTER FAILOVER first: the preStop hook",
                [
                    .paragraph(
                        "To upgrade workers: drain one, upgrade it, uncordon it, and wait until all "
                            + "replicas are in sync (master_link_status:up) before the next one."), .code(result.hook),
                ])
        ]
    }
}
