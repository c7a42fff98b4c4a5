import ClusterAnswers
import Documents
import Wording

/// Decides `--fail-on drift`. It passes only if every recording was read, and shows every setting.
struct DriftGate {
    let check: ModelCheck
    let cluster: String
    /// Whether every recording was read and replayed.
    let isComplete: Bool
    /// The first reason why the recordings rule out the model's forecast.
    var objection: String?
    /// Whether the model has learned timings from one of the recordings.
    var hasLearned: Bool = false

    var result: GateResult {
        let (verdict, found) = outcome
        return GateResult([
            GateCondition(id: "drift", cluster: cluster, verdict: verdict, found: found, allowed: "no differences")
        ])
    }

    private var outcome: (GateCondition.Outcome, String) {
        let differing: [String] = Set(check.differences.map(\.setting)).sorted()
        if !differing.isEmpty { return (.failed, "the model differs from the cluster in \(Phrase.list(differing))") }
        if let objection { return (.failed, objection) }
        if hasLearned { return (.undecided, "a recording can't validate the timings that were learned from it") }
        if !check.unknown.isEmpty {
            return (.undecided, "\(Phrase.count(check.unknown.count, "setting")) could not be compared")
        }
        if !isComplete { return (.undecided, "not every recording was compared") }
        return (.passed, "the version, shards, replicas and simulated directives are the same")
    }
}
