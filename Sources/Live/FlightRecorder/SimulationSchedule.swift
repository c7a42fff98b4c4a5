/// Schedules the simulations: one at a time, and within a fraction of a core.
package struct SimulationSchedule: Sendable {
    package enum SimulationJob: Sendable, Equatable {
        /// Compare the recording at this path with the forecast.
        case verdict(String)
        /// Import the cluster, and simulate its faults.
        case forecast
    }

    /// The average fraction of one core that forecasts may use.
    private let share: Double
    private var verdicts: [String] = []
    /// The cluster's current state, and its state when the last forecast started.
    private var current: String?
    private var known: String?
    private var currentSince: Int64 = 0
    private var forecastAt: Int64
    private var running: SimulationJob?
    /// The earliest times for the next forecast and the next verdict, µs.
    private var forecastFreeAt: Int64 = 0
    private var verdictFreeAt: Int64 = 0
    /// The pause after the last failed forecast; 0 after a success.
    private var pause: Int64 = 0

    /// The time to wait for roles to settle, in µs.
    private static let settling: Int64 = 20_000_000
    /// The age at which a forecast is repeated, µs: the workload grows even if nothing else changes.
    private static let stale: Int64 = 86_400_000_000
    /// The pause after a failure doubles within these bounds, µs.
    private static let pauses: ClosedRange<Int64> = 30_000_000...600_000_000

    /// - Parameters:
    ///   - known: the cluster state that an earlier recorder's forecast describes.
    ///   - age: the age of that forecast, in µs.
    package init(share: Double = 0.1, known: String? = nil, age: Int64 = 0) {
        self.share = share
        self.known = known
        forecastAt = -age
    }

    package mutating func add(recording path: String) { verdicts.append(path) }

    /// - Parameter cluster: a text that stays the same as long as nothing in the model changes; nil while the cluster
    ///   is down or can't be observed.
    package mutating func see(_ cluster: String?, at now: Int64) {
        guard cluster != current else { return }
        current = cluster
        currentSince = now
    }

    /// Whether the last forecast describes another state of the cluster, or is a day old.
    package func needsForecast(at now: Int64) -> Bool {
        current != nil && (current != known || now - forecastAt >= SimulationSchedule.stale)
    }

    /// The next job. It counts as running until `end` is called. The current state takes priority over past incidents.
    package mutating func next(at now: Int64) -> SimulationJob? {
        guard running == nil else { return nil }
        if needsForecast(at: now), now >= forecastFreeAt, now - currentSince >= SimulationSchedule.settling {
            running = .forecast
            known = current
            forecastAt = now
        } else if !verdicts.isEmpty, now >= verdictFreeAt {
            running = .verdict(verdicts.removeFirst())
        }
        return running
    }

    /// - Parameter cost: the CPU time used, in µs.
    package mutating func end(at now: Int64, cost: Int64, hasFailed: Bool) {
        defer { running = nil }
        guard running == .forecast else {
            // Users wait for an incident's verdict, so verdicts may use half a core.
            verdictFreeAt = now + cost
            return
        }
        if hasFailed { known = nil }
        pause =
            hasFailed
            ? min(max(2 * pause, SimulationSchedule.pauses.lowerBound), SimulationSchedule.pauses.upperBound) : 0
        // Cap the pause: with an unreachable deadline no forecast would ever run again.
        let rest = min(Double(cost) / share, Double(SimulationSchedule.stale))
        forecastFreeAt = now + max(Int64(rest) - cost, pause)
    }
}
