import ClusterModel
import DiscreteEvent
import RedisCluster
import SystemModel
import Testing

@testable import Clients

@Suite("Kept runs of the load simulation")
struct LoadRunTests {
    private func outcomes(_ setup: LoadSetup) -> (kept: LoadOutcome, fresh: LoadOutcome) {
        var simulation = LoadSimulation(setup, factor: 1, seconds: 2, seed: 1, runNumber: 0)
        return (LoadRun(setup, factor: 1, seconds: 2, seed: 1, runNumber: 0).outcome, simulation.run())
    }

    @Test("A kept run is the one that the simulation gives, whatever was asked before")
    func agrees() {
        let changes: [(inout LoadSetup) -> Void] = [
            { _ in }, { $0.process.tickCost = .constant(2e6) }, { $0.process.loading = .constant(5e9) },
            { $0.storage.nfs.commit = .constant(9e6) }, { $0.coreLimit = 0.2 }, { $0.rewriting = 1 },
            { $0.children = LoadSetup.Children(perSecond: 0.1, seconds: 3, forkPause: 0.2) },
        ]
        for change in changes {
            var setup: LoadSetup = PlainLoad.setup(reads: 5000, writes: 2000, appendFsync: .always)
            change(&setup)
            let (kept, fresh) = outcomes(setup)
            #expect(kept == fresh)
        }
    }
}
