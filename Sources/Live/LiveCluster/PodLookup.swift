import Recording
import RedisCluster

extension ClusterFollower {
    /// The pod of a server, by address if possible and else by name.
    ///
    /// A server that is reached through a Service is found by the address that its peers list. Its own line counts
    /// only if it has no peers, because it keeps the old address after a move.
    func pod(of server: ObservedServer) -> PodObservation? {
        func pod(at ip: String?) -> PodObservation? {
            ip.flatMap { ip in pods.first { $0.addresses.contains(ip) } }
        }
        guard !pods.isEmpty else { return nil }
        if let reached = pod(at: server.address.ip) { return reached }
        let peers = nodes.filter { $0.key != server.id && $0.value.silence == nil && $0.value.view != nil }
        let observer = peers.keys.min() ?? server.id
        let listedIP = nodes[observer]?.view?[server.id]?.address.ip
        return pod(at: listedIP) ?? pods.first { $0.name == server.pod }
    }
}

extension ObservedServer {
    mutating func run(in pod: PodObservation) {
        self.pod = pod.name
        worker = pod.worker
        podPhase = pod.phase
    }
}
