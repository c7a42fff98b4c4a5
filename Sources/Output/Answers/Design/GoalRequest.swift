package import Advice
import Assessment
import Design
import Foundation
package import HelmCharts
import PatchFolders
import Wording

/// `capacity --goal`: a design for a new cluster, or the smallest change of an existing one.
package struct GoalRequest {
    let text: String
    /// Its input has no paths for a new cluster.
    let options: StudyOptions
    /// `--in`, as it was given.
    package var later: String?
    /// The steps that the user has added or skipped, and the options that did so.
    package var steps = PlanGoal()
    package var stepArguments: [String] = []
    /// The values of `--accept`.
    package var accepted: [String] = []
    /// The folder that the instructions refer to.
    package var patchFolder: String?
    /// The chart, the name and the namespace of a new cluster.
    package var chart: ChartSource?
    package var release: String?
    package var namespace: String?

    package init(_ text: String, _ options: StudyOptions) { (self.text, self.options) = (text, options) }

    var input: ClusterInput { options.input }
    var months: Double? { later.flatMap(MonthsArgument.init)?.months }

    /// The options that repeat the answer, after those of the model.
    var arguments: [String] {
        let pairs = [("--demand", input.demand), ("--in", later), ("--goal", text), ("--seed", "\(options.seed)")]
        return pairs.flatMap { name, value in value.map { [name, $0] } ?? [] } + stepArguments
            + accepted.flatMap { ["--accept", $0] }
    }

    package func answer() throws -> GoalOutput {
        let gate = GoalGate(try Gate(text, file: nil, option: "--goal").accepting(accepted), options)
        input.host.willSimulate(context: "It happened in capacity --goal \(text) with --seed \(options.seed).")
        return try input.paths.isEmpty ? NewCluster(self, gate).answer() : SmallestChange(self, gate).answer()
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
        (result.outcome, result.proofSeed) = (.met, proof.seed)
        result.gate = OverviewResult.Gate(passed: true, conditions: proof.conditions)
    }

    mutating func refuse(because obstacle: Rejection) {
        (result.outcome, result.obstacle) = (obstacle.isUndecided ? .undecided : .unmet, .init(obstacle))
    }
}

extension DesignResult {
    /// The gate's conditions, or one for a goal that no design meets.
    package var testCases: [OverviewResult.Condition] {
        let missed = OverviewResult.Condition(
            id: obstacle?.condition ?? "workload", cluster: "design",
            verdict: outcome == .undecided ? .undecided : .failed, found: answer, allowed: "-")
        return gate?.conditions ?? [missed]
    }
}

extension DesignResult.Rejection {
    init(_ rejection: Rejection) {
        let others = rejection.similar > 0 ? ", nor \(Phrase.count(rejection.similar, "similar layout"))" : ""
        self.init(subject: rejection.subject + others, reason: rejection.reason, condition: rejection.condition)
    }
}

extension Gate {
    /// The name has no extension that the readers of a model's folder open.
    static let policyName = "rehearse.policy"

    var policyFile: PatchFolder.File {
        let lines =
            ["# The goal that these files were designed for. Pass this file to --policy."]
            + texts.map { $0.replacing(":", with: ": ") }
            + (acceptedLostKeys.map { ["accept \(AcceptedRisk.lostKeys): \($0.isEmpty ? "it is a cache" : $0)"] } ?? [])
        return PatchFolder.File(path: Self.policyName, text: lines.joined(separator: "\n") + "\n")
    }
}

extension PatchFolder {
    /// Writes files to a private temporary folder, which is removed once `body` has read them.
    static func withTemporary<Value>(_ files: [File], _ body: (String) throws -> Value) throws -> Value {
        let parent = FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID().uuidString)")
        do {
            try FileManager.default.createDirectory(
                at: parent, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        } catch {
            throw OutputError(
                description: "\(parent.path): can't create a temporary folder: set TMPDIR to a writable folder")
        }
        defer { try? FileManager.default.removeItem(at: parent) }
        let folder = parent.appending(path: "design").path
        try PatchFolder(path: folder).write(files)
        return try body(folder)
    }
}
