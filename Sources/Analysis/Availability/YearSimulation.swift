import Assessment
import DiscreteEvent
import Randomness
import SystemModel

/// Simulates a year of one cluster, from today's placement and roles.
///
/// The protocol's rules and the scheduler decide the state after each event, and `EventCosts` supplies the seconds that
/// it takes. This file has the clock and the accounts; the events are in `YearFailures` and `YearMaintenance`.
final class YearSimulation {
    enum Timer {
        case workerReturns(Int)
        /// Kubernetes moves the pods of a lost worker.
        case podsAreReplaced(Int)
        case serverIsRestarted(Int)
        /// The worker that an upgrade has drained is ready again.
        case workerIsUpgraded(Int)
        case upgradeContinues
        case nfsReturns
    }

    let topology: FixedTopology
    let costs: any EventCosts
    let placer: PodPlacer
    private let seed: UInt64

    var layout: Layout
    var random = RandomStream(key: 0)
    /// Seconds since the start of the year. All times in this class are seconds.
    private(set) var now = 0.0
    /// By worker: when it is back.
    var awayUntil: [Double] = []
    /// The servers are frozen until their NFS server is back.
    var waitsForNFS: Bool = false
    var maintenance = MaintenanceQueue()

    private var timers: [(time: Double, timer: Timer)] = []
    /// The current downtime; nil while all slots accept writes.
    private var outage: (since: Double, cause: DowntimeCause, operatorActsAt: Double)?
    /// Writes did not resume for a reason that only the detailed simulation shows, and an operator has to act.
    private var isStuck = false
    /// When the failback job next spreads the masters; infinite if it is not due.
    private var failbackAt = Double.infinity
    /// Whether the loss of some worker, or of some zone, would be fatal now. It is a cache, and nil after a change.
    private var exposure: (worker: Bool, zone: Bool)?
    private var record = YearRecord()
    /// A failure is being tried: nothing is recorded, and the clock stops when writes resume.
    private var isTrial: Bool = false
    private var schedules: [TrialSchedule] = []
    private var longCommandsEnd = 0.0
    /// The year's timeline; nil unless `keepsStory` was set.
    private(set) var story: YearHistory?

    /// The costs that some year has used, at the peak and in the other hours.
    private(set) var usedCosts: [CostedEvent: EventCost] = [:]
    private(set) var usedOffPeakCosts: [CostedEvent: EventCost] = [:]
    private let offPeak: (hours: Set<Int>, costs: any EventCosts)?
    /// The number of events so far, in all years.
    private(set) var steps = 0

    init(_ topology: FixedTopology, costs: any EventCosts, seed: UInt64) {
        self.topology = topology
        self.costs = costs
        offPeak = costs.offPeak
        self.seed = seed
        placer = PodPlacer(topology)
        layout = placer.begin(year: 0)
    }

    /// A forecast begins with year 0, which sets the rates of the trials.
    func simulate(year: Int, _ arrivals: Arrivals, keepsStory: Bool = false) throws(Interrupted) -> YearRecord {
        reset(year: year)
        if year == 0 { schedules = TrialSchedule.causes.map { TrialSchedule($0, arrivals) } }
        for index in schedules.indices { schedules[index].begin(year: year) }
        story = keepsStory ? YearHistory() : nil
        for arrival in arrivals.of(year: year) {
            try run(until: arrival.time)
            if schedules.contains(where: { $0.cause == arrival.cause && $0.isActive }), isExposed(to: arrival.cause) {
                try addTrial(of: arrival, weight: -1)
            }
            story?.events.append(YearHistory.Event(time: now, cause: arrival.cause))
            try handle(arrival)
        }
        try run(until: Arrivals.secondsPerYear)
        endOutage()
        return record
    }

    private func reset(year: Int) {
        layout = placer.begin(year: year)
        random = RandomStream(seed: seed, runNumber: UInt64(year), purpose: .election, entity: 0)
        awayUntil = layout.isAway.map { _ in 0 }
        now = 0
        timers = []
        outage = nil
        isStuck = false
        waitsForNFS = false
        maintenance = MaintenanceQueue()
        record = YearRecord()
        longCommandsEnd = 0
        layoutChanged(blaming: .lasting(.serverCrash))
    }

    // MARK: Rare failures

    /// Whether such a failure could start an outage now. Call it after `advance(to:)` has set `exposure`.
    private func isExposed(to cause: EventRate.Cause) -> Bool {
        guard let exposure, !isDown else { return false }
        return cause == .nfsFailure || (cause == .zoneFailure ? exposure.zone : exposure.worker)
    }

    /// Records the outage that a failure would start as a correction, and then restores the state.
    ///
    /// A scheduled trial adds that outage with its weight, and a real failure subtracts it. Both have the same rate and
    /// meet the same states, so the mean stays unbiased. But it no longer depends on how many failures were drawn.
    private func addTrial(of arrival: Arrivals.Arrival, weight: Double) throws(Interrupted) {
        let cluster = (layout, placer.isClosed, awayUntil, maintenance, exposure, isStuck, waitsForNFS)
        let clock = (now, timers, failbackAt, random)
        defer {
            (layout, placer.isClosed, awayUntil, maintenance, exposure, isStuck, waitsForNFS) = cluster
            (now, timers, failbackAt, random) = clock
            outage = nil
            isTrial = false
        }
        isTrial = true
        now = arrival.time
        maintenance = MaintenanceQueue(isBusy: maintenance.isBusy)
        try handle(arrival)
        guard let (since, cause, _) = outage else { return }
        try run(until: Arrivals.secondsPerYear)
        if now > since { record.correct(cause, length: now - since, weight: weight) }
    }

    // MARK: The clock

    func schedule(_ timer: Timer, after seconds: Double) { timers.append((now + seconds, timer)) }

    /// Handles the timers, the operator's response and the failback job in the order of their times.
    private func run(until end: Double) throws(Interrupted) {
        while !isTrial || isDown {
            let nextTimer = timers.indices.min { timers[$0].time < timers[$1].time }
            let timerAt = nextTimer.map { timers[$0].time } ?? .infinity
            let operatorAt = outage?.operatorActsAt ?? .infinity
            let time = min(timerAt, operatorAt > now ? operatorAt : .infinity, failbackAt)
            guard time <= end else { return try advance(to: end) }
            try advance(to: time)
            if let nextTimer, time == timerAt {
                try handle(timers.remove(at: nextTimer).timer)
            } else if time == operatorAt {
                // The operator is due, so this call runs `rescue()`.
                layoutChanged(blaming: .secondFault)
            } else {
                failbackAt = .infinity
                try failBack()
            }
            try continueMaintenance()
        }
    }

    private func advance(to time: Double) throws(Interrupted) {
        guard time > now else { return }
        defer { now = time }
        guard !isTrial else { return }
        let currentExposure =
            exposure ?? (layout.hasFatalGroup(nil, topology), layout.hasFatalGroup(topology.zoneOfWorker, topology))
        exposure = currentExposure
        if currentExposure.worker {
            record.workerExposure += time - now
            story?.expose(now..<time)
        }
        if currentExposure.zone { record.zoneExposure += time - now }
        for index in schedules.indices where isExposed(to: schedules[index].cause) {
            for trial in schedules[index].trials(in: now..<time) {
                try addTrial(of: trial.failure, weight: trial.weight)
            }
        }
    }

    private func handle(_ arrival: Arrivals.Arrival) throws(Interrupted) {
        // `arrival.target` and `arrival.length` are uniform random numbers in 0..<1.
        func pick<Element>(_ elements: [Element]) -> Element { elements[Int(arrival.target * Double(elements.count))] }
        func length(_ distribution: Distribution) -> Double { distribution.quantile(arrival.length) / 1e9 }
        switch arrival.cause {
        case .workerFailure:
            try fail([pick(topology.workers)], for: length(topology.operations.repairTime), .workerFailure)
        case .zoneFailure: try fail(pick(topology.zones), for: length(topology.operations.zoneRepairTime), .zoneFailure)
        case .serverCrash: try crash(Int(arrival.target * Double(topology.isAlive.count)))
        case .spotInterruption: try interrupt(pick(topology.interruptibleWorkers))
        case .nfsFailure: failNFS(for: length(topology.operations.repairTime))
        case .slowCommand: try blockMaster(of: pick(Array(layout.masters.indices)))
        case .workerUpgrade: maintenance.upgrades += 1
        case .rollingRestart: maintenance.restarts += 1
        }
        try continueMaintenance()
    }

    private func handle(_ timer: Timer) throws(Interrupted) {
        switch timer {
        case .workerReturns(let worker): bringOnline(worker)
        case .podsAreReplaced(let worker): replacePods(of: worker)
        case .serverIsRestarted(let server):
            layout.isStopped[server] = false
            layoutChanged(blaming: .secondFault)
        case .workerIsUpgraded(let worker): finishUpgrade(of: worker)
        case .upgradeContinues: maintenance.isBusy = false
        case .nfsReturns:
            waitsForNFS = false
            layoutChanged(blaming: .secondFault)
        }
    }

    // MARK: Accounting

    var isDown: Bool { outage != nil }

    /// Call after every change of the layout: starts or ends an outage, and restarts the failback job's quiet time.
    /// Once the operator has responded to an outage, each call also runs `rescue()`, which changes roles and moves
    /// pods.
    ///
    /// - Parameter cause: used only if this call starts an outage.
    func layoutChanged(blaming cause: DowntimeCause) {
        steps += 1
        if let outage, now >= outage.operatorActsAt {
            isStuck = false
            rescue()
        }
        exposure = nil
        if !isStuck, !waitsForNFS, !layout.isDown(topology) {
            endOutage()
        } else if outage == nil {
            // `run(until:)` only stops for an operator whose time is after `now`.
            outage = (now, cause, now + max(responseTime(), 1e-3))
        }
        guard let job = topology.operations.failback else { return }
        failbackAt = now + (Double(job.quietTime) + random.uniform() * Double(job.interval)) / 1e9
    }

    /// Draws the time that a human operator takes to respond.
    func responseTime() -> Double { topology.operations.responseTime.quantile(random.uniform()) / 1e9 }

    private func endOutage() {
        guard let (since, cause, _) = outage else { return }
        outage = nil
        add(cause, from: since, for: now - since)
    }

    private func add(_ cause: DowntimeCause, from start: Double, for length: Double) {
        guard !isTrial else { return }
        if cause == .brief(.slowCommand) {
            // A call that is counted many times can last for days. It starts after the previous one has ended, so that
            // the total can't exceed the year.
            let begin = max(start, longCommandsEnd)
            longCommandsEnd = begin + length * Double(topology.callsPerLongCommand)
            record.add(cause, from: begin, for: length, repeats: topology.callsPerLongCommand)
        } else {
            record.add(cause, from: start, for: length, repeats: 1)
        }
        if length >= 1 { story?.outages.append(YearHistory.Outage(time: start, length: length, cause: cause)) }
    }

    /// Draws and records the downtime of an event from which the cluster should recover by itself. The draw may also
    /// stop a shard's replicas, or start an outage that lasts until the operator acts.
    ///
    /// Call it after the event's `layoutChanged`, so that an outage which the event has started is not counted twice.
    ///
    /// - Parameter counted: the seconds of this cost that are accounted for elsewhere. If it is nil and the cluster is
    ///   down already, nothing is added.
    func addDowntime(_ cost: EventCost, to cause: DowntimeCause, counted: Double? = nil) {
        if counted == nil, isDown { return }
        let counted = counted ?? 0
        noteDamage(cost.damage)
        if cost.unsynced > 0, random.chance(cost.unsynced) { loseReplicas() }
        let length = cost.downtimes[random.below(cost.downtimes.count)]
        if length.isFinite {
            let start = isDown ? now + counted : now
            return add(cause, from: start, for: length - counted)
        }
        // In this run, writes did not resume by themselves.
        guard case .brief(let event) = cause else { return }
        isStuck = true
        layoutChanged(blaming: .lasting(event))
    }

    /// The replicas of one shard stay out of sync until their pods restart, so the next failure finds none.
    private func loseReplicas() {
        guard topology.isKubernetes else { return }
        let shard = random.below(layout.shards.count)
        for server in layout.shards[shard] where server != layout.masters[shard] { layout.isStopped[server] = true }
        layoutChanged(blaming: .secondFault)
    }

    var downtimeOfUpgrades: (brief: Double, lasting: Double) {
        (
            record.downtime[DowntimeCause.brief(.workerUpgrade).index],
            record.downtime[DowntimeCause.lasting(.workerUpgrade).index]
        )
    }

    func noteDamage(_ probability: Double) {
        if !isTrial { record.damage += probability }
    }

    /// The cost at the load of the current hour of the day. Events arrive at random times, which draws that hour.
    ///
    /// - Parameters:
    ///   - worker: the worker that the event hits.
    ///   - before: the layout in which the event began.
    func cost(of event: CostedEvent, on worker: Int? = nil, in before: Layout? = nil) throws(Interrupted) -> EventCost {
        // The time of a long command does not depend on the load.
        let quietCosts =
            event != .longCommand && offPeak?.hours.contains(Int(now / 3600) % 24) == true ? offPeak?.costs : nil
        if let cost = quietCosts == nil ? usedCosts[event] : usedOffPeakCosts[event] { return cost }
        let cost = try (quietCosts ?? costs).cost(of: event) {
            ((before ?? layout).situation(topology), worker.map { topology.workerNames[$0] })
        }
        if quietCosts == nil { usedCosts[event] = cost } else { usedOffPeakCosts[event] = cost }
        return cost
    }

    // MARK: Roles

    /// Makes a random running replica the master of a shard; false if there is none.
    @discardableResult
    func promoteReplica(of shard: Int, where isEligible: (Int) -> Bool) -> Bool {
        // Reservoir sampling, which needs no array of the candidates.
        var chosen = -1
        var candidateCount = 0
        for server in layout.shards[shard]
        where server != layout.masters[shard] && layout.isRunning(server, topology) && isEligible(server) {
            candidateCount += 1
            if candidateCount == 1 || random.below(candidateCount) == 0 { chosen = server }
        }
        if candidateCount > 0 { layout.masters[shard] = chosen }
        return candidateCount > 0
    }

    /// The job's rule is `FailbackPlan`. It only acts on a cluster in which everything runs.
    private func failBack() throws(Interrupted) {
        let isHealthy = layout.workerOfServer.indices.allSatisfy { server in
            layout.isRunning(server, topology) && !placer.isClosed[layout.workerOfServer[server]]
        }
        guard isHealthy, !isDown, topology.allowsFailback else { return }
        if topology.reassignsReplicas, layout.separateShards(topology) { exposure = nil }
        let plan = FailbackPlan(
            shards: zip(layout.shards, layout.masters).map { servers, master in
                servers.filter { $0 == master || topology.isElectable[$0] }
            }, masters: layout.masters, workerOfServer: layout.workerOfServer,
            zoneOfWorker: topology.labelledZoneOfWorker)
        for server in plan.promotions {
            layout.masters[layout.shardOfServer[server]] = server
            exposure = nil
            addDowntime(try cost(of: .manualFailover), to: .failback)
        }
    }
}
