import ModelFile
import Requests
import SavedText
import SystemModel
import Wording

/// The last lines of `compare`: how to use the timings that it has recorded.
struct DrillLesson {
    let recording: String
    let scenario: String
    let model: ComparedModel
    let cluster: ComparedCluster

    /// Empty if the recording shows no timing of a pod.
    func lines(width: Int) -> [String] {
        let input: ClusterInput = model.input.replacing(
            paths: model.input.paths.filter { $0 != recording } + [recording])
        guard let learned = (try? input.read())?.learnedTimings else { return [] }
        return [""] + Phrase.wrapped("\(learned.sentence) To forecast with these timings, run:", width: width)
            + [
                "", "    \(command(for: input))", "", "To keep them, put these lines under spec in environment.yaml:",
                "",
            ]
            + learned.environmentLines
    }

    private func command(for input: ClusterInput) -> String {
        guard model.isImported, let forwarded = cluster.forwarded else {
            return CommandText.followUp("run", input.arguments + [scenario], input.overrides)
        }
        let files: [String] = input.arguments.filter { input.files.generated[$0] == nil }
        return "kubectl "
            + CommandText.of("run", forwarded.kubectlOptions + files + [scenario], input.overrides + forwarded.choice)
    }
}
