/// The CPU time of a container with a limit. In each period of 100 ms its threads together may run for the limit's
/// share of it; once they have, all of them are throttled until the next one begins (kernel/sched/fair.c,
/// throttle_cfs_rq and sched_cfs_period_timer; the kubelet leaves the period as it is). The up to 5 ms of quota that a
/// core can hoard is not modelled.
package struct CPUQuota {
    package static let period: Int64 = 100_000_000
    /// The smallest quota that the kubelet sets, ns per period.
    private static let minQuota = 1e6

    /// The CPU time per period, ns; nil if the threads can't use it up.
    private let quota: Int64?
    /// Whether a child process runs continuously next to the server.
    private let hasChild: Bool
    /// The period that the server last ran in, and for how long in it.
    private var periodNumber: Int64 = 0
    private var usedInPeriod: Int64 = 0
    /// When it last stopped running.
    private var lastStop: Int64 = 0

    /// - Parameter cores: the container's limit; nil for none.
    init(cores: Double?, hasChild: Bool) {
        self.hasChild = hasChild
        quota = cores.flatMap { cores in
            cores < (hasChild ? 2 : 1) ? Int64(max(cores * Double(Self.period), Self.minQuota)) : nil
        }
    }

    /// The time at which the server's thread finishes `length` ns of work that starts at `time`.
    @inline(__always)
    mutating func run(_ length: Int64, at time: Int64) -> Int64 {
        guard let quota else { return time + length }
        var now = max(time, lastStop)
        var workLeft = length
        while workLeft > 0 {
            if now / Self.period != periodNumber {
                periodNumber = now / Self.period
                usedInPeriod = 0
            }
            let nextPeriod = (periodNumber + 1) * Self.period
            // A child has run since the period began, and takes half of the remaining quota.
            let remaining = quota - usedInPeriod - (hasChild ? now - periodNumber * Self.period : 0)
            let slice = min(workLeft, nextPeriod - now, hasChild ? remaining / 2 : remaining)
            guard slice > 0 else {
                now = nextPeriod
                continue
            }
            usedInPeriod += slice
            workLeft -= slice
            now += slice
        }
        lastStop = now
        return now
    }
}
