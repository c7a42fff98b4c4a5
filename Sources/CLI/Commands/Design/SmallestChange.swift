import Advice
import ArgumentParser
import Assessment
import Dataset
import Design
import ModelFile
import RedisCluster
import Results
import Survival
import SystemModel
import Wording

/// `capacity --goal` with a cluster: the least of the advisor's changes with which it passes the gate.
struct SmallestChange {
    private let request: GoalRequest
    private let loaded: LoadedModel
    private let envelope: ResultEnvelope
    private let gate: GoalGate

    private var system: ModelOptions { request.system }

    init(_ request: GoalRequest, _ gate: GoalGate) throws {
        try request.system.validate()
        guard request.later == nil, request.demandFile == nil else {
            throw ValidationError(
                "--goal on an existing cluster does not change sizes, so --in and --demand don't apply. Run capacity "
                    + "without --goal to get sizes, or without the model to design a new cluster")
        }
        loaded = try request.system.loadForSimulation()
        envelope = ResultEnvelope(
            "capacity", arguments: request.system.paths + request.arguments, loaded: loaded, scenario: nil,
            settings: request.system.overrides)
        var gate = gate
        gate.rolesCommand = envelope.header.roles?.command
        (self.request, self.gate) = (request, gate)
    }

    func answer() throws -> GoalOutput {
        var (answer, gate, model) = (GoalOutput(gate), gate, loaded.modelWithWorkload)
        answer.result.header = envelope.header
        answer.result.header.format = DesignResult.format
        answer.result.provenance = envelope.provenance
        answer.result.notes = ["The goal does not cover sizes: run capacity without --goal to check them."]
        let today = try gate.judge(model, by: gate.gate, seed: gate.seed)
        guard let shortfall = today.shortfall else {
            answer.accept(today)
            answer.result.answer = "\(model.name) meets the goal as it is."
            answer.result.notes += Self.drift(of: model)
            return answer
        }
        var rejections = [Rejection("as it is", shortfall)]
        // No change can make up for missing input.
        let lacksInput = shortfall.isUndecided && shortfall.cause == .other
        var queue =
            lacksInput ? [] : try sequences(for: model) + withShorterTimeouts(.init(unchanged: model), shortfall)
        while let index = queue.indices.min(by: { queue[$0].size.lexicographicallyPrecedes(queue[$1].size) }) {
            let sequence = queue.remove(at: index)
            guard let missed = try gate.screen(sequence.model) ?? prove(sequence, &gate, &answer) else {
                answer.result.rejected = Self.listed(rejections)
                return answer
            }
            rejections.append(Rejection("with " + sequence.proposals.map(Self.name).joined(separator: "; "), missed))
            queue += withShorterTimeouts(sequence, missed, after: queue)
        }
        let obstacle = rejections[rejections.count - 1]
        answer.refuse(because: obstacle)
        answer.result.answer =
            lacksInput
            ? "The input is not enough to decide \(shortfall.condition) for \(model.name)."
            : "No advised change makes \(model.name) meet \(obstacle.condition ?? shortfall.condition). "
                + "Leave out the model to design a new cluster."
        answer.result.gate = OverviewResult.Gate(passed: false, conditions: today.conditions)
        answer.result.rejected = Array(Self.listed(rejections).dropFirst())
        return answer
    }

    /// Leaves out the changes that make no difference to the gate.
    private static func listed(_ rejections: [Rejection]) -> [DesignResult.Rejection] {
        var reasons = Set<String>()
        return rejections.filter { reasons.insert($0.reason).inserted }.map { .init($0) }
    }

    private static func name(of proposal: Proposal) -> String { "\"\(proposal.title)\"" }

    private func sequences(for model: SystemModel) throws -> [ChangeSequence] {
        let assessment = Assessment(ClusterState(model), gate.effort(for: model, seed: gate.seed))
        let advisor = Advisor(
            assessment, homes: loaded.homes, reader: system.changeReader(of: loaded), year: YearOutlook(assessment))
        return ChangeSequence.all(of: try advisor.plan(judgingAll: true), for: model)
    }

    /// The same changes with the next shorter node timeout, if an event was too slow and the queue lacks them.
    private func withShorterTimeouts(
        _ sequence: ChangeSequence, _ shortfall: Shortfall, after queue: [ChangeSequence] = []
    ) -> [ChangeSequence] {
        let goal = Goal(events: gate.gate.conditions.map { ($0.kind, $0.limit) })
        let timeout = DesignSpace.defaultTimeouts.first {
            $0 < sequence.model.conf.nodeTimeout && goal.rejection(ofNodeTimeout: $0) == nil
        }
        guard shortfall.cause == .slowEvent, let next = timeout.map(sequence.with(nodeTimeout:)) else { return [] }
        let titles = next.proposals.map(\.title)
        return queue.contains { $0.proposals.map(\.title) == titles } ? [] : [next]
    }

    /// Writes the patch, reads the cluster with it, and runs the gate with a new seed. Returns nil if it passes.
    private func prove(_ sequence: ChangeSequence, _ gate: inout GoalGate, _ answer: inout GoalOutput) throws
        -> Shortfall?
    {
        let patch = try request.patch.contents(sequence.proposals, of: loaded, from: system)
        let files = patch.files + [gate.gate.policyFile]
        let changed = try PatchFolder.withTemporary(files) { folder in
            var texts: [String: String] = [:]
            if let chart = try system.chart(), let values = files.first(where: { $0.path == PatchIndex.valuesName }) {
                texts[chart.name] = try chart.render(extraValues: values.text)
            }
            return try ModelReader.read(system.paths + [folder], overrides: system.overrides, with: texts).withDataset
        }
        let proof = try gate.prove(changed.modelWithWorkload)
        guard proof.shortfall == nil else { return proof.shortfall }
        answer.accept(proof)
        answer.result.answer =
            "\(loaded.model.name) meets the goal with \(Phrase.count(sequence.proposals.count, "change"))."
        answer.result.changes = sequence.proposals.map { .init(title: $0.title, apply: $0.apply) }
        answer.result.notes += Self.drift(of: changed.model)
        (answer.files, answer.instructions) = (files, patch.summary)
        return nil
    }

    /// A gate on events judges today's roles only.
    private static func drift(of model: SystemModel) -> [String] {
        guard model.environment.operations.failback == nil, model.shape.isReplicated else { return [] }
        return [
            "Failovers move masters, and nothing moves them back. rehearse availability shows whether that matters."
        ]
    }
}
