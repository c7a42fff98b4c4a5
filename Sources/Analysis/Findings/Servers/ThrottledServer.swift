import InputFields
import Kubernetes

extension ServerSet {
    /// A thread that uses up the limit's share of a 100 ms period is throttled for the rest of it (kernel/sched/fair.c,
    /// throttle_cfs_rq).
    var throttledServer: [Finding] {
        guard let limit = container.limits.cpuMilli, limit > 0, limit <= 900 else { return [] }
        // The slowdown is 1000m / limit, rounded to one decimal.
        let tenths = (10_000 + limit / 2) / limit
        let factor = tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10).\(tenths % 10)"
        return [
            note(
                .throttledServer,
                "limits.cpu is \(limit)m: while a server loads its data or copies it to a replica, it is throttled for "
                    + "\(100 - limit / 10) ms of each 100 ms, and takes \(factor) times as long",
                advice: "raise the limit to at least one core, or remove limits.cpu and set requests.cpu")
        ]
    }
}
