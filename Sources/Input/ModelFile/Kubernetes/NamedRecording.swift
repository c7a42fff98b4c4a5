import InputFields
import ModelSources
import Parallelism
import Recording
import SavedText
import SystemModel

/// A recording that is named beside a model.
struct NamedRecording: Sendable {
    let path: String
    let fingerprint: String
    let restarts: [PodRestart]

    /// By path and digest. The planner reads the same files again for every candidate fix.
    private static let parsed = Memo<[String], NamedRecording>()

    /// The recordings among a model's files. Copies count once.
    static func all(among files: some Sequence<SourceFile>) throws(ModelError) -> [NamedRecording] {
        var recordings: [NamedRecording] = []
        for file in files.filter(RecordingFiles.isOne).sorted(by: { $0.path < $1.path }) {
            let recording = try parsed.value(for: [file.path, file.sha256]) { () throws(ModelError) in try read(file) }
            if !recordings.contains(where: { $0.fingerprint == recording.fingerprint }) { recordings.append(recording) }
        }
        return recordings
    }

    private static func read(_ file: SourceFile) throws(ModelError) -> NamedRecording {
        do {
            let recording: Recording = try RecordingReader.read(Array(file.text.utf8), file: file.path)
            return NamedRecording(path: file.path, fingerprint: recording.fingerprint, restarts: recording.podRestarts)
        } catch {
            throw ModelError([
                Diagnostic(
                    at: .file(file.path, line: error.line ?? 1, column: 1), error.what,
                    "this is not a line of a recording", instead: "use a file from rehearse compare or rehearse record")
            ])
        }
    }

    /// Nil if the model learns something from it.
    func warning(for model: SystemModel) -> Diagnostic? {
        guard LearnedTimings([self], for: model) == nil else { return nil }
        let what: String = "nothing is learned from this recording"
        guard model.kubernetes != nil else {
            return Diagnostic(
                at: .start(of: path), what, "recordings supply the timings of pods, and this model has none",
                instead: "compare the two with rehearse replay")
        }
        return Diagnostic(
            at: .start(of: path), what, "it does not show how long Kubernetes took to restart a single pod",
            instead: "record a deletion with kubectl rehearse compare")
    }
}
