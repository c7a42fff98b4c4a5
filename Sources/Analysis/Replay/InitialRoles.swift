import Recording
import RedisCluster
import SystemModel

/// The nodes and their roles at the start of the recording, numbered like the simulation's processes.
struct InitialRoles {
    /// The node IDs by number: the masters in slot order, followed by the replicas.
    private(set) var names: [NodeName] = []
    /// The number of masters.
    private(set) var masters = 0
    /// The number of each replica's master. Entry `i` belongs to the replica `names[masters + i]`.
    private(set) var attachments: [Int] = []

    /// The maximum number of nodes, well within the simulation's process numbers.
    private static let maxNodes = 2000

    init(_ firstViews: inout FirstViews) throws(ReplayError) {
        guard !firstViews.views.isEmpty else {
            throw ReplayError("it contains no CLUSTER NODES reply, so the initial state is unknown")
        }
        var slotOwners: [(name: NodeName, slot: Int)] = []
        var replicas: [(name: NodeName, master: NodeName)] = []
        var slotless: [NodeName] = []
        for name in firstViews.everybody {
            guard let line = firstViews.line(of: name), !line.flags.has(.handshake) else { continue }
            if firstViews.isDown(name) {
                guard line.slots.isEmpty else {
                    throw ReplayError(
                        "\(name.shortText) owns slots and is down when the recording begins: "
                            + "a replay must start from a healthy cluster")
                }
                firstViews.add(caveat: "\(name.shortText) is down when the recording begins, and is left out")
            } else if line.flags.has(.replica), let master = line.master {
                replicas.append((name, master))
            } else if let slot = line.slots.first?.lowerBound {
                slotOwners.append((name, slot))
            } else {
                slotless.append(name)
            }
        }
        for name in slotless {
            firstViews.add(
                caveat: "\(name.shortText) is a master without slots when the recording begins, and is left out")
        }
        guard !slotOwners.isEmpty else { throw ReplayError("no master owns slots when the recording begins") }
        slotOwners.sort { ($0.slot, $0.name) < ($1.slot, $1.name) }
        masters = slotOwners.count
        names = slotOwners.map(\.name)
        for (replica, master) in replicas {
            guard let number = names.prefix(masters).firstIndex(of: master) else {
                firstViews.add(caveat: "the master of \(replica.shortText) is unknown, and the replica is left out")
                continue
            }
            names.append(replica)
            attachments.append(number)
        }
        guard names.count <= Self.maxNodes else {
            throw ReplayError("\(names.count) servers: at most \(Self.maxNodes) can be replayed")
        }
    }

    /// The recorded slots and epochs. Those that the simulation can't represent get defaults, with a note in `caveats`.
    func initialState(_ firstViews: FirstViews, _ caveats: inout [String]) -> InitialClusterState {
        var initialState = InitialClusterState()
        initialState.nodeIDs = names
        let lines = names.prefix(masters).map { firstViews.line(of: $0) }
        let ranges = lines.map { $0?.slots ?? [] }
        let sortedRanges = ranges.compactMap(\.first).sorted { $0.lowerBound < $1.lowerBound }
        let coversAllSlots =
            ranges.allSatisfy { $0.count == 1 } && sortedRanges.first?.lowerBound == 0
            && sortedRanges.last?.upperBound == SlotLayout.slotCount - 1
            && zip(sortedRanges, sortedRanges.dropFirst()).allSatisfy { $0.upperBound + 1 == $1.lowerBound }
        if coversAllSlots {
            initialState.slots = ranges.compactMap(\.first)
        } else {
            caveats.append("the masters don't each own a single slot range; equal ranges are used instead")
        }
        let epochs = lines.map { $0?.configEpoch ?? 0 }
        if Set(epochs).count == epochs.count {
            initialState.configEpochs = epochs
        } else {
            caveats.append("some masters share a config epoch when the recording begins; 1, 2, 3... are used instead")
        }
        // Accept only half of the range, so that elections can't overflow the epoch, whatever the file says.
        let highestEpoch = (epochs + [firstViews.currentEpoch ?? 0]).max() ?? 0
        if highestEpoch < UInt64.max / 2 {
            initialState.currentEpoch = max(highestEpoch, initialState.configEpochs == nil ? UInt64(masters) : 0)
        } else {
            initialState.configEpochs = nil
            caveats.append("the epochs are implausible; 1, 2, 3... are used instead")
        }
        return initialState
    }

    /// Assigns servers to the hosts that the recording distinguishes: by the pods' workers, by the lab's partition, or
    /// else by address. All loopback addresses are one host.
    func deployment(_ firstViews: FirstViews, base: Deployment) -> ProcessDeployment {
        var hosts: [String] = []
        let placement = names.map { name -> Int in
            let host = self.host(of: name, firstViews)
            if let index = hosts.firstIndex(of: host) { return index }
            hosts.append(host)
            return hosts.count - 1
        }
        let isOnNFS =
            switch base {
            case .processes(let deployment): deployment.storage == .nfs
            case .kubernetes(let deployment): deployment.dataOnNFS
            }
        return ProcessDeployment(hosts: hosts, placement: placement, storage: isOnNFS ? .nfs : .local)
    }

    private func host(of name: NodeName, _ firstViews: FirstViews) -> String {
        let server = firstViews.servers.first { $0.id == name }
        if let worker = server?.worker { return worker }
        if !firstViews.cutOff.isEmpty { return firstViews.cutOff.contains(name) ? "cut off" : "left" }
        let ip = server?.address.ip ?? firstViews.line(of: name)?.address.ip ?? ""
        return ip.hasPrefix("127.") || ip == "::1" || ip.isEmpty ? "loopback" : ip
    }
}

extension NodeName {
    /// The id's first characters, for display.
    package var shortText: String { String(text.prefix(8)) }
}
