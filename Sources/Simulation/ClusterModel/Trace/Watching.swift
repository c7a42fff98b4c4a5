package import RedisCluster
import SystemModel

/// Records a simulated run as if every server were continuously polled with CLUSTER NODES, so that the run can be
/// animated or compared with a recording of a real cluster. An observer is the process that is polled.
///
/// Lines are recorded at the end of the loop iteration that changed them, since only then does a server answer queries.
/// As in a recording of a real cluster, changes of ping, pong and link fields alone are ignored.
package struct Watch: Sendable {
    /// Enables recording.
    package var isOn = false
    /// Each process's view when recording began; empty for a process that was not running.
    package internal(set) var beginning: [ClusterView] = []
    /// The changed lines, in time order for each observer: the process whose CLUSTER NODES has them.
    package private(set) var sights: [NodeLineChange] = []
    package private(set) var states: [ClusterStateChange] = []
    package private(set) var answers: [Answering] = []
    /// Processes each step of the scenario hit.
    package internal(set) var targets: [[Int]] = []
    /// The interval between two queries to a process, ns.
    var pollingInterval: Int64 = 0
    /// The last recorded state of each entry, by observer and then by index in its node table.
    private var lastDigests: [[Digest]] = []
    private var lastStateIsOk: [Bool] = []

    /// An observer's line about a node, as it is from now on.
    package struct NodeLineChange: Sendable {
        /// ns after the fault.
        package let time: Int64
        package let observer: Int
        package let line: ClusterView.Node
    }

    /// A change of a process's own cluster_state; ns after the fault.
    package struct ClusterStateChange: Sendable {
        package let time: Int64
        package let observer: Int
        package let isOk: Bool
    }

    /// A process stopped answering, or answers again; ns after the fault.
    package struct Answering: Sendable {
        package let time: Int64
        package let process: Int
        package let kind: Kind

        package enum Kind: Sendable { case answers, refuses, silent, loading, saving }
    }

    /// The printed fields of an entry, except ping, pong and link state.
    fileprivate struct Digest: Equatable, BitwiseCopyable {
        var id: NodeID
        /// The printed flags, as a raw number since every iteration of every process compares them.
        var flags: NodeFlags.RawValue
        var master: PeerIndex
        var address: Address
        var configEpoch: UInt64
        var slots: SlotSetID
    }

    mutating func reset(count: Int) {
        beginning = Array(repeating: ClusterView(), count: count)
        sights.removeAll(keepingCapacity: true)
        states.removeAll(keepingCapacity: true)
        answers.removeAll(keepingCapacity: true)
        targets.removeAll(keepingCapacity: true)
        lastDigests = Array(repeating: [], count: count)
        lastStateIsOk = Array(repeating: true, count: count)
    }

    /// Stores the digest of each entry of an observer's node table. Returns the entries whose digest has changed.
    ///
    /// - Parameter digest: nil for an entry that CLUSTER NODES does not list.
    @inline(__always)
    fileprivate mutating func learn(entries count: Int, of observer: Int, digest: (Int) -> Digest?) -> [PeerIndex] {
        while lastDigests[observer].count < count {
            lastDigests[observer].append(
                Digest(
                    id: noNode, flags: 0, master: noPeer, address: noAddress, configEpoch: 0, slots: SlotSets.empty))
        }
        var changed: [PeerIndex] = []
        lastDigests[observer].withUnsafeMutableBufferPointer { known in
            for peer in 0..<count {
                guard let digest = digest(peer) else {
                    known[peer].id = noNode
                    continue
                }
                guard known[peer] != digest else { continue }
                known[peer] = digest
                changed.append(PeerIndex(peer))
            }
        }
        return changed
    }

    /// Records a change of cluster_state. If `time` is nil, it only sets the baseline.
    fileprivate mutating func learnState(_ isOk: Bool, of observer: Int, at time: Int64?) {
        if lastStateIsOk[observer] != isOk, let time {
            states.append(ClusterStateChange(time: time, observer: observer, isOk: isOk))
        }
        lastStateIsOk[observer] = isOk
    }

    fileprivate mutating func append(_ change: NodeLineChange) { sights.append(change) }

    mutating func note(_ kind: Answering.Kind, _ process: Int, _ time: Int64) {
        guard isOn else { return }
        answers.append(Answering(time: time, process: process, kind: kind))
    }
}

/// The initial state of a run that replays a recording; it replaces the random draws.
package struct ReplayStart: Sendable, Equatable {
    /// The time from the views that `pongAges` refer to until the scenario's first step, ns.
    package var lead: Int64
    /// The servers' wall clock at the time of the views, µs since the epoch. Gossip carries pong times in whole
    /// seconds.
    package var wallClock: Int64
    /// How long ago each observer last heard each other node's pong, ms, at observer * count + subject; drawn at random
    /// if nil.
    package var pongAges: [Int64?]
    /// The age of each process's last known tick, ns; drawn at random if nil.
    package var tickAges: [Int64?]

    package init(lead: Int64, wallClock: Int64, pongAges: [Int64?], tickAges: [Int64?]) {
        self.lead = lead
        self.wallClock = wallClock
        self.pongAges = pongAges
        self.tickAges = tickAges
    }
}

extension ClusterSimulation {
    /// Simulates one run and records every observer's view from `lead` ns before the fault on.
    ///
    /// - Parameter interval: if set, the queries themselves are simulated, this many ns apart, and may affect the
    ///   outcome. If nil, the outcome is that of `replicate`.
    package func watch(_ index: Int, lead: Int64 = 0, askedEvery interval: Int64? = nil) -> Outcome {
        prepare(index)
        horizon = faultTime + (scenario?.horizon ?? 0)
        run(until: max(0, faultTime - max(1, lead)))
        watch.reset(count: count)
        watch.isOn = true
        defer { watch.isOn = false }
        for p in 0..<count where processes[p].state == .running {
            observe(p, at: nil)
            watch.beginning[p] = nodes[p].clusterView(bus)
        }
        if let interval { startPolling(every: interval) }
        runToHorizon()
        finish(at: horizon)
        watch.targets = faults.targets
        return outcome
    }

    /// Records the view of process `p` at the end of an iteration at `time`. Without a time, only updates the baseline.
    func observe(_ p: Int, at time: Int64?) {
        if let time, time >= ClusterSimulation.never { return }
        // A server that restarted with a new node ID counts as a different observer, which is not polled.
        guard !processes[p].isRenamed else { return }
        let (printedFlags, handshake) = (NodeFlags.visible.rawValue, NodeFlags.handshake)
        let node: UnsafeMutablePointer<ClusterNode> = nodes + p
        let changedPeers: [PeerIndex] = watch.learn(entries: nodes[p].table.peers.count, of: p) { index in
            let peer = node.pointee.table.peers[index]
            guard peer.inUse, !peer.flags.has(handshake) else { return nil }
            // CLUSTER NODES lists a replica with the config epoch of its master.
            let epochOwner: Int = peer.isReplica && peer.master != noPeer ? Int(peer.master) : index
            return Watch.Digest(
                id: peer.id, flags: peer.flags.rawValue & printedFlags, master: peer.master, address: peer.address,
                configEpoch: node.pointee.table.peers[epochOwner].configEpoch, slots: peer.slots)
        }
        let sinceFault = time.map { $0 - faultTime }
        watch.learnState(nodes[p].stateIsOk, of: p, at: sinceFault)
        guard let sinceFault else { return }
        for index in changedPeers {
            let line = nodes[p].clusterLine(index, bus)
            watch.append(Watch.NodeLineChange(time: sinceFault, observer: p, line: line))
        }
    }

    /// The instant of the scenario's first step on the simulated servers' wall clock, ms.
    package var wallClockAtFault: Int64 { wall(faultTime) }
}
