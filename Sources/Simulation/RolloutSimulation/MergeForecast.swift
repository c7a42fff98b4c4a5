package import ClusterModel
import DiscreteEvent
import Kubernetes
package import SystemModel

/// Simulates what happens if a change of the manifests is simply merged, and Kubernetes or an operator rolls it out.
/// Pods that the change does not restart get a rolling restart too, to show the effect of their next restart.
package struct MergeForecast: Sendable {
    private let change: ClusterChange
    private let resizes: Bool
    /// The rollout counts as stuck after this many seconds without progress.
    private let patience: Double
    /// The client libraries to simulate, by preset name. If empty, those that the cluster's applications use.
    package var namedClients: [String] = []

    /// - Parameters:
    ///   - resizes: false leaves the number of pods alone, because something else moves the slots first.
    ///   - patience: the longest that the replacement of one pod may take, s.
    package init(_ change: ClusterChange, resizes: Bool, patience: Double) {
        let model = change.model
        let resyncSeconds = 3 * model.environment.process.fullCopy.quantile(0.99) / 1e9
        self.change = change
        self.resizes = resizes
        // The margin covers three slow full resyncs, two minutes and ten node timeouts.
        self.patience = patience + resyncSeconds + 120 + 10 * Double(model.longestNodeTimeout) / 1000
    }

    /// Simulates one rollout, and polls the pods once a second until it has finished or is stuck.
    ///
    /// - Parameter simulation: a simulation of the change's model with `RemoteControl.scenario`.
    package func effects(in simulation: ClusterSimulation, run: Int) -> RolloutEffects {
        let oldPodCount = change.today.shape.nodes
        let names = change.model.kubernetes?.roster.names ?? []
        let control = RemoteControl(simulation, run: run, absent: Array(oldPodCount..<names.count))
        let clients = RolloutClients(watching: control, run: run, named: namedClients)
        let working = (0..<oldPodCount).filter(control.isInService)
        for (set, size) in change.sizes.enumerated() {
            control.changeController(ofSet: set) { controller in
                if resizes { controller.replicas = size }
                if controller.strategy != .recreate { controller.strategy = .rollingUpdate(partition: 0) }
            }
        }
        // With a cached image, a master may be back before its failover. After an image pull, it has been replaced. The
        // two cases do different harm, so the runs alternate between them.
        if run.isMultiple(of: 2) { control.cacheImages() }
        control.rollOut()
        if change.after.defect?.separatesServers == true { control.breakTemplate(.update) }
        let leaving = Set(resizes ? change.removedPods : [])
        func obstacle(_ p: Int) -> MergeStall.Obstacle? {
            let pod = control.pod(p)
            if leaving.contains(names[p]) { return pod == nil ? nil : .notDeleted }
            guard let pod, pod.worker != nil else { return pod == nil ? .notCreated : .pending }
            if p >= oldPodCount { return pod.isRunning ? nil : .notStarted }
            if control.server(p) == nil { return .notStarted }
            if !pod.isReady { return .notReady }
            if pod.isOutdated { return .notReplaced }
            return control.isInService(p) ? nil : .outOfService
        }
        var awaited = working
        if resizes { awaited += oldPodCount..<names.count }
        var fewestRemainingSteps = Int.max
        var lastProgressAt = 0.0
        while true {
            control.advance(seconds: 1)
            let unfinished = awaited.filter { obstacle($0) != nil }
            if unfinished.isEmpty, !simulation.refusesWrites {
                return RolloutEffects(of: control, failure: nil, clients: clients)
            }
            // An outdated pod has two steps to go: it must be replaced, and get back in service.
            let remainingSteps = unfinished.count + unfinished.count { control.pod($0)?.isOutdated == true }
            if remainingSteps < fewestRemainingSteps {
                fewestRemainingSteps = remainingSteps
                lastProgressAt = control.elapsedSeconds
            }
            guard control.elapsedSeconds > lastProgressAt + patience else { continue }
            // The other pods wait for the one that is not Ready.
            let stuck = unfinished.first { control.pod($0)?.isReady == false } ?? unfinished.first
            var stall = MergeStall.slotsRefuseWrites
            if let stuck, let reason = obstacle(stuck) { stall = .pod(name: names[stuck], reason) }
            var effects = RolloutEffects(of: control, failure: stall.clause, clients: nil)
            effects.stall = stall
            return effects
        }
    }
}
