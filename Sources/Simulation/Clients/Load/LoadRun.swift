import ClusterModel
import Parallelism
import SystemModel

/// Everything that the outcome of one `LoadSimulation` depends on.
///
/// The values of a list and the candidates of an order mostly differ in other things than their requests, so the
/// outcomes of recent runs are kept.
package struct LoadRun: Equatable, Sendable {
    private let seconds: Double
    private let seed: UInt64
    private let runNumber: Int
    private var setup: LoadSetup

    /// An outcome takes 32 KiB.
    private static let recent = Memo<LoadRun, LoadOutcome>(capacity: 512)

    /// - Parameters:
    ///   - factor: multiplies reads and writes.
    ///   - seconds: the simulated time, more than 0.
    package init(_ setup: LoadSetup, factor: Double, seconds: Double, seed: UInt64, runNumber: Int) {
        // Equal loads that were computed in different ways differ in their last bits.
        func rounded(_ value: Double) -> Double { Double(Float(value)) }
        self.seconds = rounded(seconds)
        self.seed = seed
        self.runNumber = runNumber
        self.setup = setup
        self.setup.servers = setup.servers.map {
            LoadSetup.Server(reads: rounded(factor * $0.reads), writes: rounded(factor * $0.writes))
        }
        self.setup.storage.loads = []
        // These follow from the size of the data, and the simulation does not read them.
        self.setup.children = LoadSetup.Children()
        self.setup.process = Environment.Process()
        self.setup.process.tickCost = setup.process.tickCost
        self.setup.process.packetCost = setup.process.packetCost
    }

    package var outcome: LoadOutcome {
        Self.recent.value(for: self) {
            var simulation = LoadSimulation(setup, seconds: seconds, seed: seed, runNumber: runNumber)
            return simulation.run()
        }
    }
}
