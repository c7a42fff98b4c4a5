import Recording
import RedisCluster
import Wording

/// Periods in which the recorder could not see running nodes: it had lost its connection, was rejected, or never
/// reached them. Runs are not observed in these periods either.
package struct BlindSpots: Sendable {
    /// By node.
    private let times: [[Range<Int64>]]

    private init(times: [[Range<Int64>]]) { self.times = times }

    package static let none = BlindSpots(times: [])

    /// µs after the recording's start.
    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime) {
        var first = [Int64](repeating: .max, count: names.count)
        let numbers = Dictionary(names.enumerated().map { ($1, $0) }) { first, _ in first }
        for case .view(let seen) in recording.entries {
            guard let node = numbers[seen.observer] else { continue }
            first[node] = min(first[node], seen.interval.before)
        }
        let beginning = FirstViews(recording).latest
        times = names.indices.map { node in
            let before = first[node] > beginning ? [Int64.min..<first[node]] : []
            return before
                + uptime.silences.filter { $0.node == node && ($0.isRecorderFault || uptime.areAllSilent(during: $0)) }
                .map { $0.begins.after..<max($0.ends?.before ?? .max, $0.begins.after) }
        }
    }

    /// In ns after `fault`, itself µs after the recording's start.
    func since(_ fault: Int64) -> BlindSpots {
        func time(_ time: Int64) -> Int64 {
            time == .min || time == .max ? time : time.microsecondsLater(than: fault) * 1000
        }
        return BlindSpots(times: times.map { $0.map { time($0.lowerBound)..<time($0.upperBound) } })
    }

    /// Describes the gaps that are not just momentary. Times are µs after the recording's start.
    func remarks(_ names: [NodeName]) -> [String] {
        func seconds(_ time: Int64) -> String { Digits.fixed(Double(time) / 1e6, 1) }
        return zip(names, times).flatMap { name, spots in
            spots.filter { $0.upperBound.microsecondsLater(than: $0.lowerBound) > 1_000_000 }.map { spot in
                let from = spot.lowerBound == .min ? "" : " from \(seconds(spot.lowerBound)) s"
                let to = spot.upperBound == .max ? " to the end" : " to \(seconds(spot.upperBound)) s"
                // A node that never answered may have been down.
                let isThere = spot.lowerBound == .min ? "" : ", though it was running"
                return "the recorder got no answer from \(name.shortText)\(from)\(to)\(isThere)"
            }
        }
    }

    func of(_ node: Int) -> [Range<Int64>] { times.indices.contains(node) ? times[node] : [] }
}
