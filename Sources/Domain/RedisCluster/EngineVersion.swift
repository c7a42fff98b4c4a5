/// A modelled server version and its differences from the others.
///
/// This table defines the values of `engine` and `--set`, the meaning of image tags, the rejected directives and the
/// version names in messages. To add a version, add an entry here.
package struct EngineVersion: Sendable {
    package let version: ServerVersion
    /// The exact release whose source code the rules are based on (`read:` in the table). For 8.2.0, 8.4.0 and 8.8.0,
    /// that code is from a few days before the release.
    package let release: String
    /// The oldest version for which the table of directives is known to be complete. It is this version itself, except
    /// before Redis 6.0.5, whose config.c is the oldest that the table is based on.
    private(set) var oldestRead: ServerVersion
    package private(set) var rules = EngineRules()
    /// The configuration that an empty redis.conf gives (config.c).
    package private(set) var defaults = RedisConf()
    /// The bundled allocator, as INFO names it (deps/jemalloc/VERSION).
    package private(set) var allocator = "jemalloc-5.2.1"

    /// Oldest first, Redis before Valkey.
    ///
    /// Each entry inherits from the version that it comes `after`, or else from Redis 7.0.15, and its closure sets the
    /// differences. `upTo` limits an entry to the early patch releases of a minor version.
    package static let all = resolving([
        Entry(ServerVersion(.redis, 4, 0), read: "4.0.14") {
            $0.rules.nanosecondsToFreeKey = 2300
            $0.rules.nanosecondsToDescribeNode = 20_000
            $0.oldestRead = ServerVersion(.redis, 6, 0, upTo: 5)
            $0.allocator = "jemalloc-4.0.3"
            $0.defaults.disklessSync = false
            $0.rules.tiesLinksToNodes = false
            $0.rules.connectCountsAsPing = true
            $0.rules.anyDataDelaysPFail = false
            $0.rules.replicasBroadcastFail = false
            $0.rules.notesUnclaimedSlots = false
            $0.rules.followsGrandMaster = .never
            $0.rules.loadsReplicasEpochs = true
            $0.rules.handsOverBetweenTicks = false
            $0.rules.followsLastSlot = false
            $0.rules.waitsForReplicas = false
            $0.rules.hasAOFManifest = false
            $0.rules.restoresReplicasHistory = false
            $0.rules.restoresMastersHistory = false
            $0.rules.reconnectsAtOnce = false
            $0.rules.keepsReplicasWhenMoving = false
            $0.rules.optionsTakeDashes = false
            $0.rules.savesInOneLine = false
            $0.rules.knowsModulesDirectives = false
            $0.rules.protectsBoundServers = false
        },
        Entry(ServerVersion(.redis, 5, 0, upTo: 3), after: ServerVersion(.redis, 4, 0), read: "5.0.3") {
            $0.oldestRead = ServerVersion(.redis, 6, 0, upTo: 5)
            $0.allocator = "jemalloc-5.1.0"
        },
        Entry(ServerVersion(.redis, 5, 0, upTo: 9), after: ServerVersion(.redis, 5, 0, upTo: 3), read: "5.0.9") {
            $0.oldestRead = ServerVersion(.redis, 6, 0, upTo: 5)
            $0.rules.restoresReplicasHistory = true
        },
        Entry(ServerVersion(.redis, 5, 0), after: ServerVersion(.redis, 5, 0, upTo: 9), read: "5.0.14") {
            $0.oldestRead = ServerVersion(.redis, 6, 0, upTo: 5)
            $0.rules.anyDataDelaysPFail = true
        },
        Entry(ServerVersion(.redis, 6, 0, upTo: 1), after: ServerVersion(.redis, 5, 0, upTo: 9), read: "6.0.1") {
            $0.oldestRead = ServerVersion(.redis, 6, 0, upTo: 5)
            $0.rules.connectCountsAsPing = false
        },
        Entry(ServerVersion(.redis, 6, 0, upTo: 5), after: ServerVersion(.redis, 6, 0, upTo: 1), read: "6.0.5") {
            $0.rules.anyDataDelaysPFail = true
        },
        Entry(ServerVersion(.redis, 6, 0), after: ServerVersion(.redis, 6, 0, upTo: 5), read: "6.0.16") {
            $0.rules.replicasBroadcastFail = true
        },
        Entry(ServerVersion(.redis, 6, 2, upTo: 7), after: ServerVersion(.redis, 6, 0), read: "6.2.5") {
            $0.rules.endsPause = false
            $0.rules.nanosecondsToDescribeNode = 1300
            $0.rules.handsOverBetweenTicks = true
            $0.rules.reconnectsAtOnce = true
        },
        Entry(ServerVersion(.redis, 6, 2), after: ServerVersion(.redis, 6, 2, upTo: 7), read: "6.2.14") {
            $0.rules.endsPause = true
        },
        Entry(ServerVersion(.redis, 7, 0), read: "7.0.15"),
        Entry(ServerVersion(.redis, 7, 2, upTo: 7), after: ServerVersion(.redis, 7, 0), read: "7.2.6") {
            $0.allocator = "jemalloc-5.3.0"
            $0.rules.initialSize = 0
            $0.rules.loneMasterMarksFail = true
            $0.rules.gossipsForgottenNodes = true
            $0.rules.pingExtensionBytes = 48
            $0.rules.replacesNodesConf = true
            $0.rules.writesEachMessage = true
            $0.rules.computesTimeoutLast = true
        },
        Entry(ServerVersion(.redis, 7, 2), after: ServerVersion(.redis, 7, 2, upTo: 7), read: "7.2.8") {
            $0.rules.demotionNamesMaster = true
            $0.rules.demotionMovesSlots = true
        },
        Entry(ServerVersion(.redis, 7, 4), after: ServerVersion(.redis, 7, 2), read: "7.4.5") {
            $0.rules.gossipsAboutReceiver = false
            $0.rules.countsAppendMilliseconds = true
        },
        Entry(ServerVersion(.redis, 8, 0), after: ServerVersion(.redis, 7, 4), read: "8.0.6") {
            $0.defaults.usesRDBChannel = true
            $0.rules.answersWhileEmptying = true
            $0.rules.pingExtensionBytes = 96
            $0.rules.nanosecondsToFreeKey = 900
        },
        Entry(ServerVersion(.redis, 8, 2), after: ServerVersion(.redis, 8, 0), read: "8.2.0"),
        Entry(ServerVersion(.redis, 8, 4), after: ServerVersion(.redis, 8, 2), read: "8.4.0"),
        Entry(ServerVersion(.redis, 8, 6), after: ServerVersion(.redis, 8, 4), read: "8.6.3") {
            $0.rules.announcesRoleAndEpoch = true
            $0.rules.announcesMoves = true
            $0.rules.announcesReplicas = true
            $0.rules.announcesBeforeSleep = true
        },
        Entry(ServerVersion(.redis, 8, 8), after: ServerVersion(.redis, 8, 6), read: "8.8.0"),
        Entry(ServerVersion(.redis, 8, 10), after: ServerVersion(.redis, 8, 8), read: "8.10.0"),
        Entry(ServerVersion(.redis, 8, 12), after: ServerVersion(.redis, 8, 10), read: "8.12-rc1") {
            $0.rules.followsGrandMaster = .withRoles
            $0.rules.forgetsOffsetOfOldShard = true
            $0.rules.clockCalibrations = 1
        },
        Entry(ServerVersion(.valkey, 7, 2), after: ServerVersion(.redis, 7, 2, upTo: 7), read: "7.2.13") {
            $0.rules.reportersNeedSlots = true
            $0.rules.followsGossipedAddress = true
            $0.rules.meetsUntilAnswered = true
            $0.rules.correctsCandidates = true
        },
        Entry(ServerVersion(.valkey, 8, 0), after: ServerVersion(.valkey, 7, 2), read: "8.0.9") {
            $0.defaults.replicationBacklogBytes = 10 << 20
            $0.defaults.replicaLazyFlush = true
            $0.rules.nanosecondsToFreeKey = 300
            $0.rules.countsAppendMilliseconds = true
            $0.rules.gossipsAboutReceiver = false
            $0.rules.followsGrandMaster = .withRoles
            $0.rules.onlyMastersUpdateSlots = true
            $0.rules.demotionNamesMaster = true
            $0.rules.dropsStaleDemotions = true
            $0.rules.electsWithoutSlots = true
            $0.rules.ranksByID = true
            $0.rules.rankMayImprove = true
            $0.rules.newMasterEndsElection = true
            $0.rules.claimEndsElection = true
            $0.rules.forceIsImmediate = true
            $0.rules.manualEndsElection = true
            $0.rules.announcesReplicas = true
            $0.rules.keepsOwnMaster = true
            $0.rules.replicatesSlotMoves = true
            $0.rules.savesAtShutdown = true
            $0.rules.forgetsOffsetOfOldShard = true
            $0.rules.logsPFail = true
        },
        Entry(ServerVersion(.valkey, 8, 1), after: ServerVersion(.valkey, 8, 0), read: "8.1.7") {
            $0.rules.recountsOnEveryEntry = true
            $0.rules.failsLostAddresses = true
            $0.rules.checksQuorumOnPFail = true
            $0.rules.announcesRoleAndEpoch = true
            $0.rules.announcesBeforeSleep = true
            $0.rules.winEndsElection = true
            $0.rules.ranksFailedMasters = true
            $0.rules.startsDueElectionAtOnce = true
            $0.rules.rateLimitsVotes = false
            $0.rules.savesBeforeSleep = true
            $0.rules.mastersLogPFail = false
        },
        Entry(ServerVersion(.valkey, 9, 0), after: ServerVersion(.valkey, 8, 1), read: "9.0.4") {
            $0.rules.keepsReportsOfFailed = false
            $0.rules.trustsPongsOfFailed = false
            $0.rules.roundsReportTimes = true
            $0.rules.throttlesReconnects = true
            $0.rules.demotionMovesSlots = true
            $0.rules.announcesMoves = true
            $0.rules.syncsDemotions = true
            $0.rules.scalesElectionDelay = true
            $0.rules.delaysEmptyReplicas = true
            $0.rules.electsBeforeSleep = true
            $0.rules.updatesStateFirst = true
            $0.rules.handsOverAtShutdown = true
        },
        Entry(ServerVersion(.valkey, 9, 1), after: ServerVersion(.valkey, 9, 0), read: "9.1.2") {
            $0.rules.gossipsNeighbours = true
            $0.rules.bestReplicaSkipsDelay = true
            $0.rules.votesWhileStarting = false
            $0.rules.dropsLateHeaders = true
            $0.rules.clockCalibrations = 3
        },
        Entry(ServerVersion(.valkey, 9, 2), after: ServerVersion(.valkey, 9, 1), read: "9.2.0-rc1") {
            $0.rules.sendsVoteRefusals = true
            $0.rules.forgetsMastersFailure = true
            $0.rules.renewsUnansweredLinks = true
            $0.rules.savesInBackground = true
        },
    ])

    /// How a version differs from its predecessor, or from 7.0.15 if it names none.
    private struct Entry {
        let version: ServerVersion
        let predecessor: ServerVersion?
        let release: String
        let change: (inout EngineVersion) -> Void

        init(
            _ version: ServerVersion, after predecessor: ServerVersion? = nil, read release: String,
            _ change: @escaping (inout EngineVersion) -> Void = { _ in }
        ) {
            self.version = version
            self.predecessor = predecessor
            self.release = release
            self.change = change
        }
    }

    /// Builds each version by copying its predecessor's values and applying its entry's changes.
    private static func resolving(_ entries: [Entry]) -> [EngineVersion] {
        entries.reduce(into: []) { all, entry in
            var engine = EngineVersion(version: entry.version, release: entry.release, oldestRead: entry.version)
            if let predecessor = entry.predecessor {
                guard let inherited = all.first(where: { $0.version == predecessor }) else {
                    preconditionFailure(
                        "\(entry.version.name) comes after \(predecessor.name), which must be listed above it")
                }
                engine.rules = inherited.rules
                engine.defaults = inherited.defaults
                engine.allocator = inherited.allocator
            }
            entry.change(&engine)
            all.append(engine)
        }
    }
}
