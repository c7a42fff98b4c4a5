/// The results of an application's requests, by the shard that had their keys at the start. Times are ns of the
/// monotonic clock.
package struct RequestLedger: Sendable {
    /// The requests for the keys of one shard.
    package struct Part: Sendable, Equatable {
        package fileprivate(set) var answered = 0
        /// Failure counts: error replies by code, and unanswered requests by cause.
        package fileprivate(set) var failures: [String: Int] = [:]
        package fileprivate(set) var lastAnswer: UInt64?
        /// The longest time between two answers before the fault.
        package fileprivate(set) var usualPause: UInt64 = 0
        /// The longest gap between two answers that ended after the fault.
        package fileprivate(set) var pause: Pause?
    }

    package struct Pause: Sendable, Equatable {
        package var begin: UInt64
        package var end: UInt64
        package var length: UInt64 { end - begin }
    }

    /// Indexed by shard.
    package private(set) var parts: [Part]
    /// Requests without a key, or whose key can't be determined.
    package private(set) var others = Part()
    /// The time of the fault; nil before it.
    package private(set) var fault: UInt64?
    /// The shard of each slot; -1 for an unassigned slot.
    private let shards: [Int16]

    /// Error codes that mean that the cluster is unavailable. All other replies count as answers.
    private static let unavailableErrors: Set = [
        "CLUSTERDOWN", "LOADING", "MASTERDOWN", "NOREPLICAS", "READONLY", "TRYAGAIN", "BUSY", "MISCONF",
    ]

    /// - Parameter shards: the shard number of each slot; -1 for none.
    package init(shards: [Int16]) {
        self.shards = shards
        parts = Array(repeating: Part(), count: Int((shards.max() ?? -1) + 1))
    }

    /// Marks the time of the fault. If the application had already stopped using a shard, its last answer is forgotten,
    /// so that the idle time is not blamed on the fault.
    package mutating func markFault(at time: UInt64) {
        guard fault == nil else { return }
        fault = time
        for index in parts.indices {
            let idleTime = max(RequestLedger.minIdleTime, 2 * parts[index].usualPause)
            if let last = parts[index].lastAnswer, last + idleTime < time { parts[index].lastAnswer = nil }
        }
    }

    /// A shard counts as unused after this time without an answer, or after twice its usual pause if that is longer.
    private static let minIdleTime: UInt64 = 3_000_000_000

    /// Counts a reply. `code` is the error code, if the reply is an error.
    mutating func answer(_ slot: Int?, _ code: String?, at time: UInt64) {
        switch code {
        // The client retries on another server.
        case "MOVED", "ASK": break
        case .some(let code) where RequestLedger.unavailableErrors.contains(code): fail(slot, code)
        default:
            let fault = fault
            updatePart(of: slot) { $0.note(answerAt: time, fault: fault) }
        }
    }

    mutating func fail(_ slot: Int?, _ reason: String) {
        updatePart(of: slot) { $0.failures[reason, default: 0] += 1 }
    }

    private mutating func updatePart(of slot: Int?, _ change: (inout Part) -> Void) {
        if let slot, shards[slot] >= 0 { change(&parts[Int(shards[slot])]) } else { change(&others) }
    }

    /// Whether every shard that was in use has answered since `time`.
    package func isServed(since time: UInt64) -> Bool {
        parts.allSatisfy { part in part.lastAnswer.map { $0 > time } ?? true }
    }

    /// A copy of the ledger that includes the pauses still open at `time`.
    package func closed(at time: UInt64) -> RequestLedger {
        var ledger = self
        for index in parts.indices {
            guard let last = parts[index].lastAnswer, fault != nil else { continue }
            ledger.parts[index].keepIfLongest(Pause(begin: last, end: max(last, time)))
        }
        return ledger
    }
}

extension RequestLedger.Part {
    fileprivate mutating func note(answerAt time: UInt64, fault: UInt64?) {
        answered += 1
        if let lastAnswer, time > lastAnswer {
            let pause = RequestLedger.Pause(begin: lastAnswer, end: time)
            if let fault, time > fault { keepIfLongest(pause) } else { usualPause = max(usualPause, pause.length) }
        }
        lastAnswer = max(lastAnswer ?? 0, time)
    }

    fileprivate mutating func keepIfLongest(_ other: RequestLedger.Pause) {
        if other.length > (pause?.length ?? 0) { pause = other }
    }
}
