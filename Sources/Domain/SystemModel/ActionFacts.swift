/// The properties of an action, kept in one place so that a new action defines them once.
package struct ActionFacts: Sendable, Equatable {
    package enum Kind: Sendable {
        /// Servers fail, or lose what they need.
        case serverFault
        /// A worker fails or is partitioned, along with the servers on it.
        case workerFault
        /// Storage is slow or unavailable.
        case storageFault
        /// Packets between servers are delayed or dropped.
        case networkFault
        /// A command sent to servers; no server fails.
        case order
        /// Pods or servers are stopped and restarted in turn.
        case maintenance
        /// Changes how Kubernetes treats workers and pods from then on, without stopping any server.
        case preparation
        /// The cluster is created.
        case creation
    }

    /// The effect on the targeted servers, if the kind alone does not determine it.
    package enum Impact: Sendable, Equatable {
        case other
        /// A signal ends the process; it may come back at a new address.
        case ends(atNewAddress: Bool)
        /// The servers keep running but are unreachable.
        case silent
        /// Pods are told to stop, and their preStop hooks run.
        case gracefulStop
        case poweredOff
        case cutOff
    }

    package var kind: Kind
    /// The action's name in descriptions of downtime: `the deletion of a pod`.
    package var noun: String
    /// One target, or one for each side of a network fault; empty if no server is targeted. A step's label refers to
    /// these.
    package var targets: [Target] = []
    /// Servers involved but not hit: the master to follow, the node to meet, the nodes that forget, or the recipient of
    /// slots.
    package var partner: Target?
    /// How long the action lasts or keeps its targets down, ns; nil if it has no duration or never ends.
    package var duration: Int64?
    package var impact = Impact.other

    private init(
        _ kind: Kind, _ noun: String, _ targets: Target..., with partner: Target? = nil, for duration: Int64? = nil
    ) {
        self.kind = kind
        self.noun = noun
        self.targets = targets
        self.partner = partner
        self.duration = duration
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
                    .serverFault, "a memory limit on a server", whom,
                    for: [shortage, restart].compactMap(\.self).max())
            case .freeze(let whom, let time): Self(.serverFault, "a frozen server", whom, for: time).causing(.silent)
            case .fillDisk(let whom, let time): Self(.serverFault, "a full disk", whom, for: time)
            case .loseVolume(let whom, let time): Self(.serverFault, "the loss of a server's files", whom, for: time)
            case .crashNode(let whom, let time):
                Self(.workerFault, "a host power failure", whom, for: time).causing(.poweredOff)
            case .cutNode(let whom, let time):
                Self(.workerFault, "a host that is cut off", whom, for: time).causing(.cutOff)
            case .nfs(_, let whom, let time): Self(.storageFault, "an outage of the NFS server", whom, for: time)
            case .partition(let groups, let time):
                Self(.networkFault, "a network partition", groups, for: time).causing(.silent)
            case .link(let one, let other, _, let time): Self(.networkFault, "a slow link", one, other, for: time)
            case .failover(let whom, _): Self(.order, "CLUSTER FAILOVER", whom)
            case .replicate(let whom, let master): Self(.order, "CLUSTER REPLICATE", whom, with: master)
            case .forget(let whom, let others): Self(.order, "CLUSTER FORGET", whom, with: others)
            case .reset(let whom, _): Self(.order, "CLUSTER RESET", whom)
            case .meet(let whom, let member): Self(.order, "CLUSTER MEET", whom, with: member)
            case .moveSlots(let whom, let recipient, _, let time):
                Self(.order, "a slot migration", whom, with: recipient, for: time)
            case .rollingRestart: Self(.maintenance, "a rolling restart").causing(.gracefulStop)
            case .restartServers: Self(.maintenance, "a rolling restart")
            case .drain(let whom): Self(.maintenance, "the drain of a worker", whom).causing(.gracefulStop)
            case .upgradeWorkers(let whom, _): Self(.maintenance, "an upgrade of workers", whom).causing(.gracefulStop)
            case .shutDownNode(let whom): Self(.maintenance, "the shutdown of a worker", whom).causing(.gracefulStop)
            case .uncordon(let whom): Self(.preparation, "the return of a drained worker", whom)
            case .outOfService(let whom): Self(.preparation, "a worker's taint", whom)
            case .handOverBeforeStop: Self(.preparation, "a pod's preStop hook")
            case .create: Self(.creation, "the creation of the cluster")
            }
    }

    private init(_ kind: Kind, _ noun: String, _ targets: [Target], for duration: Int64?) {
        self.kind = kind
        self.noun = noun
        self.targets = targets
        self.duration = duration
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
    package var drainedWorkers: [String] { if case .drain = self { workers } else { [] } }
    /// The workers that the action names.
    package var workers: [String] { targets.flatMap(\.workers) }

    /// The servers that may lose their slots because of the action; nil if it hits no server directly.
    package var victims: Target? {
        switch kind {
        case .serverFault, .workerFault, .storageFault, .maintenance: targets.first
        case .networkFault, .order, .preparation, .creation: nil
        }
    }
}
