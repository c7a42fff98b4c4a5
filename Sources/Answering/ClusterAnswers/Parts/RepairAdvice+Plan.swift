import Assessment
import Documents
import Statistics
package import Studies

extension RepairAdvice {
    package init(_ plan: RepairPlan) {
        let steps: [Step] = plan.steps.map { step in
            Step(
                action: step.kind.rawValue, title: step.title, commands: step.commands,
                canLoseWrites: step.loss != .none, losesKeys: step.loss == .keys, risk: step.risk)
        }
        self.init(
            steps: steps, stopsWrites: plan.stopsWrites, recovered: ShareValue(plan.recovered),
            downtime: plan.delay.map { ($0 / 1e6).rounded() }, remains: plan.remains)
        abandonedWorkers = plan.abandonedWorkers
        emptiedShards = plan.emptiedShards
        isExample = plan.isExample
    }
}
