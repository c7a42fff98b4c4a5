package import RedisCluster
package import SystemModel

/// Infers where the servers run from the addresses in CLUSTER NODES.
///
/// An address that several servers share belongs to a host. If each server has its own, the addresses may belong to
/// pods. The signs of that are pod DNS names, or one common port with addresses in a default pod network or in several
/// private /24 networks.
package struct ListedAddresses {
    private let addresses: [NodeAddress]
    /// The address of each server. All loopback addresses get the same name.
    package let hosts: [String]

    package static let loopback = "loopback"

    /// The default pod networks of Flannel and kind, k3s and RKE, and Kubespray.
    private static let podNetworks: [[UInt8]] = [[10, 244], [10, 42], [10, 233]]
    /// Domains of individual hosts, which are not Services.
    private static let localDomains: Set<Substring> = ["local", "localdomain", "lan", "internal", "home"]
    private static let managedDomains = [
        (".cache.amazonaws.com", "Amazon ElastiCache"), (".redis.cache.windows.net", "Azure Cache for Redis"),
        (".redis.azure.net", "Azure Managed Redis"), (".cache.azure.net", "Azure Cache for Redis"),
        (".redislabs.com", "Redis Cloud"), (".redis-cloud.com", "Redis Cloud"), (".aivencloud.com", "Aiven"),
        (".rds.aliyuncs.com", "Alibaba Cloud Tair"), (".db.ondigitalocean.com", "DigitalOcean Managed Databases"),
        (".upstash.io", "Upstash"), (".oci.oraclecloud.com", "OCI Cache"),
    ]

    package init(_ nodes: [ClusterView.Node]) {
        addresses = nodes.map(\.address)
        hosts = addresses.map { address in
            let host = IPAddress.canonical(address.ip)
            return host.hasPrefix("127.") || host == "::1" || host.isEmpty ? Self.loopback : host
        }
    }

    private var hostNames: [String] {
        addresses.flatMap { [$0.hostname ?? "", IPAddress($0.ip) == nil ? $0.ip : ""] }
            .filter { !$0.isEmpty }.map { $0.lowercased() }
    }

    /// How reliably the addresses identify hosts.
    package var placement: Origin {
        if looksLikePods { return .unknown }
        return Set(hosts).count < hosts.count ? .server : .assumed
    }

    /// Each pod has its own address, so the addresses don't show which servers share a worker.
    package var looksLikePods: Bool {
        guard hosts.count > 1, Set(hosts).count == hosts.count else { return false }
        if hostNames.contains(where: Self.isNameOfPod) { return true }
        let known = addresses.filter { !$0.ip.isEmpty }
        let ips = known.compactMap { IPAddress($0.ip) }
        guard Set(known.map(\.port)).count == 1, ips.count == known.count else { return false }
        if ips.allSatisfy({ $0.isIPv4 && Self.podNetworks.contains(Array($0.bytes.prefix(2))) }) { return true }
        return ips.allSatisfy(\.isPrivate) && Set(ips.map(\.subnet)).count > 1
    }

    /// Whether a name is in the cluster's DNS, or has the StatefulSet form `NAME-N.SERVICE`.
    private static func isNameOfPod(_ name: String) -> Bool {
        let labels = name.split(separator: ".")
        if labels.dropFirst().contains("svc") || name.contains(".cluster.local") { return true }
        guard let pod = labels.first, let dash = pod.lastIndex(of: "-"), UInt(pod[dash...].dropFirst()) != nil else {
            return false
        }
        switch labels.count {
        // For example cache-0, cache-1.cache-headless, and cache-1.cache-headless.prod.
        case 1: return pod.hasSuffix("-0")
        case 2: return !localDomains.contains(labels[1])
        case 3: return labels[1].hasPrefix(pod[..<dash])
        default: return false
        }
    }

    /// The managed service that runs the servers; nil if nothing suggests one.
    package var managedService: String? {
        let names = hostNames
        if names.contains(where: { $0.contains(".memorydb.") }) { return "Amazon MemoryDB" }
        for (domain, service) in Self.managedDomains
        where names.contains(where: { $0.hasSuffix(domain) || $0.hasSuffix(domain + ".cn") }) {
            return service
        }
        // Amazon's services use this bus port.
        return addresses.allSatisfy { $0.busPort == 1122 } ? "Amazon ElastiCache or MemoryDB" : nil
    }
}
