package import Recording
import RedisCluster

/// Decides what to record: from before an incident until the cluster is quiet again.
///
/// A value without I/O. Timestamped observations go in, and the writes to perform come out.
///
/// The caller passes new entries to `take`, periodic full views to `takeSnapshot`, and the time to `observe`. Recent
/// entries stay in `memory`, so that a recording can begin before its trigger. Times are in µs.
package struct FlightRecorder: Sendable {
    package enum Write: Sendable, Equatable {
        /// Starts a recording at `start`, µs on the recorder's clock, with the buffered entries.
        case begin(start: Int64, trigger: String, [Recording.Entry])
        case append([Recording.Entry])
        case end
    }

    package struct Limits: Sendable {
        /// The maximum age (µs) and size of the in-memory buffer. It only has to cover `lead`.
        package var memory = (longest: Int64(60_000_000), maxBytes: 64 << 20)
        /// A recording begins at least this long before the incident's first sign, in µs. A replay needs that time to
        /// learn when the servers ping each other.
        package var lead: Int64 = 30_000_000
        /// The quiet time after the last change that ends an incident, in µs. A replay looks no further than this.
        package var quietPeriod: Int64 = 120_000_000
        /// The maximum length of a recording if the cluster does not recover, µs.
        package var longest: Int64 = 6 * 3_600_000_000

        /// A recording of this age is split as soon as the cluster is healthy for a moment, µs.
        package var splitAfter: Int64 = 300_000_000
        /// A recording is split, healthy or not, once its periods with changes add up to this time, in µs.
        package var longestActivity: Int64 = 600_000_000

        package init() {}
    }

    private struct Incident: Sendable {
        var triggeredAt: Int64
        var lastChange: Int64
        /// The origin of the recording's times.
        var start: Int64
        /// The total length of the periods between full views in which something changed.
        var activity: Int64 = 0
        var lastSnapshot: Int64
    }

    private let limits: Limits
    package private(set) var history = ClusterHistory()
    package private(set) var memory: FlightBuffer
    /// Nil unless a recording is in progress.
    private var incident: Incident?
    /// A closed connection. It is not yet known whether the server died or only the connection.
    private var closedConnection: (server: NodeName, description: String, time: Int64)?
    private var hasSnapshot = false

    package init(limits: Limits = Limits()) {
        self.limits = limits
        memory = FlightBuffer(longest: limits.memory.longest, maxBytes: limits.memory.maxBytes)
    }

    package var isRecording: Bool { incident != nil }

    /// Takes a periodic full view of every server. A recording can start here.
    ///
    /// This is also where a long incident is split, so that each part can be replayed.
    package mutating func takeSnapshot(_ entries: [Recording.Entry]) -> [Write] {
        memory.begin(entries)
        hasSnapshot = true
        let now = history.now
        guard var current = incident, !entries.isEmpty else { return [] }
        if current.lastChange > current.lastSnapshot { current.activity += now - current.lastSnapshot }
        current.lastSnapshot = now
        incident = current
        let isPause = isHealthy && now - current.lastChange >= Self.shortestPause
        let isLong = now - current.triggeredAt >= limits.splitAfter
        let isTooActive = current.activity >= limits.longestActivity
        guard (isLong && isPause) || isTooActive else { return [] }
        memory.forgetEarlierParts()
        var writes = finish()
        if !isPause { writes.append(begin("the incident continues", at: now)) }
        return writes
    }

    /// A healthy cluster must be unchanged for this long before a recording is split, in µs.
    private static let shortestPause: Int64 = 5_000_000

    private var isHealthy: Bool { !history.liveState.shards.contains(where: \.isDown) }

    /// Takes new observations. They extend the current recording, or start one if they show an incident.
    package mutating func take(_ entries: [Recording.Entry]) -> [Write] {
        var trigger: (description: String, time: Int64)?
        for entry in entries {
            // Until every node has been seen once, all entries look new.
            // The trigger and the activity are judged against the state before this entry, so `history.add` comes last.
            if hasSnapshot, trigger == nil, incident == nil { trigger = self.trigger(entry) }
            let previousView = entry.observer.flatMap { history.liveState.servers[$0]?.view }
            if entry.isUnusualActivity(since: previousView) { incident?.lastChange = entry.time }
            history.add(entry)
            memory.add(entry)
        }
        history.dropEndedEvents()
        if let incident { return [.append(entries.map { $0.relative(to: incident.start) })] }
        return trigger.map { [begin($0.description, at: $0.time)] } ?? []
    }

    /// The first sign of an incident, if this entry is or confirms one. A closed connection counts only if the server
    /// does not answer again at once. Until that is known, this keeps it in `closedConnection`.
    private mutating func trigger(_ entry: Recording.Entry) -> (description: String, time: Int64)? {
        if let closedConnection {
            if case .silence(let silence) = entry, silence.observer == closedConnection.server,
                silence.kind == .answers || silence.isRefusal
            {
                self.closedConnection = nil
            } else if entry.time - closedConnection.time >= ClusterHistory.shortest {
                return (closedConnection.description, closedConnection.time)
            }
        }
        guard let phrase = IncidentTrigger.of(entry, history.liveState) else { return nil }
        guard case .silence(let silence) = entry, silence.kind == .refused else { return (phrase, entry.time) }
        if closedConnection == nil { closedConnection = (silence.observer, phrase, entry.time) }
        return nil
    }

    /// Saves the buffer on request, or resumes an interrupted incident.
    package mutating func save(_ phrase: String) -> [Write] {
        incident == nil ? [begin(phrase, at: history.now)] : []
    }

    private mutating func begin(_ phrase: String, at time: Int64) -> Write {
        let (start, entries) = memory.since(time, lead: limits.lead) ?? (time, [])
        closedConnection = nil
        incident = Incident(triggeredAt: time, lastChange: time, start: start, lastSnapshot: time)
        return .begin(start: start, trigger: phrase, entries.map { $0.relative(to: start) })
    }

    /// Handles the passage of time: starts a recording if a connection has stayed closed, or ends one that is over.
    package mutating func observe(at now: Int64) -> [Write] {
        guard let incident else {
            guard let closedConnection, now - closedConnection.time >= ClusterHistory.shortest else { return [] }
            return [begin(closedConnection.description, at: closedConnection.time)]
        }
        let isQuiet = now - incident.lastChange >= limits.quietPeriod
        let isTooLong = now - incident.triggeredAt >= limits.longest
        guard (isQuiet && isHealthy) || isTooLong else { return [] }
        return finish()
    }

    /// Completes the current recording, if any.
    package mutating func finish() -> [Write] {
        guard incident != nil else { return [] }
        incident = nil
        return [.end]
    }
}

extension Recording.Entry {
    /// The entry with times relative to `start`. Negative poll times are clamped to 0.
    fileprivate func relative(to start: Int64) -> Recording.Entry {
        switch shifted(by: -start) {
        case .view(var view):
            view.interval.startAtZero()
            return .view(view)
        case .change(var change):
            change.interval.startAtZero()
            return .change(change)
        case .status(var status):
            status.interval.startAtZero()
            return .status(status)
        case .silence(var silence):
            silence.interval.startAtZero()
            return .silence(silence)
        case let entry: return entry
        }
    }
}

extension ObservedInterval {
    fileprivate mutating func startAtZero() {
        after = max(0, after)
        before = max(0, before)
    }
}
