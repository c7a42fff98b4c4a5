import Advice
import Assessment
import ModelFile
import Studies
import Survival
import SystemModel

/// The part of a cluster's plan for the events that one command asks about.
struct PartialPlan {
    let plan: Plan
    let reader: FilePatchReader

    /// Nil if interrupted.
    ///
    /// - Parameter isWritten: the plan is confirmed with as many runs as the overview's, which takes longer.
    init?(for events: Set<FaultKind>, _ reader: FilePatchReader, goal: PlanGoal, isWritten: Bool, _ effort: Effort) {
        let model = reader.loaded.model
        let size = SampleSize(model)
        let today = Assessment(
            ClusterState(model), effort.adaptive(upTo: isWritten ? size.runCount : size.comparisons))
        guard let plan = try? Planner(today, goal: goal, reader: reader).plan(for: events) else { return nil }
        (self.plan, self.reader) = (plan, reader)
    }

    /// Nil if the plan has no steps for the scenario.
    func change(to scenario: Scenario, before: [ScenarioEffect.End], _ effort: Effort) -> BestChange? {
        ScenarioEffect(of: plan, on: scenario, before: before, effort).map { effect in
            var change = BestChange(plan, measure: effect.measure, reader)
            change.trial = effect.trial
            return change
        }
    }
}
