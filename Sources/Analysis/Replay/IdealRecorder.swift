import Recording

/// An ideal recorder that polls on schedule and gets instant answers, which is how runs are observed.
///
/// A real recorder is late if its machine is busy, or if a server writes its files before it answers. The recording
/// bounds which ideal poll would have shown a change: no earlier than one interval after the last poll that showed the
/// old state, and no later than the actual answer.
struct IdealRecorder {
    /// The polling interval, µs.
    private let interval: Int64

    init(every nanoseconds: Int64) { interval = max(1, nanoseconds / 1000) }

    /// When the ideal recorder would first have got an answer from a server that came back within `change`, µs. This
    /// may be any time until the next poll is due.
    func answer(from change: ObservedInterval) -> ObservedInterval {
        ObservedInterval(after: change.after, before: change.before + min(interval, Int64.max - change.before))
    }

    /// When the ideal recorder would have shown an event within `change`, µs. This is one instant if the real one was
    /// not late.
    ///
    /// - Parameter latest: a proven upper bound for the event's time, if there is one.
    func answer(to change: ObservedInterval, by latest: Int64? = nil) -> ObservedInterval {
        // All of these are durations since `change.after`, the last poll that showed the old state.
        let actualAnswer = max(0, change.before.microsecondsLater(than: change.after))
        let earliestAnswer = min(actualAnswer, interval)
        var latestAnswer = actualAnswer
        // A bound outside the interval comes from a clock that differs from the recorder's, and proves nothing.
        if let bound = latest?.microsecondsLater(than: change.after), bound > 0, bound < actualAnswer {
            let pollsUntilBound = (bound - 1) / interval + 1
            if pollsUntilBound <= actualAnswer / interval { latestAnswer = pollsUntilBound * interval }
        }
        return ObservedInterval(
            after: change.before - (actualAnswer - earliestAnswer),
            before: change.before - (actualAnswer - latestAnswer))
    }
}
