import Assessment
import Statistics

/// A fix, and its simulated effect on one event.
package struct FixTrial<Cluster> {
    package let changes: [FixChange]
    package let cluster: Cluster
    /// Nil if the event can't happen any more.
    package let event: JudgedEvent?
    /// The limit is that of the cluster without the fix, which a shorter node timeout would lower.
    package let meetsLimit: Bool
    /// Nil unless the fix was a finalist, and so was compared in all events.
    package internal(set) var harms: [FixHarm]?

    /// Nil if the effect is unknown.
    init?(_ changes: [FixChange], _ cluster: Cluster, _ result: FixedEvent, limit: Double) {
        switch result {
        case .happens(let event): self.event = event
        case .prevented: event = nil
        case .unknown: return nil
        }
        self.changes = changes
        self.cluster = cluster
        meetsLimit = event?.isWithin(limit) ?? true
    }

    package var recovers: Bool { event?.recovers ?? true }
    /// The median, ns.
    package var downtime: Double { event?.result.downtime.p50.value ?? 0 }

    private var tail: Double { event?.result.downtime.p99.value ?? 0 }

    /// No other fix can rank higher, unless it is cheaper.
    var isIdeal: Bool { meetsLimit && harms?.isEmpty == true }

    /// Shorter by 30 % and by 1 s.
    private static func isShorter(_ new: Double, than old: Double) -> Bool { new < min(0.7 * old, old - 1e9) }

    /// Whether the event is clearly less harmful than it was.
    func improves(on before: JudgedEvent) -> Bool {
        guard recovers else { return false }
        let old: Durations = before.result.downtime
        let hadSlowTail: Bool = old.p99.value > 2 * old.p50.value + 1e9
        return !before.recovers || Self.isShorter(downtime, than: old.p50.value)
            || (hadSlowTail || meetsLimit) && Self.isShorter(tail, than: old.p99.value)
    }

    /// More servers are not worth a downtime that is shorter, but still too long.
    func isWorthOffering(for before: JudgedEvent) -> Bool {
        improves(on: before) && (meetsLimit || !before.recovers || !changes.buys)
    }

    /// The fix that harms no other event, then meets the limit or comes closest, and then costs least. A fix that has
    /// not been compared counts as harmless.
    static func best(of trials: [Self]) -> Self? {
        var remaining: [Self] = trials
        func prefer(_ isPreferred: (Self) -> Bool) {
            if remaining.contains(where: isPreferred) { remaining = remaining.filter(isPreferred) }
        }
        prefer { $0.harms?.isEmpty != false }
        prefer { $0.harms?.contains { $0.event?.recovers == false } != true }
        prefer(\.meetsLimit)
        let shortest: Double = remaining.map(\.downtime).min() ?? 0
        prefer { $0.meetsLimit || !isShorter(shortest, than: $0.downtime) }
        return remaining.min { $0.changes.cost < $1.changes.cost }
    }
}
