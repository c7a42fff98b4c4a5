extension Target {
    /// The workers that it names.
    package var workers: [String] {
        switch self {
        case .node(let name): [name]
        case .union(let targets): targets.flatMap(\.workers)
        case .process, .pod, .masters, .replicas, .shard, .replicasOf, .sameAs, .successorOf, .workerOf, .all: []
        }
    }
}
