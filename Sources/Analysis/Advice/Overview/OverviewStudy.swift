import ClusterModel
import Statistics
package import SystemModel

/// An overview of a cluster: the result of every event, the recommended changes, and the results with those changes.
package struct OverviewStudy: Sendable {
    /// The worst first.
    package private(set) var events: [OverviewEvent] = []
    package private(set) var steps: [Proposal] = []
    /// What is worse with each step, by its place.
    package private(set) var prices: [Measure?] = []
    package private(set) var isComplete = false

    /// Replications per event with a change applied.
    private static let few = 24

    /// The events alone: what there is to show while the rest is simulated. Nil if interrupted.
    package init?(of model: SystemModel, _ effort: Effort) {
        guard find(model, effort) else { return nil }
        isComplete = true
    }

    private mutating func find(_ model: SystemModel, _ effort: Effort) -> Bool {
        let trials = EventTrials(model)
        for kind in OverviewEvent.Kind.allCases {
            guard let found = trials.events(kind, effort) else { return false }
            events = (events + found).worstFirst
        }
        return true
    }

    package init(_ plan: AdvicePlan, reader: ChangeReader?, _ effort: Effort) {
        guard find(plan.model, effort) else { return }
        let brief = effort.limited(to: Self.few)
        let advice = AdviceStudy(plan, reader: reader, brief)
        guard advice.isComplete else { return }
        steps = advice.steps.all
        prices = advice.steps.prices
        for (index, step) in steps.enumerated() {
            let changed = EventTrials(step.model)
            for place in events.indices where events[place].isOpen || events[place].fix != nil {
                guard let after = changed.repeated(events[place], brief) else { return }
                guard let after else { continue }
                events[place].improve(by: after, step: index + 1)
            }
        }
        isComplete = true
    }
}

extension [OverviewEvent] {
    /// The group's worst case: first by how seldom writes come back, then by how late.
    var leastSafe: OverviewEvent? {
        func risk(_ event: OverviewEvent) -> (Int, Int, Double, Double) {
            let lost = event.hangs ? 100 : Int((100 * (1 - event.recovered.value)).rounded())
            // A machine that only sometimes has a master must not stand for those that always have one.
            return (lost, event.downtime.p50.value > 0 ? 1 : 0, event.downtime.p99.value, event.downtime.p50.value)
        }
        return dropFirst().reduce(first) { worst, event in
            guard let worst else { return event }
            return risk(event) > risk(worst) ? event : worst
        }
    }

    var worstFirst: [OverviewEvent] {
        enumerated().sorted { one, other in
            if one.element.isWorse(than: other.element) { return true }
            return !other.element.isWorse(than: one.element) && one.offset < other.offset
        }.map(\.element)
    }
}

extension OverviewEvent {
    /// A downtime below this is not worth reducing, ns.
    private static let short = 1e9

    /// There is room for improvement.
    fileprivate var isOpen: Bool {
        let (share, time) =
            fix.map { ($0.recovered.value, $0.downtime.p50.value) } ?? (recovered.value, downtime.p50.value)
        return share < 0.99 || time > OverviewEvent.short
    }

    fileprivate mutating func improve(by after: OverviewEvent, step: Int) {
        let (share, time) =
            fix.map { ($0.recovered.value, $0.downtime.p50.value) } ?? (recovered.value, downtime.p50.value)
        func isBetter(than share: Double, _ time: Double) -> Bool {
            after.recovered.value > share + 0.25
                || after.recovered.value >= share && after.downtime.p50.value < 0.7 * time
        }
        // A later step may take back what an earlier one gained: the figures are always those after the last step.
        let credited = isBetter(than: share, time) && isOpen ? step : fix?.step
        guard let credited, !after.hangs, isBetter(than: recovered.value, downtime.p50.value) else {
            fix = nil
            return
        }
        fix = Fix(step: credited, recovered: after.recovered, downtime: after.downtime)
    }
}
