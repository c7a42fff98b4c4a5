package import Assessment

extension Planner {
    /// The steps that the user has named.
    package struct ForcedSteps {
        /// In the order in which they are applied.
        package let fixes: [Proposal]
        /// The steps that the cluster has already, or can't take.
        package let refusals: [(kind: Proposal.Kind, obstacle: StepObstacle)]
        /// Those of them that would apply if an obstacle were removed.
        package let withheld: [WithheldFix]
    }

    /// The forced steps of the goal, whether or not they help.
    ///
    /// - Parameter withPlan: also searches for the other steps that the goal needs.
    package func forcedSteps(withPlan: Bool) throws(Interrupted) -> ForcedSteps {
        let wanted = goal.withCompanions(goal.forced)
        let recipe: Recipe
        if withPlan {
            recipe = addingStepsForClients(to: try choose().result.candidate).recipe
        } else {
            recipe = try baseRecipe(goal).filter(wanted.contains)
        }
        let sequence = pool.builder.sequence(recipe)
        let missing = Proposal.Kind.allCases.filter(goal.forced.subtracting(sequence.kinds).contains)
        return ForcedSteps(
            fixes: sequence.fixes,
            refusals: missing.map { ($0, explainAbsence(of: $0, from: recipe)) },
            withheld: missing.compactMap(pool.builder.withheld))
    }
}
