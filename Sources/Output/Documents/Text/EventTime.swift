import Wording

/// The downtime of an event in words. Nil is a downtime that does not end.
package enum EventTime {
    /// Times of 1 s or more are rounded to whole seconds.
    package static func rounded(_ milliseconds: Double?) -> String {
        guard let milliseconds else { return "no end" }
        if milliseconds < 1 { return "0 s" }
        if milliseconds < 1000 { return "<1 s" }
        return Phrase.workingTime(milliseconds * 1e6)
    }

    /// Times below 10 s get a decimal, so that small differences show.
    package static func precise(_ milliseconds: Double?) -> String {
        if let milliseconds, (1..<50).contains(milliseconds) { return "<0.1 s" }
        // Values outside this range would be rounded to 0.0 s, or to 10.0 s and more.
        guard let milliseconds, (50..<9950).contains(milliseconds) else {
            return rounded(milliseconds)
        }
        return "\(Digits.fixed(milliseconds / 1000, 1)) s"
    }
}
