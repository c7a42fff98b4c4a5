import DiscreteEvent
import RedisCluster
import SystemModel

/// Maps addresses to processes. A restarted server may get a new address, and its old one may be reassigned.
struct Addresses: ~Copyable {
    /// By process; `noAddress` if it has none.
    private let addressOfProcess: UnsafeMutablePointer<Address>
    private let count: Int
    /// The process at each address, or -1; indexed by Address.
    private var processAtAddress = FlatArray<Int16>()
    /// Addresses of hosts that lost power, until a process uses them again.
    private var silentAddresses: [Address] = []

    init(processes: Int) {
        count = processes
        addressOfProcess = .allocate(capacity: processes)
        addressOfProcess.initialize(repeating: noAddress, count: processes)
    }

    deinit { addressOfProcess.deallocate() }

    mutating func reset() {
        addressOfProcess.update(repeating: noAddress, count: count)
        processAtAddress.removeAll()
        // No process is at `noAddress`.
        processAtAddress.append(-1)
        silentAddresses.removeAll(keepingCapacity: true)
    }

    /// The address of a process.
    subscript(_ p: Int) -> Address { @inline(__always) get { addressOfProcess[p] } }

    /// The process at an address, even if it is currently dead; -1 if there is none.
    @inline(__always)
    func resident(at address: Address) -> Int { Int(processAtAddress[Int(address)]) }

    /// The host at the address has no power, so connects are not even refused.
    func isSilent(_ address: Address) -> Bool { silentAddresses.contains(address) }

    /// - Parameter address: the next unused address, or a known one.
    mutating func give(_ address: Address, to p: Int) {
        addressOfProcess[p] = address
        if Int(address) == processAtAddress.count {
            processAtAddress.append(Int16(p))
        } else {
            processAtAddress[Int(address)] = Int16(p)
        }
    }

    /// Starts a server at its address, displacing any process that used it meanwhile.
    mutating func occupy(_ p: Int) {
        let address = addressOfProcess[p]
        processAtAddress[Int(address)] = Int16(p)
        silentAddresses.removeAll { $0 == address }
    }

    /// Takes the process's address away, and frees it unconditionally.
    mutating func vacate(_ p: Int) {
        processAtAddress[Int(addressOfProcess[p])] = -1
        addressOfProcess[p] = noAddress
    }

    /// Like `vacate`, but leaves the address occupied if another process has taken it meanwhile.
    mutating func leave(_ p: Int) {
        releaseAddress(p)
        addressOfProcess[p] = noAddress
    }

    /// Its host loses power: the process keeps the address, which stops answering.
    mutating func vanish(_ p: Int) {
        releaseAddress(p)
        silentAddresses.append(addressOfProcess[p])
    }

    /// Marks the process's address as free, unless another process has taken it.
    private mutating func releaseAddress(_ p: Int) {
        let address = Int(addressOfProcess[p])
        if processAtAddress[address] == Int16(p) { processAtAddress[address] = -1 }
    }
}

extension ClusterSimulation {
    /// Gives a process a new address. A pod that uses its worker's address gets that one again, if it is free.
    func giveAddress(to p: Int) {
        if let known = pods?.knownHostAddress(of: p), !isTaken(known) { return network.addresses.give(known, to: p) }
        let text = addressText(for: p)
        network.addresses.give(bus.register(ip: text.ip, port: text.port), to: p)
    }

    /// At time 0 the cluster is being set up: its processes are not alive yet, but have their addresses.
    private func isTaken(_ address: Address) -> Bool {
        let resident = network.addresses.resident(at: address)
        return resident >= 0 && (events.now == 0 || processes[resident].isAlive)
    }

    private func addressText(for p: Int) -> (ip: String, port: Int) {
        switch model.deployment {
        case .processes:
            if events.now == 0, let known = model.initialState.endpoints?[p] { return (known.ip, known.port) }
            // One loopback address for each incarnation of each process.
            let number = bus.addresses.count
            return ("127.0.\(number / 250).\(number % 250 + 1)", model.conf.port)
        case .kubernetes:
            let port = pods?.deployment.port(of: p) ?? model.conf.port
            return (pods?.nextAddress(of: p, at: events.now) ?? "", port)
        }
    }
}
