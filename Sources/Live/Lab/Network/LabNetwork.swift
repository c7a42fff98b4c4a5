import Glibc
import OperatingSystem
import Randomness
import SystemModel

/// A network in which packets can be dropped. Needs root.
///
/// Each server has a network namespace, whose link leads to a bridge in one more namespace, the switch. This machine
/// has a link to the switch too. Packets are dropped only on the bridge, so that a sender gets no error and no
/// connection is reset. A host is a set of the bridge's ports.
struct LabNetwork: Sendable {
    static let port = 6379
    static let busPort = 16_379

    private let deployment: ProcessDeployment
    /// The name of the switch's namespace and of this machine's link. It is random, to keep concurrent labs apart.
    private let name: String
    /// The first three octets of a random /24 network.
    private let network: String
    /// The path of `ip`.
    private let program: String
    /// The last octet of the newest address. Servers start at .10.
    private var lastOctet = 9

    /// Without segmentation offload, each packet has at most Ethernet's 1500 bytes, and is dropped on its own.
    private static let withoutOffload = "gso_max_segs 1"

    init(
        _ deployment: ProcessDeployment, _ directory: LabDirectory, _ rng: inout RandomStream
    ) throws(LabError) {
        self.deployment = deployment
        program = try LabNetwork.find("ip", inPackage: "iproute2")
        name = "rlab" + String(rng.next() & 0xFF_FFFF, radix: 36)
        network = "10.\(64 + rng.below(64)).\(rng.below(256))"
        try build(directory)
    }

    /// Throws if this machine can't set up that many hosts for these processes.
    static func check(_ deployment: ProcessDeployment, hosts: Int) throws(LabError) {
        let count = deployment.hosts.count
        guard count == hosts else {
            throw LabError(
                "--hosts \(hosts)", "the model has \(count == 1 ? "one host" : "\(count) hosts")",
                instead: count == 1 ? LabError.needsSeveralHosts : "use --hosts \(count)")
        }
        guard geteuid() == 0 else {
            throw LabError(
                "--hosts \(hosts)", "only root can create network namespaces",
                instead: "run as root, or remove --hosts")
        }
        _ = try find("ip", inPackage: "iproute2")
    }

    /// The path of `nft`, which only network faults need.
    static func filterProgram() throws(LabError) -> String { try find("nft", inPackage: "nftables") }

    private static func find(_ program: String, inPackage package: String) throws(LabError) -> String {
        guard let path = ServerBinary.findInPath(program) else {
            throw LabError(
                "the lab's network needs \(program)", "it was not found in PATH",
                instead: "install it (Debian: apt install \(package))")
        }
        return path
    }

    /// The source of the lab's own connections and the recorder's. No fault affects it.
    private var controlAddress: String { "\(network).1" }
    /// Another address of this machine, which faults treat as a client outside all hosts.
    var clientAddress: String { "\(network).2" }

    private func namespace(_ process: Int) -> String { "\(name)-\(process)" }

    /// Creates the namespaces and links. The cleanup is registered first, so that a partial setup is removed too.
    private func build(_ directory: LabDirectory) throws(LabError) {
        let processes = deployment.placement.indices
        let namespaces: [String] = [name] + processes.map(namespace)
        directory.runOnCleanup("\(program) link delete \(name)")
        for namespace in namespaces { directory.runOnCleanup("\(program) netns delete \(namespace)") }
        var links: [String] = ["link add \(name) type veth peer name \(PacketFilter.labPort) netns \(name)"]
        for process in processes {
            let port = PacketFilter.port(of: process)
            links.append("link add \(port) netns \(name) type veth peer name eth0 netns \(namespace(process))")
        }
        try ip(namespaces.map { "netns add \($0)" } + links)
        let ports: [String] = [PacketFilter.labPort] + processes.map(PacketFilter.port)
        try ip(
            ["link add switch up type bridge forward_delay 0"] + ports.map { "link set \($0) master switch up" },
            in: name)
        // The route comes before the addresses, because adding it fails if another lab has drawn the same network.
        let route = "\(network).0/24 dev"
        try ip(["link set \(name) \(LabNetwork.withoutOffload) up", "route add \(route) \(name)"])
        try ip([controlAddress, clientAddress].map { "address add \($0)/24 dev \(name) noprefixroute" })
        // Use Linux's default congestion control if this kernel has it, whatever this machine prefers.
        let hasCubic = (try? ip(["route change \(route) \(name) congctl cubic"])) != nil
        let serverSetup: [String] = [
            "link set lo up", "link set eth0 \(LabNetwork.withoutOffload) up",
            "route add \(route) eth0" + (hasCubic ? " congctl cubic" : ""),
        ]
        for process in processes { try ip(serverSetup, in: namespace(process)) }
    }

    private func ip(_ commands: [String], in namespace: String? = nil) throws(LabError) {
        let options: [String] = namespace.map { ["-n", $0] } ?? []
        let input = commands.joined(separator: "\n") + "\n"
        guard let reason = LabNetwork.failure(of: [program] + options + ["-batch", "-"], input: input) else { return }
        throw LabError(
            "ip can't set up the lab's network", reason,
            instead: "check that this host allows network namespaces and bridges")
    }

    /// Runs a command, and returns the reason if it fails. The command has the lab's priority and dies with the lab, so
    /// it can't create anything after the cleanup.
    private static func failure(of command: [String], input: String) -> String? {
        do {
            let result = try Invocation(command, .foreground).run(input: input, timeout: .seconds(30))
            if result.ending.isSuccess { return nil }
            return result.errors.split(separator: "\n").first.map(String.init) ?? "it did not finish"
        } catch {
            return String(cString: strerror(error.code))
        }
    }

    /// Gives the server with this index an unused address, and returns it.
    mutating func newAddress(of process: Int) throws(LabError) -> String {
        lastOctet += 1
        guard lastOctet < 255 else {
            throw LabError("no address is left", "a lab has 245", instead: "run shorter scenarios")
        }
        let address = "\(network).\(lastOctet)"
        try ip(["address add \(address)/24 dev eth0 noprefixroute"], in: namespace(process))
        return address
    }

    /// The command prefix that runs a program in the namespace of the server with this index.
    func prefix(of process: Int) -> [String] { [program, "netns", "exec", namespace(process)] }

    /// Each host with the indices of its servers.
    var hosts: [(name: String, processes: [Int])] {
        let placement = deployment.placement
        return deployment.hosts.enumerated().map { host, name in
            (name, placement.indices.filter { placement[$0] == host })
        }
    }

    func startFilter(_ directory: LabDirectory) throws(LabError) -> PacketFilter {
        let nft = [program, "netns", "exec", name, try LabNetwork.filterProgram()]
        return try PacketFilter(nft, exempt: controlAddress, directory)
    }
}
