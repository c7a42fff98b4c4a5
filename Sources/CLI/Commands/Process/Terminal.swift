import FoundationEssentials
import Requests
import SavedText
import Synchronization
import SystemModel
import Wording

/// Shows the warnings and the progress of an answer on standard error, and passes Ctrl-C on.
final class Terminal: StudyHost {
    /// A command may run several studies (batches of simulations). They share one progress bar and one count of
    /// runs, so that the count never goes backwards.
    private struct State {
        var bar: ProgressBar?
        var studies = 0
        /// The studies that have begun but not ended. One that begins inside another is a part of it.
        var depth: Int = 0
        var runs = 0
        var handlesSignals = false
        /// The rows to erase when the study ends.
        var temporaryRows = 0

        mutating func erase() {
            bar?.clear()
            // Move the cursor up by that many rows, and clear the screen below it.
            if temporaryRows > 0 { Console.write("\r\u{1B}[\(temporaryRows)A\u{1B}[J") }
            temporaryRows = 0
        }
    }

    let today: CivilDate? = CivilDate.current()
    let isBrief: Bool
    private let isQuiet: Bool
    private let state = Mutex(State())

    init(isQuiet: Bool = false, isBrief: Bool = false) {
        self.isQuiet = isQuiet
        self.isBrief = isBrief
    }

    /// The plugin passes one on each line.
    var kubectlOptions: [String]? {
        ProcessInfo.processInfo.environment["REHEARSE_KUBECTL_OPTIONS"]?.split(separator: "\n").map(String.init)
    }

    var isInterrupted: Bool { Interruption.isRequested }

    func report(_ message: String) { Console.error(message) }

    func willSimulate(context: String) {
        // Installing the handler again would forget a signal that came between two studies.
        if !state.withLock({ exchange(&$0.handlesSignals, with: true) }) { Interruption.install() }
        InvariantFailure.install(context: context)
    }

    func progress(total: Int?, unit: String) -> (any ProgressDisplay)? {
        ProgressBar(total: total, unit: unit, isWanted: !isQuiet)
    }

    func show(_ update: StudyUpdate) {
        state.withLock { state in
            switch update {
            case .firstVerdicts(let lines, let isSlow):
                state.erase()
                if !isQuiet, Console.errorWidth != nil || isSlow { state.temporaryRows = Self.show(lines()) }
            case .began(let total):
                state.depth += 1
                guard state.depth == 1 else { return }
                if state.bar == nil { state.bar = ProgressBar(total: nil, isWanted: !isQuiet) }
                state.studies += 1
                state.bar?.total = state.studies == 1 ? total : nil
            case .step(let step, let steps, let name):
                let pass = state.studies > 1 ? "pass \(state.studies), " : ""
                let runs = state.runs
                state.bar?.label = "\(pass)step \(step) of \(steps): \(name)"
                state.bar?.show(runs)
            case .finishedRuns(let runs):
                state.runs = max(state.runs, runs)
                state.bar?.show(runs)
            case .ended:
                state.depth -= 1
                // Other parts of the outer study may still be running.
                if state.depth == 0 { state.erase() } else { state.bar?.label = "" }
            }
        }
    }

    func pauseProgress(during body: () -> Void) {
        state.withLock { state in
            state.erase()
            body()
        }
    }

    /// Returns the number of rows that can be erased later, which is 0 without a terminal.
    private static func show(_ texts: [String]) -> Int {
        let lines = texts.map { PrintableText.line(of: $0) }
        guard let width = Console.errorWidth else {
            lines.forEach { Console.error($0) }
            return 0
        }
        // Each line is cut to one row, so that the number of rows is known.
        Console.write(lines.map { Phrase.shortened($0, to: width - 1) + "\n" }.joined())
        return lines.count
    }
}
