import Recording
import RedisCluster

/// When each node was flagged as failing by others. Distinguishes a server that was down from one that only the
/// recorder could not reach.
struct FailureFlags {
    /// When another node showed a node as failing, by node, µs after the recording's start.
    private var times: [[Int64]]
    /// The period in which each node reported its view.
    private var reportingPeriods: [ClosedRange<Int64>?]
    private let end: Int64

    /// A failure flag may still be shown this long after its cause is gone, µs.
    private static let flagLinger: Int64 = 1_000_000

    init(_ recording: Recording, numbers: [NodeName: Int]) {
        times = Array(repeating: [], count: numbers.count)
        reportingPeriods = Array(repeating: nil, count: numbers.count)
        end = recording.end
        for entry in recording.entries {
            if case .silence = entry { continue }
            guard let node = entry.observer.flatMap({ numbers[$0] }) else { continue }
            let period = reportingPeriods[node] ?? entry.time...entry.time
            reportingPeriods[node] = min(entry.time, period.lowerBound)...max(entry.time, period.upperBound)
        }
        for (observer, interval, line) in recording.shownLines where observer != line.id && line.flags.has(.failing) {
            if let subject = numbers[line.id] { times[subject].append(interval.before) }
        }
    }

    func isSuspected(during silence: RecordedUptime.Silence) -> Bool {
        let last = (silence.ends?.before ?? end).addingReportingOverflow(Self.flagLinger)
        return times[silence.node].contains { $0 >= silence.begins.after && (last.overflow || $0 <= last.partialValue) }
    }

    /// Whether a silence lasted longer than `milliseconds` while another node was being polled throughout.
    func isLong(_ silence: RecordedUptime.Silence, _ milliseconds: Milliseconds) -> Bool {
        let last = silence.ends?.after ?? end
        guard last.microsecondsLater(than: silence.begins.before) / 1000 > milliseconds else { return false }
        return reportingPeriods.enumerated().contains { node, period in
            guard node != silence.node, let period else { return false }
            return period.contains(silence.begins.before) && period.contains(last)
        }
    }
}
