import ClusterModel
import SystemModel

/// Detects the end of a rolling restart or a drain by polling the pods once a second.
struct WorkWatch: WorldObserver {
    /// The polling interval, ns.
    static let glance: Int64 = 1_000_000_000

    private let goal: MaintenanceGoal
    /// The pods to be replaced or moved.
    private var pods: [Int] = []
    private var before: [Sight] = []
    private var seen: [Sight] = []
    /// ns after the work began; nil while it is not done.
    private(set) var doneAt: Int64?
    /// When a pod or its server was last seen to change, ns.
    private(set) var changedAt: Int64 = 0

    private(set) var hasSeenEnough = false
    /// How long all must be well and unchanged after the work, ns; nil stops at its end.
    private let calm: Int64?
    private var healthySince: Int64?

    private struct Sight: Equatable {
        var life: UInt32
        var machine: Int
        var isReady: Bool
        var removals: Int32
    }

    /// Watches until the work is done.
    init(_ goal: MaintenanceGoal) { (self.goal, calm) = (goal, nil) }

    /// Watches until the cluster has been healthy after the work for longer than any FAIL flag or election lasts.
    init(_ goal: MaintenanceGoal, settling model: SystemModel) {
        (self.goal, calm) = (goal, StandardFaults(model).horizon / 2)
    }

    mutating func look(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        var sights = (0..<world.processCount).map { p in
            Sight(
                life: world.life(of: p), machine: world.machine(of: p), isReady: false, removals: world.removals(of: p))
        }
        for p in world.endpoints { sights[p].isReady = true }
        guard !seen.isEmpty else {
            seen = sights
            before = sights
            pods = goal.pods(world)
            return max(time + 1, 0)
        }
        if sights != seen {
            seen = sights
            changedAt = time
            healthySince = nil
        }
        // kubectl drain returns when the evicted pods are gone with their objects (kubectl/pkg/drain, waitForDelete); a
        // restart is over when every replaced pod is Ready again.
        let isDone = pods.allSatisfy { pod in
            goal.isDrain
                ? sights[pod].removals != before[pod].removals
                : sights[pod].life != before[pod].life && sights[pod].isReady
        }
        if isDone, doneAt == nil { doneAt = time }
        if doneAt != nil {
            healthySince = sights.allSatisfy(\.isReady) && world.isHealthy ? healthySince ?? time : nil
            hasSeenEnough = calm.map { calm in healthySince.map { time - $0 >= calm } ?? false } ?? true
        }
        return time + WorkWatch.glance
    }
}
