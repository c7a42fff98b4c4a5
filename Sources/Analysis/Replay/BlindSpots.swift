import Recording
import RedisCluster
import Wording

/// Periods in which the recorder could not see running nodes: it had lost its connection, was rejected, or never
/// reached them. Simulated runs are not observed in these periods either, so that the comparison is fair.
package struct BlindSpots: Sendable {
    /// By node. A bound of `.min` means from the start, and `.max` until the end.
    private let times: [[Range<Int64>]]

    private init(times: [[Range<Int64>]]) { self.times = times }

    package static let none = BlindSpots(times: [])

    /// The resulting times are µs after the recording's start.
    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime) {
        let firstAnswers = recording.firstAnswers(of: names)
        let beginning = FirstViews(recording).latest
        times = names.indices.map { node in
            var spots: [Range<Int64>] = []
            if firstAnswers[node] > beginning { spots.append(Int64.min..<firstAnswers[node]) }
            for silence in uptime.silences where silence.node == node {
                if let answer = silence.lateAnswer, let back = silence.ends { spots.append(back.after..<answer) }
                guard silence.isRecorderFault || uptime.areAllSilent(during: silence) else { continue }
                let start = silence.begins.after
                let end = silence.ends?.before ?? .max
                spots.append(start..<max(end, start))
            }
            return spots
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
                let runningClause = spot.lowerBound == .min ? "" : ", though it was running"
                return "the recorder got no answer from \(name.shortText)\(from)\(to)\(runningClause)"
            }
        }
    }

    func of(_ node: Int) -> [Range<Int64>] { times.indices.contains(node) ? times[node] : [] }
}
