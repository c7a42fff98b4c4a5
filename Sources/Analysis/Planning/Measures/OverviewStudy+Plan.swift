import Assessment
import Statistics
package import Studies

extension OverviewStudy {
    /// Adds each event's result after a plan.
    package mutating func add(_ plan: Plan) {
        setFixes(events.map { fix(of: $0, in: plan) })
    }

    /// The step that improves an event of today's overview, and the event's result after the plan. Nil unless the plan
    /// makes the event better.
    private func fix(of event: OverviewEvent, in plan: Plan) -> OverviewEvent.Fix? {
        let eventsOfKind = plan.events.filter { $0.kind == event.kind }
        let matchingEvents = eventsOfKind.filter { $0.subjects.contains(where: event.subjects.contains) }
        // An event is normally compared with those that hit the same workers or servers (its subjects). The worst event
        // of a kind, which is listed first, is compared with all: new roles may make another worker the worst.
        let isWorstOfKind = events.first { $0.kind == event.kind }?.result.faults == event.result.faults
        let candidates: [OverviewEvent] = isWorstOfKind || matchingEvents.isEmpty ? eventsOfKind : matchingEvents
        guard let after = candidates.first(where: { $0.problem() != nil }) ?? candidates.first,
            let step = plan.step(curing: event.kind)
        else { return nil }
        guard after.isBetter(than: event, for: plan.goal) else { return nil }
        return OverviewEvent.Fix(step: step, after: after)
    }
}

extension OverviewEvent {
    /// There are two standards, and a gain by either counts: the goal has the user's limits and gates, whereas
    /// `problem()` decides the label that the overview shows.
    fileprivate func isBetter(than other: OverviewEvent, for goal: PlanGoal) -> Bool {
        if let missed = goal.problem(of: other) {
            guard let stillMissed = goal.problem(of: self) else { return true }
            if missed.isDown, !stillMissed.isDown { return true }
        }
        if other.problem() != nil, problem() == nil { return true }
        return isQuicker(than: other)
    }

    /// The other event is too slow, and this one has clearly less downtime, even if it has a problem too.
    private func isQuicker(than other: OverviewEvent) -> Bool {
        guard case .slow? = other.problem(), status != .down, problem() != .hangs else { return false }
        let before = SampledFigure(other.result.downtime.p50, scale: 1e-9)
        let after = SampledFigure(result.downtime.p50, scale: 1e-9)
        return before.isWorse(than: after, as: .downtime(of: kind, limit: limit / 1e9))
    }
}
