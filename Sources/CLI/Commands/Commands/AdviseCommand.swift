import Advice
import ArgumentParser
import Assessment
import ModelFile
import Survival

/// Finds the single failures that are fatal, and recommends fixes.
struct AdviseCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advise",
        abstract: "Find single points of failure and recommend fixes.",
        discussion: """
            EXAMPLES
              rehearse advise models/two-nodes-six-pods
              rehearse advise models/two-nodes-six-pods -o markdown > advice.md

            Finds the workers whose loss would be fatal, now or after the next failover. Every single failure (each
            worker, zone, rack and server, and the storage) is checked against the rules of Redis Cluster, and
            simulated.

            It then shows the overview's plan in detail: each step with its figures before and after, and with the
            commands or YAML that apply it. Changes with a trade-off, such as another node timeout, follow the plan.
            """.reflowed)

    @OptionGroup var options: StudyOptions

    @OptionGroup var planning: PlanOptions

    @OptionGroup var patch: PatchOptions

    func run() throws {
        let request = try planning.request()
        let loaded = try options.system.loadForSimulation()
        let options = options.withDefaultRuns(to: loaded.model)
        let reader = options.system.patchReader(of: loaded)
        let (study, today) = options.study(total: nil) { effort in
            let today = Assessment(ClusterState(loaded.modelWithWorkload), effort)
            return (AdviceStudy(Planner(today, goal: request.goal, reader: reader)), today)
        }
        let plan = study.plan.map { PlanReport(plan: $0, today: today, reader: reader, conditions: request.conditions) }
        if let plan { try patch.write(plan.plan.fixes, reader, from: options.system) }
        let report = AdviceReport(
            model: loaded.model, study: study, plan: plan, options: options, arguments: planning.arguments,
            loaded: loaded)
        try options.finish(report.result, StudyEnd(isComplete: study.isComplete))
    }
}
