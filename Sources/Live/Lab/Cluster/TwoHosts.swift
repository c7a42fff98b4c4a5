import Glibc
import OperatingSystem
import Randomness
import SystemModel

/// Two hosts made of network namespaces, on one bridge through which this machine reaches both.
///
/// A partition isolates the bridge's two ports from each other (`bridge_slave isolated`). Packets between the hosts are
/// dropped, including ARP, and no connection is reset, as when a switch fails. The bridge itself, and so the recorder,
/// still reaches both hosts. Links have Ethernet's MTU of 1500. Needs root.
struct TwoHosts: Sendable {
    let port = 6379
    private let hostNames: [String]
    /// The host of each server, as an index into `hostNames`.
    private let placement: [Int]
    /// A random suffix that keeps the interface names of concurrent labs apart.
    private let nameSuffix: String
    /// The first three octets of a random /24 network.
    private let network: String
    /// The path of `ip`.
    private let program: String
    /// The last octet of the newest address. Servers start at .10; the bridge has .1.
    private var lastOctet = 9

    init(
        _ deployment: ProcessDeployment, _ directory: LabDirectory, _ rng: inout RandomStream
    ) throws(LabError) {
        program = try TwoHosts.program(for: deployment)
        hostNames = deployment.hosts
        placement = deployment.placement
        nameSuffix = String(rng.next() & 0xFF_FFFF, radix: 36)
        network = "10.\(64 + rng.below(64)).\(rng.below(256))"
        try build(directory)
    }

    /// The path of `ip`. Throws if two hosts can't be set up for these processes.
    static func program(for deployment: ProcessDeployment) throws(LabError) -> String {
        guard deployment.hosts.count == 2 else {
            throw LabError(
                "--hosts 2",
                "the model has \(deployment.hosts.count == 1 ? "one host" : "\(deployment.hosts.count) hosts")",
                instead: "use a model with two hosts, such as models/two-hosts")
        }
        guard geteuid() == 0 else {
            throw LabError(
                "--hosts 2", "only root can create network namespaces", instead: "run as root, or remove --hosts")
        }
        guard let program = ServerBinary.findInPath("ip") else {
            throw LabError(
                "--hosts 2", "the ip command was not found", instead: "install it (Debian: apt install iproute2)")
        }
        return program
    }

    private var bridge: String { "rlab\(nameSuffix)" }
    private func namespace(_ host: Int) -> String { "rlab\(nameSuffix)\(host)" }
    private func bridgePort(_ host: Int) -> String { "rlab\(nameSuffix)p\(host)" }

    /// Creates the bridge, and for each host a namespace with a veth pair to the bridge. The cleanup is registered
    /// first, so that a partial setup is removed too.
    private func build(_ directory: LabDirectory) throws(LabError) {
        for host in 0...1 { directory.runOnCleanup("\(program) netns delete \(namespace(host))") }
        directory.runOnCleanup("\(program) link delete \(bridge)")
        try ip("link", "add", bridge, "type", "bridge", "forward_delay", "0")
        try ip("address", "add", "\(network).1/24", "dev", bridge)
        try ip("link", "set", bridge, "up")
        for host in 0...1 {
            try ip("netns", "add", namespace(host))
            try ip("link", "add", bridgePort(host), "type", "veth", "peer", "name", "eth0", "netns", namespace(host))
            try ip("link", "set", bridgePort(host), "master", bridge, "up")
            try ip("-n", namespace(host), "link", "set", "lo", "up")
            try ip("-n", namespace(host), "link", "set", "eth0", "up")
        }
        // Traffic is blocked only between two isolated ports. Host 1's port is always isolated, so a single command on
        // host 0's port cuts the link.
        try isolate(1, true)
    }

    private func ip(_ arguments: String...) throws(LabError) {
        guard Invocation.inLab([program] + arguments).runBriefly() != nil else {
            throw LabError(
                "ip \(arguments.joined(separator: " "))", "it failed",
                instead: "check that this host allows network namespaces and bridges")
        }
    }

    /// Adds an unused address to the host of the server with this index, and returns it.
    mutating func newAddress(of process: Int) throws(LabError) -> String {
        lastOctet += 1
        guard lastOctet < 255 else {
            throw LabError("no address is left", "a lab has 245", instead: "run shorter scenarios")
        }
        let address = "\(network).\(lastOctet)"
        try ip("-n", namespace(placement[process]), "address", "add", "\(address)/24", "dev", "eth0")
        return address
    }

    /// The command prefix that runs a program on the host of the server with this index.
    func prefix(of process: Int) -> [String] { [program, "netns", "exec", namespace(placement[process])] }

    /// Each host with the indices of its servers.
    var hosts: [(name: String, processes: [Int])] {
        hostNames.indices.map { host in (hostNames[host], placement.indices.filter { placement[$0] == host }) }
    }

    /// Partitions the hosts, or heals the partition. The change takes effect just before this returns.
    func setLink(isCut: Bool) throws(LabError) { try isolate(0, isCut) }

    private func isolate(_ host: Int, _ isIsolated: Bool) throws(LabError) {
        try ip("link", "set", "dev", bridgePort(host), "type", "bridge_slave", "isolated", isIsolated ? "on" : "off")
    }
}
