import Advice
import ArgumentParser
import ModelFile
import SystemModel

/// Forecasts the loss of acknowledged writes.
struct LossesCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "losses",
        abstract: "Count the acknowledged writes that each fault costs, and what min-replicas and WAIT save.",
        discussion: """
            For each fault that can cause a master to be replaced: the writes that it had acknowledged and that its
            successor never got; the same with min-replicas-to-write 1; and with clients that send WAIT 1 after each
            write, for whom only a confirmed write counts as done. The cost is shown beside each: how long writes are
            refused, or go unconfirmed.

              rehearse losses models/two-hosts --load 200
            """.flowing)

    @OptionGroup var options: StudyOptions

    @Option(help: "Writes per second per master; by default the model's load, or 60 if it has none.")
    var load: Double?

    func validate() throws {
        if let load, !(load >= 0.001 && load <= 1_000_000) {
            throw ValidationError("--load \(load) is not in 0.001...1000000")
        }
    }

    func run() throws {
        let loaded = try options.system.loadToRun()
        let own = loaded.model.environment.load
        let total = WriteLossStudy.replications(loaded.model, each: options.replications)
        let study = options.study(total: total) { effort in
            WriteLossStudy(loaded.model, load: load ?? (own > 0 ? own : 60), effort)
        }
        let arguments = load.map { ["--load", "\($0)"] } ?? []
        try options.finish(
            LossesReport(study: study, options: options, loaded: loaded, arguments: arguments).result,
            StudyEnd(isComplete: study.isComplete))
    }
}
