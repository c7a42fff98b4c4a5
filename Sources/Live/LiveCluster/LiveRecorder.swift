package import Recording
package import RedisClient
package import RedisCluster

/// Why a cluster can't be recorded.
package enum LiveClusterError: Error, Equatable, CustomStringConvertible {
    /// No server answered. Carries the reason for each address.
    case noAnswer([String])
    /// Recording was stopped before any node answered.
    case stopped
    /// A server answers but reports no cluster. Carries its reply.
    case noCluster(ServerAddress, String)

    package var description: String {
        switch self {
        case .noCluster(let server, let phrase): "\(server): \(phrase)"
        case .noAnswer(let reasons): reasons.joined(separator: "; ") + LiveClusterError.advice(on: reasons)
        case .stopped: "stopped before any server had answered"
        }
    }

    /// A server that expects TLS closes plain connections.
    private static func advice(on reasons: [String]) -> String {
        reasons.contains { $0.hasSuffix("\(RedisError.reset)") } ? "; if the server uses TLS, add --tls" : ""
    }
}

/// Callbacks for a running recording. They run on the recorder's queue and must not block it.
package struct LiveObserver: Sendable {
    /// Receives the entries as they were observed. Only the file is redacted.
    package var entries: @Sendable ([Recording.Entry]) -> Void
    /// Reports each problem with the recording once.
    package var problem: @Sendable (String) -> Void
    /// Receives the current view of every node when `sendSnapshot` is called.
    package var whole: @Sendable ([Recording.Entry]) -> Void

    package init(
        entries: @escaping @Sendable ([Recording.Entry]) -> Void = { _ in },
        problem: @escaping @Sendable (String) -> Void = { _ in },
        whole: @escaping @Sendable ([Recording.Entry]) -> Void = { _ in }
    ) {
        self.entries = entries
        self.problem = problem
        self.whole = whole
    }
}

/// The summary of a finished recording.
package struct RecordingSummary: Sendable, Equatable {
    package var nodes: Set<NodeName> = []
    /// Addresses that never answered, although the cluster lists a healthy node there.
    package var missing = 0
    /// The number of replies to CLUSTER NODES.
    package var polls = 0
    /// The number of recorded changes in the nodes' views.
    package var changes = 0
    package var notes = 0
    /// The size of the recording's file.
    package var bytes: Int64 = 0

    mutating func count(_ entries: [Recording.Entry]) {
        for entry in entries {
            switch entry {
            case .server(let server): nodes.insert(server.id)
            case .view(let view): nodes.insert(view.observer)
            case .change: changes += 1
            case .note: notes += 1
            case .status, .silence: break
            }
        }
    }
}

/// Records a live cluster until it is stopped.
///
/// This is the thread-safe interface of `RecorderCore`, which holds all state. Each method forwards its call to the
/// core's queue; `Bound` pairs a value with the only queue that may use it.
package final class LiveRecorder: Sendable {
    /// The origin of the recording's times, on CLOCK_MONOTONIC in ns.
    package let origin: UInt64
    /// The wall clock at the start, as in the recording's header: µs since the epoch.
    package let startedAt: Int64
    private let core: Bound<RecorderCore>
    /// Succeeds when the recorder stops, and fails when the file can't be written.
    private let end: Promise

    private init(origin: UInt64, startedAt: Int64, core: Bound<RecorderCore>, end: Promise) {
        self.origin = origin
        self.startedAt = startedAt
        self.core = core
        self.end = end
    }

    deinit {
        let core = core
        core.queue.execute { _ = core.value.close() }
    }

    /// Where a recording goes.
    package struct Destination: Sendable {
        package var path: String
        package var mode: RecordingWriter.Mode

        package init(path: String, mode: RecordingWriter.Mode = .create) {
            self.path = path
            self.mode = mode
        }
    }

    /// Starts recording, and returns when the first server has responded.
    ///
    /// - Parameters:
    ///   - seeds: one or more servers; all others are found through them.
    ///   - destination: the file; without one, only the observer gets the entries.
    ///   - origin: the origin of all times.
    /// - Throws: LiveClusterError if no seed responds, RecordingError if the file can't be written.
    package static func start(
        seeds: [ServerAddress], options: RecordingOptions = RecordingOptions(),
        connection: ConnectionOptions = ConnectionOptions(), to destination: Destination? = nil,
        observer: LiveObserver = LiveObserver(), from origin: Instant = .now
    ) async throws -> LiveRecorder {
        let queue = EventQueue()
        let firstContact = Promise()
        let end = Promise()
        let header = Recording.Header(
            startedAt: WallClock.microseconds, interval: options.interval.microseconds, isRedacted: options.redacts)
        var connection = connection
        connection.connectTimeout = options.connectTimeout
        connection.replyTimeout = connection.tunnel == nil ? options.replyTimeout : TunnelEvidence.replyTimeout
        let core = try await queue.run { [connection] in
            let core = RecorderCore(
                queue: queue, origin: origin, options: options, connection: connection,
                observer: observer, contact: firstContact, end: end)
            core.begin(seeds)
            return Bound(core, to: queue)
        }
        let recorder = LiveRecorder(
            origin: UInt64(origin.nanoseconds), startedAt: header.startedAt, core: core, end: end)
        do {
            try await firstContact.get()
            try await queue.run { try core.value.open(destination, header) }
            return recorder
        } catch {
            _ = try? await recorder.stop()
            throw error
        }
    }

    /// Records an action on the cluster.
    ///
    /// - Parameters:
    ///   - action: for an automated action, the step's name (`kill`, `freeze`, ...). `targets` are the nodes that it
    ///     hit.
    ///   - instant: the time on CLOCK_MONOTONIC in ns; now by default.
    package func note(
        _ text: String, action: String? = nil, targets: [NodeName] = [], mode: String? = nil, at instant: UInt64? = nil
    ) async throws {
        let core = core
        try await core.queue.run {
            core.value.note(Note(at: 0, text: text, action: action, targets: targets, mode: mode), at: instant)
        }
    }

    /// Records the current pods, as kubectl lists them.
    package func show(_ pods: [PodObservation]) {
        let core = core
        core.queue.execute { core.value.show(pods) }
    }

    /// Reports a problem to the observer, unless it was reported before.
    package func report(_ problem: String) {
        let core = core
        core.queue.execute { core.value.report(problem) }
    }

    /// Sends every node's current view to the observer. A new recording can start from these entries.
    package func sendSnapshot() {
        let core = core
        core.queue.execute { core.value.sendSnapshot() }
    }

    /// Sets the TLS options and the credentials for new connections, for example after a password change.
    package func connect(with options: ConnectionOptions) {
        let core = core
        core.queue.execute { core.value.connect(with: options) }
    }

    /// Returns when the recorder is stopped. Throws RecordingError when the file can't be written any more.
    package func wait() async throws { try await end.get() }

    /// Ends the recording; the file is complete when this returns. May be called again.
    ///
    /// - Throws: RecordingError if not everything could be written.
    @discardableResult
    package func stop() async throws -> RecordingSummary {
        let core = core
        let summary = try await core.queue.run { core.value.close() }
        try await end.get()
        return summary
    }
}
