package import DiscreteEvent
import Kubernetes
import RedisCluster

/// How workers are upgraded and repaired, and how soon people and jobs react. Times are ns.
package struct Operations: Sendable, Equatable {
    /// From a worker's failure until it runs pods again. The mean of 113 minutes is from the same study as the default
    /// rate of worker failures in `EventRate`.
    package var repairTime = Distribution.exponential(mean: 113 * 60e9)
    package var zoneRepairTime = Distribution.exponential(mean: 702 * 60e9)
    /// The time from the start of downtime that does not end by itself until an operator's commands take effect.
    package var responseTime = Distribution.constant(30 * 60e9)
    /// The time from the end of a drain until the worker, or the next surge node, is Ready.
    package var upgradeTime: Int64 = 180_000_000_000
    /// The pause after that until the next worker is drained.
    package var upgradePause: Int64 = 30_000_000_000
    /// The workers that are drained together. Nil here and below leaves the choice to `UpgradeProcedure`.
    package var upgradeAtOnce: Int?
    package var upgradeStrategy: UpgradeStrategy?
    /// The time from a spot interruption notice until the worker is shut down; nil uses the cloud's default.
    package var spotNotice: Int64?
    /// Without Kubernetes: an operator runs CLUSTER FAILOVER before a master is stopped for maintenance.
    package var failoverFirst = false
    package var failback: FailbackJob?
    /// The rates that the user or `watch` has stated.
    package var rates: [EventRate.Cause: EventRate] = [:]
    /// The keys under `operations` that the user has set.
    package var stated: Set<String> = []

    package init() {}
}

package enum UpgradeStrategy: String, Sendable, CaseIterable {
    /// Each worker is drained, upgraded and uncordoned.
    case inPlace
    /// A new worker joins before the old one is drained and deleted, as on EKS, GKE and AKS.
    case surge
}

/// A job that moves master roles back once the cluster has been quiet; `FailbackPlan` has its rule. Times are ns.
package struct FailbackJob: Sendable, Equatable {
    /// No server may have restarted or changed its role for this long.
    package var quietTime: Int64
    /// The longest time between two runs.
    package var interval: Int64
    /// It also exchanges replicas between shards, if a shard is confined to one worker or zone.
    package var reassignsReplicas: Bool = false

    package init(quietTime: Int64, interval: Int64) {
        self.quietTime = quietTime
        self.interval = interval
    }

    /// The settings of the job that Rehearse advises.
    package static let advised = FailbackJob(quietTime: 1_800_000_000_000, interval: 600_000_000_000)
    /// The line of its script by which the job is recognised, without the version.
    package static let marker = "# rehearse-failback v"
    /// The value of its label `app.kubernetes.io/component`, by which it is listed.
    package static let component = "rehearse-failback"
}

extension KubernetesDeployment {
    /// Whether replacing a worker would lose files.
    package var keepsFilesOnWorkers: Bool {
        if files.contains(where: { $0.identity == .worker || $0.dataset == .worker }) { return true }
        let names = Set(roster.seats.indices.flatMap { roster.pod($0, version: version).spec.claimNames })
        let claims = objects.persistentVolumeClaims.filter {
            $0.namespace == roster.namespace && names.contains($0.name)
        }
        let volumes = objects.persistentVolumes.filter {
            $0.claim?.namespace == roster.namespace && names.contains($0.claim?.name ?? "")
        }
        let hasLocalVolume = volumes.contains { volume in objects.nodes.contains(where: volume.isLocal) }
        if hasLocalVolume { return true }
        let claimsAndTemplates = claims + roster.sets.flatMap(\.volumeClaimTemplates)
        return claimsAndTemplates.contains { VolumeBinder.storageClass(of: $0, in: objects)?.reach == .node }
    }
}

extension SystemModel {
    /// Whether a failback job can give replicas other masters without stopping writes.
    package var allowsReassignment: Bool {
        guard let kubernetes, !hasFixedShards, impairedReplicas.isEmpty else { return false }
        return conf.minReplicasToWrite < shape.replicasPerMaster
            && kubernetes.login.obstacle(toRunning: ["cluster|replicate", "config|get", "config|set"]) == nil
    }

    /// A failback job keeps the servers of each shard apart.
    package var reassignsReplicas: Bool {
        environment.operations.failback?.reassignsReplicas == true && allowsReassignment
    }
}
