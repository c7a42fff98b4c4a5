import Assessment
import Randomness
import SystemModel

/// Maintenance that is due, and the upgrade that is under way.
struct MaintenanceQueue {
    var upgrades = 0
    var restarts = 0
    /// The workers that the current upgrade has not reached yet.
    var waitingWorkers: ArraySlice<Int> = []
    /// A worker is being upgraded, or the pause after it has not ended.
    var isBusy = false
    /// The cost of the current upgrade as a whole, and the downtime of the upgrades before it.
    var upgrade: (total: EventCost, earlier: (brief: Double, lasting: Double))?

    var hasWork: Bool { restarts + upgrades + waitingWorkers.count > 0 || upgrade != nil }
}

/// Planned events of a year.
///
/// An upgrade takes the workers in random order. It costs as much as the event `upgrade-workers`, or more if it drains
/// a worker that has become fatal. If that event hangs or is not simulated, its drains are added up instead.
extension YearSimulation {
    /// Starts the next step. Maintenance waits while something is broken, but failures don't wait for maintenance.
    func continueMaintenance() throws(Interrupted) {
        while maintenance.hasWork, !isDown, !isDegraded {
            if let worker = maintenance.waitingWorkers.popFirst() {
                if layout.workerOfServer.contains(worker) || worker == topology.storageWorker { try upgrade(worker) }
            } else if let (total, earlier) = maintenance.upgrade {
                // All workers are done. Add the part of the upgrade's total that its drains have not added yet.
                maintenance.upgrade = nil
                let brief = downtimeOfUpgrades.brief - earlier.brief
                let lasting = downtimeOfUpgrades.lasting - earlier.lasting
                // If the upgrade needs an operator, one of its drains may have shown that already.
                guard lasting == 0 || total.downtimes.allSatisfy(\.isFinite) else { continue }
                addDowntime(total, to: .brief(.workerUpgrade), counted: brief + lasting)
            } else if maintenance.restarts > 0 {
                maintenance.restarts -= 1
                try restartAll()
            } else {
                maintenance.upgrades -= 1
                // An upgrade that hangs is forced sooner or later, which only the runs of single drains show.
                if topology.simulatesUpgrades {
                    let total = try cost(of: .upgrade)
                    if !total.hangs || total.unsynced > 0 { maintenance.upgrade = (total, downtimeOfUpgrades) }
                }
                maintenance.waitingWorkers = random.shuffled(topology.workers)[...]
            }
        }
    }

    private var upgradeTime: Double { Double(placer.upgrade.time) / 1e9 }
    /// Until a worker that was not started in advance is Ready.
    private var startTime: Double { Double(topology.operations.upgradeTime) / 1e9 }

    private func upgrade(_ worker: Int) throws(Interrupted) {
        maintenance.isBusy = true
        if topology.isKubernetes {
            try evacuate(worker, isReplaced: placer.upgrade.strategy == .surge, .workerUpgrade)
            if worker == topology.storageWorker {
                takeOffline(worker, for: upgradeTime)
                layoutChanged(blaming: .lasting(.workerUpgrade))
            }
        } else {
            try reboot(worker, .workerUpgrade)
        }
        schedule(.workerIsUpgraded(worker), after: upgradeTime)
    }

    func finishUpgrade(of worker: Int) {
        reopen(worker)
        schedule(.upgradeContinues, after: Double(placer.upgrade.pause) / 1e9)
    }

    /// A spot worker is taken away, and its replacement is ready after `startTime`. Nothing postpones that, so in a
    /// cluster that is degraded already it counts as a failure.
    func interrupt(_ worker: Int) throws(Interrupted) {
        guard layout.workerOfServer.contains(worker) else { return }
        guard topology.isKubernetes, !isDegraded, !isDown else {
            return try fail([worker], for: startTime, .spotInterruption)
        }
        try evacuate(worker, isReplaced: false, .spotInterruption)
        takeOffline(worker, for: startTime)
    }

    /// A host without Kubernetes stops its servers, and starts them again after the upgrade.
    private func reboot(_ host: Int, _ cause: EventRate.Cause) throws(Interrupted) {
        for shard in layout.masters.indices
        where topology.operations.failoverFirst && layout.workerOfServer[layout.masters[shard]] == host {
            let hasHandedOver = promoteReplica(of: shard) { topology.isInSync[$0] && layout.workerOfServer[$0] != host }
            if hasHandedOver { addDowntime(try cost(of: .manualFailover), to: .brief(cause)) }
        }
        takeOffline(host, for: upgradeTime)
        try elect(.masterCrash, cause, blame: .lasting(cause))
    }

    /// Drains a worker. With `isReplaced`, its pods may land on the new worker that has taken its place.
    private func evacuate(_ worker: Int, isReplaced: Bool, _ cause: EventRate.Cause) throws(Interrupted) {
        let before = layout
        let strandsPod = placer.drain(worker, isReplaced: isReplaced, in: &layout, random: &random)
        func isElsewhere(_ server: Int) -> Bool {
            before.workerOfServer[server] != worker && before.isRunning(server, topology) && topology.isInSync[server]
        }
        let stopped = layout.masters.indices.filter { before.workerOfServer[layout.masters[$0]] == worker }
        // Replicas alone can go without any downtime, unless masters need them to accept writes.
        guard !stopped.isEmpty || !topology.hasPlainRules else { return layoutChanged(blaming: .lasting(cause)) }
        let evacuation = CostedEvent.Evacuation(
            isSpot: cause == .spotInterruption, masters: min(stopped.count, 3),
            losesQuorum: layout.masters.count - stopped.count < topology.quorum,
            losesWholeShard: stopped.contains { !layout.shards[$0].contains(where: isElsewhere) },
            losesAllServers: before.workerOfServer.allSatisfy { $0 == worker || $0 < 0 }, strandsPod: strandsPod)
        let cost = try cost(of: .evacuation(evacuation), on: worker, in: before)
        for shard in stopped {
            if layout.shards[shard].contains(where: isElsewhere) {
                if random.chance(cost.promotion) { promoteReplica(of: shard, where: isElsewhere) }
            } else if random.chance(cost.promotionAlongside) {
                promoteReplica(of: shard) { topology.isInSync[$0] }
            }
        }
        // If a whole shard has moved at once, its replicas may keep looking for their master's old address.
        let wholeShard = stopped.first { !layout.shards[$0].contains(where: isElsewhere) }
        if let wholeShard, !strandsPod, random.chance(cost.stranding) {
            for server in layout.shards[wholeShard] where server != layout.masters[wholeShard] {
                layout.isStopped[server] = true
            }
        }
        layoutChanged(blaming: .lasting(cause))
        // The upgrade's total covers ordinary drains, but not those of a worker that has become fatal since today.
        let isOrdinary =
            !evacuation.losesQuorum && !evacuation.losesWholeShard && !isDown && cost.damage == 0
            && cost.downtimes.allSatisfy(\.isFinite)
        if cause == .workerUpgrade, maintenance.upgrade != nil, isOrdinary { return }
        // The simulated drain of an upgrade includes the wait for the worker, which an ongoing outage counts already.
        let alreadyCounted = cause == .workerUpgrade && isDown ? upgradeTime : nil
        addDowntime(cost, to: .brief(cause), counted: alreadyCounted)
    }

    /// Pods restart from the highest ordinal down. Without Kubernetes, replicas restart first.
    private func restartAll() throws(Interrupted) {
        let total = try cost(of: .rollingRestart)
        let promotion = topology.isKubernetes ? try cost(of: .podDeletion).promotion : total.promotion
        for server in topology.isKubernetes ? topology.restartOrder : layout.masters where topology.isAlive[server] {
            if layout.isMaster(server), random.chance(promotion) {
                promoteReplica(of: layout.shardOfServer[server]) { topology.isInSync[$0] }
            }
            placer.place(server, in: &layout, random: &random)
        }
        layoutChanged(blaming: .lasting(.rollingRestart))
        addDowntime(total, to: .brief(.rollingRestart))
    }
}
