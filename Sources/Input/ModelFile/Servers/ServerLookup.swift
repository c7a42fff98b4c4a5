import RedisCluster
import RedisText
import SystemModel

/// Finds the servers of a model by node ID, pod name or address.
struct ServerLookup {
    private struct Identity {
        var id: NodeName?
        var pod: String?
        /// Addresses in canonical form, and host names.
        var hosts: Set<String> = []
        var port: Int?
    }

    private var servers: [Identity]
    private let shape: ClusterShape
    /// The server that printed CLUSTER NODES.
    let observer: Int?

    /// - Parameters:
    ///   - listed: each server's line of CLUSTER NODES.
    ///   - podAddresses: by pod name.
    init(_ model: SystemModel, listed: [Int: ClusterView.Node], podAddresses: [String: [String]]) {
        shape = model.shape
        observer = listed.filter { $0.value.flags.has(.myself) }.keys.min()
        servers = (0..<shape.nodes).map { number in
            var server = Identity(id: listed[number]?.id ?? model.initialState.nodeIDs?[number])
            let name = model.name(ofProcess: number)
            var hosts = [model.initialState.addresses?[number], listed[number]?.address.hostname].compactMap(\.self)
            if case .kubernetes = model.deployment {
                server.pod = name
                hosts += podAddresses[name] ?? []
            } else if let (host, port) = Self.split(name) {
                hosts = hosts + [host]
                server.port = port
            }
            if let address = listed[number]?.address, !address.ip.isEmpty {
                server.port = address.port
                // A server's own line may have an old address, which another pod has by now.
                let ip = IPAddress.canonical(address.ip)
                let isOwnLine = listed[number]?.flags.has(.myself) == true
                let isOfAnyPod = isOwnLine && podAddresses.values.contains { $0.contains(ip) }
                if !isOfAnyPod || podAddresses[name] == nil { hosts.append(ip) }
            }
            server.hosts = Set(hosts.map(IPAddress.canonical))
            return server
        }
    }

    private static func split(_ address: String) -> (host: String, port: Int)? {
        guard let colon = address.lastIndex(of: ":"), let port = Int(address[colon...].dropFirst()) else { return nil }
        return (String(address[..<colon]), port)
    }

    func server(withID id: NodeName) -> Int? { servers.firstIndex { $0.id == id } }

    func server(at host: String, port: Int?) -> Int? {
        let host = IPAddress.canonical(host)
        return servers.firstIndex { server in
            let matchesPort = port == nil || server.port == nil || server.port == port
            return matchesPort && server.hosts.contains(host)
        }
    }

    /// The server that a report names; nil if it names none of the model's.
    func server(namedBy report: ServerReport) -> Int? {
        if let pod = report.pod, let server = servers.firstIndex(where: { $0.pod == pod }) { return server }
        if let server = report.id.flatMap(server(withID:)) { return server }
        guard let address = report.address else { return nil }
        let found = Self.split(address).flatMap { server(at: $0.host, port: $0.port) } ?? server(at: address, port: nil)
        // Another node ID at the same address is another server.
        return found.flatMap { report.id == nil || servers[$0].id == nil ? $0 : nil }
    }

    /// The servers that may have printed a pasted INFO, judging by its role, master, replicas and port.
    func candidates(for report: ServerReport) -> [Int] {
        var found = Array(servers.indices)
        if let isMaster = report.isMaster { found = found.filter { ($0 < shape.masters) == isMaster } }
        if let host = report.info["master_host"] {
            if let master = server(at: host, port: report.info["master_port"].flatMap { Int($0) }) {
                found = found.filter { shape.master(of: $0) == master }
            } else {
                // The master's address has changed since. INFO probably came from the same server as CLUSTER NODES.
                found = found.filter { $0 == observer }
            }
        }
        if let replica = report.connectedReplicas?.lazy.compactMap({ server(at: $0.host, port: $0.port) }).first {
            found = found.filter { $0 == shape.master(of: replica) }
        }
        // Servers may announce another port than they listen on.
        let atPort = found.filter { servers[$0].port.map(String.init) == report.info["tcp_port"] }
        return atPort.isEmpty ? found : atPort
    }
}
