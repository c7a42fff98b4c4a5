import LiveCluster
import RedisClient
import Synchronization

/// The active recorder. It is replaced if no server answers for a long time: all servers may have moved, and names may
/// resolve differently.
final class RecorderSupervisor: Sendable {
    private struct State {
        var recorder: LiveRecorder?
        var pods: [PodObservation] = []
        /// When kubectl was last called. Each call costs 0.1 s of CPU time.
        var asked = Instant.distantPast
    }

    private let seeds: [ServerAddress]
    private let options: RecordingOptions
    private let connect: @Sendable () throws -> ConnectionOptions
    private let observer: LiveObserver
    private let members: MembersFile
    private let origin: Instant
    private let log: WatchLog
    private let state = Mutex(State())

    /// Seconds.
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

    /// - Parameter isQuiet: whether the cluster is quiet.
    func wantsPods(isQuiet: Bool) -> Bool {
        state.withLock { state in
            guard !isQuiet || state.pods.isEmpty || Instant.now - state.asked >= RecorderSupervisor.podInterval else {
                return false
            }
            state.asked = .now
            return true
        }
    }

    private static let podInterval = Duration.seconds(20)

    /// Takes the pods that kubectl reports; their addresses are tried if no other server is found.
    func show(_ pods: [PodObservation]) {
        state.withLock { $0.pods = pods }
        recorder?.show(pods)
    }

    /// Starts a recorder on the seeds and on the running pods or, without pods, on the remembered members.
    ///
    /// - Throws: LiveClusterError if no server responds.
    func start() async throws {
        let port = seeds.first?.port ?? ServerAddress.defaultPort
        let running = state.withLock { $0.pods }.filter { $0.phase == "Running" }.flatMap(\.addresses)
        let pods = running.map { ServerAddress(host: $0, port: port) }.filter { !seeds.contains($0) }
        var options = options
        if pods.isEmpty { options.formerMembers = members.members }
        let new = try await LiveRecorder.start(
            seeds: seeds + pods, options: options, connection: try connect(), observer: observer, from: origin)
        state.withLock { state in
            state.recorder = new
            state.asked = .distantPast
            new.show(state.pods)
        }
    }

    /// Keeps a recorder running until the task is cancelled.
    ///
    /// - Parameters:
    ///   - isHeard: whether any server answers.
    ///   - problem: called with the reason why no recorder can be started, and with nil once one has started.
    func keepRunning(isHeard: () -> Bool, problem: (String?) -> Void) async {
        var last = ""
        while !Task.isCancelled {
            do {
                try await start()
            } catch {
                if "\(error)" != last { log.say(.error, "no server answers", ("reason", "\(error)")) }
                last = "\(error)"
                problem(last)
                try? await Task.sleep(for: .seconds(2))
                continue
            }
            last = ""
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
