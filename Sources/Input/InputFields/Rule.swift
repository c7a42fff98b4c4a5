/// The kind of a finding. Two findings can be the same one only if they have the same rule.
package enum Rule: String, Sendable, CaseIterable {
    case announcedNameTooLong, announcedVariable, appendOnlyOnNFS, assumedConfiguration, blockedByJob
    case blockedRestarts, budgetForNobody, budgetWithBothFields, claimOfSeveralPods, claimWithoutVolume
    case clientsFromOutside, closedPort, countedJob, crossedShards, daemon, deletedIdentity
    case deploymentSurge, emptyDataset, emptyingUnderProbe, everyWriteWaitsForNFS, everythingOnOneHost
    case failedCreation, failedMaster, failedReplica, failedScript, failedStart, failingProbe, fatalLoss
    case flushingOperator, forgottenDataset, fullCoverage, hookNotExecutable, hookWithoutFailover, identityOnNFS
    case idleSelector, ignoredSpread, immutableField, inferredWorkers, invalidObject, jobWithoutWorker
    case livenessProbe, loadingUnderProbe, loopback, looseBudget, lostIdentity, majorityInOneDomain
    case majorityInOnePlace, majorityOnOneHost, majorityOnOneWorker, masterRefusesWrites, mastersWithoutReplica
    case maxmemoryAboveLimit, misdirectedHook, missingClaims, missingObject, missingProgram, missingStorageClass
    case mixedRestart, mixedVersions, movedCluster, movedFiles, movingTag, nfsServerOnNode, noBudget, noFailover
    case noHandover, noReadinessProbe, noSpareReplica, noSuccessorElsewhere, notUnderstood, nothingKept
    case oldOwnAddress, proxiedAddresses, reachableCluster
    case oneAnnouncedAddress, oneDataset, oneFileForAll, oneServerForAll, operatorRemark, operatorStorage
    case orderedReady, otherVersion, pendingPod, placementsNotTried, podsNotRunning, protectedMode, readOnlyEdit
    case refusedConfiguration, refusedDirective, refusedReplicas, refusedWrites, rejoinedWithoutIdentity
    case replicaCannotTakeOver, replicaWouldRefuseWrites, runtimeSettings, runtimeUsers, savePoints, scaledDown
    case scaledUp, serverInBackground, serversDiffer, severalBudgets, shardInOneDomain, shardInOnePlace
    case shardOnOneHost, shardOnOneWorker, sharedAddresses, sharedHostPath, shellInFront, shortGracePeriod
    case shutdownInHook, slowStorage, slowTimer, staleAddresses, stateUnderProbe, storageUnderProbe, stuckRollout
    case taintedDomain, throttledServer, tiedToOneWorker, tooFewMasters, undeclaredHostPort, unexpandedPassword
    case unfinishedMigration, unfinishedRollout, unforwardedPort, unknownStorage, unknownTopologies
    case unknownWorkerCapacity, unmodelledEdit, unownedSlots, unpublishedNames, unreachableBus, unreachableServers
    case unreadableFiles, weakLivenessProbe, weakerSeparation, wrongNodeList

    /// The ID in SARIF, JUnit and policy files, such as `too-few-masters`. It must never change. Some rules were
    /// published under another name, or share one ID.
    package var id: String {
        switch self {
        case .assumedConfiguration: "admit"
        case .unreachableBus: "bus"
        case .undeclaredHostPort: "check-ports"
        case .unforwardedPort: "check-workers-ports"
        case .wrongNodeList: "compare-size"
        case .failedScript: "dead"
        case .deletedIdentity: "files"
        case .hookWithoutFailover: "finding"
        case .missingStorageClass, .operatorRemark, .podsNotRunning, .readOnlyEdit, .unmodelledEdit: "findings"
        case .deploymentSurge, .hookNotExecutable, .missingClaims, .serverInBackground: "init"
        case .announcedVariable: "literal"
        case .rejoinedWithoutIdentity: "lost-identity"
        case .unknownWorkerCapacity: "measure-nodes"
        case .livenessProbe, .movingTag, .noHandover, .noReadinessProbe, .orderedReady, .throttledServer,
            .weakLivenessProbe:
            "note"
        case .sharedHostPath: "on-workers"
        case .nfsServerOnNode: "one-server-for-all"
        case .protectedMode: "protected"
        case .announcedNameTooLong, .oneAnnouncedAddress: "read"
        case .claimWithoutVolume: "refusal"
        case .refusedReplicas: "refused"
        case .inferredWorkers: "remark"
        case .noSuccessorElsewhere, .shardInOnePlace: "shard"
        case .failedStart, .refusedConfiguration: "start"
        case .tiedToOneWorker: "tied"
        default: rawValue.map { $0.isUppercase ? "-\($0.lowercased())" : String($0) }.joined()
        }
    }
}
