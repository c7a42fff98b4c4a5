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

    /// "drain of node1 + pdb + hook"
    private func name(_ work: Operation) -> String {
        work.work + (work.budget ? " + pdb" : "") + (work.failoverFirst ? " + hook" : "")
    }

    private var totals: Report.Section {
        let rows = works.map { work -> [String] in
            // The downtime of an unfinished operation is meaningless.
            guard work.end == .done else {
                return [name(work), work.end == .hangs ? "hangs" : work.end.rawValue, "-", "-", "-", "-"]
            }
            let figures = [work.anySlot.p50, work.anySlot.p99, work.worstSlot.p50].map(Amounts.downtime)
            let length = work.takes.map { Phrase.workingTime(($0.p50 ?? .infinity) * 1e6) } ?? "-"
            let losesKeys = work.aftermath.withoutKeys?.value ?? 0 > 0
            let recovery = losesKeys ? "loses keys" : Phrase.percent(work.aftermath.recovered.value ?? 0)
            return [name(work)] + figures + [length, recovery]
        }
        return Report.Section(
            "Write downtime", [.table(["operation", "p50", "p99", "worst shard, p50", "takes", "recovers"], rows)])
    }

    private var remains: Report.Section {
        let problems = works.compactMap { work -> Report.Block? in
            let parts = [Amounts.stillMissing(work.aftermath), work.drift?.words ?? ""].filter { !$0.isEmpty }
            let sentences = parts.map { "\($0.capitalizedFirst)." } + [work.remains].compactMap(\.self)
            return sentences.isEmpty ? nil : .paragraph("\(name(work)): \(sentences.joined(separator: " "))")
        }
        return Report.Section("Remaining problems", problems)
    }

    private var pods: Report.Section {
        let names = works.first?.pods.map(\.pod) ?? []
        let rows = finishedOperations.compactMap { work -> [String]? in
            let means = work.pods.compactMap(\.caused.value)
            return means.isEmpty ? nil : [name(work)] + means.map(Amounts.duration)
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
