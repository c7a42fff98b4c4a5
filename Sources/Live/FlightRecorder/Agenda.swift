/// Schedules the questions for the simulation: one at a time, within a share of a core.
package struct Agenda: Sendable {
    package enum Question: Sendable, Equatable {
        /// Compare the recording at this path with the forecast.
        case verdict(String)
        /// What would be fatal now.
        case forecast
    }

    /// The average share of one core to use.
    private let share: Double
    private var verdicts: [String] = []
    /// The cluster as it is, and as it was when the last forecast was begun.
    private var current: String?
    private var known: String?
    private var currentSince: Int64 = 0
    private var forecastAt: Int64 = 0
    private var running: Question?
    /// The earliest times for the next forecast and the next verdict, µs.
    private var forecastFreeAt: Int64 = 0
    private var verdictFreeAt: Int64 = 0
    private var incidentAt: Int64 = .min / 2

    /// The wait for roles to settle, µs.
    private static let settling: Int64 = 20_000_000
    /// The age at which a forecast is repeated, µs: demand grows even if nothing else changes.
    private static let stale: Int64 = 86_400_000_000
    /// The pause after a failure, µs.
    private static let pause: Int64 = 600_000_000

    /// - Parameter known: what an earlier forecast was about, which still holds.
    package init(share: Double = 0.1, known: String? = nil) {
        self.share = share
        self.known = known
    }

    package mutating func add(recording path: String) { verdicts.append(path) }

    /// - Parameter cluster: a text that stays the same as long as nothing in the model changes.
    package mutating func see(_ cluster: String, at now: Int64) {
        guard cluster != current else { return }
        current = cluster
        currentSince = now
    }

    /// The next question. It counts as running until `end` is called.
    package mutating func next(at now: Int64, isCalm: Bool) -> Question? {
        if !isCalm { incidentAt = now }
        guard running == nil else { return nil }
        if !verdicts.isEmpty {
            if now >= verdictFreeAt { running = .verdict(verdicts.removeFirst()) }
        } else if let current, now >= forecastFreeAt, now - max(currentSince, incidentAt) >= Agenda.settling,
            current != known || now - forecastAt >= Agenda.stale
        {
            running = .forecast
            known = current
            forecastAt = now
        }
        return running
    }

    /// - Parameter cost: µs of a core.
    package mutating func end(at now: Int64, cost: Int64, hasFailed: Bool) {
        if hasFailed, running == .forecast { known = nil }
        running = nil
        // Cap the pause: with an unreachable deadline no question would ever run again.
        let rest = min(Double(cost) / share, 86_400_000_000)
        forecastFreeAt = now + max(Int64(rest) - cost, hasFailed ? Agenda.pause : 0)
        // Users wait for an incident's verdict, so verdicts may use half a core.
        verdictFreeAt = now + cost
    }
}
