import Assessment
import Statistics
import SystemModel

/// Finds the change that reduces the downtime of maintenance most, from the study's own rows.
struct MaintenanceChanges {
    private let rows: [MaintenanceStudy.Row]
    private let advisor: Advisor
    private let proposals: Proposals

    init(_ rows: [MaintenanceStudy.Row], _ advisor: Advisor, _ reader: ChangeReader?) {
        (self.rows, self.advisor) = (rows, advisor)
        proposals = Proposals(advisor.before.state, reader: reader)
    }

    private var effort: Effort { advisor.before.effort }

    /// A restart's downtime below this is negligible, ns.
    private static let negligible = 100e6

    /// The best change for the downtime of a rolling restart.
    func bestForRestart() throws(Interrupted) -> BestChange? {
        let restarts = rows.filter { $0.work.work == .rollingRestart && $0.end == .done }
        guard let plain = restarts.first(where: { !$0.work.failoverFirst }),
            plain.anySlot.p50.value > MaintenanceChanges.negligible
        else { return nil }
        let handingOver = restarts.first(where: \.work.failoverFirst)
        var changes: [(Proposal, BestChange)] = []
        if let handingOver, let hook = proposals.handOver { changes.append(change(hook, plain, handingOver)) }
        // If slots are unserved although masters fail over first, their replicas were not ready.
        if (handingOver ?? plain).anySlot.p50.value > MaintenanceChanges.negligible,
            let waiting = proposals.dataBeforeNext
        {
            let work = MaintenanceStudy.Case(work: .rollingRestart, failoverFirst: false, hasBudget: false)
            if let row = MaintenanceStudy.row(waiting.model, work, effort), row.end == .done {
                changes.append(change(waiting, plain, row))
            }
        }
        return try advisor.bestHarmless(of: changes, needsGain: true)
    }

    private func change(
        _ proposal: Proposal, _ before: MaintenanceStudy.Row, _ after: MaintenanceStudy.Row
    ) -> (Proposal, BestChange) {
        let measure = Measure(
            name: "some slot takes no writes during a rolling restart, p50", unit: .duration,
            isBetterWhenSmaller: true, before: before.anySlot.p50, after: after.anySlot.p50)
        return (proposal, BestChange(title: proposal.title, measure: measure, apply: proposal.apply, command: nil))
    }

    /// The best change for the worst drain's downtime. The order of evictions decides it, so the median may show
    /// nothing.
    func bestForWorstDrain() throws(Interrupted) -> BestChange? {
        let drains = rows.filter { row in
            guard case .drain = row.work.work else { return false }
            return row.end == .done && !row.work.failoverFirst && !row.work.hasBudget
        }
        guard let worst = drains.max(by: { $0.anySlot.p90.value < $1.anySlot.p90.value }), worst.anySlot.p90.value > 1e9
        else { return nil }
        var changes: [(Proposal, BestChange)] = []
        let candidates = [proposals.dataBeforeNext, proposals.safeDrain ?? proposals.disruptionBudget]
        for proposal in candidates.compactMap(\.self) {
            guard let row = MaintenanceStudy.row(proposal.model, worst.work, effort), row.end == .done else { continue }
            let measure = Measure(
                name: "some slot takes no writes during the \(worst.work.work.name), p90", unit: .duration,
                isBetterWhenSmaller: true, before: worst.anySlot.p90, after: row.anySlot.p90)
            let change = BestChange(title: proposal.title, measure: measure, apply: proposal.apply, command: nil)
            changes.append((proposal, change))
        }
        return try advisor.bestHarmless(of: changes, needsGain: true)
    }

    /// The best change for pods that are unschedulable while their worker is drained.
    func bestForPendingPods() throws(Interrupted) -> BestChange? {
        let stranding = rows.first { row in
            guard case .drain = row.work.work, row.end == .done else { return false }
            return !row.work.failoverFirst && !row.work.hasBudget && row.aftermath.withoutPod.value > 0.5
        }
        guard let stranding, case .drain(let workers) = stranding.work.work, let worker = workers.first,
            let spare = proposals.spareWorker(for: worker),
            let row = MaintenanceStudy.row(spare.model, stranding.work, effort)
        else { return nil }
        let measure = Measure(
            name: "some pod has no node after the drain of \(worker)", unit: .share, isBetterWhenSmaller: true,
            before: stranding.aftermath.withoutPod.estimate, after: row.aftermath.withoutPod.estimate)
        let change = BestChange(title: spare.title, measure: measure, apply: spare.apply, command: nil)
        return try advisor.bestHarmless(of: [(spare, change)], needsGain: false)
    }
}
