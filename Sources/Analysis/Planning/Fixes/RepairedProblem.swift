/// The problem that a repair removes. Servers are given by name, because a repair may renumber them.
enum RepairedProblem: Sendable, Equatable {
    case defect
    case staleAddresses
    case overMaxmemory(servers: [String])
    case failingSaves(servers: [String])
    case down(servers: [String])
    case crashLoops(servers: [String])
    case openMigrations(importers: [String])
    case failoverDisabled
    case impairedReplicas(servers: [String])
    case pausedRollout(outdatedPods: Int)
}

extension Proposal {
    func repairing(_ problem: RepairedProblem) -> Proposal {
        var repair = self
        repair.repairedProblem = problem
        return repair
    }

    /// A plan has at most one fix of each kind, except that it has one repair for each problem.
    func repeats(_ other: Proposal) -> Bool { kind == other.kind && repairedProblem == other.repairedProblem }
}
