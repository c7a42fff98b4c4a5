import Glibc
import LiveCluster
import OperatingSystem
import Recording
import SavedText
import Synchronization

/// The table of `record --watch` on a terminal, redrawn a few times a second.
final class WatchScreen: Sendable {
    private struct State {
        var table = LiveTable()
        var problems: [String] = []
        var isOpen = false
        var isStale = true
    }

    private let state = Mutex(State())

    private static let drawsPerSecond = 5.0
    private static let maxProblems = 5

    /// Nil if standard output is not a terminal that can show the table.
    init?() {
        guard StandardStream.output.isSmartTerminal else { return nil }
    }

    func add(_ entries: [Recording.Entry]) {
        state.withLock {
            $0.table.add(entries)
            $0.isStale = true
        }
    }

    func report(_ problem: String) {
        state.withLock {
            $0.problems = ($0.problems + [problem]).suffix(WatchScreen.maxProblems)
            $0.isStale = true
        }
    }

    func open() {
        state.withLock { $0.isOpen = true }
        write("\u{1b}[2J")
        Threads.detach { [self] in
            while draw() { Threads.sleep(for: .seconds(1 / WatchScreen.drawsPerSecond)) }
        }
    }

    /// Leaves the table on the screen; later output goes below it.
    func close() {
        _ = draw()
        state.withLock { $0.isOpen = false }
        write("\n")
    }

    /// Returns false once the screen is closed.
    private func draw() -> Bool {
        let (isOpen, lines) = state.withLock { state -> (Bool, [String]?) in
            guard state.isOpen, state.isStale else { return (state.isOpen, nil) }
            state.isStale = false
            return (true, state.table.lines(width: WatchScreen.width) + state.problems)
        }
        if let lines {
            // Text from servers and notes is untrusted. Move the cursor home, clear each line to its end, then clear
            // the rest. Typed input comes last.
            let drawn = lines.map { PrintableText.line(of: $0) + "\u{1b}[K\n" }.joined()
            write("\u{1b}[H\(drawn)\u{1b}[J\nnote: ")
        }
        return isOpen
    }

    private static var width: Int { StandardStream.output.columns ?? 80 }

    /// Ignores errors: if the terminal is gone, there is nowhere to report them.
    private func write(_ text: String) {
        _ = StandardStream.output.write(ArraySlice(text.utf8))
    }
}
