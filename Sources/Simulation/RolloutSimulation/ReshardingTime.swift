import DiscreteEvent
import RedisCluster
package import Rollouts
package import SystemModel

/// The time that the servers need to move slots, from the keys, the bytes and the round trips. Keys are assumed to be
/// spread evenly over the slots, and a dataset of unknown size counts as empty.
package struct ReshardingTime: Sendable {
    package let keysPerSlot: Double
    /// As serialised for the network.
    package let bytesPerSlot: Double
    private let demand: Demand
    /// These are in seconds. A save of nodes.conf has an fsync only if it follows a message on the bus.
    private let roundTrip: Double
    private let save: Double
    private let fsync: Double
    /// A server has one child at a time, so an atomic migration waits for a snapshot or a rewrite on its source.
    private let waitForChild: Double

    /// The default of `--cluster-pipeline`.
    private static let keysPerCall: Double = 10
    /// An atomic migration advances through its states in the servers' timer, which runs ten times a second.
    private static let atomicSetUp: Double = 0.3

    package init(_ model: SystemModel) {
        let environment = model.environment
        let slots = Double(SlotLayout.slotCount)
        demand = model.workload?.demand ?? Demand()
        keysPerSlot = model.workload?.isSizeKnown == true ? demand.keys.value / slots : 0
        bytesPerSlot = model.shardLoads.reduce(0) { $0 + $1.snapshotBytes } / slots
        roundTrip = (2 * environment.network.betweenHosts.mean + environment.process.packetCost.mean) / 1e9
        // On NFS, a save opens, writes, closes and renames a file, and the close commits it.
        let onNFS = 4 * environment.nfs.rtt.mean + environment.nfs.commit.mean
        save = (model.isOnNFS ? onNFS : environment.process.packetCost.mean) / 1e9
        fsync = (model.isOnNFS ? onNFS : environment.disk.sync.mean) / 1e9
        waitForChild = model.shardLoads.map(\.meanWaitForChild).max() ?? 0
    }

    package func seconds(toMove slots: Int, _ method: MigrationMethod, masters: Int) -> Double {
        let server = demand.server
        let bandwidth = demand.hardware.workerBandwidth
        guard method == .keyByKey else {
            // The source's child, the network and the target work side by side. The target runs a command per key.
            let sending = bytesPerSlot / min(server.snapshotRate, bandwidth)
            let applying = bytesPerSlot / server.loadRate + keysPerSlot * server.commandTime
            return Self.atomicSetUp + waitForChild + Double(slots) * max(sending, applying)
        }
        // clusterManagerMoveSlot: two SETSLOTs open a slot, a GETKEYSINSLOT finds it empty, and a SETSLOT on each
        // master closes it. Each batch of keys takes a GETKEYSINSLOT, a MIGRATE, and the source's RESTOREs.
        let secondsPerEmptySlot = Double(2 + masters) * (roundTrip + save) + roundTrip + fsync
        // The last batch is half full on average, and there are never more batches than keys.
        let batches = min(keysPerSlot, keysPerSlot / Self.keysPerCall + 0.5)
        let copying = bytesPerSlot * (1 / server.snapshotRate + 1 / bandwidth + 1 / server.loadRate)
        let roundTrips = 3 * batches * roundTrip
        let commands = 3 * keysPerSlot * server.commandTime
        return Double(slots) * (secondsPerEmptySlot + roundTrips + commands + copying)
    }
}
