/// The rules by which the modelled servers differ from each other; all else is as in 7.0.15.
///
/// The initial values describe Redis 7.0.15, and `EngineVersion` sets those of other versions. A flag's comment
/// describes the behaviour if the flag is true. Parentheses give the version that introduced it, the pull request, and
/// the C function, which is in `cluster.c` (`cluster_legacy.c` since Valkey 8) unless another file is named. Patch
/// releases of older versions have some of these changes too, so see `EngineVersion.all` for the exact list.
///
/// A "tick" is one call of clusterCron, "before sleep" is clusterBeforeSleep, and a "header" is the part of every bus
/// message that describes its sender.
///
/// Not modelled:
/// - Valkey's second 100 ms timer since 8.1 (clientsTimeProc). It starts together with serverCron, and on five of six
///   9.1.2 servers both still woke the event loop together after 2.5 minutes.
/// - Redis 8 masters ping their replicas only after a period without other data (replicationCron). Without writes the
///   rate is unchanged, and with writes replicas hear from their master all the time.
package struct EngineRules: Sendable, Equatable, BitwiseCopyable {
    // MARK: Links and gossip

    /// An accepted link is tied to a node once a packet from that node arrives on it, and is closed when the node opens
    /// another. Not in 6.2, which looks up the sender of every packet (getNodeFromLinkAndMsg, 7.0).
    var tiesLinksToNodes = true
    /// A gossip section may carry its receiver, which takes its own pong time from there. Not in Redis 7.4 and Valkey 8
    /// (clusterSendPing, clusterProcessGossipSection).
    var gossipsAboutReceiver = true
    /// Only masters with slots report failures and count themselves (Valkey 8, #634; clusterNodeIsVotingPrimary).
    var reportersNeedSlots = false
    /// A failure flag from any sender makes the receiver recount its reports, and a healthy entry from any sender
    /// withdraws that sender's report; before, only masters' entries did (Valkey 8.1: clusterProcessGossipSection).
    var recountsOnEveryEntry = false
    /// Reports about a node that is already FAIL are kept. Not in Valkey 9 (#2434).
    var keepsReportsOfFailed = true
    /// Gossiped pongs of a node that is PFAIL or FAIL here postpone the next ping to it. Not in Valkey 9
    /// (clusterProcessGossipSection, nodeInNormalState), which therefore notices its return sooner.
    var trustsPongsOfFailed = true
    /// A report's time is rounded up to a whole second, so it lasts up to 1 s longer (Valkey 9:
    /// encodeFailureReportKey).
    var roundsReportTimes = false
    /// A replica whose master's address is learnt by gossip follows it there at once (Valkey 8, #965).
    var followsGossipedAddress = false
    /// A link that is still connecting counts as an unanswered ping: peers flag a killed server PFAIL one node timeout
    /// after it dies, within 0.2 s of each other. Up to 5.0 (clusterCron; since 6.0 clusterLinkConnectHandler).
    var connectCountsAsPing = false
    /// Any data from a peer postpones its PFAIL; before 5.0.10 and 6.0.2 only a PONG does (clusterCron).
    var anyDataDelaysPFail = true
    /// MEET is sent again at every reconnect until the node is heard (Valkey 8, #461); before, once.
    var meetsUntilAnswered = false
    /// A peer without an inbound link is reconnected at most once per 1/20 of the node timeout, unless the tick's
    /// attempt limit allows more (Valkey 9, #2154: clusterNodeCronHandleReconnect); before, on every tick.
    var throttlesReconnects = false
    /// A link on which a ping is unanswered for a node timeout is reconnected, whatever else comes from the peer
    /// (Valkey 9.2).
    var renewsUnansweredLinks = false
    /// A gossip section takes consecutive entries of the node table, from a random position (Valkey 9.1:
    /// clusterSendPing with dictGetSomeKeys, 9.0 not yet); before, each entry is drawn independently, and one drawn
    /// twice is carried once.
    var gossipsNeighbours = false
    /// A node is marked FAIL if a different node answers at its address, and this is broadcast (Valkey 8.1, #1191).
    var failsLostAddresses = false

    /// The bytes after the gossip in a ping, pong or MEET: the shard ID extension with its header (7.2:
    /// clusterMsgPingExtShardId); before, none.
    package var pingExtensionBytes = 0

    // MARK: FAIL

    /// Any node that counts a majority broadcasts FAIL, even a replica (markNodeAsFailingIfNeeded, 6.0.6); before, only
    /// masters: a replica that counts first requests votes in vain, and retries after four node timeouts.
    var replicasBroadcastFail = true
    /// The value of `cluster_size` until it is first computed: 0 since 7.2, 1 before (clusterInit).
    var initialSize = 1
    /// A cluster's only master promotes its own PFAIL flags to FAIL at once (clusterCron, 7.2).
    var loneMasterMarksFail = false
    /// Any master with slots counts its failure reports as soon as it flags a node PFAIL itself, and not only at the
    /// next flagged entry (Valkey 8.1, #1061).
    var checksQuorumOnPFail = false

    // MARK: Roles and slots

    /// Slots that their owner's header leaves out may be assigned to any node (owner_not_claiming_slot, 7.0).
    var notesUnclaimedSlots = true
    /// A replica whose master has become a replica follows that node's master. The check is part of slot updates since
    /// 7.0 and of role updates in Valkey 8 (#944). 6.2 has no such check.
    var followsGrandMaster = GrandMasterCheck.withSlots
    /// A replica loads its epoch as saved, which is its master's epoch. Since 7.0 it is set to 0 (clusterLoadConfig).
    var loadsReplicasEpochs = false
    /// Only headers of masters update a config epoch, bind slots and are answered by UPDATE (Valkey 8, #754).
    var onlyMastersUpdateSlots = false
    /// A demoted master's header marks its new master as a master in the receiver's table, with its epoch (Redis 7.4;
    /// Valkey 8, #754); before, the slots had no owner until the new master was heard.
    var demotionNamesMaster = false
    /// With `demotionNamesMaster`, the slots move to the new master too (clusterMoveNodeSlots; Redis 7.4, Valkey 9).
    package var demotionMovesSlots = false
    /// A header that announces its sender as a replica, with an epoch older than the known one, ends the packet's
    /// processing (Valkey 8.0.3); before, the role is accepted and only the slots are ignored.
    var dropsStaleDemotions = false
    /// Extends `dropsStaleDemotions` to a header that is older than the sender's own known epoch. Such a header was
    /// sent before the sender's promotion (Valkey 9.1).
    var dropsLateHeaders = false
    /// A node that becomes a replica because of slots, and a master that resolves an epoch collision, broadcasts that
    /// before it sleeps (Valkey 8.1, #1295; Redis 8.6, #14504).
    var announcesRoleAndEpoch = false
    /// A replica that switches to another master also broadcasts and saves the change (Valkey 9, Redis 8.6).
    var announcesMoves = false
    /// Other immediate broadcasts are deferred until before sleep too: an election win, a new master set by command,
    /// and imported slots (Valkey 8.1: CLUSTER_TODO_BROADCAST_ALL; Redis 8.6: CLUSTER_TODO_BROADCAST_PONG).
    var announcesBeforeSleep = false
    /// Saves of nodes.conf after a promotion or an epoch collision are deferred until before sleep (Valkey 8.1).
    /// Earlier versions and Redis 8.6 save at once.
    var savesBeforeSleep = false
    /// Demotions of other nodes are saved with fsync (Valkey 9).
    var syncsDemotions = false

    // MARK: Elections

    /// A replica may succeed a master without slots (Valkey 8, #445).
    var electsWithoutSlots = false
    /// Equal offsets are ranked by id, the smaller first (Valkey 8, #762); before, they share a rank.
    var ranksByID = false
    /// A better rank is applied too before the votes are asked for, not only a worse one (Valkey 8, #762).
    var rankMayImprove = false
    /// A change of master ends an election and its timeouts (Valkey 8, #782).
    var newMasterEndsElection = false
    /// A win ends the election and its timeouts (Valkey 8.1, #1711).
    var winEndsElection = false
    /// An election ends when another master's config epoch reaches the election's epoch (Valkey 8.0.5, #1009).
    var claimEndsElection = false
    /// Replicas of several dead masters hold elections in turn, in the order of the shards' ids (Valkey 8.1, #1018).
    var ranksFailedMasters = false
    /// The election's delay is a 30th of the node timeout, 500 ms at most (Valkey 9, #2449); before, 500 ms.
    var scalesElectionDelay = false
    /// A replica without any data waits 500 ms longer (Valkey 9, #2449).
    var delaysEmptyReplicas = false
    /// A replica reacts to its master's FAIL before the loop sleeps, not at the next tick (Valkey 9, #2209).
    var electsBeforeSleep = false
    /// An election without delay, that is a manual one, starts in the step that schedules it (Valkey 8.1); before, in
    /// the next.
    var startsDueElectionAtOnce = false
    /// The best replica of the first dead master skips the delay once all of the shard's replicas report their master
    /// as FAIL. Masters grant its request even if they have not seen the FAIL yet (Valkey 9.1, #2227).
    var bestReplicaSkipsDelay = false
    /// A master votes at most once per 2 x node-timeout for replicas of the same master. Not in Valkey 8.1 (#1356).
    var rateLimitsVotes = true
    /// A restarted master votes while it waits to learn whether it has been replaced. Not in Valkey 9.1 (safe_to_join).
    var votesWhileStarting = true
    /// A candidate that claims slots of a newer owner is informed of that owner (Valkey 7.2.10 and 8.0.5:
    /// clusterSendFailoverAuthIfNeeded).
    var correctsCandidates = false
    /// A voter that refuses sends a refusal, and a candidate that can't win any more tries again at once (Valkey 9.2).
    var sendsVoteRefusals = false
    /// A replica that has seen its master FAIL forgets that once the master is back, or another one takes its place
    /// (Valkey 9.2).
    var forgetsMastersFailure = false
    /// Before sleep, the state is updated before elections proceed (Valkey 9: clusterBeforeSleep). Earlier versions use
    /// the opposite order.
    var updatesStateFirst = false

    // MARK: Manual failover

    /// A forced failover starts before the loop sleeps (Valkey 8.0.5, #1067); before, at the next tick.
    var forceIsImmediate = false
    /// A manual failover ends an election under way (Valkey 8.0.5, #1274).
    var manualEndsElection = false
    /// The end of a manual failover ends its pause of writes. Not in 6.2.0 to 6.2.7, where the pause takes its full
    /// time.
    package var endsPause = true

    /// In a manual failover the master pings at once, and the replica starts its election before it sleeps once it has
    /// caught up (6.2); before, both wait for their next tick.
    var handsOverBetweenTicks = true

    // MARK: Operators' commands

    /// Pings and pongs list the nodes that their sender has forgotten, so that one CLUSTER FORGET reaches all nodes;
    /// CLUSTER RESET clears the list (7.2: clusterMsgPingExtForgottenNode, clusterReset).
    package var gossipsForgottenNodes = false
    /// CLUSTER REPLICATE is broadcast at once (Valkey 8, Redis 8.6); before, other nodes learn of it from the next ping
    /// or pong.
    var announcesReplicas = false
    /// CLUSTER REPLICATE of the current master is a no-op (Valkey 8); before, the replica reconnects.
    package var keepsOwnMaster = false
    /// A master that CLUSTER SETSLOT leaves without slots follows the new owner of its last slot (7.0).
    var followsLastSlot = true
    /// CLUSTER SETSLOT is replicated, and replicas apply it before their master does (Valkey 8, #445).
    package var replicatesSlotMoves = false

    // MARK: Server behavior outside the cluster bus

    /// Each message is a separate write, so Nagle's algorithm delays the second of two that are sent together
    /// (clusterWriteHandler, 7.2); before, all data queued for a link is one write.
    package var writesEachMessage = false
    /// The event loop's timeout is computed after the before-sleep work (aeProcessEvents, 7.2); before, a save in that
    /// work delayed the next tick by its duration.
    package var computesTimeoutLast = false
    /// nodes.conf is written beside the old one and renamed over it, with a second fsync of the directory (7.2). The
    /// lock stays with the replaced file.
    package var replacesNodesConf = false
    /// SHUTDOWN saves nodes.conf with fsync (Valkey 8, #822).
    package var savesAtShutdown = false
    /// A master that loads an RDB keeps its replication ID as the secondary ID, so that up-to-date replicas can resync
    /// partially (loadDataFromDisk, 7.0). A replica's ID is kept in every version.
    package var restoresMastersHistory = true
    /// A replica restores its replication offset from disk (loadDataFromDisk, 5.0.7); before, a restart needs a full
    /// resync.
    package var restoresReplicasHistory = true
    /// A replica that loses its source, or gets another, connects at once (replication.c, 6.2); before, at its next
    /// replicationCron.
    package var reconnectsAtOnce = true
    /// Sub-replicas keep their links when their source switches to another master (replicationSetMaster, 7.0).
    package var keepsReplicasWhenMoving = true
    /// `appendfsync everysec` counts from the last fsync on, in ms (aof.c, Redis 7.4 and Valkey 8.0); before, in
    /// seconds of the wall clock, so that all servers flush together.
    package var countsAppendMilliseconds = false
    /// The CPU time of one line of nodes.conf, ns. Before 6.2, each line tests all 16,384 slots
    /// (clusterGenNodeDescription). Tables of 96 to 512 nodes took 13 to 29 µs a line on 5.0.14, and 1 to 2 µs on
    /// 7.0.15, 8.8 and Valkey 9.1.
    package var nanosecondsToDescribeNode: Int32 = 1300
    /// The time of FLUSHALL SYNC per key, ns, for a million strings of 100 bytes each, just written.
    package var nanosecondsToFreeKey = 1300.0
    /// A replica that frees its old data before it loads new ones answers -LOADING and reads the bus meanwhile (Redis
    /// 8); before, and in Valkey, it is silent.
    package var answersWhileEmptying = false
    /// SHUTDOWN waits for replicas that lag, with writes paused (7.0).
    package var waitsForReplicas = true
    /// A rewrite begins a new AOF file, and syncs the manifest that lists the files (7.0).
    package var hasAOFManifest = true
    /// `shutdown-on-sigterm failover` is supported: a master hands over to a replica in sync as it exits (Valkey 9,
    /// #2292).
    package var handsOverAtShutdown = false
    /// `cluster-config-save-behavior best-effort` saves nodes.conf on another thread (Valkey 9.2).
    package var savesInBackground = false
    /// How often a server sleeps for 10 ms as it starts, to calibrate the CPU clock (monotonicInit_x86linux, not on
    /// ARM: three times since Valkey 9.1, once since Redis 8.12).
    package var clockCalibrations = 0
    /// A replica that moves to another shard forgets its offset until it is in sync (Valkey 8, #885).
    var forgetsOffsetOfOldShard = false

    // MARK: Configuration and logging

    /// The argument after a bare option name is its value, even if it has leading dashes (server.c, main, 7.0); before,
    /// every such argument begins a new directive.
    package var optionsTakeDashes = true
    /// A `save` line may have any number of save points (7.0); before, only one, and the server ignores lines with more
    /// (config.c, loadServerConfigFromString).
    package var savesInOneLine = true
    /// redis.conf may have directives of modules, which have a dot in their names (7.0).
    package var knowsModulesDirectives = true
    /// `protected-mode` also applies to servers that are bound to an address (networking.c, clientAcceptHandler, 7.0).
    package var protectsBoundServers = true
    /// PFAIL is logged at level notice (Valkey 8); before, at debug.
    package var logsPFail = false
    /// Masters log PFAIL too. Not since Valkey 8.1 (clusterCron).
    package var mastersLogPFail = true

    /// When a replica checks whether its master has itself become a replica: never, on slot updates or on role updates.
    enum GrandMasterCheck: UInt8, Sendable, BitwiseCopyable { case never, withSlots, withRoles }

    package init() {}
}
