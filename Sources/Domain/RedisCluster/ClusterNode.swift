package import Randomness

/// One server's view of the cluster, and the rules by which it changes: cluster.c of Redis 7.0.15 as a value, with the
/// differences of other versions in `EngineRules`.
///
/// It reads no clock, opens no socket and writes no file: time, random streams and input come in, effects go out. The
/// same value runs in simulated time and is compared with live servers. Large state is stored in flat arrays that are
/// reused.
///
/// The "host" is the caller that provides the inputs and performs the effects. A "tick" is one call of clusterCron, and
/// it is "quiet" if no peer is due for a check. A "part" is a range of slots that moves as a unit. `table.peers[0]` is
/// this node.
package struct ClusterNode: ~Copyable, Sendable {
    // MARK: Fields that every message reads, stored together

    package var todo: Todo = []
    /// Forces the next tick to run all of clusterCron, not just the shortcut for quiet ticks.
    var needsFullTick = true
    /// Some peer may have no outbound link: the next tick connects, whatever else it does.
    package var lacksLinks = true
    /// The number of links lost so far; code that predicts ticks must recompute when it changes.
    package var linksLost: UInt32 = 0
    /// Ticks before this time only reconnect missing links and send the random ping; see `Cron`.
    package var quietUntil: Milliseconds = 0
    /// clusterCron's iteration counter, as the ticks remaining in the current cycle of ten.
    package var ticksUntilRandomPing = 10
    /// The number of PFAIL peers at the start of the last tick, which gossip may append (stats_pfail_nodes).
    var gossipedPfailCount = 0
    package var currentEpoch: UInt64 = 0
    package var rules: EngineRules
    package var table = NodeTable()
    var messagesSent = MessageCounts()
    var messagesReceived = MessageCounts()
    /// Nodes recently removed by CLUSTER FORGET.
    var forgotten = FlatArray<Forgotten>()
    package var manualFailover = ManualFailover()
    /// The replication state that cluster.c reads. The host writes it.
    package var replication = ReplicationView()

    // MARK: Other state from cluster.c

    package var reports = FailureReports()
    package var lastVoteEpoch: UInt64 = 0
    /// `cluster_state:ok` in CLUSTER INFO.
    package var stateIsOk = false
    /// Masters with at least one slot, as of the last full clusterUpdateState; 1 or 0 before that.
    package var size = 1
    package var election = Election()
    /// Owner of each part of the slots, or `noPeer`.
    package var owners = FlatArray<PeerIndex>()
    /// Parts that their owner's header no longer claims (owner_not_claiming_slot).
    var notClaimed = FlatArray<Bool>()
    /// When clusterUpdateState first ran; 0 before that.
    package var firstStateCall: Milliseconds = 0
    /// When this node last saw fewer reachable masters than the quorum.
    var amongMinorityTime: Milliseconds = 0
    /// A master that has just started is waiting to learn whether it has been replaced.
    var awaitsWritableDelay = false
    /// The next tick that is not quiet recomputes every peer's deadline.
    var deadlinesAreStale = true
    /// The cached result of clusterCron's test for replica migration. It changes with roles, slots and FAIL flags.
    var mayNeedMigration = false
    /// Whether `mayNeedMigration` must be recomputed.
    var migrationIsStale = true

    /// Never read. It makes the compiler pass this struct by address instead of copying it for each call.
    private let passedByAddress = PassedByAddress()

    package var conf: RedisConf {
        didSet { table.gossipPercentage = conf.gossipPercentage }
    }

    package init(conf: RedisConf, rules: EngineRules = EngineRules()) {
        self.conf = conf
        self.rules = rules
        table.gossipPercentage = conf.gossipPercentage
    }

    package static let myself: PeerIndex = 0

    package var id: NodeID { table.peers[0].id }
    package var isMaster: Bool { @inline(__always) get { table.peers[0].isMaster } }
    package var isReplica: Bool { @inline(__always) get { table.peers[0].isReplica } }
    package var master: PeerIndex { @inline(__always) get { table.peers[0].master } }
    package var quorum: Int { size / 2 + 1 }

    // Accessors for hot paths. They are `mutating` only for speed: otherwise another module copies the whole node
    // first.
    package mutating func address(of peer: PeerIndex) -> Address { table.peers[Int(peer)].address }
    package mutating func link(to peer: PeerIndex) -> LinkState { table.peers[Int(peer)].link }

    /// Clears the peer's inbound connection (-1 means none), unless a newer connection has replaced it.
    package mutating func forgetAccepted(_ connection: ConnectionID, of peer: PeerIndex) {
        if table.peers[Int(peer)].accepted == connection { table.peers[Int(peer)].accepted = -1 }
    }

    /// Work left for clusterBeforeSleep (CLUSTER_TODO_*).
    package struct Todo: OptionSet, Sendable {
        package let rawValue: UInt8
        package init(rawValue: UInt8) { self.rawValue = rawValue }
        static let handleFailover = Todo(rawValue: 1)
        package static let updateState = Todo(rawValue: 2)
        package static let save = Todo(rawValue: 4)
        package static let fsync = Todo(rawValue: 8)
        static let handleManualFailover = Todo(rawValue: 16)
        static let broadcast = Todo(rawValue: 32)
    }

    /// The single entry point for all of a node's inputs.
    ///
    /// - Parameters:
    ///   - now: this node's wall clock, ms.
    ///   - rng: the node's own random streams.
    ///   - effects: receives the effects, in order.
    package mutating func handle(
        _ input: Input, at now: Milliseconds, rng: inout NodeRNGs, bus: inout ClusterBus, effects: inout Effects
    ) {
        switch input {
        case .cron: cron(now, &rng, &bus, &effects)
        case .beforeSleep: if todo != [] { beforeSleep(now, &rng, &bus, &effects) }
        case .received(let message, let link, let from, let local):
            receive(message, link, from: from, local: local, at: now, rng: &rng, bus: &bus, effects: &effects)
        case .connected(let peer): linkEstablished(peer, now, &rng, &bus, &effects)
        case .connectFailed(let peer), .linkLost(let peer): forgetLink(peer)
        case .connectFailedSynchronously(let peer):
            forgetLink(peer)
            // Failure detection needs an outstanding ping, so record one as sent.
            if table.peers[Int(peer)].pingSent == 0 { table.peers[Int(peer)].pingSent = now }
        case .meet(let address): startHandshake(address, now, &rng, &bus)
        case .replicate(let master, let hasKeys): replicate(master, hasKeys: hasKeys, now, &rng, &bus, &effects)
        case .forget(let node): forget(node, now, &bus, &effects)
        case .reset(let isHard, let hasKeys): reset(isHard: isHard, hasKeys: hasKeys, &rng, &bus, &effects)
        case .failover(let request): requestFailover(request, now, &rng, &bus, &effects)
        case .setConfigEpoch(let epoch): setConfigEpoch(epoch)
        case .addSlots(let set): addSlots(set, &bus)
        case .assignSlots(let set, let owner): assignSlots(set, to: owner, now, &rng, &bus, &effects)
        }
    }

    /// clusterBeforeSleep: the work deferred to the end of the loop iteration, in the server's order.
    private mutating func beforeSleep(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let pendingWork = todo
        todo = []
        if rules.updatesStateFirst, pendingWork.contains(.updateState) { updateState(now, &effects) }
        if pendingWork.contains(.handleManualFailover) {
            if isReplica {
                continueManualFailover()
                handleReplicaFailover(now, &rng, &bus, &effects)
            }
        } else if pendingWork.contains(.handleFailover) {
            handleReplicaFailover(now, &rng, &bus, &effects)
        }
        if !rules.updatesStateFirst, pendingWork.contains(.updateState) { updateState(now, &effects) }
        if pendingWork.contains(.save) { save(fsync: pendingWork.contains(.fsync), &effects) }
        if pendingWork.contains(.broadcast) { broadcastPong(siblings: false, now, &rng, &bus, &effects) }
    }

    /// clusterSaveConfigOrDie. It makes a pending save before sleep unnecessary.
    mutating func save(fsync: Bool, _ effects: inout Effects) {
        todo.remove(.save)
        effects.append(.save(fsync: fsync))
    }

    /// The outbound link of `peer` is gone; the next tick connects again. Says nothing about the peer's health.
    package mutating func forgetLink(_ peer: PeerIndex) {
        linksLost &+= 1
        forgetRefusedLink(peer)
    }

    /// Like `forgetLink`, after a refused connect that the host predicted. It leaves `linksLost` unchanged, so that the
    /// host keeps its prediction of the ticks.
    package mutating func forgetRefusedLink(_ peer: PeerIndex) {
        table.peers[Int(peer)].link = .none
        lacksLinks = true
    }

    mutating func closeLink(_ peer: PeerIndex, _ effects: inout Effects) {
        guard table.peers[Int(peer)].link != .none else { return }
        forgetLink(peer)
        effects.append(.disconnect(peer))
    }

    /// Forces a full tick after a change that a quiet tick would miss.
    package mutating func wakeCron() {
        quietUntil = 0
        needsFullTick = true
        deadlinesAreStale = true
        migrationIsStale = true
    }

    package mutating func schedule(_ work: Todo) { todo.formUnion(work) }
}

/// The random streams of a node, one per purpose, so that draws from one don't affect the others.
package struct NodeRNGs: Sendable {
    package var gossip: RandomStream
    package var election: RandomStream
    package var table: RandomStream

    package init(gossip: RandomStream, election: RandomStream, table: RandomStream) {
        self.gossip = gossip
        self.election = election
        self.table = table
    }
}

/// The part of replication's state that the cluster code reads.
package struct ReplicationView: Sendable {
    /// The address being followed (server.masterhost), or `noAddress`: replication is off.
    package var following: Address = noAddress
    /// repl_state is CONNECTED: the link to the master is up and in sync.
    package var linkUp = false
    /// Unix seconds of the master's last data, valid while the link is up.
    package var lastInteraction: Int64 = 0
    /// Unix seconds at which an established link was lost; 0 if none was since start, promotion or sync.
    package var downSince: Int64 = 0
    /// A master's produced offset, a replica's processed one; 0 while loading an RDB.
    package var offset: Int64 = 0
    package init() {}
}
