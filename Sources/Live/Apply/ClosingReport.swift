import Rollouts
import Wording

/// The last lines of a finished rollout: whether its result is verified, and the figures that this rests on.
struct ClosingReport {
    let plan: RolloutPlan
    let progress: RolloutProgress
    let cluster: ObservedCluster

    /// Data may have been lost, or the plan's forecast may not hold. Keys that could not be compared are no doubt.
    var hasDoubts: Bool { !doubts.isEmpty }

    var lines: [String] { (hasDoubts ? doubts : outcome) + figures + comparisons + crowdedShards }

    private var outcome: [String] {
        let done = "The plan is \(progress.isUndoing ? "undone" : "applied")"
        guard !reasonsForUncheckedKeys.isEmpty else { return ["\(done), and the result is verified."] }
        return ["\(done), with keys not checked:"] + reasonsForUncheckedKeys.map { "  - \($0)" }
    }

    private var reasonsForUncheckedKeys: [String] {
        // A new cluster has no keys to lose.
        guard plan.change?.isInstallation != true else { return [] }
        return progress.audit?.reasonsForUncheckedKeys ?? ["an older version of Rehearse ran this rollout"]
    }

    private var doubts: [String] {
        var lines: [String] = []
        if let losses = progress.audit?.losses, !losses.isEmpty {
            lines = ["The steps are done, but data may have been LOST:"] + losses.map { "  - \($0)" }
        }
        if let reason = plan.unverifiable {
            lines.append("The steps are done, but the servers were not checked, because \(reason).")
        }
        if progress.isLayoutUnsafe {
            lines.append(
                "SKIPPED: with the pods where they are now, no change of roles was found that makes the loss of each "
                    + "worker or zone safe. The forecast does not hold: run rehearse on the cluster again.")
        }
        return lines
    }

    private var figures: [String] {
        guard let audit = progress.audit, let before = audit.keysBefore, let after = audit.keysAfter else { return [] }
        let isHealthy = plan.precondition == .healthy
        let start = isHealthy ? "before" : "once all masters answered"
        let countsFailovers = isHealthy && !plan.steps.contains(.awaitRollout)
        var failovers = "not counted, as this plan expects some"
        if countsFailovers { failovers = "\(audit.failovers.count) unplanned" }
        var evictions = "\(audit.evictedKeys)"
        if audit.wasFull, audit.evictedKeys > 0 { evictions += " (a master was full from the start)" }
        var time = "\(Digits.fixed(audit.seconds, 0)) s"
        if !progress.isUndoing, let cost = plan.cost { time += ", forecast \(Int(cost.seconds)) s" }
        return [
            "Keys:        \(before) \(start), \(after) after; \(audit.expiredKeys) expired",
            "Evictions:   \(evictions)",
            "Failovers:   \(failovers)",
            "Time:        \(time)",
        ]
    }

    private var comparisons: [String] {
        var compared = progress.audit?.comparisons ?? []
        if let count = progress.proofs?.compared.count, count > 0 {
            compared.append(
                "the settings, users, functions, modules, indexes and key counts of "
                    + Phrase.count(count, "new server"))
        }
        var lines = compared.enumerated().map { index, text in (index == 0 ? "Compared:    " : "             ") + text }
        // Without doubts, the first lines have these reasons.
        let keys = hasDoubts && plan.unverifiable == nil ? reasonsForUncheckedKeys.map { "keys, because \($0)" } : []
        lines += (keys + (progress.proofs?.unchecked ?? [])).map { "Not checked: \($0)" }
        if let names = progress.accepted, !names.isEmpty {
            lines.append("Accepted:    \(names.joined(separator: ", "))")
        }
        return lines
    }

    private var crowdedShards: [String] {
        cluster.serversByShard.compactMap { shard in
            guard shard.count > 1, let worker = cluster[shard[0]]?.pod?.worker,
                shard.allSatisfy({ cluster[$0]?.pod?.worker == worker })
            else { return nil }
            return "WARNING: a whole shard (\(Phrase.list(shard))) is on \(worker), and would be lost with it. "
                + "Run rehearse on the cluster."
        }
    }
}
