package import ClusterModel
import Documents
package import ModelFile
import Quantities
package import Requests
package import SystemModel

/// The timeline of one run, line by line.
struct TimelineReport {
    let model: SystemModel
    let scenario: String
    let seed: Int
    let scene: StoryScene
    let envelope: ResultEnvelope

    private var story: Story { scene.story }

    /// The name of the pod or server; empty for events that belong to no server.
    private func name(of process: Int) -> String { process < 0 ? "" : model.name(ofProcess: process) }

    var result: TimelineResult {
        let outcome = story.outcome
        let emptied = Int(outcome[.shardsEmptied])
        return TimelineResult(
            header: envelope.header, model: model.name, scenario: scenario, seed: UInt64(seed),
            replication: outcome.runNumber, horizon: story.end.inMilliseconds, recovered: outcome.recovered,
            obstacle: outcome.recovered ? nil : outcome.obstacle.rawValue, missing: story.missing,
            shardsEmptied: emptied > 0 ? emptied : nil,
            anySlotUnserved: outcome.anySlotUnserved.inMilliseconds, elections: Int(outcome.elections),
            promotions: Int(outcome.promotions), fatalMachines: scene.fatalWorkers,
            before: story.initialNodeLines.map { InitialNodeLine(who: name(of: $0.process), line: $0.line) },
            story: story.lines.map { StoryEvent($0, in: model) }, scene: scene.complete, provenance: envelope.provenance
        )
    }
}

extension StoryEvent {
    init(_ line: StoryLine, in model: SystemModel) {
        // A line covers several servers if they all did the same thing.
        let isShared = line.others > 0
        self.init(
            time: line.time.inMilliseconds, who: line.process < 0 ? nil : model.name(ofProcess: line.process),
            text: line.text, clusterNodes: line.changedLines.map { .init(before: $0.before, after: $0.after) },
            news: Nullable(line.deduplicationKey), others: isShared ? line.others : nil,
            until: isShared ? line.until.inMilliseconds : nil)
    }
}

extension TimelineResult {
    package static func answer(_ options: StudyOptions, _ loaded: LoadedModel, scenario: Scenario, run: Int) -> Self {
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: UInt64(options.seed))
        let arguments =
            options.input.arguments + [
                "--scenario", scenario.name, "--seed", "\(options.seed)", "--run", "\(run)",
            ]
        return answer(options, loaded, simulation, run: run, arguments, scenarioFile: scenario.name)
    }

    /// - Parameters:
    ///   - simulation: must have been created with a scenario.
    ///   - scenarioFile: the scenario whose file was read, if any.
    package static func answer(
        _ options: StudyOptions, _ loaded: LoadedModel, _ simulation: ClusterSimulation, run: Int,
        _ arguments: [String], scenarioFile: String? = nil
    ) -> Self {
        let report = TimelineReport(
            model: loaded.model, scenario: simulation.scenario?.name ?? "", seed: options.seed,
            scene: StoryScene(of: run, in: simulation),
            envelope: ResultEnvelope(
                "timeline", arguments: arguments, loaded: loaded, scenario: scenarioFile,
                settings: options.input.overrides))
        return report.result
    }
}
