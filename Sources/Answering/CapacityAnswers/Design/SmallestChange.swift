import Assessment
import ClusterAnswers
import Design
import DesignFolders
import HelmCharts
import ModelFile
import ModelSources
import PatchFolders
import Planning
import Requests
import Results
import Survival
import SystemModel
import Wording

/// `capacity --goal` for an existing cluster. If the cluster misses the goal, the planner looks for changes. The
/// changed cluster must then pass the goal's conditions with a seed that the planner did not use.
struct SmallestChange {
    private let request: GoalRequest
    private let loaded: LoadedModel
    private let envelope: ResultEnvelope
    private let gate: GoalGate

    private var input: ClusterInput { request.input }

    init(_ request: GoalRequest, _ gate: GoalGate) throws {
        guard request.later == nil else {
            throw UsageError(
                "--goal on an existing cluster does not change sizes, so --in does not apply. Run capacity "
                    + "without --goal to get sizes, or without the model to design a new cluster")
        }
        loaded = try request.input.loadForSimulation()
        envelope = ResultEnvelope(
            "capacity", arguments: request.input.paths + request.arguments, loaded: loaded, scenario: nil,
            settings: request.input.overrides)
        var gate = gate
        gate.rolesCommand = envelope.header.roles?.command
        self.request = request
        self.gate = gate
    }

    func answer() throws -> GoalOutput {
        var answer = GoalOutput(gate)
        var gate = gate
        let model = loaded.model
        answer.result.header = envelope.header
        answer.result.header.format = DesignResult.format
        answer.result.provenance = envelope.provenance
        answer.result.notes = ["The goal does not cover sizes: run capacity without --goal to check them."]
        let todaysJudgement = try gate.judge(model, by: gate.gate, seed: gate.seed)
        guard let shortfall = todaysJudgement.shortfall else {
            answer.accept(todaysJudgement)
            answer.result.answer = "\(model.name) meets the goal as it is."
            answer.result.notes += Self.roleDriftNotes(of: model)
            return answer
        }
        // No change can make up for missing input.
        let lacksInput = shortfall.isUndecided && shortfall.cause == .other
        var obstacle = Rejection("as it is", shortfall)
        if !lacksInput, let report = try plan(for: model) {
            guard let remainingShortfall = try prove(report, &gate, &answer) else {
                // The plan meets the goal, and `prove` has added it to the answer.
                answer.result.rejected = [.init(obstacle)] + Self.rejections(in: report)
                return answer
            }
            // The plan was found, but misses the goal with the new seed.
            let quotedTitles = report.plan.fixes.map { "\"\($0.title)\"" }
            obstacle = Rejection("with " + quotedTitles.joined(separator: "; "), remainingShortfall)
            answer.result.rejected = [.init(obstacle)]
            answer.result.notes += report.summary.left.map { "\($0.finding.capitalizedFirst). \($0.reason)" }
        }
        answer.refuse(because: obstacle)
        if lacksInput {
            answer.result.answer = "The input is not enough to decide \(shortfall.condition) for \(model.name)."
        } else {
            answer.result.answer =
                "No plan makes \(model.name) meet \(obstacle.condition ?? shortfall.condition). "
                + "Leave out the model to design a new cluster."
        }
        answer.result.gate = OverviewResult.Gate(passed: false, conditions: todaysJudgement.conditions)
        return answer
    }

    /// The planner's steps towards the goal; nil if it finds none.
    private func plan(for model: SystemModel) throws -> PlanReport? {
        var planRequest = PlanRequest(goal: request.steps)
        planRequest.replaceGoal(by: gate.gate)
        let today = Assessment(ClusterState(gate.gate.declared(for: model)), gate.effort(for: model, seed: gate.seed))
        let reader = input.patchReader(of: loaded, vouched: gate.gate.vouched)
        let plan = try Planner(today, goal: planRequest.goal, reader: reader).plan()
        return plan.steps.isEmpty ? nil : PlanReport(plan: plan, today: today, reader: reader)
    }

    /// For each step, the reason why the plan would miss the goal without it.
    private static func rejections(in report: PlanReport) -> [DesignResult.Rejection] {
        let text = DeficitText(state: report.today.state)
        return report.plan.steps.compactMap { step in
            guard report.plan.steps.count > 1, let reason = step.reason else { return nil }
            return .init(
                subject: "without \(step.fix.kind.traits.id)", reason: text.clause(reason), condition: reason.id)
        }
    }

    /// Writes the patch to a temporary folder, reads the cluster with it, and runs the gate with a new seed. If the
    /// gate passes, this adds the plan to `answer` and returns nil. Otherwise it returns the unmet condition.
    private func prove(_ report: PlanReport, _ gate: inout GoalGate, _ answer: inout GoalOutput) throws
        -> Shortfall?
    {
        let patch = report.patch(for: input).contents(of: request.patchFolder ?? "")
        let files = patch.files + [gate.gate.policyFile]
        let patched = try PatchFolder.withTemporary(files) { folder in
            var renderedCharts: [String: String] = [:]
            if let chart = input.chart, let values = files.first(where: { $0.path == PatchIndex.valuesName }) {
                renderedCharts[chart.name] = try chart.render(extraValues: values.text)
            }
            return try input.replacing(paths: input.paths + [folder]).read(with: renderedCharts)
        }
        let proof = try gate.prove(patched.model)
        guard proof.shortfall == nil else { return proof.shortfall }
        answer.accept(proof)
        answer.result.answer =
            "\(loaded.model.name) meets the goal with \(Phrase.count(report.plan.steps.count, "change"))."
        answer.result.changes = report.fixes.map { .init(title: $0.title, apply: $0.apply) }
        answer.result.notes +=
            report.fixes.map { "Change \($0.id): \($0.benefit ?? $0.title)" } + Self.roleDriftNotes(of: patched.model)
        answer.files = files
        answer.instructions = patch.summary
        return nil
    }

    /// A warning that roles can drift, because the goal's events were simulated with today's roles only.
    private static func roleDriftNotes(of model: SystemModel) -> [String] {
        guard model.environment.operations.failback == nil, model.shape.isReplicated else { return [] }
        return [
            "Failovers move masters, and nothing moves them back. rehearse availability shows whether that matters."
        ]
    }
}
