import Advice
import ArgumentParser
import ModelFile
import SavedText
import SystemModel

/// Forecasts rolling restarts and drains.
struct MaintenanceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Forecast the downtime of rolling restarts and drains.",
        discussion: """
            EXAMPLES
              rehearse maintenance models/two-nodes-six-pods

            Shows the downtime in total, for the worst shard and per pod, with and without a preStop hook that sends
            CLUSTER FAILOVER to a replica and waits for it.

            Drains use the model's PodDisruptionBudget (PDB). If it has none, they run with and without a PDB with
            maxUnavailable 1. Like kubectl, a drain evicts all pods of a worker at once, and retries blocked evictions
            every 5 s.
            """.reflowed)

    @OptionGroup var options: StudyOptions

    @OptionGroup var steps: StepOptions

    @OptionGroup var patch: PatchOptions

    func run() throws {
        let loaded = try options.system.loadForSimulation()
        guard case .kubernetes = loaded.model.deployment else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: options.system.model), "maintenance needs a Kubernetes model",
                    "rollouts and drains apply only to pods",
                    instead: "use a model with manifests in kubernetes/, or run: rehearse run MODEL rolling-restart")
            ])
        }
        let options = options.withDefaultRuns(to: loaded.model)
        let (reader, goal) = (options.system.patchReader(of: loaded), try steps.goal())
        let (study, plan, best) = options.study(total: nil) { effort in
            let study = MaintenanceStudy(loaded.model, effort)
            let plan = PartialPlan(
                for: MaintenanceStudy.events, reader, goal: goal, isWritten: patch.folder != nil, effort)?.plan
            let effect = plan.flatMap { $0.steps.isEmpty ? nil : study.effect(of: $0, effort) }
            return (study, plan, plan.flatMap { plan in effect.map { BestChange(plan, measure: $0, reader) } })
        }
        if let plan { try patch.write(plan.fixes, reader, from: options.system) }
        try options.finish(
            MaintenanceReport(study: study, best: best, options: options, loaded: loaded).result,
            StudyEnd(isComplete: study.isComplete && plan != nil))
    }
}
