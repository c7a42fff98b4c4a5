import Assessment
package import Statistics

/// One figure before and after a change.
package struct Measure: Sendable {
    package enum Unit: String, Sendable {
        /// 0 ... 1.
        case share
        /// In ns; infinite means never.
        case duration
        /// A count.
        case amount
    }

    package enum Effect: String, Sendable { case better, worse, none }

    /// Its ID in JSON.
    package let name: String
    package let unit: Unit
    /// False for a rate of survival or of success.
    package let isBetterWhenSmaller: Bool
    package let before: Estimate
    package let after: Estimate

    package init(name: String, unit: Unit, isBetterWhenSmaller: Bool = true, before: Estimate, after: Estimate) {
        self.name = name
        self.unit = unit
        self.isBetterWhenSmaller = isBetterWhenSmaller
        self.before = before
        self.after = after
    }

    package var effect: Effect {
        let kind: SampledFigure.Kind =
            switch unit {
            case .share: .fraction
            case .duration: .downtime(of: nil, limit: 0)
            case .amount: .count
            }
        if cost(after).isWorse(than: cost(before), as: kind) { return .worse }
        let kindOfGain: SampledFigure.Kind = unit == .duration ? .timeSaved : kind
        return cost(before).isWorse(than: cost(after), as: kindOfGain) ? .better : .none
    }

    /// A rate of success is compared as the rate of failure.
    private func cost(_ estimate: Estimate) -> SampledFigure {
        if isBetterWhenSmaller { return SampledFigure(estimate, scale: unit == .duration ? 1e-9 : 1) }
        return SampledFigure(1 - estimate.value, low: 1 - estimate.interval.high, high: 1 - estimate.interval.low)
    }
}
