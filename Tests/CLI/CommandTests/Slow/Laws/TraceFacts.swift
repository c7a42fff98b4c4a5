import Documents

@testable import ClusterAnswers
@testable import CommandTests

/// Replays the scene of a timeline, and finds the evidence for causes in it. It shares no code with the diagnosis.
/// Times are in ms.
struct TraceFacts {
    /// The state of the cluster between two changes.
    struct Period {
        var length: Double = 0
        var servers: [String: Scene.Server]
        var workers: [String: SceneChange.MachineState] = [:]
        /// The latest master of each shard.
        var owners: [Int: String] = [:]
        var slots: [Scene.SlotRange]
    }

    let timeline: TimelineResult
    private(set) var periods: [Period] = []

    init(_ timeline: TimelineResult, scene: Scene) {
        self.timeline = timeline
        var period = Period(servers: [:], slots: scene.slots)
        for server in scene.servers {
            period.servers[server.name] = server
            if server.role == .master { period.owners[server.shard] = server.name }
        }
        // A scene does not show cuts that drop only some packets.
        for event in timeline.story where event.time == 0 && event.text.starts(with: /FAULT: .*(packets|network)/) {
            for worker in scene.machines where event.text.contains(worker.name) {
                period.workers[worker.name] = .cutOff
            }
        }
        var start: Double = 0
        for change in scene.changes {
            period.length = change.time - start
            if period.length > 0 { periods.append(period) }
            start = max(start, change.time)
            period.apply(change.event)
        }
        period.length = max(1, (timeline.horizon ?? start) - start)
        periods.append(period)
    }

    private func tells(_ phrases: String...) -> Bool {
        timeline.story.contains { event in phrases.contains { event.text.contains($0) } }
    }

    private func downtime(while holds: (Period) -> Bool) -> Double {
        periods.filter { $0.refusesWrites && holds($0) }.map(\.length).reduce(0, +)
    }

    private func downtime(whileMaster holds: (Scene.Server, Period) -> Bool) -> Double {
        downtime { period in period.masters.contains { holds($0, period) } }
    }

    private func downtime(if holds: Bool) -> Double { holds ? downtime(while: { _ in true }) : 0 }

    private var hasStorageFault: Bool { tells("FAULT: storage", "the disk stalls", "NFS server goes down") }

    /// The number of times that a condition becomes true for some server.
    private func onsets(of holds: (Scene.Server) -> Bool) -> Double {
        let names: [Set<String>] = periods.map { Set($0.servers.values.filter(holds).map(\.name)) }
        return Double(zip([[]] + names, names).map { $1.subtracting($0).count }.reduce(0, +))
    }

    /// The most downtime that a stage can explain: the time in which its condition holds, up to the bound of its
    /// mechanism. It is nil for a stage that a scene can't show.
    func time(for stage: String, nodeTimeout: Double) -> Double? {
        let promotions = Double(timeline.promotions ?? 0)
        switch stage {
        case "detection":
            // A ping is due after half a timeout, expires after a whole one, and gossip takes another half.
            let bound: Double = promotions * (2 * nodeTimeout + 1000)
            let isIntermittent: Bool = tells("clears PFAIL", "%")
            return min(downtime(if: promotions > 0), isIntermittent ? .infinity : bound)
        case "election":
            let repeats: Double = max(0, Double(timeline.elections ?? 0) - promotions)
            return min(downtime(if: true), 3000 * promotions + repeats * (4 * nodeTimeout + 3000))
        case "failFlag":
            let failures: Double = onsets { !$0.failedFor.isEmpty }
            let flagged: Double = downtime(whileMaster: { !$0.failedFor.isEmpty && !$1.isStopped($0) })
            return min(flagged, failures * (2.5 * nodeTimeout + 1000))
        case "startDelay": return min(downtime(if: true), 2200 * onsets { $0.state == .down })
        case "handover": return downtime(if: tells("manual failover", "becomes a replica"))
        case "clusterDown": return downtime(whileMaster: { master, _ in master.clusterState == .fail })
        case "frozen": return downtime(whileMaster: { master, _ in master.state == .frozen })
        case "loading": return downtime(whileMaster: { $1.isStopped($0) })
        case "workerLost": return downtime(whileMaster: { $1.worker(of: $0) != .up || $0.state == .down })
        case "restart", "podReplacement", "diskMove", "pending", "awaitsPredecessor", "lockedFiles":
            return downtime(whileMaster: { master, _ in master.state == .down })
        case "cutOff", "busBlocked", "quorumCutOff": return downtime(if: tells("packet", "cut off", "bus", "network"))
        case "tooFewReplicas": return downtime(while: { $0.slots.contains { $0.clients == "NOREPLICAS" } })
        case "storageAway": return downtime(while: { $0.slots.contains { $0.clients == "no answer" } }) + 1000
        default: return nil
        }
    }

    /// Whether the run has this cause of a failure; nil for a cause that a timeline can't show.
    func shows(_ cause: String) -> Bool? {
        let last: [Scene.Server] = Array(periods[periods.count - 1].servers.values)
        switch cause {
        case "noQuorum": return hasStorageFault || downtime(while: { !$0.someSideHasQuorum }) > 0
        case "quorumCutOff":
            return periods.contains { period in 2 * period.masters.count(where: period.isCutOff) > period.owners.count }
        case "shardDown": return hasStorageFault || downtime(while: \.lacksWholeShard) > 0
        case "noPersistence": return (timeline.shardsEmptied ?? 0) > 0
        case "filesLost": return (timeline.shardsEmptied ?? 0) > 0 || !timeline.missing.isEmpty || !timeline.recovered
        case "newAddresses": return !timeline.recovered && onsets { $0.state == .down } >= 2
        case "newNodeID": return tells("new node ID")
        case "oldMasterAddress": return !timeline.recovered && onsets { $0.state == .down } >= 1
        case "pending": return last.contains { $0.machine == nil }
        case "disruptionBudget": return tells("eviction refused")
        case "storageAway": return hasStorageFault || tells("storage is unavailable")
        case "tooFewReplicas", "busBlocked", "cutOff", "frozen": return time(for: cause, nodeTimeout: 0) != 0
        default: return nil
        }
    }
}

extension TraceFacts.Period {
    var masters: [Scene.Server] { owners.values.compactMap { servers[$0] } }
    var refusesWrites: Bool { slots.contains { $0.master == nil || $0.clients != "OK" } }

    func worker(of server: Scene.Server) -> SceneChange.MachineState { server.machine.flatMap { workers[$0] } ?? .up }
    func isStopped(_ server: Scene.Server) -> Bool { server.state != .running || worker(of: server) == .off }
    func isCutOff(_ server: Scene.Server) -> Bool { worker(of: server) == .cutOff }

    /// Each worker that is cut off is a side of its own.
    var someSideHasQuorum: Bool {
        let running: [Scene.Server] = masters.filter { !isStopped($0) }
        let sides: [String?: [Scene.Server]] = Dictionary(grouping: running) { isCutOff($0) ? $0.machine : nil }
        return sides.values.contains { 2 * $0.count > owners.count }
    }

    var lacksWholeShard: Bool {
        Set(servers.values.filter { !isStopped($0) && !isCutOff($0) }.map(\.shard)).count < owners.count
    }

    fileprivate mutating func apply(_ event: SceneChange.Event) {
        switch event {
        case .state(let server, let state): servers[server]?.state = state
        case .clusterState(let server, let state): servers[server]?.clusterState = state
        case .move(let server, let worker): servers[server]?.machine = worker
        case .machine(let worker, let state): workers[worker ?? ""] = state
        case .opinion(let server, let opinion, let observer):
            servers[server]?.failedFor.removeAll { $0 == observer }
            if opinion == .failed { servers[server]?.failedFor.append(observer) }
        case .role(let server, let role, let shard):
            // A replica that restarts without its files is a master too, but has no slots.
            let replacesMaster: Bool = masters.contains { $0.shard == shard && !$0.failedFor.isEmpty }
            if role == .master, replacesMaster { owners[shard] = server }
            servers[server]?.shard = shard
        case .slots(let range, let master, let reply):
            guard let index = slots.firstIndex(where: { $0.slots == range }) else { return }
            slots[index].master = master
            slots[index].clients = reply
            if let master { owners[slots[index].shard] = master }
        }
    }
}
