import Kubernetes
import ModelFile
import Planning
import Rollouts
import SavedText
import SystemModel
import Wording

/// The way in which the pods get the changed files.
enum RolloutMethod: Equatable {
    /// No pod restarts.
    case none
    /// `apply` replaces one pod at a time. A master first hands its role over with CLUSTER FAILOVER.
    case controlled
    /// `apply` replaces each server with an empty one, because its volume is new.
    case replacingServers
    /// The same, but a person must do it: the servers are in Deployments, or some master has no replica.
    case byHand
    /// An operator replaces the pods, and would undo a hold on its workloads.
    case byOperator
    /// Kubernetes replaces the pods, because they belong to Deployments, the user has set a partition, or `apply`
    /// can't log in.
    case uncontrolled
    /// The pods lose their files when they restart, and `apply` can't replace them one by one.
    case losingFiles(canAddClaims: Bool)

    init(_ fixes: [Proposal], of loaded: LoadedModel, volumes: VolumeChange? = nil) {
        if let volumes {
            self = volumes.replacedWorkloads.isEmpty ? .controlled : .replacingServers
            return
        }
        guard case .kubernetes(let deployment) = loaded.model.deployment,
            fixes.contains(where: { $0.finishesRollout || loaded.mayRestartPods(for: $0.files + $0.filesAfterSteps) })
        else {
            self = .none
            return
        }
        let isSteerable = fixes.contains(where: \.finishesRollout) || deployment.roster.sets.allSatisfy(\.isSteerable)
        let canReplace = isSteerable && (0..<loaded.model.shape.masters).allSatisfy(loaded.model.shape.hasReplicas)
        let canHandOver = deployment.login.obstacle(toRunning: Proposal.Kind.handoverCommands) == nil
        let losesNodesConfOnRestart = deployment.files.contains { $0.identity < .worker }
        if fixes.contains(where: { $0.kind == .ownClaims }) {
            self = canReplace ? .replacingServers : .byHand
        } else if deployment.clusterOperator?.rejoinsServers == true, loaded.model.shape.replicasPerMaster > 0 {
            self = .byOperator
        } else if losesNodesConfOnRestart {
            let isOfOperator = if case .resource = loaded.owner { true } else { false }
            let canRejoin = canReplace && canHandOver && !isOfOperator
            self = canRejoin ? .replacingServers : .losingFiles(canAddClaims: deployment.resource == nil)
        } else if case .resource = loaded.owner {
            self = .byOperator
        } else if isSteerable, canHandOver {
            self = .controlled
        } else {
            self = .uncontrolled
        }
    }

    /// - Parameter restartDowntime: the median downtime of a rolling restart today, ns, if it was simulated.
    func sentence(restartDowntime: Double? = nil) -> String? {
        let cost = restartDowntime.map { downtime in
            downtime.isFinite
                ? ": about \(Phrase.workingTime(downtime)) of downtime" : ", after which writes don't resume"
        }
        return switch self {
        case .none: nil
        case .controlled: "Masters hand over first if they can."
        case .replacingServers: "Each server is replaced with an empty one, which copies its shard's data."
        case .byHand: "You must replace each server with an empty one by hand."
        case .byOperator:
            "The operator restarts every pod in its own way, which Rehearse can't hold back\(cost ?? "")."
        case .uncontrolled: "Kubernetes restarts every pod once, which Rehearse can't hold back\(cost ?? "")."
        case .losingFiles(let canAddClaims):
            "WARNING: applying this restarts every pod, and a restarted pod loses nodes.conf: "
                + (canAddClaims ? "add claims first." : "move the data to a new cluster with volumes instead.")
        }
    }
}

extension LoadedModel {
    /// A changed ConfigMap can restart pods too: a chart may put its checksum into the pod template, and kustomize
    /// adds a hash to its name.
    fileprivate func mayRestartPods(for change: FileChange) -> Bool {
        if model.restartsPods(for: change) { return true }
        if case .chart = owner {
            // A chart may also list its pods in a variable, so only new objects are certain to restart nothing.
            return change.edits.contains { if case .object = $0 { false } else { true } }
        }
        let names = editable.configMaps.compactMap { $0["metadata"]?["name"]?.text }
        return names.contains { ObjectChange.generatorName(ofConfigMap: $0) != nil }
            && change.edits.contains { if case .directive = $0 { true } else { false } }
    }
}
