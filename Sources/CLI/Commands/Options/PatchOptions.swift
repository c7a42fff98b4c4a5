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

    /// Writes the whole patch or nothing, and lists its contents on standard error.
    func write(_ patch: PlannedPatch?) throws {
        guard let folder, let patch else { return }
        // The simulation that refuses a harmful rollout may have been cut short.
        guard !Interruption.isRequested else { return Console.error("--patch: interrupted, so nothing was written") }
        guard !patch.isEmpty else { return Console.error("--patch: the plan has no steps, so nothing was written") }
        ExitDeadline.lift()
        for line in try patch.write(to: folder) { Console.error(line) }
    }
}
