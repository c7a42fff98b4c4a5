import Recording
import RedisCluster

/// Where the node timeout of a replay comes from.
package enum NodeTimeoutSource: String, Sendable {
    /// The servers reported it through CONFIG GET.
    case told
    /// `--set`.
    case set
    /// Not reported; estimated from the times at which servers were flagged PFAIL.
    case reckoned
    /// Not reported, and no server was flagged PFAIL: the model's value is used.
    case assumed
}

/// Estimates cluster-node-timeout from a recording if CONFIG GET is refused, as on managed services.
///
/// A node is flagged PFAIL in the first 100 ms tick in which its ping has waited longer than the timeout (clusterCron).
/// The line that first shows `fail?` says when that ping was sent. It uses the observer's clock, which is within a few
/// ms of the recorder's.
struct NodeTimeoutEvidence {
    /// In ms; nil if no node was flagged PFAIL.
    let timeout: Milliseconds?

    private struct ObserverAndSubject: Hashable {
        var observer: NodeName
        var subject: NodeName
    }

    /// The longest time from the timeout until the flag is set: one tick, with a margin, in ms.
    private static let tickDelay: Int64 = 110

    init(_ recording: Recording) {
        var flaggedPairs = Set<ObserverAndSubject>()
        // Each first PFAIL gives a lower and an upper bound for the timeout, in ms.
        var earliest: [Int64] = []
        var latest: [Int64] = []
        for case .change(let change) in recording.entries {
            for line in change.lines where line.flags.has(.pfail) && line.pingSent.isValidTimestamp {
                guard flaggedPairs.insert(ObserverAndSubject(observer: change.observer, subject: line.id)).inserted
                else { continue }
                let sent = (line.pingSent * 1000).microsecondsLater(than: recording.header.startedAt)
                earliest.append(change.interval.after.microsecondsLater(than: sent) / 1000 - Self.tickDelay)
                latest.append(change.interval.before.microsecondsLater(than: sent) / 1000)
            }
        }
        guard !latest.isEmpty else {
            timeout = nil
            return
        }
        // Ignore the tightest fifth of the bounds on each side, which tolerates late answers and clock differences.
        let low = earliest.sorted()[(earliest.count - 1) * 4 / 5]
        let high = latest.sorted()[(latest.count - 1) / 5]
        timeout = Self.roundest(from: max(1, min(low, high)), to: max(1, low, high))
    }

    /// The roundest number in a range, because people configure round timeouts.
    static func roundest(from low: Int64, to high: Int64) -> Milliseconds {
        for unit in [5000, 1000, 500, 100, 50, 10] as [Int64] {
            let candidate = high / unit * unit
            if candidate >= max(low, 1) { return candidate }
        }
        return (low + high) / 2
    }
}
