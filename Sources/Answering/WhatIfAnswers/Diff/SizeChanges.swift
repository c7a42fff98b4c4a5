import Capacity
import ClusterAnswers
import Documents
import Wording

/// The limits and breaking points that differ between two versions of a cluster by more than 10 %.
extension DiffResult.Size {
    static func all(from old: DiffSide, to new: DiffSide) -> [Self] {
        let limits = old.loaded == nil ? [] : new.limits.ofFormulas.map(\.limit)
        var sizes: [Self] = limits.compactMap { limit in
            Self(from: old.limits.first { $0.limit.name == limit.name }?.limit, to: limit)
        }
        if let point = breakingPoint(from: old.overview, to: new.overview) { sizes.append(point) }
        return sizes
    }

    private static func differ(_ one: Double, _ other: Double) -> Bool { max(one, other) > 1.1 * min(one, other) }

    /// Nil unless the usage crosses the limit, or changes by over 10 % for a limit that is half used or was resized.
    private init?(from old: LimitUse?, to new: LimitUse) {
        let before = old?.ratio ?? 0
        let after = new.ratio
        let isRelevant = max(before, after) > 0.5 || old?.capacity != new.capacity
        let crossesLimit = (before > 1) != (after > 1)
        guard crossesLimit || (isRelevant && Self.differ(before, after)) else { return nil }
        func text(_ limit: LimitUse) -> String {
            [limit.use, limit.capacity].map(limit.unit.inResults.text).joined(separator: " of ")
        }
        let direction: DiffResult.Change.Direction = after > before ? .worse : .better
        let exceedsHardLimit = new.kind == .hard && max(before, after) > 1
        self.init(
            id: new.name.rawValue, words: new.subject.text, before: old.map(text) ?? "no limit", after: text(new),
            verdict: exceedsHardLimit ? direction : nil)
    }

    /// An event that fails at today's workload has a row of its own, so this one is only information.
    private static func breakingPoint(from old: ClusterOverview, to new: ClusterOverview) -> Self? {
        func nearest(in cluster: ClusterOverview) -> EventLimit? {
            cluster.breakingPoints.min { ($0.factor ?? 1) < ($1.factor ?? 1) }
        }
        guard let before = nearest(in: old), let after = nearest(in: new),
            differ(before.factor ?? before.usedMemory, after.factor ?? after.usedMemory)
        else { return nil }
        func text(_ point: EventLimit) -> String {
            guard let factor = point.factor else { return "\(Phrase.bytes(point.usedMemory)) per shard (\(point.id))" }
            return "\(Phrase.factor(factor)) times the workload (\(point.id))"
        }
        return Self(id: "breakingPoint", words: "first breaking point", before: text(before), after: text(after))
    }
}
