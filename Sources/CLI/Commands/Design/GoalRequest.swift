import ArgumentParser
import Assessment
import Design
import Foundation
import Results
import Wording

/// `capacity --goal`: a design for a new cluster, or the smallest change of an existing one.
struct GoalRequest {
    static let help = ArgumentHelp(
        "Find the cheapest new cluster that meets these --fail-on conditions, such as "
            + "lose-zone:15s,availability:99.95%. With a model, find the smallest change that meets them. "
            + "See rehearse man design.",
        valueName: "conditions")

    let text: String
    let system: ModelOptions
    let demandFile: String?
    /// `--in`, as it was given.
    let later: String?
    let seed: Int
    let steps: StepOptions
    let patch: PatchOptions

    var months: Double? { later.flatMap(MonthsArgument.init)?.months }

    /// The options that repeat the answer, after those of the model.
    var arguments: [String] {
        let pairs = [("--demand", demandFile), ("--in", later), ("--goal", text), ("--seed", "\(seed)")]
        return pairs.flatMap { name, value in value.map { [name, $0] } ?? [] } + steps.arguments
    }

    func run(_ output: OutputOptions<some OutputFormats>) throws {
        let gate = GoalGate(try Gate(text, file: nil, option: "--goal"), seed: seed)
        Interruption.install()
        InvariantFailure.install(context: "It happened in capacity --goal \(text) with --seed \(seed).")
        let answer: GoalOutput
        do {
            answer = try system.words.isEmpty ? NewCluster(self, gate).answer() : SmallestChange(self, gate).answer()
        } catch is Interrupted {
            Console.error("interrupted before the goal was decided: nothing was written")
            throw ExitCode(Interruption.exitStatus)
        }
        var result = answer.result
        if let folder = patch.folder, !answer.files.isEmpty {
            try PatchFolder(path: folder).write(answer.files)
            result.patch = folder
        }
        try output.emit(result) { _, stream in stream.write(JUnit.text(of: result.testCases)) }
        if patch.folder != nil {
            let reason = result.outcome == .met ? "no change is needed" : "nothing meets the goal"
            let lines = answer.files.isEmpty ? ["--patch: \(reason), so nothing was written"] : answer.instructions
            lines.forEach { Console.error($0) }
        }
        switch result.outcome {
        case .met: return
        case .unmet: throw ExitCode(ExpectationStatus.missed)
        case .undecided: throw ExitCode(ExpectationStatus.undecided)
        }
    }
}

/// A result, and the files that `--patch` writes for it.
struct GoalOutput {
    var result: DesignResult
    var files: [PatchFolder.File] = []
    /// Lines for standard error once the files are written.
    var instructions: [String] = []

    init(_ gate: GoalGate) {
        let header = ResultHeader(format: DesignResult.format, version: Rehearse.version)
        result = DesignResult(header: header, seed: gate.seed, goal: gate.gate.texts)
    }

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
    fileprivate var testCases: [OverviewResult.Condition] {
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
            Console.error("\(parent.path): can't create a temporary folder: set TMPDIR to a writable folder")
            throw ExitCode(ResultStream.writeFailure)
        }
        defer { try? FileManager.default.removeItem(at: parent) }
        let folder = parent.appending(path: "design").path
        try PatchFolder(path: folder).write(files)
        return try body(folder)
    }
}
