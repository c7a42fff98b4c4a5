import Advice
import ArgumentParser
import Findings
import ModelFile
import Results
import SavedText

/// How a model was understood, and what a careful engineer would remark.
struct CheckCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Say what was understood, assumed, guessed and ignored of a model, and what looks wrong.",
        discussion: """
            EXAMPLES
              rehearse check models/two-nodes-six-pods
              rehearse check models/mine --verbose                                 # every guess and assumption
              rehearse check models/mine -o sarif > findings.sarif                 # beside the lines that cause them
            """.flowing)

    @OptionGroup var system: ModelOptions

    @OptionGroup var output: AnswerOptions<FindingFormats>

    @Flag(help: "List every assumption, guess and ignored field, and explain every finding, as -o wide does.")
    var verbose = false

    @Flag(help: "Instead, print an environment.yaml with every known setting that matters to the model.")
    var starter = false

    /// For `kubectl rehearse`, which asks that server for CLUSTER NODES.
    @Flag(name: .customLong("first-server"), help: .hidden)
    var firstServer = false

    func run() throws {
        let loaded = try system.load()
        if firstServer {
            let stream = ResultStream()
            ServerShell(loaded.model).firstServer.forEach { stream.line($0) }
            stream.flush()
            return
        }
        if starter {
            let stream = ResultStream()
            stream.write(try StarterEnvironment.text(of: loaded))
            stream.flush()
            return
        }
        let report = loaded.checkReport()
        let roles = RoleNotice("check", loaded, arguments: system.paths, settings: system.overrides)
        let result = CheckResult(report, roles: roles, command: system.command("check"))
        try output.give(result, isWide: verbose) { _, stream in
            JSONWriter(output: stream).write(SARIF.document(of: report.findings, loaded.places, roles: roles))
        }
        guard report.scenarioErrors.isEmpty else { throw ModelError(report.scenarioErrors) }
    }
}
