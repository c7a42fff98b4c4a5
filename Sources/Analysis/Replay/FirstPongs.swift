import Recording
import RedisCluster

/// When restarted servers first heard from their peers again, by their own report.
///
/// A pod's address disappears with the pod, so a poll may hang for a second and the first answer comes long after the
/// server is back. But a starting server forgets its pong times (clusterLoadConfig) and pings all peers in its first
/// tick. The earliest pong in its first view marks that moment.
struct FirstPongs {
    /// By node, in the order in which views came; µs after the recording's start, on the server's own clock.
    private var pongs: [[(shown: Int64, earliest: Int64)]]

    init(_ recording: Recording, numbers: [NodeName: Int]) {
        pongs = Array(repeating: [], count: numbers.count)
        for case .view(let seen) in recording.entries {
            let peers = seen.view.nodes.filter { !$0.flags.has(.myself) }
            let times = peers.map(\.pongReceived).filter(\.isValidTimestamp)
            guard let node = numbers[seen.observer], let first = times.min() else { continue }
            let earliest = (first * 1000).microsecondsLater(than: recording.header.startedAt)
            pongs[node].append((seen.interval.before, earliest))
        }
    }

    /// When a server was back, given the interval of its first answer; nil if it reports no pong, or its clock differs.
    func first(of node: Int, answering answer: ObservedInterval) -> ObservedInterval? {
        guard let pong = pongs[node].first(where: { $0.shown >= answer.before })?.earliest,
            pong >= answer.after, pong < answer.before
        else { return nil }
        // It is printed in whole ms.
        return ObservedInterval(after: pong, before: min(pong + 1000, answer.before))
    }
}
