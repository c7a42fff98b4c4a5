/// The time from one stage to a later one. A delay of the first stage delays both, so their distance says more than
/// either time alone: an election that waits a second too long is hidden by the spread of its start time.
package struct Span: Sendable, Equatable {
    package let from: Stage
    package let to: Stage

    package static let all = [
        Span(from: .firstSuspected, to: .failed), Span(from: .failed, to: .promoted),
        Span(from: .promoted, to: .healed),
    ]

    package var phrase: String { "from \"\(from.phrase)\" to \"\(to.phrase)\"" }

    /// Bounds on the span, ns; nil if one of its stages was not reached.
    ///
    /// - Parameter faultWidth: the width of the interval in which the fault occurred. The fault's exact time does not
    ///   affect the span between two stages.
    func length(in seen: [Seen], victims: Set<Int>, faultWidth: Int64 = 0) -> ViewChangeTime? {
        guard let start = from.time(in: seen, victims: victims), let end = to.time(in: seen, victims: victims) else {
            return nil
        }
        return (end.after - start.before + faultWidth, end.before - start.after - faultWidth)
    }
}
