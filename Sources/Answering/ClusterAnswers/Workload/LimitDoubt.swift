package import Capacity
import ModelFile
import Statistics
import SystemModel

/// The limits that `capacity` leaves undecided at today's workload, for the answers of the other commands.
package struct LimitDoubt {
    package let names: Set<LimitUse.Name>
    /// Both ends, and the measurement or setting that decides; without a final period.
    package let reason: String
    /// The undecided limit that is estimated to come first.
    package let first: LimitForecast
    /// False if only a default latency target is in doubt, which fails no gate.
    package let affectsGate: Bool

    /// Nil if all limits are decided.
    init?(_ model: CapacityModel, limits: [LimitForecast]) {
        let text = DoubtText(model, limits: limits)
        let undecided: [LimitForecast] = limits.filter { text.undecided.names.contains($0.limit.name) }
        guard let reason = text.reason, let first = undecided.min(by: { $0.factor < $1.factor }) else { return nil }
        names = text.undecided.names
        self.reason = reason
        self.first = first
        let mayOverload: Bool = undecided.ofFormulas.contains {
            $0.limit.kind == .hard && $0.factorInterval?.low ?? $0.factor < 1
        }
        affectsGate =
            mayOverload || !text.undecided.links.isEmpty || model.demand.expectations.isStated
            || model.demand.refutesFsyncTime
    }
}

extension LoadedModel {
    /// Nil if all of these limits are decided.
    func doubt(about limits: [LimitForecast]) -> LimitDoubt? {
        guard let workload = model.workload else { return nil }
        let hasForks: Bool = workload.demand.observed.servers.contains { $0.copiedMemory > 0 }
        guard workload.demand.isMeasured || workload.directives.ioThreads > 1 || hasForks else { return nil }
        return CapacityModel(model).flatMap { LimitDoubt($0, limits: limits) }
    }
}
