import Results
import Studies
import Survival

/// The survival verdicts, which need no simulation, shown while the durations are simulated.
enum EarlyVerdicts {
    /// - Parameter estimate: nil if the wait is short, or depends on the results.
    static func lines(_ state: ClusterState, name: String, estimate: TimeEstimate?) -> [String] {
        let verdicts = [FaultKind.loseZone, .loseWorker, .freeze].map { kind in
            let faults = state.faults(of: kind)
            let phrase = kind.phrase(in: state)
            switch state.verdict(of: kind) {
            case .survives: return "  \(phrase): OK" + (faults.count > 1 ? ", all \(faults.count) checked" : "")
            case .undecided(let needs):
                let evidence = MissingEvidenceText(state: state, rolesCommand: nil)
                return "  \(phrase): UNKNOWN, without \(needs.map { evidence.gap($0).text }.joined(separator: "; "))"
            case .fails(let harm):
                let fatal = faults.filter { state.verdict(of: $0).harm != nil }.compactMap(state.subject)
                let names =
                    fatal.prefix(4).joined(separator: ", ") + (fatal.count > 4 ? " and \(fatal.count - 4) more" : "")
                return "  \(phrase): DOWN, \(harm.phrase)" + (fatal.isEmpty ? "" : " (\(names))")
            }
        }
        return ["\(name): first verdicts, from the placement and the quorum"] + verdicts + [
            estimate?.sentence ?? "Simulating downtimes ..."
        ]
    }
}
