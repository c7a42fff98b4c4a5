import InputFields
import ModelFile
import Survival

/// The list of all findings. Each is a property of the subject that it checks, in its own file with its condition,
/// message and advice. To add one, add a file and list it here. Findings of equal severity are reported in this order.
enum FindingList {
    // MARK: All deployments

    static func ofStorage(_ cluster: ConfiguredCluster) -> [[Finding]] {
        [
            cluster.everyWriteWaitsForNFS, cluster.appendOnlyOnNFS, cluster.identityOnNFS, cluster.slowStorage,
            cluster.savePoints, cluster.nothingKept,
        ]
    }

    static func ofCluster(_ cluster: ConfiguredCluster) -> [[Finding]] {
        [
            cluster.tooFewMasters, cluster.mastersWithoutReplica, cluster.noFailover, cluster.refusedWrites,
            cluster.noSpareReplica, cluster.fullCoverage, cluster.slowTimer, cluster.emptyDataset,
        ]
    }

    static func ofVerdicts(_ cluster: ClusterState) -> [[Finding]] { [cluster.fatalLoss] }

    // MARK: Servers on hosts

    static func ofHosts(_ cluster: ClusterState) -> [[Finding]] {
        [cluster.everythingOnOneHost, cluster.shardOnOneHost, cluster.majorityOnOneHost]
    }

    // MARK: Pods

    static func ofRestarts(_ changes: RuntimeChanges) -> [[Finding]] {
        [changes.runtimeSettings, changes.runtimeUsers]
    }

    /// Reported first: a server that loses its identity affects every other answer.
    static func ofFiles(_ set: ServerSet) -> [[Finding]] {
        [set.lostIdentity, set.forgottenDataset, set.unknownStorage]
    }

    /// Findings about pods whose placement the files give.
    static func ofPresentPlacement(_ placement: CurrentPlacement) -> [[Finding]] {
        [placement.shardInOnePlace, placement.majorityInOnePlace]
    }

    /// Findings about where the scheduler may put pods. If the pods are already placed, only the first is reported.
    static func ofPossiblePlacement(_ placements: PossiblePlacements) -> [[Finding]] {
        [placements.pendingPod, placements.majorityOnOneWorker, placements.shardOnOneWorker, placements.ofFaultDomains]
    }

    /// Findings about zones, or about racks if the zones have none.
    static func ofFaultDomains(_ domains: SameKindDomains) -> [[Finding]] {
        [domains.shardInOneDomain, domains.majorityInOneDomain]
    }

    static func ofPlacementRules(_ placements: PossiblePlacements) -> [[Finding]] {
        [
            placements.placementsNotTried, placements.unknownTopologies, placements.ignoredSpread,
            placements.taintedDomain,
        ]
    }

    static func ofVolumes(_ volumes: ClusterVolumes) -> [[Finding]] {
        [volumes.claimOfSeveralPods, volumes.claimWithoutVolume, volumes.tiedToOneWorker, volumes.oneServerForAll]
    }

    static func ofServers(_ set: ServerSet) -> [[Finding]] {
        [
            set.unfinishedRollout, set.blockedRestarts, set.unpublishedNames, set.crossedShards,
            set.stateUnderProbe, set.loadingUnderProbe, set.emptyingUnderProbe, set.storageUnderProbe, set.noBudget,
            set.severalBudgets, set.looseBudget,
            set.budgetForNobody, set.shortGracePeriod, set.shellInFront,
            set.misdirectedHook, set.livenessProbe, set.clientsFromOutside, set.noReadinessProbe, set.nothingHandedOver,
            set.oldOwnAddress, set.movingTag, set.otherVersion, set.oneAfterTheOther, set.throttledServer,
        ]
    }
}
