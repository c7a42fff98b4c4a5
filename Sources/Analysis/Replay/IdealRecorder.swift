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
        let width = max(0, change.before.microsecondsLater(than: change.after))
        let known = latest.map { $0.microsecondsLater(than: change.after) } ?? width
        // A time from a clock that differs from the recorder's proves nothing.
        let isProof = known > 0 && known < width
        let questions = isProof ? (known - 1) / interval + 1 : Int64.max
        let last = questions > width / interval ? width : questions * interval
        return ObservedInterval(
            after: change.before - (width - min(width, interval)), before: change.before - (width - last))
    }
}
