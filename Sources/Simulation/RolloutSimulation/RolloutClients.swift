import Clients
import ClusterModel
import Rollouts
import SystemModel

/// The applications' clients during one run of a rollout.
struct RolloutClients {
    private let control: RemoteControl
    private let observer: ClientObserver

    /// - Parameter named: the client libraries that the user has chosen, if any.
    init(watching control: RemoteControl, run: Int, named: [String]) {
        let model = control.simulation.model
        // Each library is simulated twice: as a busy client and as a quiet one.
        let setups = LibrariesInUse(model, named: named).presets.flatMap {
            ClientSetup.busyAndQuiet($0, model.usualClientAccess)
        }
        self.control = control
        observer = ClientObserver(setups, runNumber: run)
        control.observer = observer
    }

    /// Lets the run go on until the clients have recovered, and returns the longest wait of each library.
    func finish() -> [RolloutCost.Wait] {
        let end = control.elapsedSeconds + Double(ClientObserver.patience) / 1e9
        while !observer.isSettled(control.simulation), control.elapsedSeconds < end { control.advance(seconds: 2) }
        let waits = zip(observer.setups, observer.outcomes).map { setup, outcome in
            // From ns to seconds with one decimal. A client that never recovers has an infinite wait, stored as nil.
            let seconds = (outcome.longestWait / 1e8).rounded() / 10
            return RolloutCost.Wait(client: setup.behaviour.name, seconds: seconds.isFinite ? seconds : nil)
        }
        return Self.longest(of: waits)
    }

    /// One wait for each library, in the order in which they first appear.
    static func longest(of waits: [RolloutCost.Wait]) -> [RolloutCost.Wait] {
        var longest: [RolloutCost.Wait] = []
        for wait in waits {
            guard let index = longest.firstIndex(where: { $0.client == wait.client }) else {
                longest.append(wait)
                continue
            }
            if wait.seconds ?? .infinity > longest[index].seconds ?? .infinity { longest[index] = wait }
        }
        return longest
    }
}
