import Assessment
import Documents
import Indirection
import ModelFile
package import Requests
import SavedText
import Studies
import Survival
import Wording

/// The commands that show single runs of a gate or an overview step by step.
package struct RunReplay: Sendable {
    @Indirect private var input: ClusterInput
    private let seed: Int

    init(_ input: ClusterInput, seed: Int) {
        self.input = input
        self.seed = seed
    }

    func command(_ kind: FaultKind, subject: String?, run: Int) -> String {
        CommandText.of("timeline", arguments(kind, subject: subject, run: run), input.overrides)
    }

    func arguments(_ kind: FaultKind, subject: String?, run: Int) -> [String] {
        var arguments = input.arguments + ["--event", kind.rawValue]
        if let subject { arguments += ["--subject", subject] }
        return arguments + ["--seed", "\(seed)", "--run", "\(run)"]
    }
}

extension TimelineResult {
    /// One run of an event of the overview, as a gate has simulated it.
    ///
    /// - Parameter subject: the worker, zone or master that it hits; it is needed if several have a run of that number.
    package static func answer(_ options: StudyOptions, event: String, subject: String?, run: Int) throws -> Self {
        let kind = try Gate.kind(named: event, .start(of: "--event"), among: [])
        let loaded = try options.input.loadForSimulation()
        let assessment = Assessment(ClusterState(loaded.model), options.effort())
        let state = assessment.state
        let faults = assessment.faults(of: kind, inRun: run)
        guard !faults.isEmpty else { throw UsageError("--event \(kind.rawValue) does not apply to this cluster") }
        let matching = faults.filter { subject == nil || state.subject(of: $0) == subject }
        guard matching.count == 1 else {
            let choices = faults.compactMap(state.subject).map { "--subject \(Phrase.shellQuoted($0))" }
            let event = "run \(run) of \(kind.rawValue)"
            guard !choices.isEmpty else { throw UsageError("\(event) chooses its own target: remove --subject") }
            let problem = subject.map { "does not hit \(PrintableText.line(of: $0))" } ?? "has several possible targets"
            throw UsageError("\(event) \(problem): use \(Phrase.list(choices, "or"))")
        }
        let arguments = RunReplay(options.input, seed: options.seed).arguments(kind, subject: subject, run: run)
        return answer(options, loaded, try assessment.simulation(of: matching[0], run: run), run: run, arguments)
    }
}
