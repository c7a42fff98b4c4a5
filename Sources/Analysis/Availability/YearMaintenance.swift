import Assessment
import Randomness
import SystemModel

/// Maintenance that is due, and the upgrade that is under way.
struct MaintenanceQueue {
    /// The numbers of worker upgrades and rolling restarts that are due but have not started.
    var upgrades = 0
    var restarts = 0
    /// The workers that the current upgrade has not reached yet.
    var waitingWorkers: ArraySlice<Int> = []
    /// A worker is being upgraded, or the pause after it has not ended.
    var isBusy = false
    /// The cost of the current upgrade as a whole, and this year's upgrade downtime before it began, in seconds. Nil if
    /// no upgrade is under way, or if its drains are added up one by one.
    var upgrade: (total: EventCost, earlier: (brief: Double, lasting: Double))?

    var hasWork: Bool { restarts + upgrades + waitingWorkers.count > 0 || upgrade != nil }
}

/// Planned events of a year: worker upgrades, rolling restarts and spot interruptions.
///
/// An upgrade drains the workers in random order. Its downtime comes from detailed runs of a whole upgrade
/// (`upgrade-workers`), and is higher if a drain takes down a quorum or a whole shard. If those runs hang or are not
/// simulated, the downtimes of the single drains are added up instead.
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

    /// Seconds to upgrade one worker.
    private var upgradeTime: Double { Double(placer.upgrade.time) / 1e9 }
    /// Seconds until a worker that was not started in advance is Ready.
    private var workerStartTime: Double { Double(topology.operations.upgradeTime) / 1e9 }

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

    /// A spot worker is taken away, and its replacement is ready after `workerStartTime`. Nothing postpones that, so in
    /// a cluster that is degraded already it counts as a failure.
    func interrupt(_ worker: Int) throws(Interrupted) {
        guard layout.workerOfServer.contains(worker) else { return }
        guard topology.isKubernetes, !isDegraded, !isDown else {
            return try fail([worker], for: workerStartTime, .spotInterruption)
        }
        try evacuate(worker, isReplaced: false, .spotInterruption)
        takeOffline(worker, for: workerStartTime)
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
        func canTakeOverElsewhere(_ server: Int) -> Bool {
            before.workerOfServer[server] != worker && before.isRunning(server, topology) && topology.isInSync[server]
        }
        let shardsLosingMaster = layout.masters.indices.filter { before.workerOfServer[layout.masters[$0]] == worker }
        // Replicas alone can go without any downtime, unless masters need them to accept writes.
        guard !shardsLosingMaster.isEmpty || !topology.hasPlainRules else {
            return layoutChanged(blaming: .lasting(cause))
        }
        // Drains with equal properties share one simulated cost.
        let evacuation = CostedEvent.Evacuation(
            isSpot: cause == .spotInterruption, masters: min(shardsLosingMaster.count, 3),
            losesQuorum: layout.masters.count - shardsLosingMaster.count < topology.quorum,
            losesWholeShard: shardsLosingMaster.contains { !layout.shards[$0].contains(where: canTakeOverElsewhere) },
            losesAllServers: before.workerOfServer.allSatisfy { $0 == worker || $0 < 0 }, strandsPod: strandsPod)
        let cost = try cost(of: .evacuation(evacuation), on: worker, in: before)
        for shard in shardsLosingMaster {
            if layout.shards[shard].contains(where: canTakeOverElsewhere) {
                if random.chance(cost.promotion) { promoteReplica(of: shard, where: canTakeOverElsewhere) }
            } else if random.chance(cost.promotionAlongside) {
                promoteReplica(of: shard) { topology.isInSync[$0] }
            }
        }
        // If a whole shard has moved at once, its replicas may keep looking for their master's old address.
        let wholeShard = shardsLosingMaster.first { !layout.shards[$0].contains(where: canTakeOverElsewhere) }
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
