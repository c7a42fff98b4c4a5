import Glibc
package import Randomness
import Recording
import RedisCluster
package import SystemModel

/// One run of a scenario on a healthy cluster.
///
/// `run` executes the entries of `schedule` as they become due: the scenario's steps, and follow-ups that the steps
/// add, such as restarts. Meanwhile it feeds the servers' logs to `progress`, which decides when the trial is over. A
/// `process` or target is a server's index in the cluster. Times are in ns after the first step unless noted.
package actor Trial {
    private let cluster: LabCluster
    private let scenario: Scenario
    private var rng: RandomStream
    /// Called right after each action on the cluster.
    private let onAction: @Sendable (TrialEvent) async throws -> Void
    private var schedule: StepSchedule
    private var progress: TrialProgress
    /// A reader for each server's log.
    private var tails: [LogTail] = []
    /// Each server's role just before the latest step.
    private var roles: [LabCluster.Role] = []
    /// The servers that each step has hit, by step index.
    private var pastTargets: [[Int]] = []
    /// The other servers that a step names, such as the master to replicate, by step index.
    private var partners: [Int: [Int]] = [:]
    /// The slots that earlier targets had when they were hit.
    private var pastTargetSlots: [[ClosedRange<Int>]] = []
    /// Servers that were asked to shut down, and that restart this many ns after they have exited.
    private var awaitingExit: [(process: Int, delay: Int64, newAddress: Bool)] = []
    /// The network fault of each step that has one, and the steps whose fault is in effect.
    private var networkFaults: [Int: NetworkFault] = [:]
    private var droppingSteps: Set<Int> = []
    private var filter: PacketFilter?
    private var probe: WriteProbe?
    private var actions: [TrialEvent] = []
    /// The time of the first step, on the monotonic clock.
    private var start = ContinuousClock.now
    /// The time of the first step, in Unix µs; 0 until then.
    private var fault: Int64 = 0

    /// The interval for reading the logs. Log lines carry their own timestamps.
    private static let logInterval = Duration.milliseconds(100)
    /// The maximum delay of a step, in ns. A later step would change the scenario.
    private static let tolerance: Int64 = 100_000_000

    package init(
        _ scenario: Scenario, on cluster: LabCluster, rng: RandomStream,
        onAction: @escaping @Sendable (TrialEvent) async throws -> Void = { _ in }
    ) {
        self.cluster = cluster
        self.scenario = scenario
        self.rng = rng
        self.onAction = onAction
        schedule = StepSchedule(scenario)
        progress = TrialProgress(fault: 0, nodeTimeout: 0)
    }

    /// Injects the steps and observes until no more events are expected, or until the scenario's horizon.
    package func run() async throws -> TrialOutcome {
        let initialRoles = try await cluster.currentRoles()
        do {
            try await prepareNetworkFaults(initialRoles)
            let outcome = try await observe(initialRoles)
            await stopNetworkTools()
            return outcome
        } catch {
            await stopNetworkTools()
            throw error
        }
    }

    /// Starts the packet filter and the client, if the scenario needs them.
    private func prepareNetworkFaults(_ roles: [LabCluster.Role]) async throws {
        guard scenario.timeline.contains(where: \.action.needsPacketFilter) else { return }
        let network = try await cluster.network()
        filter = try network.startFilter(cluster.directory)
        try await filter?.set([])
        guard let timeout = WriteProbe.timeout(for: scenario) else { return }
        let probe = WriteProbe(
            WriteProbe.shards(roles), at: await cluster.addresses, from: network.clientAddress, timeout: timeout)
        self.probe = probe
        // The client's connections are open and busy when the fault begins.
        try await Task.sleep(for: .seconds(1))
        try await cluster.awaitCondition("the lab's client can't write", .seconds(10)) {
            probe.isWriting ? nil : "a shard refuses its writes"
        }
    }

    private func stopNetworkTools() async {
        await probe?.stop()
        await filter?.close()
    }

    private func observe(_ initialRoles: [LabCluster.Role]) async throws -> TrialOutcome {
        let serverDescriptions = await cluster.serverDescriptions()
        for server in await cluster.servers {
            var tail = LogTail(path: server.logPath)
            tail.skipToEnd()
            tails.append(tail)
        }
        var lastStepEnd: Int64 = 0
        while true {
            try Task.checkCancellation()
            while let (entry, due) = schedule.take(dueAt: elapsed) {
                let firstNewAction = actions.count
                try await execute(entry, due: due)
                try checkTiming(of: actions[firstNewAction...], due)
                lastStepEnd = elapsed
            }
            await restartExited()
            readLogs()
            let now = elapsed
            let areAllStepsDone = schedule.isEmpty && awaitingExit.isEmpty
            // `TrialProgress` and `TrialOutcome` use µs.
            let isSettled = progress.isSettled(at: now / 1000, lastStep: lastStepEnd / 1000)
            // Stalls are measured for as long as packets are dropped or writes wait.
            let isMeasuring = probe.map { !droppingSteps.isEmpty || !$0.isWriting } ?? false
            if areAllStepsDone, isSettled, !isMeasuring { break }
            if fault != 0, now >= scenario.horizon { break }
            let wakeTime = min(now + Trial.logInterval.nanoseconds, schedule.next ?? .max, scenario.horizon)
            try await Task.sleep(until: start + .nanoseconds(wakeTime), tolerance: .zero)
        }
        readLogs()
        let stalls = try actions.first.flatMap { try probe?.stalls(since: $0.moment) }
        let victims = await names(progress.victims)
        return TrialOutcome(
            fault: fault, end: elapsed / 1000, milestones: progress.milestones, victims: progress.victims,
            victimNames: victims, roles: initialRoles.map(\.isMaster).map { $0 ? "master" : "replica" },
            actions: actions,
            before: serverDescriptions, after: await cluster.serverDescriptions(), stalls: stalls)
    }

    /// ns after the fault; 0 before it.
    private var elapsed: Int64 { fault == 0 ? 0 : (ContinuousClock.now - start).nanoseconds }

    /// Throws if the first of a step's actions came more than `tolerance` after its due time.
    private func checkTiming(of actions: ArraySlice<TrialEvent>, _ due: Int64) throws(LabError) {
        guard let action = actions.first, let firstOfTrial = self.actions.first else { return }
        let delay = Int64(clamping: action.moment.monotonic - firstOfTrial.moment.monotonic) - due
        guard delay > Trial.tolerance else { return }
        throw .late(action.displayName, byMilliseconds: delay / 1_000_000)
    }

    private func readLogs() {
        for index in tails.indices {
            for event in tails[index].read() { progress.read(event, of: index) }
        }
    }

    // MARK: Steps

    private func execute(_ entry: StepSchedule.Entry, due: Int64) async throws {
        switch entry {
        case .step(let index): try await inject(index)
        case .thaw(let processes):
            let time = await cluster.signal(processes, SIGCONT)
            for process in processes { progress.comeBack(process) }
            try await noteAction(.thaw, processes, time)
        case .start(let process, let newAddress):
            guard await cluster.hasEnded(process) else {
                awaitingExit.append((process, 0, newAddress))
                return
            }
            let time = Moment.now
            try await cluster.restart(process, newAddress: newAddress)
            probe?.follow(await cluster.addresses)
            progress.comeBack(process)
            try await noteAction(.start, [process], time)
        case .drop(let step): try await dropPackets(ofStep: step, due: due)
        case .heal(let step): try await heal(step: step)
        case .moveSlots(let step):
            guard case .moveSlots(_, _, let count, _, _) = scenario.timeline[step].action else { return }
            let roles = try await cluster.currentRoles()
            _ = await cluster.moveSlots(count, from: pastTargets[step], to: partners[step]?.first, roles)
        // This entry only keeps the trial running until it is due.
        case .watch: break
        }
    }

    /// Chooses the targets of the step at this index of the timeline, and performs its action.
    private func inject(_ index: Int) async throws {
        let step = scenario.timeline[index]
        let candidates = try await cluster.targets(pastTargets: pastTargets, slots: pastTargetSlots)
        roles = candidates.roles
        var seen = Set<Int>()
        let groups: [[Int]] = step.action.targets.map { candidates.resolve($0, &rng) }
        let targets = groups.flatMap(\.self).filter { seen.insert($0).inserted }
        partners[index] = step.action.partner.map { candidates.resolve($0, &rng) } ?? []
        while pastTargets.count <= index {
            pastTargets.append([])
            pastTargetSlots.append([])
        }
        pastTargets[index] = targets
        pastTargetSlots[index] = targets.flatMap { candidates.roles[$0].slots }
        // `begin` replaces `progress`, so it must come before `markVictims`.
        if fault == 0 { begin() }
        switch step.action {
        case .kill(_, let restartDelay, let newAddress):
            await markVictims(targets)
            try await sendSignal(.kill, targets, SIGKILL)
            if let restartDelay { scheduleStart(of: targets, newAddress: newAddress, at: step.at + restartDelay) }
        case .outOfMemory(_, _, _, let restartDelay):
            await markVictims(targets)
            try await sendSignal(.kill, targets, SIGKILL)
            if let restartDelay { scheduleStart(of: targets, newAddress: false, at: step.at + restartDelay) }
        case .terminate(_, let restartDelay, let newAddress):
            await markVictims(targets)
            try await sendSignal(.terminate, targets, SIGTERM)
            if let restartDelay { awaitingExit += targets.map { ($0, restartDelay, newAddress) } }
        case .freeze(_, let duration):
            await markVictims(targets)
            try await sendSignal(.freeze, targets, SIGSTOP)
            if let duration { schedule.add(.thaw(targets), at: step.at + duration) }
        case .loseVolume(_, let restartDelay):
            await markVictims(targets)
            try await sendSignal(.loseVolume, targets, SIGKILL)
            for process in targets { await loseFiles(process) }
            scheduleStart(of: targets, newAddress: false, at: step.at + (restartDelay ?? 0))
        case .failover(_, let mode):
            let time = await cluster.failOver(targets, mode)
            setFaultTimeIfFirst(time)
            try await noteAction(.failover, targets, time, mode: mode)
        case .cutNode, .dropPackets:
            await markVictims(targets)
            networkFaults[index] = .around(targets, step.action.packetDrop ?? PacketDrop())
            try await dropPackets(ofStep: index, due: step.at)
        case .partition, .link:
            networkFaults[index] = .between(groups)
            try await dropPackets(ofStep: index, due: step.at)
        case .replicate, .forget, .reset, .meet, .moveSlots:
            try await sendClusterCommand(step, index, targets, partners[index] ?? [])
        // `Feasibility` has rejected all other actions.
        default: break
        }
    }

    /// Begins the network fault of a step, which was due at this time.
    private func dropPackets(ofStep index: Int, due: Int64) async throws {
        guard let networkFault = networkFaults[index] else { return }
        droppingSteps.insert(index)
        let time = try await updatePacketFilter()
        setFaultTimeIfFirst(time)
        for note in networkFault.descriptions(serverCount: roles.count) {
            try await noteAction(note.action, note.processes, time, packets: note.packets)
        }
        let step = scenario.timeline[index]
        let end = step.action.duration.map { step.at + $0 }
        schedule.addHealing(ofStep: index, from: due, until: end, networkFault.flapping)
    }

    private func heal(step index: Int) async throws {
        droppingSteps.remove(index)
        let time = try await updatePacketFilter()
        let processes = networkFaults[index]?.processes ?? []
        for process in processes where progress.victims.contains(process) { progress.comeBack(process) }
        try await noteAction(.heal, processes, time)
    }

    private func updatePacketFilter() async throws -> Moment {
        try await filter?.set(droppingSteps.sorted().compactMap { networkFaults[$0] }) ?? .now
    }

    private func scheduleStart(of targets: [Int], newAddress: Bool, at time: Int64) {
        for process in targets { schedule.add(.start(process, newAddress: newAddress), at: time) }
    }

    private func sendClusterCommand(_ step: Scenario.Step, _ index: Int, _ targets: [Int], _ partners: [Int])
        async throws
    {
        let action: RecordedAction
        let time: Moment
        switch step.action {
        case .replicate:
            action = .replicate
            time = await cluster.replicate(targets, of: partners.first)
        case .forget:
            action = .forget
            time = await cluster.forget(targets, by: partners)
            // Gossip may re-add forgotten nodes once the ban expires, so observe until 5 s after that.
            schedule.add(.watch, at: step.at + (cluster.conf.forgettingSeconds + 5) * 1_000_000_000)
        case .reset(_, let isHard):
            action = .reset
            time = await cluster.reset(targets, isHard: isHard, roles)
        case .meet:
            action = .meet
            time = await cluster.meet(targets, with: partners.first)
        case .moveSlots(_, _, let count, let duration, _):
            action = .moveSlots
            if duration == 0 {
                time = await cluster.moveSlots(count, from: targets, to: partners.first, roles)
            } else {
                time = .now
                schedule.add(.moveSlots(index), at: step.at + duration)
            }
        default: return
        }
        setFaultTimeIfFirst(time)
        // CLUSTER FORGET is recorded once per forgotten node, because a node can't forget itself.
        guard action == .forget else { return try await noteAction(action, targets, time, with: partners) }
        for forgotten in targets {
            try await noteAction(action, [forgotten], time, with: partners.filter { $0 != forgotten })
        }
    }

    private func sendSignal(_ action: RecordedAction, _ targets: [Int], _ number: Int32) async throws {
        let time = await cluster.signal(targets, number)
        setFaultTimeIfFirst(time)
        try await noteAction(action, targets, time)
    }

    private func markVictims(_ targets: [Int]) async {
        for process in targets {
            progress.hit(
                process, await cluster.name(process), isMaster: roles[process].isMaster && roles[process].ownsSlots)
        }
    }

    /// The trial's clock starts just before its first step.
    private func begin() {
        start = .now
        fault = Moment.now.wall
        progress = TrialProgress(fault: fault, nodeTimeout: cluster.conf.nodeTimeout)
    }

    /// Moves the clock's start from `begin` to the moment of the first action. Call it before `noteAction`, after which
    /// it does nothing.
    private func setFaultTimeIfFirst(_ time: Moment) {
        guard actions.isEmpty else { return }
        start += .microseconds(time.wall - fault)
        fault = time.wall
        progress.setFault(time.wall)
    }

    private func loseFiles(_ process: Int) async {
        while await !cluster.hasEnded(process) { await pause(.milliseconds(1)) }
        await cluster.loseFiles(of: process)
    }

    /// Schedules the restart of each server in `awaitingExit` that has now exited.
    private func restartExited() async {
        for entry in awaitingExit where await cluster.hasEnded(entry.process) {
            schedule.add(.start(entry.process, newAddress: entry.newAddress), at: elapsed + entry.delay)
            awaitingExit.removeAll { $0.process == entry.process }
        }
        await cluster.reap()
    }

    private func noteAction(
        _ action: RecordedAction, _ processes: [Int], _ time: Moment, with partners: [Int] = [],
        mode: FailoverMode = .plain, packets: String? = nil
    ) async throws {
        let event = TrialEvent(
            action: action, moment: time, processes: processes, names: await names(processes),
            partnerNames: await names(partners), mode: mode, packets: packets)
        actions.append(event)
        try await onAction(event)
    }

    private func names(_ processes: [Int]) async -> [NodeName] {
        var names: [NodeName] = []
        for process in processes { if let name = await cluster.name(process) { names.append(name) } }
        return names
    }
}

extension Duration {
    var nanoseconds: Int64 { components.seconds * 1_000_000_000 + components.attoseconds / 1_000_000_000 }
}
