import LiveCluster
import RedisClient
import Synchronization

/// Keeps a `LiveRecorder` running. It starts a new one if no server answers for a long time, because all servers may
/// have moved, and the seeds' names may resolve differently by now.
final class RecorderSupervisor: Sendable {
    private struct State {
        var recorder: LiveRecorder?
        var pods: [PodObservation] = []
        /// When kubectl was last called. Each call costs 0.1 s of CPU time.
        var podsListedAt = Instant.distantPast
    }

    private let seeds: [ServerAddress]
    private let options: RecordingOptions
    /// Returns the current connection options, whose password or certificates may have been rotated.
    private let connect: @Sendable () throws -> ConnectionOptions
    private let observer: LiveObserver
    private let members: MembersFile
    /// Time zero for all successive recorders, so that their entries share one clock.
    private let origin: Instant
    private let log: WatchLog
    private let state = Mutex(State())

    /// The recorder is replaced if no server has answered for this many seconds.
    private static let maxSilence = 60

    init(
        seeds: [ServerAddress], options: RecordingOptions, observer: LiveObserver, members: MembersFile,
        origin: Instant,
        log: WatchLog, connect: @escaping @Sendable () throws -> ConnectionOptions
    ) {
        self.seeds = seeds
        self.options = options
        self.observer = observer
        self.members = members
        self.origin = origin
        self.log = log
        self.connect = connect
    }

    var recorder: LiveRecorder? { state.withLock { $0.recorder } }

    /// Whether kubectl should list the pods now: always during an incident or while no pod is known, and otherwise once
    /// per `podInterval`. A true result starts the next interval.
    func wantsPods(isQuiet: Bool) -> Bool {
        state.withLock { state in
            let isUrgent = !isQuiet || state.pods.isEmpty
            guard isUrgent || Instant.now - state.podsListedAt >= RecorderSupervisor.podInterval else { return false }
            state.podsListedAt = .now
            return true
        }
    }

    private static let podInterval = Duration.seconds(20)

    /// Passes the pods to the recorder, and keeps them as additional seeds for the next one.
    func show(_ pods: [PodObservation]) {
        state.withLock { $0.pods = pods }
        recorder?.show(pods)
    }

    /// Starts a recorder on the seeds and on the running pods or, without pods, on the remembered members.
    ///
    /// - Throws: LiveClusterError if no server responds.
    func start() async throws {
        let port = seeds.first?.port ?? ServerAddress.defaultPort
        let runningPodIPs = state.withLock { $0.pods }.filter { $0.phase == "Running" }.flatMap(\.addresses)
        let podAddresses = runningPodIPs.map { ServerAddress(host: $0, port: port) }.filter { !seeds.contains($0) }
        var options = options
        if podAddresses.isEmpty { options.formerMembers = members.members }
        let newRecorder = try await LiveRecorder.start(
            seeds: seeds + podAddresses, options: options, connection: try connect(), observer: observer, from: origin)
        state.withLock { state in
            state.recorder = newRecorder
            state.podsListedAt = .distantPast
            newRecorder.show(state.pods)
        }
    }

    /// Keeps a recorder running until the task is cancelled.
    ///
    /// - Parameters:
    ///   - isHeard: whether any server answers.
    ///   - problem: called with the reason why no recorder can be started, and with nil once one has started.
    func keepRunning(isHeard: () -> Bool, problem: (String?) -> Void) async {
        var lastProblem = ""
        while !Task.isCancelled {
            do {
                try await start()
            } catch {
                if "\(error)" != lastProblem { log.say(.error, "no server answers", ("reason", "\(error)")) }
                lastProblem = "\(error)"
                problem(lastProblem)
                try? await Task.sleep(for: .seconds(2))
                continue
            }
            lastProblem = ""
            problem(nil)
            log.say(.info, "watching", ("seeds", seeds.map(\.description).joined(separator: ",")))
            var silentSeconds = 0
            while silentSeconds < RecorderSupervisor.maxSilence, !Task.isCancelled {
                try? await Task.sleep(for: .seconds(1))
                silentSeconds = isHeard() ? 0 : silentSeconds + 1
            }
            if !Task.isCancelled { log.say(.warn, "no server answers; rediscovering the cluster") }
            await stop()
        }
    }

    func stop() async {
        let old = state.withLock { state in
            defer { state.recorder = nil }
            return state.recorder
        }
        _ = try? await old?.stop()
    }
}
