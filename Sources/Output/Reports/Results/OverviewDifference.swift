package import Results
import Wording

/// The differences between two overviews.
package struct OverviewDifference {
    private typealias Event = ClusterOverview.Event
    private typealias Change = DiffResult.Change

    package let clusters: [DiffResult.Cluster]
    /// Clusters that only one side has.
    package let gone: [String]
    package let new: [String]

    package init(from old: [ClusterOverview], to new: [ClusterOverview]) {
        // One on each side is the same cluster, whatever its folder is called.
        let isOne = old.count == 1 && new.count == 1
        clusters = new.compactMap { after in
            old.first { isOne || $0.name == after.name }.map { Self.cluster(from: $0, to: after) }
        }
        gone = isOne ? [] : old.map(\.name).filter { !new.map(\.name).contains($0) }
        self.new = isOne ? [] : new.map(\.name).filter { !old.map(\.name).contains($0) }
    }

    private static func cluster(from old: ClusterOverview, to new: ClusterOverview) -> DiffResult.Cluster {
        var changes = [presentOutage(from: old, to: new)].compactMap(\.self)
        var unchanged: [Event] = []
        var ids: [String] = []
        for id in (new.events + old.events).map(\.id) where !ids.contains(id) { ids.append(id) }
        for id in ids {
            // If workers fare differently, the worst counts; events are sorted worst first.
            let (before, after) = (old.events.first { $0.id == id }, new.events.first { $0.id == id })
            if let before, let after {
                if let change = change(from: before, to: after) {
                    changes.append(change)
                } else {
                    unchanged.append(after)
                }
            } else if verdictChange(id, from: old, to: new) == nil, let change = single(before, after, old, new) {
                changes.append(change)
            }
        }
        for id in (new.verdicts ?? []).map(\.id) where ![old, new].allSatisfy({ $0.events.contains { $0.id == id } }) {
            changes += [verdictChange(id, from: old, to: new)].compactMap(\.self)
        }
        let down = unchanged.count { $0.status == .down }
        let rest = "\(unchanged.count) \(unchanged.count == 1 ? "is" : "are") unchanged"
        return DiffResult.Cluster(
            name: new.name, headline: "\(new.name): \(summary(changes)).",
            rest: unchanged.isEmpty ? "" : rest + (down > 0 ? ", \(down) of them DOWN." : "."),
            changes: changes.filter { $0.verdict == .worse } + changes.filter { $0.verdict == .better },
            unchanged: unchanged.count, stillDown: down)
    }

    private static func summary(_ changes: [Change]) -> String {
        let parts = [(Change.Direction.better, "better"), (.worse, "WORSE")].compactMap { direction, word -> String? in
            let count = changes.count { $0.verdict == direction }
            return count == 0 ? nil : "\(Phrase.count(count, "event")) \(count == 1 ? "gets" : "get") \(word)"
        }
        return parts.isEmpty ? "nothing changes" : parts.joined(separator: ", ")
    }

    /// Slots are down before any fault, on one side only.
    private static func presentOutage(from old: ClusterOverview, to new: ClusterOverview) -> Change? {
        let (before, after) = (old.roles.outage, new.roles.outage)
        guard (before == nil) != (after == nil) else { return nil }
        return Change(
            id: "now", words: "no fault at all", verdict: after == nil ? .better : .worse, before: before ?? "0",
            after: after ?? "0")
    }

    /// The change of a verdict that is not simulated on both sides, such as that of the only zone.
    private static func verdictChange(_ id: String, from old: ClusterOverview, to new: ClusterOverview) -> Change? {
        func kind(_ cluster: ClusterOverview) -> ClusterOverview.Kind? { cluster.verdicts?.first { $0.id == id } }
        guard let before = kind(old), let after = kind(new), before.remark != nil || after.remark != nil,
            let (from, to) = before.verdict.verdict.flatMap({ from in after.verdict.verdict.map { (from, $0) } }),
            let isWorse = to.isWorse(than: from)
        else { return nil }
        return Change(
            id: id, words: id, verdict: isWorse ? .worse : .better,
            before: before.remark ?? from.rawValue, after: after.remark ?? to.rawValue)
    }

    /// An event that can happen on one side only; nil if its downtime is negligible.
    private static func single(_ before: Event?, _ after: Event?, _ old: ClusterOverview, _ new: ClusterOverview)
        -> Change?
    {
        guard let event = before ?? after, event.status != .ok else { return nil }
        // The other side has it too, but did not simulate it.
        guard (before == nil ? old : new).verdicts?.first(where: { $0.id == event.id })?.simulated != false else {
            return nil
        }
        // Without a usable worker nothing can happen, but only because no pod runs.
        let isWorse = before == nil || new.machines == 0
        return Change(
            id: event.id, words: subject(event), verdict: isWorse ? .worse : .better,
            before: before.map(words) ?? "can't happen", after: after.map(words) ?? "can't happen",
            undecided: event.isUndecided)
    }

    private static func subject(_ event: Event) -> String { event.words + (event.isUndecided ? " *" : "") }

    private static func change(from old: Event, to new: Event) -> Change? {
        isWorse(new, than: old).map { isWorse in
            Change(
                id: new.id, words: subject(new), verdict: isWorse ? .worse : .better, before: words(old),
                after: words(new), undecided: new.isUndecided)
        }
    }

    /// Nil if the verdict is the same and the downtime differs by less than 1 s or less than 10 %.
    private static func isWorse(_ new: Event, than old: Event) -> Bool? {
        func rank(_ event: Event) -> Int {
            // Results of earlier releases count an undecided event as OK.
            let status = event.status == .unknown && old.verdict.verdict == nil ? .ok : event.status
            return ClusterOverview.Status.allCases.firstIndex(of: status) ?? 0
        }
        func lacksReplica(_ event: Event) -> Bool { event.withoutReplica.value ?? 0 > 0.5 }
        if (old.status == .down) != (new.status == .down) { return new.status == .down }
        if let before = old.verdict.verdict, let after = new.verdict.verdict, let isWorse = after.isWorse(than: before)
        {
            return isWorse
        }
        let (from, to) = (old.downtime.p50 ?? 0, new.downtime.p50 ?? 0)
        let haveEnds = old.ends == .alone && new.ends == .alone
        if haveEnds, abs(to - from) > max(1000, 0.1 * max(from, to)) { return to > from }
        if rank(old) != rank(new) { return rank(new) > rank(old) }
        if (old.ends == .alone) != (new.ends == .alone) { return old.ends == .alone }
        return lacksReplica(old) == lacksReplica(new) ? nil : lacksReplica(new)
    }

    private static func words(_ event: Event) -> String {
        // Writes go on while kubectl waits.
        if event.ends == .never { return "it never ends" }
        let (p50, p99) = event.downtimeColumns
        let time = event.ends == .alone && p99 != p50 ? "\(p50) (p99 \(p99))" : p50
        if event.ends == .alone, event.verdict.verdict == .fails { return "\(time); \(event.thenColumn)" }
        let fraction = event.withoutReplica.value ?? 0
        let runs = fraction > 0.95 ? "" : "in \(Int((10 * fraction).rounded())) of 10 runs "
        let text = fraction > 0.05 ? "\(time); \(runs)a shard has no replica then" : time
        return event.verdict.verdict == .undecided ? "\(text); undecided" : text
    }
}

extension VerdictValue.Outcome {
    /// Nil if it is the same, or if a failure has only become unknown: less evidence is no improvement.
    fileprivate func isWorse(than old: Self) -> Bool? {
        self == old || self == .undecided && old == .fails ? nil : severity > old.severity
    }

    private var severity: Int {
        switch self {
        case .survives: 0
        case .undecided: 1
        case .fails: 2
        }
    }
}
