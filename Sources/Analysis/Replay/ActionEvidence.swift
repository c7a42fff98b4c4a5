import Recording
import RedisCluster
import SystemModel

/// Checks the actions that a recording's notes describe, such as a kill, against the recorder's polls of their targets.
///
/// A live host's kernel refuses connections to the port of a dead process; a frozen or cut-off process just does not
/// answer. In Kubernetes a dead pod's address may be gone, so silence proves nothing.
struct ActionEvidence {
    /// The first note that the observations contradict.
    let contradiction: Violation?

    /// The next poll detects a death, so a silence that starts later than this has another cause, µs.
    private static let maxDetectionDelay: Int64 = 5_000_000

    init(_ recording: Recording, _ scenario: ImpliedScenario, names: [NodeName], fault: ObservedInterval) {
        let uptime = RecordedUptime(recording, names: names)
        let inPods = Set(
            recording.entries.compactMap { entry -> NodeName? in
                guard case .server(let server) = entry, server.pod != nil else { return nil }
                return server.id
            })
        var first: Violation?
        for step in scenario.steps where !scenario.isInferred && step.action.endsProcess {
            for target in step.targets where first == nil && !inPods.contains(names[target]) {
                guard let silence = uptime.silence(of: target, from: step.interval.before), !silence.died,
                    silence.begins.after.microsecondsLater(than: step.interval.before)
                        < ActionEvidence.maxDetectionDelay
                else { continue }
                first = Violation(
                    time: silence.begins.before.microsecondsLater(than: fault.after) * 1000,
                    seen: "\(names[target].shortText) was \(step.action.displayName) and never refused a connection",
                    expected: "a dead process refuses connections; a frozen or cut-off one is silent")
            }
        }
        contradiction = first
    }
}
