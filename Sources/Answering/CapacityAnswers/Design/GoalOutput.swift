import ClusterAnswers
import Design
import PatchFolders
import Requests
package import Results
import Wording

extension GoalRequest {
    package func answer() throws -> GoalOutput {
        let gate = GoalGate(try Gate(text, file: nil, option: "--goal").accepting(accepted), options)
        input.host.willSimulate(context: "It happened in capacity --goal \(text) with --seed \(options.seed).")
        input.host.show(.began(total: nil))
        defer { input.host.show(.ended) }
        if input.paths.isEmpty { return try NewCluster(self, gate).answer() }
        return try SmallestChange(self, gate).answer()
    }
}

/// A result, and the files that `--patch` writes for it.
package struct GoalOutput {
    package var result: DesignResult
    var files: [PatchFolder.File] = []
    /// Lines for standard error once the files are written.
    package var instructions: [String] = []

    init(_ gate: GoalGate) {
        let header = ResultHeader(format: DesignResult.format, version: ResultHeader.currentVersion)
        result = DesignResult(header: header, seed: gate.seed, goal: gate.gate.texts)
    }

    package var isInterrupted: Bool { result.interrupted == true }

    package var hasFiles: Bool { !files.isEmpty }

    package func write(to folder: String) throws { try PatchFolder(path: folder).write(files) }

    mutating func accept(_ proof: GoalGate.Judgement) {
        result.outcome = .met
        result.proofSeed = proof.seed
        result.gate = OverviewResult.Gate(passed: true, conditions: proof.conditions)
    }

    /// The design meets the goal's conditions, but it is unknown whether it holds its workload.
    mutating func leaveUndecided(_ proof: GoalGate.Judgement, of cluster: String, found: String) {
        result.outcome = .undecided
        let condition = OverviewResult.Condition(
            id: "full", cluster: cluster, verdict: .undecided, found: found, allowed: "nothing is full")
        result.gate = OverviewResult.Gate(proof.conditions + [condition])
    }

    mutating func refuse(because obstacle: Rejection) {
        result.outcome = obstacle.isUndecided ? .undecided : .unmet
        result.obstacle = .init(obstacle)
    }
}

extension DesignResult.Rejection {
    init(_ rejection: Rejection) {
        let others = rejection.similar > 0 ? ", nor \(Phrase.count(rejection.similar, "similar layout"))" : ""
        self.init(subject: rejection.subject + others, reason: rejection.reason, condition: rejection.condition)
    }
}
