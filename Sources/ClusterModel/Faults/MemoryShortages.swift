import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// Servers that need more memory than their container, or their host, has for them.
struct MemoryShortages {
    private struct Shortage {
        var process: Int
        var need: MemoryShortage
        var end: Int64
        /// Somebody starts a bare process again, such as systemd.
        var restartAfter: Int64?
    }

    private var all: [Shortage] = []

    mutating func reset() { all.removeAll(keepingCapacity: true) }

    fileprivate mutating func begin(_ p: Int, _ need: MemoryShortage, until end: Int64, restartAfter: Int64?) {
        all.append(Shortage(process: p, need: need, end: end, restartAfter: restartAfter))
    }

    func strikes(_ p: Int, _ need: MemoryShortage, at time: Int64) -> Bool {
        all.contains { $0.process == p && $0.need == need && time < $0.end }
    }

    fileprivate func restartDelay(of p: Int) -> Int64? { all.last { $0.process == p }?.restartAfter }
}

/// The kernel ends who needs more than there is (mm/oom_kill.c), and with it all of its container (memory.oom.group,
/// which kubelets set since 1.28): a SIGKILL, after which the kubelet starts the container again, later each time.
extension ClusterSimulation {
    func runOutOfMemory(_ p: Int, _ need: MemoryShortage, for duration: Int64?, restartAfter: Int64?) {
        let end = duration.map { events.now + $0 } ?? ClusterSimulation.never
        faults.shortages.begin(p, need, until: end, restartAfter: restartAfter)
        if need != .copying { killForMemory(p) }
    }

    func killForMemory(_ p: Int) {
        guard processes[p].isAlive else { return }
        faults.setVictim(p, wasMaster: nodes[p].isMaster)
        note(p, "is killed for want of memory (OOMKilled)")
        let delay = faults.shortages.restartDelay(of: p)
        die(p, goodbye: true)
        if pods == nil, let delay { scheduleStart(p, after: delay, newAddress: false) }
    }

    /// Its data are in memory again, if there is room for them. True where the kernel has ended it. A server without
    /// any files starts empty, and has room enough.
    func isKilledByLoading(_ p: Int) -> Bool {
        guard loadsFiles(p), faults.shortages.strikes(p, .loaded, at: events.now) else { return false }
        killForMemory(p)
        return true
    }

    /// At the horizon: its next start will end like the last.
    package func isKilledWhenLoaded(_ p: Int) -> Bool { faults.shortages.strikes(p, .loaded, at: events.now) }

    /// While a child copies the data its parent needs memory for each page that is written, and for what the replicas
    /// are to get after the copy. How much may still fit nobody knows: any moment of the copy is as likely.
    func riskMemory(_ p: Int, copyingUntil childEnds: Int64) {
        guard faults.shortages.strikes(p, .copying, at: events.now), childEnds < ClusterSimulation.never else { return }
        // Where the child writes a file first, that takes it as long as sending.
        let process = model.environment.process
        let writing = process.fullCopy.quantile(0.5) - process.loading.quantile(0.5)
        let end = max(childEnds, events.now + Int64(max(0, writing)))
        let time = events.now + Int64(faults.dice.uniform() * Double(max(0, end - events.now)))
        events.schedule(.starved(Int16(p), generation: processes[p].generation), at: time)
    }
}
