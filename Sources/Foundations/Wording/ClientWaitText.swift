/// The words for the client libraries that wait longer than the servers are down.
package enum ClientWaitText {
    /// A preset and its longest wait in seconds, which is nil if some client never recovers.
    package typealias Wait = (client: String, seconds: Double?)

    /// The wait that Rehearse's advice stays within in a planned event, s.
    package static let tolerable: Double = 5

    /// The waits that are clearly longer than the servers' downtime, the longest first.
    package static func slow(_ waits: [Wait], downtime: Double) -> [Wait] {
        let limit = max(tolerable, downtime + 2)
        let slow = waits.enumerated().filter { $0.element.seconds ?? .infinity > limit }
        return slow.sorted { one, other in
            let first = one.element.seconds ?? .infinity
            let second = other.element.seconds ?? .infinity
            return first == second ? one.offset < other.offset : first > second
        }.map(\.element)
    }

    package static func time(_ seconds: Double?) -> String {
        guard let seconds else { return "stuck" }
        return seconds < 1 ? "<1 s" : Phrase.workingTime(seconds * 1e9)
    }

    /// Nil if no library is slow.
    package static func sentence(_ waits: [Wait], downtime: Double) -> String? {
        let names = slow(waits, downtime: downtime).map { "\($0.client) \(time($0.seconds))" }
        guard !names.isEmpty else { return nil }
        return "Clients can wait longer: \(names.joined(separator: ", ")) (see rehearse clients)."
    }
}
