package import Recording
import RedisCluster

/// Counts a live cluster's worker failures, drains, rolling restarts and crashes from the way in which its servers
/// stop.
///
/// Stops that follow each other within ten minutes form one episode, which is counted when it is over.
package struct EventCounter: Sendable {
    package struct Tally: Sendable, Equatable {
        /// The observation time, in µs.
        package var time: Int64 = 0
        /// The observation time summed over all workers, in µs.
        package var workerTime: Int64 = 0
        /// The observation time summed over all servers, in µs.
        package var serverTime: Int64 = 0
        package var workerFailures = 0
        package var drains = 0
        package var rollingRestarts = 0
        package var serverCrashes = 0

        package init() {}
    }

    /// A period in which one server is down.
    private struct Stop: Sendable {
        enum StopKind {
            /// Its pod was deleted or replaced, or its host shut down after closing the port.
            case planned
            /// The process exited, and its host stayed up.
            case exited
            /// The server stopped responding without closing its port.
            case vanished
        }

        let server: NodeName
        let pod: String?
        let worker: String
        let since: Int64
        var stopKind: StopKind
        /// Nil while the server is down.
        var until: Int64?
        /// The server came back with a new run ID.
        var hasRestarted = false
    }

    private var tally = Tally()
    private var servers: [NodeName: ObservedServer] = [:]
    private var episode: [Stop] = []
    /// The worker of each server when the episode began.
    private var placement: [NodeName: String] = [:]
    /// Servers whose stop has been counted, and that are not back yet.
    private var stillAway = Set<NodeName>()
    /// The servers in `stillAway` that have answered again since the last `advance`.
    private var returning = Set<NodeName>()
    private var lastChange: Int64 = 0
    private var lastTick: Int64?

    /// An episode ends after this time without a stop or restart. All durations are in µs.
    private static let episodeGap: Int64 = 600_000_000
    /// An episode ends after this time at the latest, because a pod that keeps crashing would never leave a gap.
    private static let longestEpisode: Int64 = 6 * 3_600_000_000
    /// A shorter silence is a pause of the server or the network.
    private static let shortestFailure: Int64 = 60_000_000

    package init() {}

    package mutating func add(_ entry: Recording.Entry) {
        switch entry {
        case .server(let server): handleServer(server)
        case .silence(let silence) where !silence.isRefusal: handleSilence(silence)
        case .silence, .view, .change, .status, .note: break
        }
    }

    /// Adds the observation time since the last call, and counts the episode if it is over. No time is added while the
    /// recorder is cut off from all servers.
    package mutating func advance(to now: Int64, _ liveState: LiveClusterState) {
        defer { lastTick = now }
        guard !liveState.isBlind else {
            // The recorder is cut off, so the servers' state is unknown.
            episode.removeAll { $0.stopKind == .vanished && $0.until == nil }
            return
        }
        servers = servers.filter { liveState.servers[$0.key] != nil }
        // Removal is delayed until now, so that the new run ID of a returning server doesn't count as another stop.
        stillAway.subtract(returning)
        returning = []
        let elapsed = max(0, now - (lastTick ?? now))
        tally.time += elapsed
        tally.workerTime += elapsed * Int64(Set(servers.values.map(Self.worker)).count)
        tally.serverTime += elapsed * Int64(servers.count)
        let episodeStart = episode.first?.since ?? now
        if now - lastChange > Self.episodeGap || now - episodeStart > Self.longestEpisode {
            endEpisode(at: now)
        }
    }

    /// The counts since the last call.
    ///
    /// - Parameter endingAt: the time at which the recorder stops. An unfinished episode is counted as it is.
    package mutating func take(endingAt: Int64? = nil) -> Tally {
        if let endingAt { endEpisode(at: endingAt) }
        defer { tally = Tally() }
        return tally
    }

    /// Without Kubernetes, each address is a host.
    private static func worker(of server: ObservedServer) -> String { server.worker ?? server.address.ip }

    // MARK: Stops

    /// The index in `episode` of the server's ongoing stop, if any.
    private func openStop(of server: NodeName) -> Int? { episode.lastIndex { $0.server == server && $0.until == nil } }

    private mutating func beginStop(of server: ObservedServer, at time: Int64, _ stopKind: Stop.StopKind) {
        if episode.isEmpty { placement = servers.mapValues(Self.worker) }
        episode.append(
            Stop(server: server.id, pod: server.pod, worker: Self.worker(of: server), since: time, stopKind: stopKind))
        lastChange = time
    }

    /// Detects a restart from a new run ID, and a planned stop from a terminating pod.
    private mutating func handleServer(_ server: ObservedServer) {
        defer { servers[server.id] = server }
        guard let before = servers[server.id] else { return }
        if stillAway.contains(server.id) {
            if server.runID != before.runID { stillAway.remove(server.id) }
        } else if server.runID != before.runID {
            // A restart can be quicker than the polling.
            let wasStopMissed = episode.last(where: { $0.server == server.id })?.hasRestarted ?? true
            if wasStopMissed {
                beginStop(of: before, at: server.at, .exited)
            }
            guard let index = episode.lastIndex(where: { $0.server == server.id }) else { return }
            let length = server.at - episode[index].since
            // A new address means a new pod. That was planned, unless the server had been silent for as long as after a
            // worker failure.
            let wasReplaced =
                server.address != before.address
                && (episode[index].stopKind == .exited || length < Self.shortestFailure)
            if wasReplaced { episode[index].stopKind = .planned }
            episode[index].until = server.at
            episode[index].hasRestarted = true
            lastChange = server.at
        } else if server.podPhase == "Terminating", before.podPhase != "Terminating", openStop(of: server.id) == nil {
            beginStop(of: before, at: server.at, .planned)
        }
    }

    private mutating func handleSilence(_ silence: ObservedSilence) {
        guard let server = servers[silence.observer] else { return }
        guard !stillAway.contains(server.id) else {
            if silence.kind == .answers { returning.insert(server.id) }
            return
        }
        let time = silence.interval.before
        switch (silence.kind, openStop(of: server.id)) {
        case (.refused, nil): beginStop(of: server, at: time, .exited)
        case (.timeout, nil): beginStop(of: server, at: time, .vanished)
        // First the port closed and then the host went silent, as in an orderly shutdown.
        case (.timeout, let index?) where episode[index].stopKind == .exited: episode[index].stopKind = .planned
        case (.answers, let index?) where episode[index].stopKind != .planned: episode[index].until = time
        default: break
        }
    }

    // MARK: Episodes

    /// Counts the episode's worker failures, and then either one rolling restart or its crashes and drains.
    private mutating func endEpisode(at now: Int64) {
        let failures = episode.filter {
            $0.stopKind == .vanished && ($0.until ?? now) - $0.since >= Self.shortestFailure
        }
        tally.workerFailures += Set(failures.map(\.worker)).count
        let cleanStops = episode.filter { $0.stopKind != .vanished }
        stillAway.formUnion(episode.filter { $0.until == nil }.map(\.server))
        episode = []
        if isRollingRestart(cleanStops) {
            tally.rollingRestarts += 1
            return
        }
        tally.serverCrashes += cleanStops.count { $0.stopKind == .exited && ($0.hasRestarted || $0.until == nil) }
        // A worker is drained if all the servers that it had at first were stopped on it.
        let planned = cleanStops.filter { $0.stopKind == .planned }
        tally.drains += Set(planned.map(\.worker)).count { worker in
            let originalServers = placement.filter { $0.value == worker }.keys
            return originalServers.allSatisfy { server in
                planned.contains { $0.server == server && $0.worker == worker }
            }
        }
    }

    /// Whether every server stopped exactly once, in the manner of a rolling restart. Pods must stop from the highest
    /// ordinal of their StatefulSet down. Servers without pods must exit while their host stays up.
    private func isRollingRestart(_ stops: [Stop]) -> Bool {
        guard stops.count > 1, stops.count == placement.count, Set(stops.map(\.server)).count == stops.count else {
            return false
        }
        let pods = stops.compactMap { $0.pod?.wholeMatch(of: /(?<statefulSet>.*)-(?<ordinal>[0-9]+)/) }
        guard pods.count == stops.count else { return stops.allSatisfy { $0.stopKind == .exited } }
        return Dictionary(grouping: pods) { $0.output.statefulSet }.values.allSatisfy { set in
            let ordinals = set.compactMap { Int($0.output.ordinal) }
            return ordinals == ordinals.sorted(by: >)
        }
    }
}
