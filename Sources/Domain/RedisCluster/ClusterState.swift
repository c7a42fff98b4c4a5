/// clusterUpdateState: whether this node serves keys.
extension ClusterNode {
    /// CLUSTER_WRITABLE_DELAY: a starting master waits, so that it can first learn whether it has been replaced.
    package static let writableDelay: Milliseconds = 2000

    mutating func updateState(_ now: Milliseconds, _ effects: inout Effects) {
        todo.remove(.updateState)
        if firstStateCall == 0 { firstStateCall = now }
        awaitsWritableDelay = isMaster && !stateIsOk && now - firstStateCall < ClusterNode.writableDelay
        if awaitsWritableDelay { return }
        var ok = !conf.requireFullCoverage || allSlotsServed
        size = 0
        var reachable = 0
        for index in table.peers.indices where isSlotMaster(index) {
            size += 1
            if !table.peers[index].flags.has(.failing) { reachable += 1 }
        }
        endRefusedElection()
        if reachable < quorum {
            ok = false
            amongMinorityTime = now
        }
        guard ok != stateIsOk else { return }
        // A master that rejoins from a minority partition waits, for the same reason as a starting one.
        let rejoinDelay = min(max(conf.nodeTimeout, 500), 5000)
        if ok, isMaster, now - amongMinorityTime < rejoinDelay { return }
        stateIsOk = ok
        wakeCron()
        effects.append(.observed(Observation(ok ? .stateOk : .stateFail)))
    }

    private func isSlotMaster(_ index: Int) -> Bool {
        table.peers[index].inUse && table.peers[index].isMaster && table.peers[index].ownsSlots
    }

    private var allSlotsServed: Bool {
        !owners.contains { $0 == noPeer || table.peers[Int($0)].flags.has(.fail) }
    }
}
