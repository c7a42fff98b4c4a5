import Capacity
import Wording

@testable import Results

/// The limits and breaking points that differ between two versions of a cluster by more than 10 %.
extension DiffResult.Size {
    static func all(from old: DiffSide, to new: DiffSide) -> [Self] {
        let limits = old.loaded == nil ? [] : new.limits.map(\.limit)
        return limits.compactMap { limit in
            Self(from: old.limits.first { $0.limit.name == limit.name }?.limit, to: limit)
        } + [breakingPoint(from: old.overview, to: new.overview)].compactMap(\.self)
    }

    private static func differ(_ one: Double, _ other: Double) -> Bool { max(one, other) > 1.1 * min(one, other) }

    private init?(from old: LimitUse?, to new: LimitUse) {
        let (before, after) = (old?.ratio ?? 0, new.ratio)
        let isNear = max(before, after) > 0.5 || old?.capacity != new.capacity
        guard Self.differ(before, after) && isNear || (before > 1) != (after > 1) else { return nil }
        func text(_ limit: LimitUse) -> String {
            [limit.use, limit.capacity].map(limit.unit.inResults.text).joined(separator: " of ")
        }
        let direction: DiffResult.Change.Direction = after > before ? .worse : .better
        let counts = new.kind == .hard && max(before, after) > 1
        self.init(
            id: new.name, words: new.subject, before: old.map(text) ?? "no limit", after: text(new),
            verdict: counts ? direction : nil)
    }

    /// An event that fails at today's workload has a row of its own, so this one is only information.
    private static func breakingPoint(from old: ClusterOverview, to new: ClusterOverview) -> Self? {
        let nearest = [old, new].compactMap { $0.breakingPoints?.min { $0.factor ?? 1 < $1.factor ?? 1 } }
        let sizes = nearest.map { $0.factor ?? $0.usedMemory }
        guard sizes.count == 2, differ(sizes[0], sizes[1]) else { return nil }
        let texts = nearest.map { point in
            let size = point.factor.map { "\(Phrase.factor($0)) times today's workload" }
            return "\(size ?? "\(Phrase.bytes(point.usedMemory)) per shard") (\(point.id))"
        }
        return Self(id: "breakingPoint", words: "first breaking point", before: texts[0], after: texts[1])
    }
}
