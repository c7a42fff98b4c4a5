import ArgumentParser
import ClusterAnswers
import FoundationEssentials
import SavedText
import Wording

/// `--patch`, for every command that proposes a change.
struct PatchOptions: ParsableArguments {
    @Option(
        name: .customLong("patch"),
        help: ArgumentHelp(
            "Write the plan to a new folder: Helm values, a patch, or your manifests edited, and the steps for "
                + "rehearse apply.", valueName: "folder"), completion: .directory)
    var folder: String?

    func validate() throws {
        guard let folder else { return }
        if FileManager.default.fileExists(atPath: folder) {
            let unused = Phrase.shellQuoted(UnusedPath.after(folder))
            throw ValidationError(
                "--patch \(Phrase.shellQuoted(folder)): already exists; choose a new folder, such as --patch \(unused)")
        }
    }

    /// Writes the whole patch or nothing, shows the answer, and then lists the contents or the reason for a refusal.
    ///
    /// - Parameter showAnswer: gets the folder only if it was written.
    func write(_ patch: PlannedPatch?, showAnswer: (String?) throws -> Void = { _ in }) throws {
        guard let folder, let patch else { return try showAnswer(nil) }
        // The simulation that refuses a harmful rollout may have been cut short.
        guard !Interruption.isRequested, !patch.isEmpty else {
            let reason: String = Interruption.isRequested ? "interrupted" : "the plan has no steps"
            try showAnswer(nil)
            return Console.error("--patch: \(reason), so nothing was written")
        }
        ExitDeadline.lift()
        let contents = Result<[String], any Error> { try patch.write(to: folder) }
        try showAnswer((try? contents.get()) == nil ? nil : folder)
        for line in try contents.get() { Console.error(line) }
    }
}
