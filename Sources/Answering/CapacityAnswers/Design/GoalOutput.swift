import PatchFolders
import Requests
import Sizing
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
    package let result: DesignResult
    private(set) var files: [PatchFolder.File] = []
    /// Lines for standard error once the files are written.
    package private(set) var instructions: [String] = []

    package func write(to folder: String) throws { try PatchFolder(path: folder).write(files) }
}

extension DesignResult.Outcome {
    init(_ obstacle: Rejection) { self = obstacle.isUndecided ? .undecided : .unmet }
}

extension DesignResult.Rejection {
    init(_ rejection: Rejection) {
        let others = rejection.similar > 0 ? ", nor \(Phrase.count(rejection.similar, "similar layout"))" : ""
        self.init(subject: rejection.subject + others, reason: rejection.reason, condition: rejection.condition)
    }
}
