import Results
import Wording

/// Rolling restarts and drains (`rehearse.maintenance/v1`) as a report.
struct MaintenancePage {
    private typealias Operation = MaintenanceResult.Operation

    let result: MaintenanceResult

    private var operations: [Operation] { result.works }
    private var finishedOperations: [Operation] { operations.filter { $0.end == .done } }

    var report: Report {
        StudyFrame(result.header, result.study, result.advice, result.provenance).report(
            "maintenance",
            question: "How much write downtime does a rolling restart or a drain cause, and what shortens it?",
            subject: "Maintenance of", sections: [totals, remainingProblems, pods] + hook)
    }

    /// "drain of node1 + pdb + hook"
    private func name(_ operation: Operation) -> String {
        operation.work + (operation.budget ? " + pdb" : "") + (operation.failoverFirst ? " + hook" : "")
    }

    private var totals: Report.Section {
        let rows = operations.map { operation -> [String] in
            // The downtime of an unfinished operation is meaningless.
            guard operation.end == .done else {
                return [
                    name(operation), operation.end == .hangs ? "hangs" : operation.end.rawValue, "-", "-", "-", "-",
                ]
            }
            let figures = [operation.anySlot.p50, operation.anySlot.p99, operation.worstSlot.p50].map(Amounts.downtime)
            let length = operation.takes.map { Phrase.workingTime(($0.p50 ?? .infinity) * 1e6) } ?? "-"
            let losesKeys = (operation.aftermath.withoutKeys?.value ?? 0) > 0
            let recovery = losesKeys ? "loses keys" : Phrase.percent(operation.aftermath.recovered.value ?? 0)
            return [name(operation)] + figures + [length, recovery]
        }
        let tail: String = Phrase.tail(runs: operations.filter { $0.end == .done }.map(\.anySlot.count))
        return Report.Section(
            "Write downtime", [.table(["operation", "p50", tail, "worst shard, p50", "takes", "recovers"], rows)])
    }

    private var remainingProblems: Report.Section {
        let problems = operations.compactMap { operation -> Report.Block? in
            let parts = [Amounts.stillMissing(operation.aftermath), operation.drift?.words ?? ""].filter { !$0.isEmpty }
            let sentences = parts.map { "\($0.capitalizedFirst)." } + [operation.remains].compactMap(\.self)
            return sentences.isEmpty ? nil : .paragraph("\(name(operation)): \(sentences.joined(separator: " "))")
        }
        return Report.Section("Remaining problems", problems)
    }

    private var pods: Report.Section {
        let names = operations.first?.pods.map(\.pod) ?? []
        let rows = finishedOperations.compactMap { operation -> [String]? in
            let means = operation.pods.compactMap(\.caused.value)
            return means.isEmpty ? nil : [name(operation)] + means.map(Amounts.duration)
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
            operations.contains(where: \.failoverFirst)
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
