import FlightRecorder
import FoundationEssentials
import Glibc
import LiveCluster
import Recording
import RedisClient
import SavedText
import Synchronization

/// Shared state between the recorder, the clock and HTTP requests. Only `finish` waits for the disk.
final class WatchState: Sendable {
    private struct State {
        var flightRecorder: FlightRecorder
        var counter = EventCounter()
        var status: RecorderStatus
        /// When the session's loop last ran, and when the recorder last delivered an entry.
        var lastTick: Instant
        var lastEntry: Instant
        /// False after `finish`, when a lack of ticks no longer means a stall.
        var isLive = true
        /// The zone of each worker, from the last import.
        var zones: [String: String] = [:]
        /// When kubectl last listed the pods, in µs since the origin.
        var podsListedAt: Int64?
        /// The inputs of `status.survival`.
        var survivalInputs: (revision: Int, placement: LiveSurvival.Placement)?
        /// The newest first.
        var incidents: [SimulationRunner.Verdict] = []
        /// The texts generated in the last second.
        var cachedMetrics: [MetricText: (madeAt: Instant, bytes: [UInt8])] = [:]

        /// The status, with `isBehind` set if the recorder has stalled for 10 s. The loop ticks every second, and while
        /// any server responds, an entry arrives every second too.
        var currentStatus: RecorderStatus {
            let expectsEntries = flightRecorder.history.liveState.servers.values.contains(where: \.answers)
            let oldest = expectsEntries ? min(lastEntry, lastTick) : lastTick
            var current = status
            current.isBehind = isLive && Instant.now - oldest > .seconds(10)
            return current
        }
    }

    /// The instant from which all times are measured.
    let origin: Instant
    private let store: IncidentStore
    private let options: RecordingOptions
    private let hasPods: Bool
    private let pages: IncidentPageServer
    private let state: Mutex<State>

    /// - Parameter hasPods: whether the pods are queried with kubectl.
    init(store: IncidentStore, status: RecorderStatus, options: RecordingOptions, hasPods: Bool, origin: Instant) {
        self.options = options
        self.hasPods = hasPods
        self.origin = origin
        self.store = store
        pages = IncidentPageServer(folder: store.folder)
        var limits = FlightRecorder.Limits()
        limits.quietPeriod = options.quietAfter.nanoseconds / 1000
        state = Mutex(
            State(flightRecorder: FlightRecorder(limits: limits), status: status, lastTick: origin, lastEntry: origin))
    }

    /// In µs since `origin`.
    private var now: Int64 { (Instant.now - origin).nanoseconds / 1000 }

    /// The origin in µs since 1970, according to the current wall clock.
    private var wallClock: Int64 { Int64(Date().timeIntervalSince1970 * 1e6) - now }

    /// Applies a change to the flight recorder, and queues the writes that it returns.
    private func updateFlightRecorder(_ change: (inout FlightRecorder) -> [FlightRecorder.Write]) {
        // Inside the lock, so that writes happen in the order in which they were decided.
        state.withLock { state in
            let writes = change(&state.flightRecorder)
            guard !writes.isEmpty else { return }
            let interval = options.interval(forServers: state.flightRecorder.history.liveState.servers.count)
            store.perform(writes, wallClock: wallClock, interval: interval.nanoseconds / 1000)
        }
    }

    // MARK: The recorder

    func record(_ entries: [Recording.Entry]) {
        updateFlightRecorder { $0.take(entries) }
        state.withLock { state in
            state.lastEntry = .now
            for entry in entries { state.counter.add(entry) }
        }
    }

    func takeSnapshot(_ entries: [Recording.Entry]) { updateFlightRecorder { $0.takeSnapshot(entries) } }

    /// - Parameter problem: nil if kubectl has listed the pods.
    func notePods(problem: String?) {
        let time = now
        state.withLock { state in
            state.status.podProblem = problem
            if problem == nil { state.podsListedAt = time }
        }
    }

    func noteImport(_ result: Result<[String: String], SimulationRunner.Refusal>) {
        state.withLock { state in
            switch result {
            case .success(let zones):
                state.zones = zones
                state.status.importProblem = nil
            case .failure(let refusal): state.status.importProblem = refusal.description
            }
        }
    }

    /// Recomputes which losses of a worker or zone the cluster would survive. Returns false if the inputs are
    /// unchanged. The computation runs outside the lock.
    @discardableResult
    func judgeSurvival() -> Bool {
        let (liveState, placement, survivalInputs) = state.withLock { state in
            let pods = LiveSurvival.Placement.pods(listedAt: state.podsListedAt, zones: state.zones)
            return (state.flightRecorder.history.liveState, hasPods ? pods : .addresses, state.survivalInputs)
        }
        guard survivalInputs?.revision != liveState.revision || survivalInputs?.placement != placement else {
            return false
        }
        let survival = LiveSurvival(liveState, placement)
        let cluster = liveState.modelText
        state.withLock { state in
            state.status.survival = survival
            state.status.cluster = cluster
            state.survivalInputs = (liveState.revision, placement)
        }
        return true
    }

    /// The cluster's `modelText` as of the last `judgeSurvival`, if the cluster is in a state that can be imported.
    var importableCluster: String? {
        state.withLock { state in
            let liveState = state.flightRecorder.history.liveState
            let isUp =
                !liveState.isBlind && !liveState.shards.isEmpty
                && !liveState.shards.contains { $0.writes == .unavailable }
            return isUp ? state.status.cluster : nil
        }
    }

    /// Called once a second by the session's loop.
    func tick() {
        let time = now
        updateFlightRecorder { $0.observe(at: time) }
        let storeStatus = store.current
        state.withLock { state in
            state.lastTick = .now
            state.counter.advance(to: time, state.flightRecorder.history.liveState)
            state.status.recordingsBytes = storeStatus.bytes
            state.status.recordingErrors = storeStatus.errors
        }
    }

    /// Starts a recording with this reason, unless one is in progress.
    func save(_ phrase: String) { updateFlightRecorder { $0.save(phrase) } }

    /// Waits for the queued writes. An ongoing recording is valid as it is, and the next recorder continues it.
    func finish() {
        state.withLock { $0.isLive = false }
        store.flush()
    }

    /// The events counted since the last call.
    func takeCounts(isLast: Bool) -> EventCounter.Tally {
        let time = now
        return state.withLock { $0.counter.take(endingAt: isLast ? time : nil) }
    }

    func updateStatus(_ change: (inout RecorderStatus) -> Void) { state.withLock { change(&$0.status) } }

    var history: ClusterHistory { state.withLock { $0.flightRecorder.history } }

    var isRecording: Bool { state.withLock { $0.flightRecorder.isRecording } }

    private static let maxIncidents = 50

    /// Shows a verdict, either new or left by an earlier recorder.
    func show(_ verdict: SimulationRunner.Verdict, isNew: Bool) {
        state.withLock { state in
            state.incidents.removeAll { $0.name == verdict.name }
            state.incidents = Array(([verdict] + state.incidents).prefix(WatchState.maxIncidents))
            if isNew { state.status.incidents[verdict.word, default: 0] += 1 }
        }
    }

    // MARK: Requests

    /// The liveness probe fails if the session's loop has not run for this long.
    private static let maxTickGap = Duration.seconds(30)

    func answer(_ request: StatusRequest) -> StatusResponse {
        switch request.path {
        case "/metrics":
            let format = MetricText(accepting: request.accept)
            return StatusResponse(contentType: format.contentType, body: metrics(format))
        case "/healthz", "/-/healthy":
            // Liveness covers only the recorder: restarting it because the cluster is unhealthy would lose the
            // incident.
            let isAlive = state.withLock { Instant.now - $0.lastTick < WatchState.maxTickGap }
            return isAlive ? StatusResponse("ok") : StatusResponse(status: 503, "the recorder is stalled")
        case "/readyz", "/-/ready":
            let reason = state.withLock { $0.currentStatus.reasonNotReady($0.flightRecorder.history.liveState) }
            return reason.map { StatusResponse(status: 503, PrintableText.line(of: $0)) } ?? StatusResponse("ok")
        case "/": return StatusResponse(contentType: "text/html; charset=utf-8", body: Array(page.utf8))
        case let path where path.hasPrefix(WatchState.incidentsPath):
            return pages.page(String(path.dropFirst(WatchState.incidentsPath.count)))
        default: return .notFound
        }
    }

    private static let incidentsPath = "/incidents/"

    private var page: String {
        let time = now
        let growing = store.current.growing
        return state.withLock { state in
            StatusPage(
                history: state.flightRecorder.history, now: time, status: state.currentStatus,
                incidents: state.incidents,
                growing: growing
            ).text
        }
    }

    /// The text for node_exporter's textfile collector, which has its own process metrics.
    ///
    /// - Parameter isOnce: whether this is a single run, in which nothing was counted.
    func textfile(isOnce: Bool) -> String {
        let time = now
        return state.withLock { state in
            let timestampMetric = Metric(
                "rehearse_textfile_timestamp_seconds", unit: "seconds", "When these metrics were written.",
                [Metric.Sample([], Date().timeIntervalSince1970.rounded())])
            let metrics =
                ClusterMetrics.all(state.flightRecorder.history, at: time, state.currentStatus) + [timestampMetric]
            return MetricText.plain.text(
                of: metrics.filter { !$0.name.hasPrefix("process_") && (!isOnce || $0.kind != .counter) })
        }
    }

    /// Generated at most once a second, regardless of the number of requests.
    func metrics(_ format: MetricText) -> [UInt8] {
        let time = now
        return state.withLock { state in
            if let cached = state.cachedMetrics[format], Instant.now - cached.madeAt < .seconds(1) {
                return cached.bytes
            }
            var status = state.currentStatus
            status.measureProcess()
            let bytes = Array(format.text(of: ClusterMetrics.all(state.flightRecorder.history, at: time, status)).utf8)
            state.cachedMetrics[format] = (.now, bytes)
            return bytes
        }
    }
}

extension RecorderStatus {
    /// Reads this process's resource usage from the system.
    mutating func measureProcess() {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
        func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1e6 }
        cpuSeconds = seconds(usage.ru_utime) + seconds(usage.ru_stime)
        // The second field of statm is the number of resident pages.
        let statm = try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8)
        let residentPages = statm?.split(separator: " ").dropFirst().first.flatMap { Double($0) }
        let pageSize = Double(sysconf(Int32(_SC_PAGESIZE)))
        residentBytes = residentPages.map { $0 * pageSize }
    }
}
