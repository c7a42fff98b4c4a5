import Kubernetes
import RedisCluster

/// The NFS server or service on which a cluster keeps its files.
package struct NFSService: Sendable, Equatable {
    /// Its node, its product or its addresses; nil if the input shows none of them.
    package let name: String?
    /// Another host takes over after a failure, which clients see as a stall.
    package let isRedundant: Bool
    /// The user has stated whether it is redundant.
    package let isStated: Bool

    /// The key of `--set` that states it.
    package static let setting: String = "environment.nfs.server"
    package static let regionalProduct: String = "Amazon EFS"
}

extension SystemModel {
    /// Nil if the files are not on NFS.
    package var nfsService: NFSService? {
        guard isOnNFS else { return nil }
        let stated: Environment.NFS.Server = environment.nfs.server
        let product: String? = kubernetes?.nfsProduct
        let servers: [String] = kubernetes?.nfsServers ?? []
        let addresses: String? = servers.isEmpty ? nil : servers.joined(separator: ", ")
        let name = kubernetes?.nfsServerNode ?? product ?? addresses
        // Unless the user says otherwise, only a recognised product, such as Amazon EFS, counts as redundant.
        if stated == .auto { return NFSService(name: name, isRedundant: product != nil, isStated: false) }
        return NFSService(name: name, isRedundant: stated == .redundant, isStated: true)
    }

    /// The failure of one host takes the files of all servers away.
    package var hasSingleNFSServer: Bool { nfsService?.isRedundant == false }

    /// The NFS server may be in this zone without being one of its workers, whose loss is simulated. No replica could
    /// then save nodes.conf and take over.
    package func mayHaveNFSServer(in zone: FaultDomain) -> Bool {
        guard isOnNFS else { return false }
        let host = kubernetes?.objects.nodes.first { $0.name == kubernetes?.nfsServerNode }
        if let host, let name = host.zone { return name == zone.name && !zone.workers.contains(host.name) }
        switch environment.nfs.server {
        case .outside, .redundant: return false
        case .single: return true
        // Most services have a tier with one zone. That of EFS can't be mounted from others without further options.
        case .auto: return kubernetes?.nfsProduct != NFSService.regionalProduct
        }
    }

    /// Some server freezes within seconds if its storage stops answering, because it waits for an fsync of its AOF.
    package var writesWaitForStorage: Bool {
        (0..<shape.nodes).contains { server in
            let serverConf = conf(of: server)
            return serverConf.appendOnly && serverConf.appendFsync != .no
        }
    }
}
