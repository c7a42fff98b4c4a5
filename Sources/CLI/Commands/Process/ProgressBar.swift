import Wording

/// A progress line on a terminal's standard error, shown if the runs take longer than 1 s.
struct ProgressBar {
    var total: Int
    /// The current activity, shown before the bar.
    var label = ""
    private let isWanted: Bool
    private let start = ContinuousClock.now
    private var isShown = false
    private var hasExplainedDelay = false

    init(total: Int, isWanted: Bool) {
        self.total = total
        self.isWanted = isWanted && Console.isInteractive
    }

    mutating func show(_ done: Int) {
        // One run of a large cluster takes minutes.
        if !hasExplainedDelay, Interruption.age > 1 {
            hasExplainedDelay = true
            clear()
            Console.error("interrupted: finishing the running cases first; interrupt again to stop at once")
        }
        let elapsed = start.duration(to: .now) / .seconds(1)
        guard isWanted, elapsed > 1 else { return }
        isShown = true
        let share = min(1, Double(done) / Double(total))
        let width = 30
        let filled = Int(share * Double(width))
        let bar = String(repeating: "#", count: filled) + String(repeating: ".", count: width - filled)
        var line = "\(label.isEmpty ? "" : label + " ")[\(bar)] \(Digits.grouped(done)) of \(Digits.grouped(total))"
        if done > 0 {
            let rate = Double(done) / elapsed
            line += "  \(Phrase.amount(rate))/s  \(Phrase.duration(Double(max(0, total - done)) / rate * 1e9)) left"
        }
        Console.write("\r\(line)\u{1b}[K")
    }

    /// Erases the line.
    mutating func clear() {
        if isShown { Console.write("\r\u{1b}[K") }
        isShown = false
    }
}
