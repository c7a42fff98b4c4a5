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
        let isWorstOfKind = events.first { $0.kind == event.kind }?.phrase == event.phrase
        guard let after = (isWorstOfKind || own.isEmpty ? all : own).first, let step = plan.step(curing: event.kind)
        else { return nil }
        let (now, then) = (plan.goal.problem(of: event), plan.goal.problem(of: after))
        let isBetter =
            now != nil && then == nil || event.problem() != nil && after.problem() == nil
            || now?.isDown == true && then?.isDown == false
        return isBetter ? OverviewEvent.Fix(step: step, result: after.result) : nil
    }
}
