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
    private var pendingRecordings: [String] = []
    /// The cluster's current state, and its state when the last forecast started.
    private var currentState: String?
    private var forecastState: String?
    private var currentSince: Int64 = 0
    private var forecastAt: Int64
    private var running: SimulationJob?
    /// The earliest times for the next forecast and the next verdict, µs.
    private var nextForecastAt: Int64 = 0
    private var nextVerdictAt: Int64 = 0
    /// The pause after the last failed forecast; 0 after a success.
    private var retryDelay: Int64 = 0

    /// The time to wait for roles to settle, in µs.
    private static let settlingTime: Int64 = 20_000_000
    /// The age at which a forecast is repeated, µs: the workload grows even if nothing else changes.
    private static let maxForecastAge: Int64 = 86_400_000_000
    /// The pause after a failure doubles within these bounds, µs.
    private static let retryDelays: ClosedRange<Int64> = 30_000_000...600_000_000

    /// - Parameters:
    ///   - known: the cluster state that an earlier recorder's forecast describes.
    ///   - age: the age of that forecast, in µs.
    package init(share: Double = 0.1, known: String? = nil, age: Int64 = 0) {
        self.share = share
        forecastState = known
        forecastAt = -age
    }

    package mutating func add(recording path: String) { pendingRecordings.append(path) }

    /// - Parameter cluster: a text that stays the same as long as nothing in the model changes; nil while the cluster
    ///   is down or can't be observed.
    package mutating func see(_ cluster: String?, at now: Int64) {
        guard cluster != currentState else { return }
        currentState = cluster
        currentSince = now
    }

    /// Whether the last forecast describes another state of the cluster, or is a day old.
    package func needsForecast(at now: Int64) -> Bool {
        currentState != nil && (currentState != forecastState || now - forecastAt >= SimulationSchedule.maxForecastAge)
    }

    /// The next job. It counts as running until `end` is called. The current state takes priority over past incidents.
    package mutating func next(at now: Int64) -> SimulationJob? {
        guard running == nil else { return nil }
        if needsForecast(at: now), now >= nextForecastAt, now - currentSince >= SimulationSchedule.settlingTime {
            running = .forecast
            forecastState = currentState
            forecastAt = now
        } else if !pendingRecordings.isEmpty, now >= nextVerdictAt {
            running = .verdict(pendingRecordings.removeFirst())
        }
        return running
    }

    /// - Parameter cost: the CPU time used, in µs.
    package mutating func end(at now: Int64, cost: Int64, hasFailed: Bool) {
        defer { running = nil }
        guard running == .forecast else {
            // Users wait for an incident's verdict, so verdicts may use half a core.
            nextVerdictAt = now + cost
            return
        }
        if hasFailed {
            forecastState = nil
            retryDelay = min(max(2 * retryDelay, Self.retryDelays.lowerBound), Self.retryDelays.upperBound)
        } else {
            retryDelay = 0
        }
        // One forecast per `period` uses `share` of a core. The cap keeps a tiny share from stopping forecasts for
        // good.
        let period = min(Double(cost) / share, Double(SimulationSchedule.maxForecastAge))
        nextForecastAt = now + max(Int64(period) - cost, retryDelay)
    }
}
