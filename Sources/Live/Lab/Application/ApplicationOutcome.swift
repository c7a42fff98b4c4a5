import RequestTap

/// The effect of a fault on an application's requests. Times are ns.
///
/// A refused connection is not a request, but lengthens the pause.
package struct ApplicationOutcome: Sendable, Equatable {
    /// The longest time without an answer for one shard's keys: its start relative to the fault, which may be negative,
    /// and its length.
    package struct Pause: Sendable, Equatable {
        /// The server that was the shard's master.
        package var master: Int
        package var begin: Int64
        package var length: Int64
        /// The pause had not ended when the trial did.
        package var isOpen: Bool
        /// The longest pause before the fault.
        package var usual: Int64
    }

    /// Requests without an answer, and why.
    package struct Failure: Sendable, Equatable {
        package var reason: String
        package var count: Int
    }

    /// The number of answered requests, and the failed requests by reason, most frequent first.
    package var answered: Int
    package var failures: [Failure]
    /// One per shard, longest first. Shards that got no request are omitted.
    package var pauses: [Pause]
    /// The command ended by itself before the trial did.
    package var hasEnded: Bool

    /// - Parameter masters: the index of each shard's master, in the order of `ledger.parts`.
    init(_ ledger: RequestLedger, masters: [Int], end: UInt64, hasEnded: Bool) {
        let closed = ledger.closed(at: end)
        let all = closed.parts + [closed.others]
        answered = all.reduce(0) { $0 + $1.answered }
        let reasons = all.reduce(into: [String: Int]()) { $0.merge($1.failures, uniquingKeysWith: +) }
        failures = reasons.map { Failure(reason: $0.key, count: $0.value) }.sorted { first, second in
            if first.count != second.count { return first.count > second.count }
            return first.reason < second.reason
        }
        // An application that has exited has no pauses.
        pauses = zip(masters, closed.parts).compactMap { master, part in
            guard !hasEnded, let pause = part.pause, let fault = closed.fault else { return nil }
            return Pause(
                master: master, begin: Int64(pause.begin) - Int64(fault), length: Int64(pause.length),
                isOpen: pause.end == end, usual: Int64(part.usualPause))
        }
        pauses.sort { first, second in
            if first.length != second.length { return first.length > second.length }
            return first.master < second.master
        }
        self.hasEnded = hasEnded
    }
}
