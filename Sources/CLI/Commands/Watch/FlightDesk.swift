import FlightRecorder
import Foundation
import Recording
import RedisClient
import StatusServer
import Synchronization

/// Shared state between the recorder, the clock and HTTP requests. No call waits for I/O.
final class FlightDesk: Sendable {
    private struct State {
        var flight: FlightRecorder
        var counter = EventCounter()
        var facts: RecorderFacts
        var heard: Instant
        var hasSeenCluster = false
        /// The newest first.
        var incidents: [ClusterQuestions.Verdict] = []
        /// The texts of the last second.
        var texts: [Bool: (made: Instant, bytes: [UInt8])] = [:]
    }

    /// What all times count from.
    let origin: Instant
    private let store: IncidentStore
    private let pages: PageShelf
    private let state: Mutex<State>

    /// - Parameter calm: how long nothing happens before an incident is over.
    init(store: IncidentStore, facts: RecorderFacts, calm: Duration, origin: Instant) {
        self.origin = origin
        self.store = store
        pages = PageShelf(folder: store.folder)
        var limits = FlightRecorder.Limits()
        limits.calm = calm.nanoseconds / 1000
        state = Mutex(State(flight: FlightRecorder(limits: limits), facts: facts, heard: origin))
    }

    private var now: Int64 { (Instant.now - origin).nanoseconds / 1000 }

    /// The origin in µs since 1970, according to the current wall clock.
    private var wallClock: Int64 { Int64(Date().timeIntervalSince1970 * 1e6) - now }

    private func perform(_ change: (inout FlightRecorder) -> [FlightRecorder.Write]) {
        // In the lock, so that what was decided first is written first.
        state.withLock { state in store.perform(change(&state.flight), wallClock: wallClock) }
    }

    // MARK: The recorder

    func take(_ entries: [Recording.Entry]) {
        perform { $0.take(entries) }
        state.withLock { state in
            state.hasSeenCluster = true
            for entry in entries { state.counter.add(entry) }
        }
    }

    func takeWhole(_ entries: [Recording.Entry]) {
        perform { flight in
            flight.takeWhole(entries)
            return []
        }
    }

    /// Once a second: the loop turns.
    func tick() {
        let time = now
        perform { $0.look(at: time) }
        let kept = store.current
        state.withLock { state in
            state.heard = .now
            state.counter.advance(to: time, state.flight.history.standing)
            state.facts.recordingsBytes = kept.bytes
            state.facts.recordingErrors = kept.errors
        }
    }

    func save(_ words: String) { perform { $0.save(words) } }

    /// Everything is written; a recording that grows is whole as it is, and goes on with the next recorder.
    func finish() { store.flush() }

    /// The events counted since the last call.
    func takeCounts(isLast: Bool) -> EventCounter.Tally {
        let time = now
        return state.withLock { $0.counter.take(endingAt: isLast ? time : nil) }
    }

    func learn(_ change: (inout RecorderFacts) -> Void) { state.withLock { change(&$0.facts) } }

    var history: ClusterHistory { state.withLock { $0.flight.history } }

    var isRecording: Bool { state.withLock { $0.flight.isRecording } }

    private static let mostIncidents = 50

    /// Shows a verdict, either new or left by an earlier recorder.
    func show(_ verdict: ClusterQuestions.Verdict, isNew: Bool) {
        state.withLock { state in
            state.incidents.removeAll { $0.name == verdict.name }
            state.incidents = Array(([verdict] + state.incidents).prefix(FlightDesk.mostIncidents))
            if isNew { state.facts.incidents[verdict.word, default: 0] += 1 }
        }
    }

    // MARK: Requests

    private static let longestSilence = Duration.seconds(30)

    func answer(_ question: StatusQuestion) -> StatusAnswer {
        switch question.path {
        case "/metrics":
            let text = MetricText(accepting: question.accept)
            return StatusAnswer(contentType: text.contentType, body: metrics(text))
        case "/healthz", "/-/healthy":
            // Liveness covers only the recorder: restarting it because the cluster is unhealthy would lose the
            // incident.
            let isAlive = state.withLock { Instant.now - $0.heard < FlightDesk.longestSilence }
            return isAlive ? StatusAnswer("ok") : StatusAnswer(status: 503, "the recorder is stalled")
        case "/readyz", "/-/ready":
            let hasSeen = state.withLock { $0.hasSeenCluster }
            return hasSeen ? StatusAnswer("ok") : StatusAnswer(status: 503, "no server has answered yet")
        case "/": return StatusAnswer(contentType: "text/html; charset=utf-8", body: Array(page.utf8))
        case let path where path.hasPrefix(FlightDesk.stories):
            return pages.page(String(path.dropFirst(FlightDesk.stories.count)))
        default: return .notFound
        }
    }

    private static let stories = "/incidents/"

    private var page: String {
        let time = now
        let growing = store.current.growing
        return state.withLock { state in
            StatusPage(
                history: state.flight.history, now: time, forecast: state.facts.forecast, incidents: state.incidents,
                growing: growing
            ).text
        }
    }

    /// For node_exporter's textfile collector, which has metrics of its own process.
    ///
    /// - Parameter isOnce: a single run, in which nothing was counted.
    func textfile(isOnce: Bool) -> String {
        let time = now
        return state.withLock { state in
            let metrics = ClusterMetrics.all(state.flight.history, at: time, state.facts)
            return MetricText.plain.text(
                of: metrics.filter { !$0.name.hasPrefix("process_") && (!isOnce || $0.kind != .counter) })
        }
    }

    /// Made once a second at most, however many ask.
    func metrics(_ text: MetricText) -> [UInt8] {
        let time = now
        return state.withLock { state in
            if let known = state.texts[text == .openMetrics], Instant.now - known.made < .seconds(1) {
                return known.bytes
            }
            var facts = state.facts
            facts.measureProcess()
            let bytes = Array(text.text(of: ClusterMetrics.all(state.flight.history, at: time, facts)).utf8)
            state.texts[text == .openMetrics] = (.now, bytes)
            return bytes
        }
    }
}

extension RecorderFacts {
    /// What the system says of this process.
    mutating func measureProcess() {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
        func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1e6 }
        cpuSeconds = seconds(usage.ru_utime) + seconds(usage.ru_stime)
        let pages = (try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8))?.split(separator: " ")
        residentBytes = pages.flatMap { $0.count > 1 ? Double($0[1]) : nil }.map {
            $0 * Double(sysconf(Int32(_SC_PAGESIZE)))
        }
    }
}
