import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// Servers that need more memory than their container or host provides.
struct MemoryShortages {
    private struct Shortage {
        var process: Int
        /// The situation in which the memory runs out: now, after loading the dataset, or during a fork for a resync.
        var need: MemoryShortage
        var end: Int64
        /// The delay after which a supervisor such as systemd restarts a server without Kubernetes.
        var restartAfter: Int64?
    }

    private var shortages: [Shortage] = []

    mutating func reset() { shortages.removeAll(keepingCapacity: true) }

    fileprivate mutating func begin(_ p: Int, _ need: MemoryShortage, until end: Int64, restartAfter: Int64?) {
        shortages.append(Shortage(process: p, need: need, end: end, restartAfter: restartAfter))
    }

    func isTriggered(_ p: Int, _ need: MemoryShortage, at time: Int64) -> Bool {
        shortages.contains { $0.process == p && $0.need == need && time < $0.end }
    }

    fileprivate func restartDelay(of p: Int) -> Int64? { shortages.last { $0.process == p }?.restartAfter }
}

/// The kernel kills a process that runs out of memory (mm/oom_kill.c), and with it all of its container
/// (memory.oom.group, which kubelets set since 1.28): a SIGKILL, after which the kubelet starts the container again,
/// with increasing back-off.
///
/// Before kubelet 1.28, or with cgroup v1, a real kernel may kill only the forked child.
extension ClusterSimulation {
    func runOutOfMemory(_ p: Int, _ need: MemoryShortage, for duration: Int64?, restartAfter: Int64?) {
        let end = duration.map { events.now + $0 } ?? ClusterSimulation.never
        faults.shortages.begin(p, need, until: end, restartAfter: restartAfter)
        if need != .copying { killForMemory(p) }
    }

    func killForMemory(_ p: Int) {
        guard processes[p].isAlive else { return }
        faults.setVictim(p, wasMaster: nodes[p].isMaster)
        note(p, "runs out of memory and is killed (OOMKilled)")
        let delay = faults.shortages.restartDelay(of: p) ?? model.restartPolicy.delayAfterCrash
        die(p, closesSockets: true)
        if pods == nil, let delay { scheduleStart(p, after: delay, newAddress: false) }
    }

    /// Returns true if loading the dataset gets the process OOM-killed. A server without files starts empty and has
    /// enough memory.
    func isKilledByLoading(_ p: Int) -> Bool {
        guard loadsFiles(p), faults.shortages.isTriggered(p, .loaded, at: events.now) else { return false }
        killForMemory(p)
        return true
    }

    /// Whether, at the horizon, its next start will be OOM-killed too.
    package func isKilledWhenLoaded(_ p: Int) -> Bool { faults.shortages.isTriggered(p, .loaded, at: events.now) }

    /// While a child copies the data its parent needs memory for each page that is written, and for the stream that the
    /// replicas get after the copy. The headroom is unknown, so the kill time is uniform over the copy.
    func checkForkMemory(_ p: Int, copyingUntil childEnds: Int64) {
        guard faults.shortages.isTriggered(p, .copying, at: events.now), childEnds < ClusterSimulation.never else {
            return
        }
        // If the child writes a file first, that takes as long as sending it.
        let process = model.environment.process
        let writing = load(of: p).relativeFullCopy * (process.fullCopy.quantile(0.5) - process.loading.quantile(0.5))
        let end = max(childEnds, events.now + Int64(max(0, writing)))
        let time = events.now + Int64(faults.rng.uniform() * Double(max(0, end - events.now)))
        events.schedule(.starved(Int16(p), generation: processes[p].generation), at: time)
    }
}
