import ArgumentParser
import ModelSources
import SavedText

/// The recordings after the model, for a command whose model is a single argument.
struct RecordingArguments: ParsableArguments {
    @Argument(
        help: ArgumentHelp("Recordings that supply the timings of pods.", valueName: "recording"),
        completion: .file(extensions: ["jsonl"]))
    var paths: [String] = []

    func validate() throws {
        guard let other = paths.first(where: { !RecordingFiles.areAt($0) }) else { return }
        throw ValidationError("Unexpected argument '\(PrintableText.line(of: other))': it is not a recording")
    }
}
