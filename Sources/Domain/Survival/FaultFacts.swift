package import SystemModel

/// The properties of a kind of fault, for every command that simulates or describes it.
package struct FaultFacts: Sendable {
    package struct Traits: OptionSet, Sendable {
        package let rawValue: UInt16

        package init(rawValue: UInt16) { self.rawValue = rawValue }

        /// Maintenance, which should cause almost no downtime.
        package static let planned = Traits(rawValue: 1)
        /// The failed component stays away, and writes may resume when it returns.
        package static let lasting = Traits(rawValue: 2)
        package static let needsKubernetes = Traits(rawValue: 4)
        package static let dependsOnPlacement = Traits(rawValue: 8)
        /// Idle servers don't notice it, so it is always simulated with writes.
        package static let needsWrites = Traits(rawValue: 16)
        /// Its downtime is the sum over several masters that stop in turn.
        package static let sumsHandovers = Traits(rawValue: 32)
        /// It evicts the pods of workers, so PodDisruptionBudgets apply.
        package static let evictsPods = Traits(rawValue: 64)
        /// A server may be missing afterwards, because it is frozen, its worker is gone, or nothing restarts it.
        package static let takesServers = Traits(rawValue: 128)
        /// It replaces every pod in turn, so its runs are long.
        package static let visitsEveryPod = Traits(rawValue: 256)
        /// One master's process ends without warning, and loses the data that was only in its memory.
        package static let killsMaster = Traits(rawValue: 512)
    }

    /// Together they describe any event of this kind: "a worker", "is drained".
    package let subject: String
    package let verb: String
    package let traits: Traits
    /// The planner checks the lowest first: the faults that are quick to simulate, and that candidates often fail.
    package let relativeCost: Int
    /// If set, the overview has this fault only for clusters in which that cause has a rate.
    package let rate: EventRate.Cause?

    fileprivate init(_ subject: String, _ verb: String, _ traits: Traits, cost: Int, rate: EventRate.Cause? = nil) {
        self.subject = subject
        self.verb = verb
        self.traits = traits
        relativeCost = cost
        self.rate = rate
    }
}

extension FaultKind {
    package var facts: FaultFacts {
        let loss: FaultFacts.Traits = [.lasting, .takesServers]
        let stop: FaultFacts.Traits = [.planned, .needsKubernetes]
        let eviction: FaultFacts.Traits = [stop, .dependsOnPlacement, .sumsHandovers, .evictsPods]
        return switch self {
        case .loseZone: FaultFacts("a zone", "dies", [loss, .dependsOnPlacement], cost: 8)
        case .loseWorker: FaultFacts("a worker", "dies", [loss, .dependsOnPlacement], cost: 7)
        case .restartAll: FaultFacts("all pods", "restart at once", .needsKubernetes, cost: 4)
        case .rollingRestart:
            FaultFacts("the pods", "restart one by one", [stop, .sumsHandovers, .visitsEveryPod], cost: 3)
        case .storageStall: FaultFacts("NFS", "hangs", .needsWrites, cost: 12)
        case .loseNFS: FaultFacts("the NFS server", "dies", [loss, .needsWrites], cost: 13)
        case .drain: FaultFacts("a worker", "is drained", eviction, cost: 2)
        case .upgradeWorkers: FaultFacts("the workers", "are upgraded", [eviction, .visitsEveryPod], cost: 6)
        case .spotInterruption:
            FaultFacts("a spot worker", "is reclaimed", [eviction, .takesServers], cost: 5, rate: .spotInterruption)
        case .deletePod: FaultFacts("a master's pod", "is deleted", stop, cost: 1)
        case .freeze: FaultFacts("a master", "hangs", loss, cost: 9)
        case .crash: FaultFacts("a master", "crashes", [.killsMaster, .takesServers], cost: 10)
        case .outOfMemory: FaultFacts("a master", "is OOM-killed", [.killsMaster, .needsKubernetes], cost: 11)
        }
    }

    package var isPlanned: Bool { facts.traits.contains(.planned) }
    package var isLasting: Bool { facts.traits.contains(.lasting) }
    package var needsKubernetes: Bool { facts.traits.contains(.needsKubernetes) }
    package var dependsOnPlacement: Bool { facts.traits.contains(.dependsOnPlacement) }
    package var needsWrites: Bool { facts.traits.contains(.needsWrites) }
    package var sumsHandovers: Bool { facts.traits.contains(.sumsHandovers) }
    package var evictsPods: Bool { facts.traits.contains(.evictsPods) }
    package var takesServers: Bool { facts.traits.contains(.takesServers) }
    package var killsMaster: Bool { facts.traits.contains(.killsMaster) }
    package var visitsEveryPod: Bool { facts.traits.contains(.visitsEveryPod) }

    package static let quickestFirst: [FaultKind] = allCases.sorted { $0.facts.relativeCost < $1.facts.relativeCost }

    /// False if the fault's cause never occurs in this cluster, such as a spot interruption without spot workers.
    package func isExpected(in model: SystemModel) -> Bool {
        guard let cause = facts.rate else { return true }
        return model.rate(of: cause).value > 0
    }
}
