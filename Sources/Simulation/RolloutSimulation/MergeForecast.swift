package import ClusterModel
import DiscreteEvent
import Kubernetes
package import SystemModel

/// A change as Kubernetes or an operator rolls it out. Pods that the change does not restart by itself get a rolling
/// restart, to show what their next one does.
package struct MergeForecast: Sendable {
    private let change: ClusterChange
    private let resizes: Bool
    private let patience: Double
    /// The presets to simulate in place of the libraries in use.
    package var namedClients: [String] = []

    /// - Parameters:
    ///   - resizes: false leaves the number of pods alone, because something else moves the slots first.
    ///   - patience: the longest that the replacement of one pod may take, s.
    package init(_ change: ClusterChange, resizes: Bool, patience: Double) {
        let model = change.model
        let recovery = 3 * model.environment.process.fullCopy.quantile(0.99) / 1e9
        self.change = change
        self.resizes = resizes
        self.patience = patience + recovery + 120 + 10 * Double(model.longestNodeTimeout) / 1000
    }

    /// - Parameter simulation: of the change's model and `RemoteControl.scenario`.
    package func effects(in simulation: ClusterSimulation, run: Int) -> RolloutEffects {
        let existing = change.today.shape.nodes
        let names = change.model.kubernetes?.roster.names ?? []
        let control = RemoteControl(simulation, run: run, absent: Array(existing..<names.count))
        let clients = RolloutClients(watching: control, run: run, named: namedClients)
        let working = (0..<existing).filter(control.isInService)
        for (set, size) in change.sizes.enumerated() {
            control.changeController(ofSet: set) { controller in
                if resizes { controller.replicas = size }
                if controller.strategy != .recreate { controller.strategy = .rollingUpdate(partition: 0) }
            }
        }
        // A master that is back before its failover does other harm than one that waits for its image.
        if run.isMultiple(of: 2) { control.cacheImages() }
        control.rollOut()
        if change.after.defect?.separatesServers == true { control.breakTemplate(.update) }
        let leaving = Set(resizes ? change.removedPods : [])
        func obstacle(_ p: Int) -> MergeStall.Obstacle? {
            let pod = control.pod(p)
            if leaving.contains(names[p]) { return pod == nil ? nil : .notDeleted }
            guard let pod, pod.worker != nil else { return pod == nil ? .notCreated : .pending }
            if p >= existing { return pod.isRunning ? nil : .notStarted }
            if control.server(p) == nil { return .notStarted }
            if !pod.isReady { return .notReady }
            if pod.isOutdated { return .notReplaced }
            return control.isInService(p) ? nil : .outOfService
        }
        let awaited = working + (resizes ? Array(existing..<names.count) : [])
        var fewest = Int.max
        var lastAdvance = 0.0
        while true {
            control.advance(seconds: 1)
            let open = awaited.filter { obstacle($0) != nil }
            if open.isEmpty, !simulation.refusesWrites {
                return RolloutEffects(of: control, failure: nil, clients: clients)
            }
            let left = open.count + open.count { control.pod($0)?.isOutdated == true }
            if left < fewest {
                fewest = left
                lastAdvance = control.elapsedSeconds
            }
            guard control.elapsedSeconds > lastAdvance + patience else { continue }
            // The other pods wait for the one that is not Ready.
            let stuck = open.first { control.pod($0)?.isReady == false } ?? open.first
            var stall = MergeStall.slotsRefuseWrites
            if let stuck, let reason = obstacle(stuck) { stall = .pod(name: names[stuck], reason) }
            var effects = RolloutEffects(of: control, failure: stall.clause, clients: nil)
            effects.stall = stall
            return effects
        }
    }
}
