package import SystemModel

/// A row of the table of downtime by cause.
package enum DowntimeCause: Sendable, Hashable {
    /// Writes resume by themselves, usually within seconds.
    case brief(EventRate.Cause)
    /// Writes stop until an operator acts or the worker is back.
    case lasting(EventRate.Cause)
    /// A failure is fatal while another worker or server is being repaired or upgraded.
    case secondFault
    /// The failback job's own failovers.
    case failback

    package static let all: [DowntimeCause] =
        EventRate.Cause.allCases.flatMap { [.brief($0), .lasting($0)] } + [.secondFault, .failback]

    /// Its position in `all`.
    var index: Int {
        switch self {
        case .brief(let cause): 2 * cause.index
        case .lasting(let cause): 2 * cause.index + 1
        case .secondFault: Self.all.count - 2
        case .failback: Self.all.count - 1
        }
    }

    package var isLasting: Bool {
        switch self {
        case .lasting, .secondFault: true
        case .brief, .failback: false
        }
    }
}

extension EventRate.Cause {
    fileprivate var index: Int {
        switch self {
        case .workerFailure: 0
        case .zoneFailure: 1
        case .workerUpgrade: 2
        case .rollingRestart: 3
        case .serverCrash: 4
        case .spotInterruption: 5
        case .nfsFailure: 6
        case .slowCommand: 7
        }
    }
}

/// The totals of one simulated year. Times are seconds.
struct YearRecord {
    /// Time in which the loss of some worker, or some zone, would be fatal.
    var workerExposure = 0.0
    var zoneExposure = 0.0
    /// By `DowntimeCause.index`.
    var downtime = Array(repeating: 0.0, count: DowntimeCause.all.count)
    var interruptions = Array(repeating: 0, count: DowntimeCause.all.count)
    /// Interruptions of a second or more.
    var outages = 0
    var lastingOutages = 0
    /// The expected number of events that lose keys or servers.
    var damage = 0.0
    var downtimeByMonth = Array(repeating: 0.0, count: 12)

    /// By `DowntimeCause.index`: the expected outages of rare failures, less those that this year happened to have.
    private(set) var corrections = Array(repeating: (count: 0.0, downtime: 0.0), count: DowntimeCause.all.count)

    var totalDowntime: Double { downtimeByMonth.reduce(0, +) }
    /// It has the same mean as `totalDowntime`, but varies much less from year to year.
    var weightedDowntime: Double { corrections.reduce(totalDowntime) { $0 + $1.downtime } }

    mutating func correct(_ cause: DowntimeCause, length: Double, weight: Double) {
        corrections[cause.index].count += weight
        corrections[cause.index].downtime += weight * length
    }

    /// Records one interruption, cut off at the end of the year and divided among the months that it overlaps.
    ///
    /// - Parameter repeats: how many times the interruption is counted. The repetitions follow each other without a
    ///   gap.
    mutating func add(_ cause: DowntimeCause, from start: Double, for length: Double, repeats: Int) {
        let end = min(start + length * Double(repeats), Arrivals.secondsPerYear)
        let monthLength = Arrivals.secondsPerYear / 12
        guard end > start else { return }
        downtime[cause.index] += end - start
        interruptions[cause.index] += repeats
        if length >= 1 { outages += repeats }
        if cause.isLasting { lastingOutages += 1 }
        for month in min(11, Int(start / monthLength))...min(11, Int(end / monthLength)) {
            let overlapStart = max(start, Double(month) * monthLength)
            let overlapEnd = min(end, Double(month + 1) * monthLength)
            downtimeByMonth[month] += max(0, overlapEnd - overlapStart)
        }
    }
}

/// The course of one simulated year, for a timeline. Times are seconds after its start.
package struct YearHistory: Sendable {
    package struct Event: Sendable {
        package let time: Double
        package let cause: EventRate.Cause
    }

    package struct Outage: Sendable {
        package let time: Double
        package let length: Double
        package let cause: DowntimeCause
    }

    package internal(set) var events: [Event] = []
    package internal(set) var outages: [Outage] = []
    /// The periods in which the loss of some worker would be fatal.
    package internal(set) var exposed: [Range<Double>] = []

    /// Appends a period to `exposed`, and merges it with the previous one if they touch.
    mutating func expose(_ period: Range<Double>) {
        if let last = exposed.last, last.upperBound == period.lowerBound {
            exposed[exposed.count - 1] = last.lowerBound..<period.upperBound
        } else {
            exposed.append(period)
        }
    }
}
