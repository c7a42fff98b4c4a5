import ArgumentParser
import ClusterAnswers
import Documents
import Requests
import SystemModel
import WhatIfAnswers

/// Shows the timeline of one run.
struct TimelineCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "timeline",
        abstract: "Show one run of a scenario step by step.",
        discussion: """
            EXAMPLES
              rehearse timeline models/two-nodes-six-pods --scenario delete-pod --seed 1
              rehearse timeline models/six-processes --scenario kill-master --run 17
              rehearse timeline models/two-nodes-six-pods --event delete-master --run 3
              rehearse timeline models/two-nodes-six-pods cut-worker only=bus for=2m

            Tells the story of the run on one screen. --verbose adds each CLUSTER NODES line that changed, and the
            servers that saw the change.
            """.reflowed)

    @OptionGroup var system: ModelOptions

    @Option(help: "The scenario to show.", completion: ModelCompletion.scenarios)
    var scenario: String?

    @Option(
        help: ArgumentHelp(
            "Show a run of this event of the overview or a gate, such as lose-worker, in place of a scenario.",
            valueName: "id"))
    var event: String?

    @Option(
        help: ArgumentHelp(
            "With --event: the subject that the gate names for the run, such as a worker.", valueName: "name"))
    var subject: String?

    @OptionGroup var random: RandomOptions

    @Option(
        name: [.customLong("run"), .customLong("replication")], parsing: .unconditional,
        help: ArgumentHelp("The number of the run to show, 0 to 9999999.", valueName: "n"))
    var runNumber = 0

    @Flag(help: "Show every event and the changed lines of CLUSTER NODES, as -o wide does.")
    var verbose = false

    @OptionGroup var progress: QuietOption

    @OptionGroup var output: OutputOptions<DetailedFormats>

    func validate() throws {
        if event != nil, scenario != nil { throw ValidationError("--event replaces --scenario: give only one") }
        if event == nil, subject != nil { throw ValidationError("--subject needs --event") }
        guard (0..<RunCommand.maxRuns).contains(runNumber) else {
            throw ValidationError(
                "--run \(runNumber) is out of range: use 0 to \(RunCommand.maxRuns - 1)")
        }
    }

    func run() throws {
        if let event {
            try system.refuseScenario()
            let options = StudyOptions(try system.input(isQuiet: progress.isQuiet), seed: random.seed)
            let result = try TimelineResult.answer(options, event: event, subject: subject, run: runNumber)
            return try output.emit(result, isWide: verbose)
        }
        let (input, name) = try system.inputAndEvent(scenario)
        let options = StudyOptions(input, seed: random.seed, threads: ThreadOptions.cores)
        let asked = try AskedScenario(name, options)
        let (loaded, scenario) = (asked.loaded, asked.scenario)
        InvariantFailure.install(
            context:
                "It happened in scenario \(scenario.name) of \(input.name), --seed \(random.seed) "
                + "--run \(runNumber)."
        )
        try output.emit(TimelineResult.answer(options, loaded, scenario: scenario, run: runNumber), isWide: verbose)
    }
}
