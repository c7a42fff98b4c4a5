package import Assessment
package import ClusterModel
import Statistics
package import Studies
package import SystemModel

/// The effect of a plan on one scenario, simulated with the forecast's random numbers.
package struct ScenarioEffect {
    /// The result of one run.
    package struct End: Sendable {
        /// The cluster has recovered.
        package var hasRecovered: Bool
        /// Recovered with nothing missing: no replica, pod or eviction.
        package var isFullyRecovered: Bool
        /// The time in which some slot has no master that accepts writes, ns; infinite if it does not end.
        package var outage: Double

        package init(hasRecovered: Bool, isFullyRecovered: Bool, outage: Double) {
            self.hasRecovered = hasRecovered
            self.isFullyRecovered = isFullyRecovered
            self.outage = outage
        }

        package init(_ outcome: Outcome) {
            self.init(
                hasRecovered: outcome.recovered, isFullyRecovered: outcome.recovered && outcome.missing.isEmpty,
                outage: outcome.anySlotOutage)
        }
    }

    /// Fewer runs can't distinguish always from never, or one second from ten.
    package static let leastRuns = 12
    private static let mostRuns = 40

    /// The first of recovery, downtime and full recovery that the plan improves; the downtime if it improves none.
    package let measure: Measure
    /// The run with the median downtime after the plan.
    package let example: BestChange.Example?

    /// Nil if the plan has no steps, or if interrupted.
    package init?(of plan: Plan, on scenario: Scenario, before: [End], _ effort: Effort) {
        let count = min(max(before.count, Self.leastRuns), Self.mostRuns)
        guard !plan.steps.isEmpty, let after = effort.outcomes(plan.after.model, scenario, count: count)?.map(End.init),
            let downtimeBefore = Durations(before.map(\.outage)), let downtimeAfter = Durations(after.map(\.outage))
        else { return nil }
        func share(_ name: String, _ holds: (End) -> Bool) -> Measure? {
            guard let old = Share(before.count(where: holds), of: before.count),
                let new = Share(after.count(where: holds), of: after.count)
            else { return nil }
            return Measure(
                name: name, unit: .share, isBetterWhenSmaller: false, before: old.estimate, after: new.estimate)
        }
        let downtime = Measure(
            name: "some slot takes no writes, p50", unit: .duration, before: downtimeBefore.p50,
            after: downtimeAfter.p50)
        let measures = [
            share("all is well again", \.hasRecovered), downtime,
            share("nothing is missing at the end", \.isFullyRecovered),
        ]
        measure = measures.compactMap(\.self).first { $0.effect == .better } ?? downtime
        let runsByDowntime = after.indices.sorted { after[$0].outage < after[$1].outage }
        example = BestChange.Example(
            model: plan.after.model, scenario: scenario, names: plan.fixes.compactMap(\.names).last,
            runNumber: runsByDowntime[runsByDowntime.count / 2], outage: downtimeAfter.p50.value)
    }
}
