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
        let problemBefore = plan.goal.problem(of: event)
        let problemAfter = plan.goal.problem(of: after)
        let meetsGoal = problemBefore != nil && problemAfter == nil
        let endsProblem = event.problem() != nil && after.problem() == nil
        let endsDown = problemBefore?.isDown == true && problemAfter?.isDown == false
        guard meetsGoal || endsProblem || endsDown || after.isQuicker(than: event) else { return nil }
        return OverviewEvent.Fix(step: step, after: after)
    }
}

extension OverviewEvent {
    /// The other event is too slow, and this one has clearly less downtime, even if it has a problem too.
    fileprivate func isQuicker(than other: OverviewEvent) -> Bool {
        guard case .slow? = other.problem(), status != .down, problem() != .hangs else { return false }
        let before = SampledFigure(other.result.downtime.p50, scale: 1e-9)
        let after = SampledFigure(result.downtime.p50, scale: 1e-9)
        return before.isWorse(than: after, as: .downtime(of: kind, limit: limit / 1e9))
    }
}
