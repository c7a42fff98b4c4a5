import Statistics
import SystemModel

/// What makes maintenance cost less, beyond what the works themselves compare: tried on the same random numbers.
struct MaintenanceChanges {
    let model: SystemModel
    let rows: [MaintenanceStudy.Row]
    let effort: Effort
    var reader: ChangeReader?

    /// A restart's downtime below this is negligible, ns.
    private static let negligible = 100e6

    /// For the time in which some slot takes no writes while all pods are restarted.
    var ofRestart: BestChange? {
        let restarts = rows.filter { $0.work.work == .rollingRestart && $0.end == .done }
        guard let plain = restarts.first(where: { !$0.work.failoverFirst }),
            plain.anySlot.p50.value > MaintenanceChanges.negligible
        else { return nil }
        let own = Proposals(model, SafetyTable(model), reader: reader)
        let handingOver = restarts.first(where: \.work.failoverFirst)
        var changes: [TriedChange] = []
        if let handingOver, let hook = own.handOver { changes.append(change(hook, plain, handingOver)) }
        // Where masters hand over and slots are unserved all the same, their replicas were not ready for it.
        if (handingOver ?? plain).anySlot.p50.value > MaintenanceChanges.negligible, let waiting = own.dataBeforeNext {
            let work = MaintenanceStudy.Case(work: .rollingRestart, failoverFirst: false, hasBudget: false)
            if let row = MaintenanceStudy.row(waiting.model, work, effort), row.end == .done {
                changes.append(change(waiting, plain, row))
            }
        }
        return TriedChange.best(of: changes, isAskedByAdvise: true, for: model, reader, effort)
    }

    private func change(
        _ proposal: Proposal, _ before: MaintenanceStudy.Row, _ after: MaintenanceStudy.Row
    ) -> TriedChange {
        let measure = Measure(
            name: "some slot takes no writes during a rolling restart, p50", unit: .duration,
            isBetterWhenSmaller: true, before: before.anySlot.p50, after: after.anySlot.p50)
        return TriedChange(
            proposal: proposal,
            change: BestChange(title: proposal.title, measure: measure, apply: proposal.apply, command: nil))
    }

    /// For pods that have nowhere to go while their worker is drained.
    var ofDrains: BestChange? {
        let stranding = rows.first { row in
            guard case .drain = row.work.work, row.end == .done else { return false }
            return !row.work.failoverFirst && !row.work.hasBudget && row.aftermath.withoutPod.value > 0.5
        }
        guard let stranding, case .drain(let workers) = stranding.work.work, let worker = workers.first,
            let spare = Proposals(model, SafetyTable(model)).spareWorker(for: worker),
            let row = MaintenanceStudy.row(spare.model, stranding.work, effort)
        else { return nil }
        let measure = Measure(
            name: "some pod has no node after the drain of \(worker)", unit: .share, isBetterWhenSmaller: true,
            before: stranding.aftermath.withoutPod.estimate, after: row.aftermath.withoutPod.estimate)
        let change = BestChange(title: spare.title, measure: measure, apply: spare.apply, command: nil)
        return TriedChange.best(of: [TriedChange(proposal: spare, change: change)], for: model, reader, effort)
    }
}
