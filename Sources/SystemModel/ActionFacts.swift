/// What is true of an action, whoever asks. Everybody reads it here, so that a new action answers once.
package struct ActionFacts: Sendable, Equatable {
    package enum Kind: Sendable {
        /// Servers fail, or lose what they need.
        case serverFault
        /// A machine fails or is cut off, and so do the servers on it.
        case machineFault
        /// Storage is slow or away.
        case storageFault
        /// Packets between servers are late or vanish.
        case networkFault
        /// An order that servers obey: nobody fails by it.
        case order
        /// Pods or servers are stopped and come back, each in its turn.
        case maintenance
        /// What changes how Kubernetes treats machines and pods from then on, and stops nobody.
        case preparation
        /// The cluster is made.
        case creation
    }

    /// What the servers that it hits go through, where more than the kind says it.
    package enum Impact: Sendable, Equatable {
        case other
        /// A signal ends the process; it may come back where the others don't look for it.
        case ends(atNewAddress: Bool)
        /// They run on, and nobody hears from them.
        case silent
        /// Pods are told to stop, and their preStop hooks run.
        case gracefulStop
        case poweredOff
        case cutOff
    }

    package var kind: Kind
    /// What it is, as an outage is spoken of: `the deletion of a pod`.
    package var noun: String
    /// Whom it hits: one target, or one for each side of a network fault; none where it is about no server. A step's
    /// label means them.
    package var targets: [Target] = []
    /// Who else has a part in it and is not hit: whom servers shall follow or meet, who forgets them, who gets slots.
    package var partner: Target?
    /// For how long it lasts, or keeps its targets away, ns; nil where it has no such time, or no end.
    package var duration: Int64?
    package var impact = Impact.other

    private init(
        _ kind: Kind, _ noun: String, _ targets: Target..., with partner: Target? = nil, for duration: Int64? = nil
    ) {
        (self.kind, self.noun, self.targets, self.partner, self.duration) = (kind, noun, targets, partner, duration)
    }

    /// One line for each action.
    fileprivate init(_ action: Action) {
        self =
            switch action {
            case .deletePod(let whom, let grace):
                Self(.serverFault, "the deletion of a pod", whom).causing(grace == 0 ? .other : .gracefulStop)
            case .kill(let whom, let time, let moves):
                Self(.serverFault, "a SIGKILL", whom, for: time).causing(.ends(atNewAddress: moves))
            case .terminate(let whom, let time, let moves):
                Self(.serverFault, "a SIGTERM", whom, for: time).causing(.ends(atNewAddress: moves))
            case .outOfMemory(let whom, _, let shortage, let restart):
                Self(
                    .serverFault, "a limit to a server's memory", whom,
                    for: [shortage, restart].compactMap(\.self).max())
            case .freeze(let whom, let time): Self(.serverFault, "a frozen server", whom, for: time).causing(.silent)
            case .fillDisk(let whom, let time): Self(.serverFault, "a full disk", whom, for: time)
            case .loseVolume(let whom, let time): Self(.serverFault, "the loss of a server's files", whom, for: time)
            case .crashNode(let whom, let time):
                Self(.machineFault, "the loss of a host's power", whom, for: time).causing(.poweredOff)
            case .cutNode(let whom, let time):
                Self(.machineFault, "a host that is cut off", whom, for: time).causing(.cutOff)
            case .nfs(_, let whom, let time): Self(.storageFault, "an outage of the NFS server", whom, for: time)
            case .partition(let groups, let time):
                Self(.networkFault, "a partition of the network", groups, for: time).causing(.silent)
            case .link(let one, let other, _, let time): Self(.networkFault, "a slow link", one, other, for: time)
            case .failover(let whom, _): Self(.order, "CLUSTER FAILOVER", whom)
            case .replicate(let whom, let master): Self(.order, "CLUSTER REPLICATE", whom, with: master)
            case .forget(let whom, let others): Self(.order, "CLUSTER FORGET", whom, with: others)
            case .reset(let whom, _): Self(.order, "CLUSTER RESET", whom)
            case .meet(let whom, let member): Self(.order, "CLUSTER MEET", whom, with: member)
            case .moveSlots(let whom, let heir, _, let time):
                Self(.order, "the move of slots", whom, with: heir, for: time)
            case .rollingRestart: Self(.maintenance, "a rolling restart").causing(.gracefulStop)
            case .restartServers: Self(.maintenance, "a rolling restart")
            case .drain(let whom): Self(.maintenance, "the drain of a worker", whom).causing(.gracefulStop)
            case .uncordon(let whom): Self(.preparation, "the return of a drained worker", whom)
            case .outOfService(let whom): Self(.preparation, "a worker's taint", whom)
            case .handOverBeforeStop: Self(.preparation, "a pod's preStop hook")
            case .create: Self(.creation, "the creation of the cluster")
            }
    }

    private init(_ kind: Kind, _ noun: String, _ targets: [Target], for duration: Int64?) {
        (self.kind, self.noun, self.targets, self.duration) = (kind, noun, targets, duration)
    }

    private func causing(_ impact: Impact) -> Self {
        var facts = self
        facts.impact = impact
        return facts
    }
}

extension Action {
    package var facts: ActionFacts { ActionFacts(self) }
    package var kind: ActionFacts.Kind { facts.kind }
    package var targets: [Target] { facts.targets }
    package var partner: Target? { facts.partner }
    package var duration: Int64? { facts.duration }
    package var impact: ActionFacts.Impact { facts.impact }
    package var endsProcess: Bool { if case .ends = impact { true } else { false } }
    /// The workers that it drains.
    package var drainedMachines: [String] { if case .drain = self { machines } else { [] } }
    /// The machines that it names.
    package var machines: [String] { targets.flatMap(\.machines) }

    /// Whom the servers' slots can be taken from by it; nil where it hits nobody by itself.
    package var victims: Target? {
        switch kind {
        case .serverFault, .machineFault, .storageFault, .maintenance: targets.first
        case .networkFault, .order, .preparation, .creation: nil
        }
    }

    /// It means whom an earlier step hit.
    package var refersToSteps: Bool { (targets + [partner].compactMap(\.self)).contains(where: \.refersToSteps) }
}
