package import RedisCluster

/// The initial state of the cluster. A nil field means the state in which `redis-cli --cluster create` leaves it: slots
/// in equal ranges, epochs 1, 2, 3... for the masters, the current epoch being the number of nodes.
///
/// The simulation gives each master one contiguous range of slots, called a part. If the real masters own scattered
/// ranges, the slots are renumbered.
package struct InitialClusterState: Sendable, Equatable {
    /// Indexed by server number; nil draws them at random.
    package var nodeIDs: [NodeName]?
    /// The IP address of each pod, by server number. An address outside its worker's pod CIDR is ignored.
    package var addresses: [String]?
    /// Where each process listens, as CLUSTER NODES reported; nil means loopback addresses.
    package var endpoints: [Endpoint]?
    /// The ports of the cluster bus that are not the default, by `IP:PORT`.
    package var busPorts: [String: Int] = [:]
    /// The pod address that each of these workers gave out last.
    package var lastAddresses: [WorkerAddress] = []
    /// By master. Equal epochs occur in real clusters that were assembled by hand.
    package var configEpochs: [UInt64]?
    package var currentEpoch: UInt64?
    /// By master: one range each, all 16384 slots together; nil for a master that owns none, and so has no vote.
    package var slots: [ClosedRange<Int>?]?

    /// Slots that no master owns. They are simulated as if their neighbours' master owned them.
    package var unownedSlots = 0
    /// Maps the simulated slot numbers back to the real ones, ascending by `start`. Empty if they are the same.
    package var renumberedSlots: [RenumberedSlots] = []

    package init() {}

    package struct Endpoint: Sendable, Equatable {
        package var ip: String
        package var port: Int

        package init(ip: String, port: Int) {
            self.ip = ip
            self.port = port
        }
    }

    package struct WorkerAddress: Sendable, Equatable {
        package var worker: String
        package var address: String

        package init(worker: String, address: String) {
            self.worker = worker
            self.address = address
        }
    }

    /// A range of real slots, and the number that its first slot has in the simulation.
    package struct RenumberedSlots: Sendable, Equatable {
        package var real: ClosedRange<Int>
        package var start: Int

        package init(real: ClosedRange<Int>, start: Int) {
            self.real = real
            self.start = start
        }
    }

    /// The real slots behind a simulated range, in which each master has one range and every slot has an owner.
    package func realSlots(of simulated: ClosedRange<Int>) -> [ClosedRange<Int>] {
        guard !renumberedSlots.isEmpty else { return [simulated] }
        return renumberedSlots.compactMap { range in
            let shift = range.real.lowerBound - range.start
            let shifted = (simulated.lowerBound + shift)...(simulated.upperBound + shift)
            return shifted.overlaps(range.real) ? shifted.clamped(to: range.real) : nil
        }
    }

    /// The real slots behind a simulated range, as shown in output: `0-99,200-8191`. Long lists are truncated.
    package func slotText(of simulated: ClosedRange<Int>) -> String {
        let ranges = realSlots(of: simulated)
        guard !ranges.isEmpty else { return "none" }
        let maxListed = 4
        let listed = ranges.prefix(maxListed).map { range in
            range.count == 1 ? "\(range.lowerBound)" : "\(range.lowerBound)-\(range.upperBound)"
        }
        let text = listed.joined(separator: ",")
        let omittedSlots = ranges.dropFirst(maxListed).reduce(0) { $0 + $1.count }
        return omittedSlots > 0 ? "\(text) and \(omittedSlots) more" : text
    }

    /// The masters' ranges, ascending.
    package func layout(_ shape: ClusterShape) -> SlotLayout {
        guard let slots else { return .evenly(masters: shape.masters) }
        return SlotLayout(parts: slots.compactMap { $0 }.sorted { $0.lowerBound < $1.lowerBound })
    }

    /// The index of this master's range in `layout`; nil if it owns no slots.
    package func part(ofMaster index: Int) -> Int? {
        guard let slots, slots.indices.contains(index) else { return index }
        guard let ownedRange = slots[index] else { return nil }
        return slots.count { range in
            guard let range else { return false }
            return range.lowerBound < ownedRange.lowerBound
        }
    }

    /// The numbers of the masters that own slots, in the order of their ranges.
    package func masters(_ shape: ClusterShape) -> [Int] {
        guard let slots else { return Array(0..<shape.masters) }
        return slots.indices.filter { slots[$0] != nil }.sorted {
            (slots[$0]?.lowerBound ?? 0) < (slots[$1]?.lowerBound ?? 0)
        }
    }

    package func configEpoch(ofMaster index: Int) -> UInt64 {
        guard let configEpochs, configEpochs.indices.contains(index) else { return UInt64(index + 1) }
        return configEpochs[index]
    }

    package func currentEpoch(_ shape: ClusterShape) -> UInt64 {
        currentEpoch ?? max(UInt64(shape.nodes), configEpochs?.max() ?? 0)
    }
}
