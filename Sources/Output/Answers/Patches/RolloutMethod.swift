import Advice
import Kubernetes
import ModelFile
import RedisCluster
import Survival
import SystemModel
import Wording

/// The way in which the pods get the changed files.
enum RolloutMethod: Equatable {
    /// No pod restarts.
    case none
    /// The script replaces one pod at a time, after a handover.
    case controlled(refusesWrites: Bool)
    /// The script replaces each server with an empty one, because its volume is new.
    case replacingServers
    /// An operator replaces the pods, and would undo a hold on its workloads.
    case byOperator
    /// The pods belong to Deployments, or to a StatefulSet whose partition is the user's, or the script can't log in.
    case uncontrolled
    /// The pods lose their files when they restart.
    case losingFiles(canAddClaims: Bool)

    /// - Parameter changesValues: a chart may restart its pods for any change of its values.
    init(_ fixes: [Proposal], of loaded: LoadedModel, changesValues: Bool = false) {
        guard case .kubernetes(let deployment) = loaded.model.deployment,
            changesValues || fixes.contains(where: { loaded.model.restartsPods(for: $0.files) })
        else {
            self = .none
            return
        }
        let isSteerable = deployment.roster.sets.allSatisfy { set in
            set.controller != .deployment && (set.rollsOutByItself || set.updateStrategy == .onDelete)
        }
        if fixes.contains(where: { $0.kind == .ownClaims }) {
            self = .replacingServers
        } else if deployment.clusterOperator?.rejoinsServers == true, loaded.model.shape.replicasPerMaster > 0 {
            self = .byOperator
        } else if deployment.files.contains(where: { $0.identity < .worker }) {
            self = .losingFiles(canAddClaims: deployment.resource == nil)
        } else if case .resource = loaded.owner {
            self = .byOperator
        } else if isSteerable, deployment.login.obstacle(toRunning: Proposal.Kind.handoverCommands) == nil {
            let model = fixes.compactMap(\.layout).last ?? loaded.model
            let setsMinimum = fixes.contains { $0.kind == .minReplicas }
            let minimum = setsMinimum ? (model.conf.minReplicasToWrite == 0 ? 1 : 0) : model.conf.minReplicasToWrite
            self = .controlled(refusesWrites: model.shape.replicasPerMaster <= minimum)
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
        case .controlled(refusesWrites: false):
            "commands.sh restarts each pod once, without downtime: each master hands over first."
        case .controlled(refusesWrites: true):
            "commands.sh restarts each pod once. A shard that has no replica to spare takes no writes meanwhile."
        case .replacingServers: "commands.sh replaces each server with an empty one, which copies its shard's data."
        case .byOperator:
            "The operator restarts every pod in its own way, which commands.sh can't hold back\(cost ?? "")."
        case .uncontrolled: "Kubernetes restarts every pod once, which commands.sh can't hold back\(cost ?? "")."
        case .losingFiles(let canAddClaims):
            "WARNING: applying this restarts every pod, and the pods lose their files on restart: "
                + (canAddClaims ? "add claims first." : "move the data to a new cluster with volumes instead.")
        }
    }
}
