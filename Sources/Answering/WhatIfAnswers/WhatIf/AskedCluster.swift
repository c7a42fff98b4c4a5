package import Assessment
import ClusterAnswers
import Indirection
package import ModelFile
import Planning
package import Requests
package import Survival
import SystemModel

/// Today's version of the cluster that a question is about, and the options with which all its versions are simulated.
package struct AskedCluster {
    @Indirect private(set) var today: LoadedModel
    /// It selects this cluster, if the input has several.
    @Indirect private(set) var input: ClusterInput
    @Indirect private(set) var survey: OverviewSurvey
    /// The StatefulSets that select the cluster; nil if the input has only one.
    var sets: [String]?
    var gate = DiffGate()
    /// The options that a suggested command keeps, besides those for the runs.
    var arguments: [String] = []

    var options: StudyOptions { survey.options }

    /// The goal of the word `plan`: the SLO, and every event whose risk is not accepted.
    var goal: PlanGoal {
        var goal = PlanGoal()
        goal.events = goal.events.filter { gate.reason(forAccepting: $0.rawValue) == nil }
        goal.availability = survey.objective
        return goal
    }

    /// The command line that asks another question about it.
    package func command(_ words: [String]) -> String {
        input.followUp("what-if", words + arguments + options.samplingArguments)
    }

    /// The assessment of one version, with as many runs as its overview takes.
    package func assessment(of loaded: LoadedModel, sharingRunsWith others: [FaultKind: Assessment] = [:]) -> Assessment
    {
        options.withDefaultRuns(to: loaded.model).study(total: nil) { effort in
            Assessment(survey.state(of: loaded), effort, sharingRunsWith: others)
        }
    }

    /// Today's cluster with safe roles, if every alternative gets such roles too; otherwise nil. Roles can be fixed
    /// without the change, so the change must not get the credit for them.
    func repairedBaseline(for alternatives: [AlternativeCluster]) -> LoadedModel? {
        guard alternatives.allSatisfy(\.hasSaferRoles), let roles = today.model.repairedRoles else { return nil }
        return today.replacingModel(by: today.model.placed(roles))
    }

}

extension AskedCluster {
    /// For a command without a gate.
    package init(_ today: LoadedModel, _ options: StudyOptions) {
        self.init(today: today, input: options.input, survey: OverviewSurvey(options: options, scope: .events))
    }
}
