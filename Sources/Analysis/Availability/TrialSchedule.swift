import SystemModel

/// Decides when a year tries a rare failure, and how many real failures each trial represents.
///
/// Its clock runs only while that failure could be fatal, which may be a few hours or the whole year. That time is
/// divided into periods, and each period has its trials at one random moment. Times are seconds on that clock.
struct TrialSchedule {
    /// The failures that can stop writes for hours.
    static let causes: [EventRate.Cause] = [.workerFailure, .zoneFailure, .nfsFailure]
    /// The first years have more periods, because a large cluster gets no other years.
    private static let earlyYears: Int = 12
    private static let periodsPerYear: (early: Int, later: Int) = (16, 4)
    private static let shortestPeriod: Double = 600

    let cause: EventRate.Cause
    /// False if this year has no trials, because the failure is frequent enough or never occurs.
    private(set) var isActive: Bool = false

    private let arrivals: Arrivals
    private let perSecond: Double
    private var elapsed: Double = 0
    private var elapsedInEarlierYears: Double = 0
    private var periodLengths: ClosedRange<Double> = 0...0
    private var period: (start: Double, length: Double) = (0, 0)
    /// The period's position in the sequences of `arrivals`, and the time of its trials.
    private var position: Int = 0
    private var dueAt: Double = 0

    init(_ cause: EventRate.Cause, _ arrivals: Arrivals) {
        self.cause = cause
        self.arrivals = arrivals
        perSecond = arrivals.rate(of: cause) / Arrivals.secondsPerYear
    }

    /// The number of evenly spaced workers or zones that are tried at one moment.
    private var targets: Int { cause == .nfsFailure ? 1 : 3 }

    /// Call it for each year in turn. The periods are fitted to the earlier years, so they don't bias this one.
    mutating func begin(year: Int) {
        elapsedInEarlierYears += elapsed
        elapsed = 0
        let (early, later) = Self.periodsPerYear
        let count: Double = Double(year < Self.earlyYears ? early : later)
        let usual: Double = max(Self.shortestPeriod, elapsedInEarlierYears / Double(max(1, year)) / count)
        periodLengths = usual...max(usual, Arrivals.secondsPerYear / count)
        isActive = perSecond > 0 && 2 * perSecond * usual < Double(targets)
        position = later * year + (early - later) * min(year, Self.earlyYears)
        startPeriod(at: 0)
    }

    /// Runs the clock during a part of the year, and returns the trials in it.
    mutating func trials(in span: Range<Double>) -> [(failure: Arrivals.Arrival, weight: Double)] {
        var trials: [(failure: Arrivals.Arrival, weight: Double)] = []
        elapsed += span.upperBound - span.lowerBound
        while isActive, dueAt < elapsed {
            for target in 0..<targets {
                let failure = Arrivals.Arrival(
                    time: span.upperBound - (elapsed - dueAt), cause: cause,
                    target: (Double(target) + arrivals.sequence(1, of: cause, at: position)) / Double(targets),
                    length: arrivals.sequence(2, of: cause, at: position))
                trials.append((failure, perSecond * period.length / Double(targets)))
            }
            startPeriod(at: period.start + period.length)
        }
        return trials
    }

    /// Periods grow in a year that is exposed for longer than usual, which bounds its trials.
    private mutating func startPeriod(at start: Double) {
        period = (start, min(max(start / 4, periodLengths.lowerBound), periodLengths.upperBound))
        position += 1
        dueAt = start + period.length * arrivals.sequence(0, of: cause, at: position)
    }
}
