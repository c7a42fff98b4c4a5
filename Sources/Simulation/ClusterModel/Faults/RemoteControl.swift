import DiscreteEvent
package import Kubernetes
package import RedisCluster
package import SystemModel

/// One run that a program steers from outside, as kubectl and redis-cli would, in place of a scenario.
///
/// The workloads start with their old pod templates, so nothing is rolled out until `rollOut` or `useTemplates` is
/// called. Time passes in `advance(seconds:)`. `p` is the index of a server and of its pod.
package final class RemoteControl {
    package struct Server {
        /// Its own line of CLUSTER NODES.
        package let line: ClusterView.Node
        package let isClusterOK: Bool
        package let isInSync: Bool
        /// The replica still connects to its master's previous address.
        package let followsOldAddress: Bool
        /// The `myself` line still shows the server's previous address.
        package let hasOldOwnAddress: Bool
        /// The replication offset.
        package let offset: Int64
        /// It changes with each restart.
        package let generation: UInt32
    }

    package struct Pod {
        package let worker: String?
        package let isRunning: Bool
        package let isReady: Bool
        package let isTerminating: Bool
        package let isOutdated: Bool
    }

    /// The scenario of the simulation to control. Its only step does nothing, and marks the start.
    package static let scenario = Scenario(
        name: "apply", question: "", parameters: [], timeline: [.init(at: 0, action: .uncordon(.union([])))],
        horizon: .seconds(30 * 24 * 3600))

    package let simulation: ClusterSimulation
    /// The simulated time reached so far, in ns.
    private var time: Int64
    /// Set it before any time passes.
    package var observer: (any WorldObserver)?
    /// The observer's next sample, ns after the start.
    private var nextSample: Int64? = 0
    /// The time so far in which some shard had no replica in sync. It is sampled at the end of each `advance`, and so
    /// is only as precise as those steps are short.
    package private(set) var exposedSeconds: Double = 0

    /// - Parameter absent: the last pods of their sets, which exist only after `scale`. They must have no worker.
    package init(_ simulation: ClusterSimulation, run: Int, absent: [Int]) {
        self.simulation = simulation
        simulation.prepare(run)
        if let world = simulation.pods {
            world.useTemplates(old: true)
            for p in absent {
                world.pods[p].phase = .absent
                world.controllers[world.roster.seats[p].set].replicas -= 1
            }
        }
        time = simulation.faultTime
        simulation.run(until: time)
    }

    /// Takes over a run of any scenario at its first step. The scenario's horizon must leave room for the calls.
    package init(following simulation: ClusterSimulation, run: Int) {
        self.simulation = simulation
        simulation.prepare(run)
        time = simulation.faultTime
        simulation.run(until: time)
    }

    // MARK: Time

    package var elapsedSeconds: Double { Double(time - simulation.faultTime) / 1e9 }

    package func advance(seconds: Double) {
        let start = time
        time += Int64(seconds * 1e9)
        while observer != nil, let due = nextSample, simulation.faultTime + due <= time {
            let sample = max(due, start - simulation.faultTime)
            simulation.run(until: simulation.faultTime + sample)
            nextSample = observer?.observe(at: sample, simulation)
        }
        simulation.runUnlessStopped(until: time)
        if isExposed { exposedSeconds += seconds }
    }

    /// Some shard has no running replica in sync.
    package var isExposed: Bool {
        let running = (0..<simulation.count).filter { simulation.processes[$0].state == .running }
        let mastersWithReplica = Set(running.compactMap(simulation.source))
        return slotCount(of: mastersWithReplica) < SlotLayout.slotCount
    }

    package func finish() -> Outcome {
        beginCall()
        simulation.horizon = time
        simulation.finish(at: time)
        return simulation.outcome
    }

    /// Advances the clock to the moment of a call, and resumes gossip if it was being skipped as idle.
    func beginCall() {
        time += 1
        simulation.events.schedule(.remoteCall, at: time)
        simulation.run(until: time)
    }

    // MARK: Reading

    private func slotCount(of servers: some Sequence<Int>) -> Int {
        servers.filter(simulation.ownsSlotsNow).reduce(0) { sum, p in
            sum + simulation.bus.slots.slotCount(of: simulation.ownEntry(of: p).slots)
        }
    }

    package var unownedSlots: Int { max(0, SlotLayout.slotCount - slotCount(of: 0..<simulation.count)) }

    /// The number of replicas that deleted their keys for a full resync whose RDB they could not read.
    package var emptiedReplicas: Int { (0..<simulation.count).count(where: simulation.wasEmptied) }

    /// It is a master with slots or a replica in sync, and its cluster_state is ok.
    package func isInService(_ p: Int) -> Bool { simulation.servesAgain(p) }

    package func engine(of p: Int) -> Engine { simulation.traits[p].engine }

    /// The number of slots of each master, in a server's view.
    package func slotCounts(seenBy p: Int) -> [NodeName: Int] {
        var counts: [NodeName: Int] = [:]
        for index in simulation.nodes[p].table.peers.indices {
            let peer = simulation.nodes[p].table.peers[index]
            guard peer.inUse, peer.ownsSlots else { continue }
            counts[simulation.bus.names[Int(peer.id)]] = simulation.bus.slots.slotCount(of: peer.slots)
        }
        return counts
    }

    /// Nil if it does not answer.
    package func server(_ p: Int) -> Server? {
        guard simulation.processes[p].state == .running, !simulation.isLoadingRDB(p),
            simulation.pods?.kubeletIsConnected(p) != false
        else { return nil }
        return Server(
            line: simulation.nodes[p].clusterLine(0, simulation.bus), isClusterOK: simulation.nodes[p].stateIsOk,
            isInSync: simulation.nodes[p].isReplica && simulation.nodes[p].replication.linkUp,
            followsOldAddress: simulation.pods?.followsOldAddress(simulation, p) == true,
            hasOldOwnAddress: simulation.listsOldOwnAddress(p), offset: simulation.offset(of: p, at: time),
            generation: simulation.processes[p].generation)
    }

    /// A server's view of the others.
    package func forEachPeer(of p: Int, _ body: (_ id: NodeName, _ master: NodeName?, _ isReachable: Bool) -> Void) {
        func name(_ index: Int) -> NodeName { simulation.bus.names[Int(simulation.nodes[p].table.peers[index].id)] }
        for index in simulation.nodes[p].table.peers.indices.dropFirst() {
            let peer = simulation.nodes[p].table.peers[index]
            guard peer.inUse, !peer.flags.has(.handshake) else { continue }
            let isReachable = peer.link != .none && !peer.flags.has([.pfail, .fail, .noAddress])
            body(name(index), peer.master == noPeer ? nil : name(Int(peer.master)), isReachable)
        }
    }

    package func pod(_ p: Int) -> Pod? {
        guard let world = simulation.pods, world.pods[p].phase != .absent else { return nil }
        let worker = world.pods[p].worker
        let isOutdated = world.pods[p].revision != .update || (world.pods[p].isOutdated && !world.hasOldTemplates)
        return Pod(
            worker: worker < 0 ? nil : world.workers[worker].name, isRunning: world.pods[p].container == .runs,
            isReady: world.pods[p].ready, isTerminating: world.pods[p].deletion != .none,
            isOutdated: isOutdated)
    }

    /// The controller of each StatefulSet.
    package var controllers: [StatefulSetController] { simulation.pods?.controllers ?? [] }

    /// The state of each worker, in the order of the model's Kubernetes nodes.
    package var workers: [(isCordoned: Bool, isReady: Bool)] {
        (simulation.pods?.workers ?? []).map { ($0.isCordoned, !$0.unknown) }
    }

    // MARK: Changing

    /// Does one step of a scenario now.
    package func perform(_ action: Action) {
        beginCall()
        simulation.inject(action, as: 0)
    }

    package func configure(_ p: Int, _ change: (inout RedisConf) -> Void) {
        beginCall()
        change(&simulation.nodes[p].conf)
    }

    /// The server starts empty the next time.
    package func replaceVolume(of p: Int) { simulation.storage.lose(.all, of: p) }

    package func cordon(_ names: [String]) {
        guard let world = simulation.pods else { return }
        for index in world.workers.indices where names.contains(world.workers[index].name) {
            world.workers[index].isCordoned = true
        }
    }

    package func changeController(ofSet set: Int, _ change: (inout StatefulSetController) -> Void) {
        guard let world = simulation.pods else { return }
        beginCall()
        change(&world.controllers[set])
        world.reconcileSoon(simulation, set: set)
    }

    /// Gives the workloads the model's templates, or the old ones again.
    package func useTemplates(old: Bool) {
        guard let world = simulation.pods, world.hasOldTemplates != old else { return }
        beginCall()
        world.useTemplates(old: old)
        // `.update` always means the workload's present template, so the two revisions swap their names.
        world.brokenRevision = world.brokenRevision.map { $0 == .update ? .current : .update }
        world.reconcileSoon(simulation)
    }

    /// Applies the model's templates. If all pods change, that includes a chart's Jobs and an operator's own order.
    package func rollOut() {
        guard let world = simulation.pods, world.pods.allSatisfy(\.isOutdated) else { return useTemplates(old: false) }
        world.hasOldTemplates = false
        perform(.rollingRestart(inTurn: false))
    }

    /// Every worker has the templates' images, so no pod waits for a pull.
    package func cacheImages() {
        guard let world = simulation.pods else { return }
        for worker in world.workers.indices { world.workers[worker].hasImage = world.templates.map { _ in true } }
    }

    /// The last step of a move: the source's lowest slots change their owner.
    package func assignSlots(_ count: Int, from source: Int, to target: Int) {
        beginCall()
        simulation.moveSlots(count, from: [source], to: target)
    }

    /// From now on, no pod of that revision starts, as if its image did not exist.
    package func breakTemplate(_ revision: StatefulSetController.Revision) {
        simulation.pods?.brokenRevision = revision
    }
}
