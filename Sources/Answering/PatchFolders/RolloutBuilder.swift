import Capacity
import Indirection
import Kubernetes
package import ModelFile
import Patching
import PodAnalysis
import RedisCluster
package import Rollouts
package import SystemModel

/// Turns a list of steps into a `RolloutPlan` with the safeguards that `rehearse apply` needs.
///
/// The steps come from `FixRollout` for the planner's fixes, or from `ChangeSteps` for a user's own change.
package struct RolloutBuilder {
    @Indirect private var today: LoadedModel
    /// The cluster as it is read back from the changed files.
    @Indirect private var after: LoadedModel

    package let volumes: VolumeChange

    /// - Parameter volumes: by default, they follow from the claim templates of the two versions.
    package init(from today: LoadedModel, to after: LoadedModel, volumes: VolumeChange? = nil) {
        self.volumes = volumes ?? VolumeChange(from: today, to: after)
        self.today = today
        self.after = after
    }

    /// The steps that pause Kubernetes' own rollout (`hold`), change the objects, and replace the pods one by one.
    ///
    /// - Parameter pinned: the ConfigMaps that change in place. The pods are first replaced with ones that use copies.
    package static func replacement(around change: [RolloutStep], newVolumes: Bool, pinned: [String] = [])
        -> [RolloutStep]
    {
        let replacing = RolloutStep.replacePods(newVolumes: newVolumes)
        let pinning: [RolloutStep] = pinned.isEmpty ? [] : [.pinConfiguration(configMaps: pinned), replacing]
        return [.hold] + pinning + change + [replacing]
    }

    /// - Parameter servers: a model with every server that exists before, during or after the rollout.
    package func plan(_ sections: [RolloutPlan.Section], servers: SystemModel) -> RolloutPlan {
        var plan = RolloutPlan(from: today.model, to: servers, sections: sections)
        plan.plannedDifferences = plannedDifferences
        if plan.startsServers { plan.startup = today.startup }
        if plan.restartsPods {
            plan.changesVersion = changesVersion
            plan.oneWay = oneWay
        }
        // `room` is the memory that a server has for data. The plan records the smaller of the two values, so that
        // `apply` can check that the data fits before it applies or undoes the change.
        if let old = WorkloadModel(today.model)?.room, let new = WorkloadModel(after.model)?.room {
            plan.oldRoom = old < new ? old : nil
            plan.newRoom = new < old ? new : nil
        }
        addVolumes(to: &plan)
        if plan.steps.contains(where: \.deletesPods) { addPodDeletionSafeguards(to: &plan) }
        return plan
    }

    /// A replaced pod gets a new address, which clients must learn, and may land in another fault domain.
    private func addPodDeletionSafeguards(to plan: inout RolloutPlan) {
        guard let old = today.model.kubernetes, let new = after.model.kubernetes else { return }
        let endpoints = [old.clientEndpoint, new.clientEndpoint]
        if endpoints.contains(.hostname) {
            plan.nameCacheSeconds = (Double(after.model.environment.kubernetes.dnsLifetime) / 1e9).rounded()
        }
        if endpoints.contains(.savedAddress), old.login.obstacle(toRunning: ["cluster|meet"]) == nil {
            plan.correctsOwnAddresses = true
        }
        guard today.model.evidence.workers.isKnown else { return }
        let workers = new.usableWorkers
        let groups = after.model.faultDomains.map { $0.workers.filter(workers.contains) }
        plan.faultDomains = RolloutPlan.FaultDomains(workers: workers, groups: groups)
    }

    /// Claims are expanded first, so that the objects are still unchanged if the storage system refuses.
    private func addVolumes(to plan: inout RolloutPlan) {
        guard !volumes.claims.isEmpty else { return }
        plan.claims = volumes.claims
        if plan.replacesClaims {
            plan.oneWay =
                plan.oneWay ?? "the old volumes lack later writes, so only a plan for the opposite change is safe"
        }
        guard volumes.expands else { return }
        let index = plan.sections.firstIndex { $0.steps.contains(.hold) } ?? 0
        plan.sections.insert(.init("Expand the volumes", [.expandClaims]), at: index)
    }

    /// The revision that each pod runs today.
    private var oldRevisions: [PodRevision] {
        guard let roster = today.model.kubernetes?.roster else { return [] }
        let revisions = today.model.revisions(forPodsOf: roster)
        return roster.names.compactMap { revisions[$0] }
    }

    package var changesVersion: Bool { oldRevisions.contains { $0.engine != after.model.engine } }

    /// Why the old version can't be rolled out again; nil if it can.
    package var oneWay: String? {
        let newFormat = after.model.dataFormat
        let incompatibleRevision = oldRevisions.first { revision in
            // A new server that exits on the old files never rewrites them, so the old version can still return.
            !revision.dataFormat.readsRDB(of: newFormat) && newFormat.start(after: revision.dataFormat) != .exits
        }
        guard let incompatibleRevision else { return nil }
        let imageWithoutDigest = incompatibleRevision.container.image.prefix { $0 != "@" }
        return "\(imageWithoutDigest) can't read the files of \(after.model.versionName)"
    }

    /// The directives in which servers are expected to differ during the rollout.
    private var plannedDifferences: [String] {
        guard let old = today.writtenConfiguration, let new = after.writtenConfiguration else { return [] }
        let differingInOutdatedPods = RedisConf.directives.filter { directive in
            today.model.outdatedPods.values.contains { directive.text($0.conf) != directive.text(today.model.conf) }
        }
        return Set(new.differences(from: old) + differingInOutdatedPods.map(\.name)).sorted()
    }
}

extension RolloutPlan {
    /// Records the simulated cost. If the simulated rollout fails or loses keys, this also sets `refusal`, so that the
    /// plan is never applied. A plan without a simulated cost is not refused.
    package mutating func setCost(_ simulated: RolloutCost?) {
        cost = simulated
        guard let simulated, refusal == nil else { return }
        if let failure = simulated.failure {
            refusal =
                "in the simulation, this plan does not finish (\(failure)); remove that cause, and write a "
                + "new folder with --patch"
        } else if simulated.losesKeys {
            refusal =
                "in the simulation, this plan loses keys; give every master a replica first, and write a "
                + "new folder with --patch"
        }
    }

    /// The whole folder: the files that the plan applies, and the plan with their digests.
    package func folder(applying applied: [PatchFolder.File]) -> [PatchFolder.File] {
        var plan = self
        let digests = applied.map { ($0.path, ObjectChange.digest(ofFile: $0.text)) }
        plan.fileDigests = Dictionary(digests) { _, last in last }
        return applied + [plan.file(isRecovery: false)]
    }
}
