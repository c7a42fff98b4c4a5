package import ClusterModel
import Kubernetes
import RedisCluster
package import Rollouts
import SystemModel

/// The `RolloutDriver` that executes a rollout plan on a simulated cluster, in place of kubectl and redis-cli. Manual
/// steps take no time. `p` is a server's index in the simulation.
///
/// The model has the plan's settings from the start, so CONFIG SET only changes what a server reports. The exceptions
/// are the two directives that the rollout itself sets while it reassigns replicas.
package final class SimulatedDriver: RolloutDriver {
    package let control: RemoteControl
    package let isInterrupted: Bool = false
    package private(set) var savedProgress: RolloutProgress?
    package private(set) var hasChangedObjects: Bool = false

    private let plan: RolloutPlan
    /// The index of each server, by name.
    private let serverNumbers: [String: Int]
    private let sets: [StatefulSet]
    private let nodes: [KubernetesNode]
    /// The settings in the configuration files, before and after the change.
    private var oldSettings: [String: String]
    private var newSettings: [String: String]
    /// By server: its settings including those of CONFIG SET. A restart changes the generation, and discards them.
    private var liveSettings: [Int: (generation: UInt32, settings: [String: String])] = [:]
    /// The memory limits of the pods that were resized in place, in bytes.
    private var memoryLimits: [Int: Int64] = [:]
    /// The pods whose volume claims have been expanded.
    private var expandedPods: Set<Int> = []
    private var serversByNodeID: [NodeName: Int] = [:]
    /// Nil if the plan moves no slots.
    private let resharding: ReshardingTime?
    /// The time in the steps that move slots, with their checks.
    private(set) var reshardingSeconds: Double = 0
    private var savedAt: Double = 0
    /// The next move of slots ends halfway, as if redis-cli had died. Key by key, that leaves a slot open.
    package var interruptsNextMove: Bool = false
    /// The slot that an interrupted move has left migrating, with its source and target.
    private var openSlot: (slot: Int, servers: [Int])?
    /// Somebody else has changed the pod templates since the rollout last wrote them.
    package private(set) var hasForeignChange: Bool = false
    /// `pinConfiguration` points the templates at copies of their ConfigMaps. These pods still use the originals, and
    /// count as outdated for that reason alone.
    private var unpinnedPods: Set<Int> = []

    /// The usual duration of a call of kubectl, and of a reading of all servers; s.
    private static let callSeconds: Double = 0.2
    private static let observationSeconds: Double = 0.5
    /// From one reading to the next, while the rollout waits; s.
    private static let pollSeconds: Double = 1 + observationSeconds

    /// - Parameter simulation: of `RemoteControl.scenario`, on a model that has all servers of the plan.
    package init(_ plan: RolloutPlan, in simulation: ClusterSimulation, run: Int) {
        let model = simulation.model
        let serverNumbers = Dictionary((0..<model.shape.nodes).map { (model.name(ofProcess: $0), $0) }) { _, last in
            last
        }
        self.plan = plan
        self.serverNumbers = serverNumbers
        sets = model.kubernetes?.roster.sets ?? []
        nodes = model.kubernetes?.objects.nodes ?? []
        control = RemoteControl(
            simulation, run: run, absent: plan.servers.filter(\.isNew).compactMap { serverNumbers[$0.name] })
        var settings = Dictionary(plan.directives.map { ($0, "unchanged") }) { _, last in last }
        settings[RolloutController.migrationBarrier] = "\(model.conf.migrationBarrier)"
        settings[RolloutController.noFailover] = model.conf.replicaNoFailover ? "yes" : "no"
        oldSettings = settings
        for case .configure(_, let directive, let value, _) in plan.steps { settings[directive] = value }
        newSettings = settings
        resharding = plan.movesSlots ? ReshardingTime(model) : nil
        if !plan.steps.contains(.applyChange), plan.restartsPods {
            // The plan finishes a paused rollout, so the new templates are there already.
            for set in sets.indices { control.changeController(ofSet: set) { $0.strategy = .onDelete } }
            control.useTemplates(old: false)
        }
    }

    package var now: Double { control.elapsedSeconds }

    /// Stores the progress. The time since the last save counts as resharding if that step moved slots.
    package func save(_ progress: RolloutProgress) {
        let previousStep = savedProgress.flatMap { plan.steps.dropFirst($0.step).first }
        switch previousStep {
        case .balanceSlots, .drainShards: reshardingSeconds += now - savedAt
        default: break
        }
        savedProgress = progress
        savedAt = now
    }

    package func report(_ event: RolloutRunner.Event) {}

    /// Waits for the next poll. No step can proceed while a pod restarts, so up to 20 polls are skipped in that time.
    package func pause() {
        control.advance(seconds: 1)
        guard let restarting = (0..<serverNumbers.count).first(where: { control.pod($0)?.isReady == false }) else {
            return
        }
        for _ in 0..<20 where control.server(restarting) == nil {
            control.advance(seconds: Self.pollSeconds)
        }
    }

    // MARK: Reading

    package func observe(_ servers: [String], withWorkers: Bool = false) -> ObservedCluster {
        control.advance(seconds: Self.observationSeconds)
        return snapshot(of: servers, withWorkers: withWorkers)
    }

    /// The cluster at this instant.
    package func snapshot(of servers: [String], withWorkers: Bool = true) -> ObservedCluster {
        let workloads = zip(sets, control.controllers).map { set, controller in
            var workload = ObservedCluster.Workload(
                name: set.resource, replicas: controller.replicas,
                strategy: controller.strategy == .onDelete ? nil : "RollingUpdate", isCurrent: true)
            workload.hasForeignTemplate = hasForeignChange
            return workload
        }
        let workers = zip(nodes, withWorkers ? control.workers : []).map { node, state in
            ObservedCluster.Worker(
                name: node.name, zone: node.zone, isCordoned: state.isCordoned, isReady: state.isReady)
        }
        let observedServers = servers.map { name in
            let reply = Result { () throws(CallFailure) in try status(of: name) }
            return ObservedCluster.Server(name: name, pod: serverNumbers[name].flatMap(pod), reply: reply)
        }
        return ObservedCluster(servers: observedServers, workloads: workloads, workers: workers)
    }

    private func pod(_ p: Int) -> ObservedCluster.Pod? {
        guard let state = control.pod(p) else { return nil }
        var pod = ObservedCluster.Pod(worker: state.worker)
        pod.isRunning = state.isRunning
        pod.isReady = state.isReady
        pod.isTerminating = state.isTerminating
        pod.isOutdated = state.isOutdated || unpinnedPods.contains(p)
        pod.memoryLimit = (memoryLimits[p], memoryLimits[p])
        pod.canResize = true
        if plan.claims != nil, !expandedPods.contains(p), plan.steps.contains(.expandClaims) { pod.claims = .tooSmall }
        return pod
    }

    /// The first call after a server's start also resets its `liveSettings` and records its node ID. Before a server
    /// has been observed, `perform` ignores CONFIG SET on it, and CLUSTER FORGET of its ID.
    package func status(of name: String) throws(CallFailure) -> ServerStatus {
        guard let p = serverNumbers[name], let server = control.server(p) else {
            let isPending = serverNumbers[name].flatMap(control.pod).map { $0.worker == nil } == true
            throw CallFailure(isPending ? "its pod finds no worker or no volume" : "it is not running")
        }
        if liveSettings[p]?.generation != server.generation {
            // The server is seen for the first time, or has restarted. It has the settings of its files.
            let previous = liveSettings[p]?.settings
            let settings = hasChangedObjects ? newSettings : oldSettings
            liveSettings[p] = (server.generation, settings)
            if previous != nil, previous != settings { applySettings(to: p) }
            serversByNodeID[server.line.id] = p
        }
        var status = ServerStatus(id: server.line.id, master: server.line.master, slots: server.line.slots, peers: [])
        control.forEachPeer(of: p) { id, master, isReachable in
            status.peers.append(.init(id: id, master: master, isReachable: isReachable))
        }
        status.isClusterOK = server.isClusterOK
        status.isInSync = server.isInSync
        status.offset = server.offset
        status.followsOldAddress = server.followsOldAddress && !server.isInSync
        status.hasOldOwnAddress = server.hasOldOwnAddress
        status.settings = liveSettings[p]?.settings ?? [:]
        status.runID = String(server.generation)
        status.hasAOF = status.settings["appendonly"] == "yes"
        guard let resharding else { return status }
        let slotCount = Double(status.slots.reduce(0) { $0 + $1.count })
        status.contents.method = MigrationMethod(control.engine(of: p).version)
        status.contents.slotCounts = control.slotCounts(seenBy: p)
        status.contents.keys = Int64(slotCount * resharding.keysPerSlot)
        status.contents.dataBytes = Int64(slotCount * resharding.bytesPerSlot)
        if let openSlot, openSlot.servers.contains(p) { status.contents.openSlots = [openSlot.slot] }
        return status
    }

    package func inspect(_ inspection: Inspection) throws(CallFailure) -> Inspection.Result {
        switch inspection {
        case .bigKeys, .sampledKeys: return Inspection.Result()
        case .foreignChanges: return Inspection.Result(hasForeignChange ? plan.workloads.map { Objection($0, $0) } : [])
        case .equality(let server, let reference):
            let actual = try status(of: server).settings
            let wanted = try status(of: reference).settings
            let differing = Set(actual.keys).union(wanted.keys).filter { actual[$0] != wanted[$0] }
            let unplanned = differing.subtracting(plan.directives)
            return Inspection.Result(unplanned.sorted().map { Objection($0, "\(server) has another \($0)") })
        }
    }

    // MARK: Changes by other people during the rollout

    /// A server that starts from now on has this setting.
    package func addToFiles(_ directive: String, value: String) {
        oldSettings[directive] = value
        newSettings[directive] = value
    }

    /// Simulates someone else restoring the old pod templates during the rollout.
    package func deployOldTemplates() {
        guard hasChangedObjects, plan.restartsPods else { return }
        control.useTemplates(old: true)
        hasChangedObjects = false
        hasForeignChange = true
    }

    // MARK: Changing

    private func serverIndex(_ name: String) throws(CallFailure) -> Int {
        guard let p = serverNumbers[name] else { throw CallFailure("the model has no server \(name)", isFinal: true) }
        return p
    }

    private func target(_ names: [String]) throws(CallFailure) -> Target {
        .union(try names.map(serverIndex).map(Target.process))
    }

    package func perform(_ action: RolloutAction) throws(CallFailure) {
        switch action {
        case .tell, .ask, .finishChange, .finishRevert, .copyFunctions: break
        case .pinConfiguration: unpinnedPods = Set(serverNumbers.values.filter { control.pod($0) != nil })
        case .handOver(_, let replica): control.perform(.failover(try target([replica]), .plain))
        case .replicate(let server, let master):
            control.perform(.replicate(try target([server]), of: try target([master])))
        case .meet(let servers, let other): control.perform(.meet(try target(servers), with: try target([other])))
        case .forget(let id, let servers):
            if let p = serversByNodeID[id] { control.perform(.forget(.process(p), by: try target(servers))) }
        case .configure(let servers, let directive, let value):
            for p in try servers.map(serverIndex) {
                liveSettings[p]?.settings[directive] = value
                applySettings(to: p)
            }
        case .deletePod(let server, _):
            let p = try serverIndex(server)
            let getsVolume = control.pod(p)?.isOutdated == true && plan.steps.contains(.replacePods(newVolumes: true))
            control.perform(.deletePod(.process(p), graceSeconds: nil))
            unpinnedPods.remove(p)
            if getsVolume { control.replaceVolume(of: p) }
        case .resize(let server, _, let limit):
            memoryLimits[try serverIndex(server)] = (try? ResourceQuantity(parsing: limit)).map { Int64($0.units) }
        case .expandClaims(let server): expandedPods.insert(try serverIndex(server))
        case .cordon(let workers, let isOn):
            if isOn { control.cordon(workers) } else { control.perform(.uncordon(.union(workers.map(Target.node)))) }
        case .scale(let workload, let replicas): change(workload) { $0.replicas = replicas }
        case .setStrategy(let workload, let strategy):
            change(workload) { $0.strategy = strategy == nil ? .onDelete : .rollingUpdate(partition: 0) }
        case .moveSlots(let slots, let source, let target, let method):
            try move(slots.flatMap(\.self), from: serverIndex(source), to: serverIndex(target), method)
        case .finishSlot(let slot, let source, let target):
            try move([slot], from: serverIndex(source), to: serverIndex(target), .keyByKey)
        case .applyChange, .revertChange:
            if plan.restartsPods { control.useTemplates(old: action == .revertChange) }
            hasChangedObjects = action == .applyChange
            hasForeignChange = false
            unpinnedPods = []
        case .createCluster, .scaleResource:
            throw CallFailure("this is not simulated: \(action.summary)", isFinal: true)
        }
        control.advance(seconds: Self.callSeconds)
    }

    private func move(_ slots: [Int], from source: Int, to target: Int, _ method: MigrationMethod) throws(CallFailure) {
        let movedIfInterrupted = method == .keyByKey ? slots.count / 2 : 0
        let movedCount = interruptsNextMove ? movedIfInterrupted : slots.count
        let seconds =
            resharding?.seconds(toMove: movedCount, method, masters: control.slotCounts(seenBy: source).count) ?? 0
        let servers = [source, target]
        let generations = servers.map { control.server($0)?.generation }
        control.advance(seconds: seconds)
        interruptsNextMove = false
        // The move fails if either master was down at its start, or has stopped or restarted since.
        guard !generations.contains(nil), generations == servers.map({ control.server($0)?.generation }) else {
            throw CallFailure("a master was away during the move")
        }
        control.assignSlots(movedCount, from: source, to: target)
        openSlot = movedCount < slots.count && method == .keyByKey ? (slots[movedCount], servers) : nil
        guard method != .keyByKey else { return }
        // An atomic migration runs in the background, so `apply` sees its end only at the next poll. Real polls vary in
        // length, so after the first one that takes half a poll on average.
        control.advance(seconds: max(Self.pollSeconds - seconds, Self.pollSeconds / 2))
    }

    /// Passes the two settings that affect the simulation on to the simulated server.
    private func applySettings(to p: Int) {
        let settings = liveSettings[p]?.settings ?? oldSettings
        control.configure(p) { conf in
            conf.migrationBarrier =
                settings[RolloutController.migrationBarrier].flatMap { Int($0) } ?? conf.migrationBarrier
            conf.replicaNoFailover = settings[RolloutController.noFailover] == "yes"
        }
    }

    private func change(_ workload: String, _ edit: (inout StatefulSetController) -> Void) {
        for set in sets.indices where sets[set].resource == workload { control.changeController(ofSet: set, edit) }
    }
}
