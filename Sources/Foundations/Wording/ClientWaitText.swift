/// Describes the client libraries that keep waiting after the servers' downtime has ended.
package enum ClientWaitText {
    /// A client library and its longest wait in seconds, which is nil if some client never recovers.
    package typealias Wait = (client: String, seconds: Double?)

    /// The longest wait that counts as acceptable during planned maintenance, in seconds.
    package static let tolerable: Double = 5

    /// The waits that exceed both `tolerable` and the servers' downtime plus 2 s, the longest first.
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

    /// A clause on the libraries that get stuck, or else on the slowest; nil if none is slow.
    package static func worst(_ waits: [Wait], downtime: Double) -> String? {
        guard let slowest = slow(waits, downtime: downtime).first else { return nil }
        let stuck: [String] = waits.filter { $0.seconds == nil }.map(\.client).distinct
        if stuck.count > 2 { return "\(stuck.count) client libraries get stuck" }
        guard stuck.isEmpty else { return "\(Phrase.list(stuck)) clients get stuck" }
        return "\(slowest.client) clients wait up to \(time(slowest.seconds))"
    }

    /// Nil if no library is slow.
    package static func sentence(_ waits: [Wait], downtime: Double) -> String? {
        let names = slow(waits, downtime: downtime).map { "\($0.client) \(time($0.seconds))" }
        guard !names.isEmpty else { return nil }
        return "Clients can wait longer: \(names.joined(separator: ", ")) (see rehearse clients)."
    }
}
