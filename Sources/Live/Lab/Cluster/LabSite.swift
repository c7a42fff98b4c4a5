import Randomness
import SystemModel

/// Where a cluster's servers run: on addresses of this machine, or on hosts made of network namespaces.
enum LabSite: Sendable {
    case loopback(LoopbackRange)
    case hosts(LabNetwork)

    /// Throws if this machine can't run the model and the scenario with the requested hosts.
    static func check(_ model: SystemModel, _ scenario: Scenario, hosts: Int) throws(LabError) {
        guard case .processes(let deployment) = model.deployment else {
            throw LabError(
                "\(model.name) can't run in a lab", "a lab starts plain processes, not pods",
                instead: "use a model without kubernetes/, such as models/six-processes")
        }
        guard model.shape.nodes <= LoopbackRange.most else {
            throw LabError(
                "\(model.shape.nodes) servers", "a lab has addresses for \(LoopbackRange.most)",
                instead: "use fewer: --set cluster.masters=3")
        }
        try Feasibility.check(scenario, hosts: hosts, modelHosts: deployment.hosts.count)
        if hosts > 1 { try LabNetwork.check(deployment, hosts: hosts) }
        if scenario.timeline.contains(where: \.action.needsPacketFilter) { _ = try LabNetwork.filterProgram() }
    }

    init(
        _ model: SystemModel, hosts: Int, _ directory: LabDirectory, _ rng: inout RandomStream
    ) throws(LabError) {
        if hosts > 1, case .processes(let deployment) = model.deployment {
            try LabNetwork.check(deployment, hosts: hosts)
            self = .hosts(try LabNetwork(deployment, directory, &rng))
        } else {
            self = .loopback(try LoopbackRange(count: model.shape.nodes, &rng))
        }
    }

    var port: Int {
        switch self {
        case .loopback(let range): range.port
        case .hosts: LabNetwork.port
        }
    }

    mutating func newAddress(of process: Int) throws(LabError) -> String {
        switch self {
        case .loopback(var range):
            let address = range.next()
            self = .loopback(range)
            guard let address else {
                throw LabError("no address is left", "a lab has 254", instead: "run shorter scenarios")
            }
            return address
        case .hosts(var hosts):
            let address = try hosts.newAddress(of: process)
            self = .hosts(hosts)
            return address
        }
    }

    /// The address prefix of the servers, and that of the proxies through which an application reaches them
    /// (`RequestTap`). Nil for several hosts, which have no such proxies.
    var tapPrefix: (server: String, tap: String)? {
        switch self {
        case .loopback(let range): (range.prefix + ".", range.twin + ".")
        case .hosts: nil
        }
    }

    /// Arguments that precede a server's command.
    func prefix(of process: Int) -> [String] {
        switch self {
        case .loopback: []
        case .hosts(let hosts): hosts.prefix(of: process)
        }
    }

    var hosts: [(name: String, processes: [Int])] {
        switch self {
        case .loopback: []
        case .hosts(let hosts): hosts.hosts
        }
    }

    /// Throws on loopback addresses, where no packets can be dropped.
    func network() throws(LabError) -> LabNetwork {
        switch self {
        case .loopback:
            throw LabError("no link to cut", "all processes are on one host", instead: LabError.needsSeveralHosts)
        case .hosts(let network): return network
        }
    }
}
