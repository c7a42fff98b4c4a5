import Capacity
import Statistics
import SystemModel

/// The limits that `capacity` leaves undecided at today's workload, for the answers of the other commands.
struct LimitDoubt {
    let names: Set<LimitUse.Name>
    /// Both ends, and the measurement or setting that decides; without a final period.
    let reason: String
    /// The undecided limit that is estimated to come first.
    let first: LimitForecast
    /// False if only a default latency target is in doubt, which fails no gate.
    let affectsGate: Bool

    /// Nil if all limits are decided.
    init?(_ model: CapacityModel, limits: [LimitForecast]) {
        let text = DoubtText(model, limits: limits)
        let undecided: [LimitForecast] = limits.filter { text.undecided.names.contains($0.limit.name) }
        guard let reason = text.reason, let first = undecided.min(by: { $0.factor < $1.factor }) else { return nil }
        names = text.undecided.names
        self.reason = reason
        self.first = first
        let mayOverload: Bool = undecided.ofFormulas.contains { $0.factorInterval?.low ?? $0.factor < 1 }
        affectsGate =
            mayOverload || !text.undecided.links.isEmpty || model.demand.expectations.isStated
            || model.demand.refutesFsyncTime
    }

    /// Whether a change has caused this doubt, or has brought its limit more than 10 % closer.
    func isNew(since old: DiffSide) -> Bool {
        if let earlier = old.doubt {
            return !names.isSubset(of: earlier.names) || 1.1 * first.factor < earlier.first.factor
                || (first.isExceeded && !earlier.first.isExceeded)
        }
        return !old.limits.contains { $0.limit.name == first.limit.name && $0.isExceeded }
    }
}
