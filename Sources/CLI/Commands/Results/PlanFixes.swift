import Advice
import Results
import Survival

extension AdvicePlan {
    /// The steps as results list them.
    func fixes(_ state: ClusterState) -> [ClusterOverview.Fix] {
        let roles = RoleCondition(state).forAdvice.map { "This helps only if \($0)." }
        return steps.enumerated().map { index, step in
            let conditions = [roles, step.proposal.condition].compactMap(\.self)
            var fix = ClusterOverview.Fix(
                id: index + 1, title: step.proposal.title, price: step.mainTradeOff,
                condition: conditions.isEmpty ? nil : conditions.joined(separator: " "), apply: step.proposal.apply)
            fix.saves = savings.first { $0.steps.upperBound == fix.id }.map {
                .init(minutesPerYear: ($0.seconds / 60).rounded(decimals: 2), steps: Array($0.steps))
            }
            return fix
        }
    }
}
