import SystemModel
import Wording

/// The overall verdict on a set of recordings, and the likely cause of a disagreement.
package struct ReplayComparison: Sendable {
    package let replays: [RecordingReplay]
    package let agreement: Agreement
    package let judgement: Judgement
    /// The change of the model that would have fitted much better; nil if there is none, or if they agree.
    package let explanation: Explanation?
    /// False if it was stopped: not every recording, or not every explanation, was tried.
    package let isComplete: Bool

    /// Judges replays, and simulates possible explanations of a disagreement.
    package init(_ replays: [RecordingReplay], _ options: ReplayOptions) {
        self.replays = replays
        agreement = Agreement(replays)
        judgement = Judgement(replays, agreement)
        explanation =
            judgement.verdict == .disagrees
            ? Explanation.best(for: replays, jobs: options.jobs, shouldStop: options.shouldStop) : nil
        isComplete = !options.shouldStop()
    }
}

extension RecordingReplay {
    /// The actions, with a sentence for each step. Times are from the start of the recording.
    package var actionDescriptions: [String] {
        scenario.steps.map { step in
            let targets = step.targets.map { node in
                "\(wasMaster(node, before: step) ? "master" : "replica") \(reconstruction.names[node].shortText)"
            }.joined(separator: ", ")
            let durationClause = step.action.duration.map { nanoseconds in
                ", for \(Phrase.duration(Double(nanoseconds)))"
                    + (step.action.impact == .ends(atNewAddress: true) ? ", back on a new address" : "")
            }
            // A recording may only show an interval in which the action happened, so its midpoint is printed.
            let microseconds = Double(step.middle)
            let seconds = Digits.fixed(microseconds / 1e6, 3)
            return "\(seconds) s: \(targets) \(step.action.displayName)\(durationClause ?? "")"
        }
    }

    private func wasMaster(_ node: Int, before step: ImpliedScenario.Step) -> Bool {
        let time = step.middle.microsecondsLater(than: scenario.steps[0].middle) * 1000
        let lastChange = seen.last { seen in
            let change = seen.viewChange
            return change.observer == node && change.subject == node && seen.before < time
                && (change.kind == .promoted || change.kind == .demoted)
        }
        guard let lastChange else { return reconstruction.model.shape.master(of: node) == nil }
        return lastChange.viewChange.kind == .promoted
    }

    /// The stages that were reached, or that half of the runs reach.
    package var likelyStages: [ComparedStage] { stages.filter { $0.wasReached || $0.prediction.share >= 0.5 } }
}
