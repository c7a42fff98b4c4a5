package import ClusterModel
import Randomness
import RedisCluster
import SystemModel

/// Several clients that observe one run.
package final class ClientObserver: WorldObserver {
    /// A client that has not recovered this long after the servers counts as stuck, ns.
    package static let patience: Int64 = 180_000_000_000
    /// How often the observer looks for changes, on behalf of the clients that have nothing to do.
    private static let interval: Int64 = 50_000_000

    package let setups: [ClientSetup]
    private let runNumber: Int
    private var clients: [SimulatedClient] = []
    private var due: [Int64] = []
    private var nextCheck: Int64 = .min
    private var fingerprint: Int?
    private var lastSample: Int64 = 0

    package init(_ setups: [ClientSetup], runNumber: Int) {
        self.setups = setups
        self.runNumber = runNumber
    }

    package func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        lastSample = time
        if fingerprint == nil { begin(at: time, world) }
        if time >= nextCheck {
            nextCheck = time + Self.interval
            let current = world.fingerprintForClients(at: time)
            for index in clients.indices where current != fingerprint {
                clients[index].noticeChange(at: time, world)
                due[index] = time
            }
            fingerprint = current
        }
        var next = nextCheck
        for index in clients.indices {
            if due[index] <= time { due[index] = clients[index].proceed(at: time, world) }
            next = min(next, due[index])
        }
        return next
    }

    private func begin(at time: Int64, _ world: ClusterSimulation) {
        let conf = world.model.conf
        let pause = conf.manualFailoverTimeout * ManualFailover.pauseFactor * 1_000_000
        clients = setups.map { setup in
            let entity = Self.entity(of: setup)
            return SimulatedClient(setup, world, start: time, pause: world.model.engine.rules.endsPause ? nil : pause) {
                RandomStream(seed: world.seed, runNumber: UInt64(runNumber), purpose: .client, entity: entity + $0)
            }
        }
        due = Array(repeating: time, count: clients.count)
        fingerprint = world.fingerprintForClients(at: time)
        // The checks fall between round times, at which the steps of scenarios happen.
        nextCheck = time + Self.interval / 2
    }

    /// The first stream number of a client, which gets the same random numbers whichever other clients are simulated.
    private static func entity(of setup: ClientSetup) -> UInt64 {
        let variant = UInt64(2 * setup.number + (setup.access == .service ? 1 : 0))
        return setup.behaviour.name.utf8.reduce(variant) { $0 &* 31 &+ UInt64($1) } << 2
    }

    /// No client will wait again, unless the cluster changes.
    package func isSettled(_ world: ClusterSimulation) -> Bool { clients.allSatisfy { $0.isSettled(world) } }

    /// The results so far, in the order of `setups`.
    package var outcomes: [ClientOutcome] { clients.map { $0.outcome(at: lastSample) } }
}
