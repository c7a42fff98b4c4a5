import Assessment
import Statistics
package import Studies

extension OverviewStudy {
    /// Adds each event's result after a plan.
    package mutating func add(_ plan: Plan) {
        setFixes(events.map { fix(of: $0, in: plan) })
    }

    /// Nil unless the plan makes the event better.
    private func fix(of event: OverviewEvent, in plan: Plan) -> OverviewEvent.Fix? {
        let all = plan.events.filter { $0.kind == event.kind }
        let own = all.filter { $0.subjects.contains(where: event.subjects.contains) }
        // After a change of roles another worker may be the worst.
        let isWorstOfKind = events.first { $0.kind == event.kind }?.result.faults == event.result.faults
        let lines: [OverviewEvent] = isWorstOfKind || own.isEmpty ? all : own
        guard let after = lines.first(where: { $0.problem() != nil }) ?? lines.first,
            let step = plan.step(curing: event.kind)
        else { return nil }
        let now = plan.goal.problem(of: event)
        let then = plan.goal.problem(of: after)
        let meetsGoal = now != nil && then == nil
        let endsProblem = event.problem() != nil && after.problem() == nil
        let endsDown = now?.isDown == true && then?.isDown == false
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
