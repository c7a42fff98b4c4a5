import Documents
import Studies
import Survival

/// The survival verdicts, which need no simulation, shown while the durations are simulated.
enum EarlyVerdicts {
    /// - Parameter estimate: nil if the wait is short, or depends on the results.
    static func lines(_ state: ClusterState, name: String, estimate: TimeEstimate?) -> [String] {
        let verdicts = [FaultKind.loseZone, .loseWorker, .freeze].map { kind in
            "  \(kind.phrase(in: state)): \(verdictText(of: kind, in: state))"
        }
        let heading = "\(name): first verdicts, from the placement and the quorum"
        let footer = estimate?.sentence ?? "Simulating downtimes ..."
        return [heading] + verdicts + [footer]
    }

    private static func verdictText(of kind: FaultKind, in state: ClusterState) -> String {
        let faults = state.faults(of: kind)
        switch state.verdict(of: kind) {
        case .survives: return faults.count > 1 ? "OK, all \(faults.count) checked" : "OK"
        case .undecided(let needs):
            let evidence = MissingEvidenceText(state: state, rolesCommand: nil)
            return "UNKNOWN, without " + needs.map { evidence.gap($0).text }.joined(separator: "; ")
        case .fails(let harm):
            let fatal = faults.filter { state.verdict(of: $0).harm != nil }.compactMap(state.subject)
            guard !fatal.isEmpty else { return "DOWN, \(harm.phrase)" }
            let maxListed = 4
            var names = fatal.prefix(maxListed).joined(separator: ", ")
            if fatal.count > maxListed { names += " and \(fatal.count - maxListed) more" }
            return "DOWN, \(harm.phrase) (\(names))"
        }
    }
}
