import Advice
import Results
import SavedText
import Survival
import SystemModel
import Wording

/// The survival verdicts, which need no simulation, shown while the durations are simulated.
struct EarlyVerdicts {
    private var rows = 0

    /// On a terminal the lines are erased later. Otherwise they go to standard error, and only if the wait is long.
    init(_ state: ClusterState, name: String, options: GateStudyOptions, isSlow: Bool) {
        guard !options.quiet else { return }
        guard Console.errorWidth != nil || isSlow else { return }
        let lines = Self.lines(state, name: name).map { PrintableText.line(of: $0) }
        guard let width = Console.errorWidth else {
            lines.forEach { Console.error($0) }
            return
        }
        // Each line is cut to one row, so that it is known how many rows to erase.
        Console.write(lines.map { Phrase.shortened($0, to: width - 1) + "\n" }.joined())
        rows = lines.count
    }

    static func lines(_ state: ClusterState, name: String) -> [String] {
        let verdicts = [FaultKind.loseZone, .loseWorker, .freeze].map { kind in
            let (faults, words) = (state.faults(of: kind), kind.words(in: state))
            switch state.verdict(of: kind) {
            case .survives: return "  \(words): survived" + (faults.count > 1 ? ", all \(faults.count) checked" : "")
            case .undecided(let needs):
                let evidence = MissingEvidenceText(state: state, rolesCommand: nil)
                return "  \(words): undecided; unknown: \(needs.map { evidence.gap($0).text }.joined(separator: "; "))"
            case .fails(let harm):
                let fatal = faults.filter { state.verdict(of: $0).harm != nil }.compactMap(state.subject)
                let names =
                    fatal.prefix(4).joined(separator: ", ") + (fatal.count > 4 ? " and \(fatal.count - 4) more" : "")
                return "  \(words): FAILS, \(harm.words)" + (fatal.isEmpty ? "" : " (\(names))")
            }
        }
        return ["\(name): first verdicts, from the placement and the quorum"] + verdicts + ["Simulating downtimes ..."]
    }

    mutating func clear() {
        if rows > 0 { Console.write("\r\u{1B}[\(rows)A\u{1B}[J") }
        rows = 0
    }
}
