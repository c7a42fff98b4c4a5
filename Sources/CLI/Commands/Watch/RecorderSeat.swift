import Foundation
import LiveCluster
import RedisClient
import Synchronization

/// The active recorder. It is replaced if no server answers for a long time: all servers may have moved, and names may
/// resolve differently.
final class RecorderSeat: Sendable {
    private struct State {
        var recorder: LiveRecorder?
        var pods: [PodObservation] = []
        var heard = Instant.now
        /// When kubectl was asked last; each time it costs a tenth of a second of a core.
        var asked = Instant.distantPast
    }

    private let seeds: [ServerAddress]
    private let options: RecordingOptions
    private let connect: @Sendable () throws -> ConnectionOptions
    private let observer: LiveObserver
    private let origin: Instant
    private let log: WatchLog
    private let state = Mutex(State())

    private static let longestDeafness = Duration.seconds(60)

    init(
        seeds: [ServerAddress], options: RecordingOptions, observer: LiveObserver, origin: Instant, log: WatchLog,
        connect: @escaping @Sendable () throws -> ConnectionOptions
    ) {
        self.seeds = seeds
        self.options = options
        self.observer = observer
        self.origin = origin
        self.log = log
        self.connect = connect
    }

    var recorder: LiveRecorder? { state.withLock { $0.recorder } }

    /// - Parameter isCalm: nothing happens to the cluster.
    func wantsPods(isCalm: Bool) -> Bool {
        state.withLock { state in
            guard !isCalm || state.pods.isEmpty || Instant.now - state.asked >= RecorderSeat.podInterval else {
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

    /// Where servers may be.
    private var addresses: [ServerAddress] {
        let port = seeds.first?.port ?? ServerAddress.defaultPort
        let pods = state.withLock { $0.pods }.filter { $0.phase == "Running" }.flatMap(\.addresses)
        return seeds + pods.map { ServerAddress(host: $0, port: port) }.filter { !seeds.contains($0) }
    }

    /// Tries until a server answers; false if the task was cancelled. `wait` passes the time between two tries.
    func begin(wait: () async -> Void) async -> Bool {
        var last = ""
        while !Task.isCancelled {
            do {
                let new = try await LiveRecorder.start(
                    seeds: addresses, options: options, connection: try connect(), observer: observer, from: origin)
                state.withLock { state in
                    state.recorder = new
                    state.heard = .now
                }
                log.say(.info, "watching", ("seeds", seeds.map(\.description).joined(separator: ",")))
                return true
            } catch {
                if "\(error)" != last { log.say(.error, "no server answers", ("reason", "\(error)")) }
                last = "\(error)"
                await wait()
            }
        }
        return false
    }

    /// - Parameter isHeard: whether any server answers.
    func replaceIfDeaf(isHeard: Bool, wait: () async -> Void) async {
        let isDeaf = state.withLock { state in
            if isHeard { state.heard = .now }
            return Instant.now - state.heard > RecorderSeat.longestDeafness
        }
        guard isDeaf else { return }
        log.say(.warn, "no server answers; rediscovering the cluster")
        await stop()
        _ = await begin(wait: wait)
    }

    func stop() async {
        let old = state.withLock { state in
            defer { state.recorder = nil }
            return state.recorder
        }
        _ = try? await old?.stop()
    }
}
