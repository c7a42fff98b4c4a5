import ClusterModel
import Documents
import RedisCluster
import SystemModel

/// Tracks each server's role, and its opinion of the others (healthy, PFAIL or FAIL), from lines of CLUSTER NODES.
struct SceneViews {
    typealias Opinion = SceneChange.Opinion

    enum Change {
        case role(server: Int, isMaster: Bool, shard: Int)
        case opinion(server: Int, by: Int, Opinion)

        /// The same change with the servers' names.
        func event(naming name: (Int) -> String) -> SceneChange.Event {
            switch self {
            case .role(let server, let isMaster, let shard):
                .role(server: name(server), isMaster ? .master : .replica, shard: shard)
            case .opinion(let server, let observer, let opinion):
                .opinion(server: name(server), opinion, observer: name(observer))
            }
        }
    }

    /// The one-based shard of each server. A replica is in its master's shard.
    private(set) var shards: [Int]
    private(set) var isMaster: [Bool]
    /// Indexed by observer and subject.
    private var opinions: [[Opinion]]
    private var servers: [NodeName: Int] = [:]

    /// - Parameter views: each server's CLUSTER NODES before the fault; empty for one that does not run.
    init(_ shape: ClusterShape, views: [ClusterView]) {
        shards = (0..<shape.nodes).map { (shape.master(of: $0) ?? $0) + 1 }
        isMaster = (0..<shape.nodes).map { shape.master(of: $0) == nil }
        opinions = Array(repeating: Array(repeating: .well, count: shape.nodes), count: shape.nodes)
        for (server, view) in views.enumerated() {
            if let own = view.nodes.first(where: { $0.flags.has(.myself) }) { servers[own.id] = server }
        }
        for (server, view) in views.enumerated() { for node in view.nodes { _ = learn(node, by: server) } }
    }

    func observers(of server: Int, thinking opinion: Opinion) -> [Int] {
        opinions.indices.filter { opinions[$0][server] == opinion }
    }

    /// A server at the start of a scene, with the role and the flags that these views give it.
    func server(
        _ server: Int, on worker: String?, _ state: Scene.ServerState, isOk: Bool, naming name: (Int) -> String
    ) -> Scene.Server {
        Scene.Server(
            name: name(server), shard: shards[server], role: isMaster[server] ? .master : .replica, machine: worker,
            state: state, clusterState: isOk ? .ok : .fail,
            suspectedBy: observers(of: server, thinking: .suspected).map(name),
            failedFor: observers(of: server, thinking: .failed).map(name))
    }

    /// Returns the new information in a line.
    mutating func learn(_ line: StoryLine) -> [Change] {
        guard line.process >= 0 else { return [] }
        let nodes = line.changedLines.flatMap { (try? ClusterView(parsing: $0.after))?.nodes ?? [] }
        return nodes.compactMap { learn($0, by: line.process) }
    }

    /// Returns the new information in an observer's line about a server.
    mutating func learn(_ node: ClusterView.Node, by observer: Int) -> Change? {
        if node.flags.has(.myself) { return learnRole(node, of: observer) }
        guard let subject = servers[node.id] else { return nil }
        var opinion: Opinion = node.flags.has(.pfail) ? .suspected : .well
        if node.flags.has(.fail) { opinion = .failed }
        guard opinions[observer][subject] != opinion else { return nil }
        opinions[observer][subject] = opinion
        return .opinion(server: subject, by: observer, opinion)
    }

    private mutating func learnRole(_ node: ClusterView.Node, of server: Int) -> Change? {
        // A server that lost its files has a new node id.
        servers[node.id] = server
        let shard = node.master.flatMap { servers[$0] }.map { shards[$0] } ?? shards[server]
        guard isMaster[server] != node.flags.has(.master) || shards[server] != shard else { return nil }
        isMaster[server] = node.flags.has(.master)
        shards[server] = shard
        return .role(server: server, isMaster: isMaster[server], shard: shard)
    }
}
