package import ClusterModel
import Randomness

/// Several clients that observe the same simulation.
package struct ClientObserver: WorldObserver {
    private let pairs: [(client: ClientBehaviour, access: ClientAccess)]
    private let seed: UInt64
    private let runNumber: Int
    private let start: Int64
    private let pause: Int64?
    private var clients: [SimulatedClient] = []
    private var due: [Int64] = []

    package init(
        pairs: [(client: ClientBehaviour, access: ClientAccess)], seed: UInt64, runNumber: Int, start: Int64,
        pause: Int64?
    ) {
        self.pairs = pairs
        self.seed = seed
        self.runNumber = runNumber
        self.start = start
        self.pause = pause
    }

    package mutating func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        if clients.isEmpty {
            clients = pairs.map { pair in
                let entity = ClientObserver.entity(pair.client, pair.access)
                return SimulatedClient(
                    pair.client, pair.access, parts: world.slotPieceCount, start: start, pause: pause
                ) {
                    RandomStream(seed: seed, runNumber: UInt64(runNumber), purpose: .client, entity: entity + $0)
                }
            }
            due = Array(repeating: time, count: clients.count)
        }
        for index in clients.indices where due[index] <= time { due[index] = clients[index].proceed(at: time, world) }
        return due.min()
    }

    /// The first stream number of a client, which gets the same random numbers whichever other clients are simulated.
    private static func entity(_ client: ClientBehaviour, _ access: ClientAccess) -> UInt64 {
        let name = client.name.utf8.reduce(UInt64(access == .service ? 1 : 0)) { $0 &* 31 &+ UInt64($1) }
        return name << 2
    }

    /// When each client recovered, ns after the fault; infinite if it did not.
    package func back(by horizon: Int64) -> [Double] {
        clients.map { $0.recoveryTime(by: horizon).map(Double.init) ?? .infinity }
    }
}
