import Requests
import Wording

/// A progress line on a terminal's standard error, shown if the work takes longer than 1 s.
struct ProgressBar: ProgressDisplay {
    /// Nil if the amount of work is not known in advance. The line then has a count, but no bar and no estimate.
    var total: Int?
    /// The current activity, shown before the bar.
    var label = ""
    /// The noun for the things that are counted.
    private let unit: String
    private let isWanted: Bool
    private let start = ContinuousClock.now
    private var done = 0
    /// The current part of the work, and the count before it.
    private var part = (index: 0, start: 0)
    private var isShown = false

    private static let barWidth = 20

    init(total: Int?, unit: String = "run", isWanted: Bool) {
        self.total = total
        self.unit = unit
        self.isWanted = isWanted && Console.isInteractive
    }

    mutating func show(_ count: Int) {
        done = max(done, count)
        let elapsed = start.duration(to: .now) / .seconds(1)
        guard isWanted, elapsed > 1 else { return }
        draw((label.isEmpty ? "" : "\(label)  ") + figures(after: elapsed))
    }

    /// - Parameters:
    ///   - count: the count within one of several parts, which are done in order.
    ///   - size: the size of each part; nil if it is not known in advance.
    mutating func show(_ count: Int, inPart index: Int, size: Int?) {
        if index != part.index { part = (index, size.map { index * $0 } ?? done) }
        show(part.start + count)
    }

    /// Erases the line when the work has ended.
    mutating func clear() {
        // After a signal, getting here means that the runs have stopped in time. Cancel the forced exit, so that
        // summarising them may take as long as it needs.
        if Interruption.isRequested { ExitDeadline.lift() }
        if isShown { Console.write("\r\u{1b}[K") }
        isShown = false
    }

    private func figures(after elapsed: Double) -> String {
        guard let total, done <= total, total > 0 else {
            return "\(Phrase.count(done, unit)) in \(Phrase.workingTime(elapsed.rounded(.down) * 1e9))"
        }
        let fraction = Double(done) / Double(total)
        let filled = Int(fraction * Double(Self.barWidth))
        let bar = String(repeating: "#", count: filled) + String(repeating: ".", count: Self.barWidth - filled)
        let count = "[\(bar)] \(Digits.grouped(done)) of \(Digits.grouped(total))"
        // The first runs include the start-up, so an estimate from them would be far too long.
        let canEstimate = (fraction >= 0.1 && elapsed >= 2) || (fraction > 0 && elapsed >= 10)
        guard canEstimate else { return count }
        let left = (elapsed / fraction - elapsed).rounded(.up)
        return "\(count)  about \(Phrase.workingTime(left * 1e9)) left"
    }

    /// A line that wraps could not be redrawn, so it is cut to the terminal's width.
    private mutating func draw(_ line: String) {
        Console.write("\r\(line.prefix((Console.errorWidth ?? 80) - 1))\u{1b}[K")
        isShown = true
    }
}
