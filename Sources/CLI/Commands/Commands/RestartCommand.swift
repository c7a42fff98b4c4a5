import Advice
import ArgumentParser
import Assessment
import ModelFile
import RedisCluster
import SystemModel

/// Simulates the race between a server's restart and the failover that replaces it.
struct RestartCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart",
        abstract: "Find how long a master can be down without a failover.",
        discussion: """
            EXAMPLES
              rehearse restart models/two-nodes-six-pods --times 2s,4s,5s,6s,7s,8s,10s

            Shows the probability of a failover for each length of time that a master is down, and the time at which it
            reaches 50 %. It covers a restart at the same address (a restarted container or process) and at a new
            address (a replaced pod).
            """.reflowed)

    @OptionGroup var options: StudyOptions

    @Option(help: "How long the server is down, as a comma-separated list. (default: 0.2 to 2 node timeouts)")
    var times: DurationList?

    func validate() throws {
        try times?.validate("--times", 1_000_000...3_600_000_000_000, "1ms to 1h")
    }

    func run() throws {
        let loaded = try options.system.loadForSimulation()
        let timeout = loaded.model.conf.nodeTimeout * 1_000_000
        let multiples = [2, 4, 6, 8, 9, 10, 11, 12, 13, 14, 16, 20]
        let asked = times?.values ?? multiples.map { timeout / 10 * Int64($0) }
        let total = RestartRace.replications(times: asked, each: options.replications)
        let (race, best) = options.study(total: total) { effort in
            let race = RestartRace(loaded.model, times: asked, effort)
            return (race, race.isComplete ? change(for: loaded, effort) : nil)
        }
        let arguments = times.map { ["--times", $0.defaultValueDescription] } ?? []
        try options.finish(
            RestartReport(race: race, options: options, loaded: loaded, arguments: arguments, best: best).result,
            StudyEnd(isComplete: race.isComplete))
    }

    /// The part of the plan for a master's pod that is deleted, or for its process that is killed.
    private func change(for loaded: LoadedModel, _ effort: Effort) -> BestChange? {
        let fault = StandardFaults(loaded.model).lose(.masters(count: 1), named: "a master")
        guard effort.replications >= ScenarioEffect.leastRuns,
            let before = effort.limited(to: 40).outcomes(loaded.model, fault)
        else { return nil }
        let reader = options.system.patchReader(of: loaded)
        return PartialPlan(for: fault.events(in: loaded.model), reader, goal: PlanGoal(), isWritten: false, effort)?
            .change(to: fault, before: before.map(ScenarioEffect.End.init), effort)
    }
}
