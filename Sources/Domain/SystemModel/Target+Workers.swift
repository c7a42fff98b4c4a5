extension Target {
    /// The workers that it names.
    package var workers: [String] {
        switch self {
        case .node(let name): [name]
        case .union(let targets): targets.flatMap(\.workers)
        case .process, .pod, .masters, .replicas, .shard, .replicasOf, .sameAs, .successorOf, .workerOf, .all: []
        }
    }

    /// Whether it refers to the targets of an earlier step.
    var refersToSteps: Bool {
        switch self {
        case .sameAs, .successorOf: true
        case .replicasOf(let target), .workerOf(let target): target.refersToSteps
        case .union(let targets): targets.contains(where: \.refersToSteps)
        case .process, .pod, .masters, .replicas, .shard, .node, .all: false
        }
    }
}
