import SavedText
import SystemModel

/// Replicas whose link to their master is down according to INFO. They can't be promoted.
struct UnsyncedReplicas {
    /// By process.
    private(set) var replicas: Set<Int> = []

    /// - Parameter names: what the model calls its processes, such as `10.0.0.7:6379`; nil if it names none.
    init(
        _ infos: [ServerInfo], _ shape: ClusterShape, _ standing: StandingCluster, names: [String]? = nil,
        _ notes: inout Notes
    ) {
        for info in infos {
            guard let lost = info.lostMaster else { continue }
            let found = (0..<shape.nodes).first { process in
                guard !replicas.contains(process), let master = shape.master(of: process) else { return false }
                if let names, names.indices.contains(master), names.indices.contains(process) {
                    return names[master] == "\(lost.ip):\(lost.port)" && names[process].hasSuffix(":\(lost.own)")
                }
                return Self.isAt(lost.ip, lost.port, master, standing)
                    && Self.port(of: process, standing) ?? lost.own == lost.own
            }
            let master = "\(lost.ip):\(lost.port)"
            guard let found else {
                notes.warn(
                    at: .start(of: info.path),
                    "a replica of \(master) has lost its master (master_link_status:down)",
                    "no replica of that master is among the servers here, and the answer counts it as one in sync",
                    instead: "add the current output of CLUSTER NODES")
                continue
            }
            replicas.insert(found)
            notes.warn(
                at: .start(of: info.path), "a replica of \(master) has lost its master (master_link_status:down)",
                "it is assumed to stay disconnected, and can't be promoted",
                instead: "look into its log: masterauth, a firewall, or a copy that never ends")
        }
    }

    private static func isAt(_ ip: String, _ port: Int, _ process: Int, _ standing: StandingCluster) -> Bool {
        if let endpoints = standing.endpoints, endpoints.indices.contains(process) {
            return endpoints[process].ip == ip && endpoints[process].port == port
        }
        guard let addresses = standing.addresses, addresses.indices.contains(process) else { return false }
        return addresses[process] == ip
    }

    private static func port(of process: Int, _ standing: StandingCluster) -> Int? {
        standing.endpoints.flatMap { $0.indices.contains(process) ? $0[process].port : nil }
    }
}
