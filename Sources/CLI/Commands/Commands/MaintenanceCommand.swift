import Advice
import ArgumentParser
import ModelFile
import SavedText
import SystemModel

/// Forecasts rolling restarts and drains.
struct MaintenanceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Say what a rolling restart and the drain of each worker cost, and how to make them cost less.",
        discussion: """
            How long slots are without a master that takes writes: in all, in the worst shard, and by pod. With and
            without a preStop hook that sends CLUSTER FAILOVER to a replica and waits for it; drains with the model's
            own PodDisruptionBudget, or with and without one of maxUnavailable 1 if it has none. A drain evicts a
            worker's pods as kubectl does: all at once, retrying every 5 s those that the budget blocks.

              rehearse maintenance models/two-nodes-six-pods
            """.flowing)

    @OptionGroup var options: StudyOptions

    @OptionGroup var patch: PatchOptions

    func run() throws {
        let loaded = try options.system.loadToRun()
        guard case .kubernetes = loaded.model.deployment else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: options.system.model), "no maintenance of bare processes",
                    "only pods are rolled out and drained",
                    instead: "name a model with manifests in kubernetes/, or ask: rehearse run MODEL rolling-restart")
            ])
        }
        let options = options.suited(to: loaded.model)
        let cases = MaintenanceStudy.cases(loaded.model).count
        let reader = options.system.changeReader(of: loaded)
        let study = options.study(total: cases * options.replications) {
            MaintenanceStudy(loaded.model, reader: reader, $0)
        }
        try patch.write([study.bestChange?.proposal].compactMap(\.self), of: loaded, from: options.system)
        try options.finish(
            MaintenanceReport(study: study, options: options, loaded: loaded).result,
            StudyEnd(isComplete: study.isComplete))
    }
}
