import Advice
import Foundation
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
        var size = winsize()
        let isTerminal = Console.isInteractive && ioctl(STDERR_FILENO, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0
        guard isTerminal || isSlow else { return }
        let lines = Self.lines(state, name: name).map { PrintableText.line(of: $0) }
        guard isTerminal else {
            lines.forEach { Console.error($0) }
            return
        }
        // Each line is cut to one row, so that it is known how many rows to erase.
        Console.write(lines.map { Phrase.shortened($0, to: Int(size.ws_col) - 1) + "\n" }.joined())
        rows = lines.count
    }

    static func lines(_ state: ClusterState, name: String) -> [String] {
        let noun = state.kubernetes == nil ? "host" : "worker"
        let kinds: [(FaultKind, String)] = [
            (.loseZone, "a zone dies"), (.loseWorker, "a \(noun) dies"), (.freeze, "a master hangs"),
        ]
        let verdicts = kinds.map { kind, words in
            let faults = state.faults(of: kind)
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
        return ["\(name), by the protocol's rules:"] + verdicts + ["Simulating downtimes ..."]
    }

    mutating func clear() {
        if rows > 0 { Console.write("\r\u{1B}[\(rows)A\u{1B}[J") }
        rows = 0
    }
}
