import Assessment
import Kubernetes
import RedisCluster
import Runbook
import Survival
import SystemModel

/// All changes that apply to a model, whether or not they help.
struct Proposals {
    let model: SystemModel
    let state: ClusterState
    let faults: StandardFaults
    let shell: ServerShell
    private let homes: [DataDirectory]
    private let processor: CPUProposal?
    private let reader: ChangeReader?

    init(
        _ state: ClusterState, homes: [DataDirectory] = [], processor: CPUProposal? = nil,
        reader: ChangeReader? = nil
    ) {
        model = state.model
        self.state = state
        self.homes = homes
        self.processor = processor
        self.reader = reader
        faults = StandardFaults(model)
        shell = ServerShell(model)
    }

    var all: [Proposal] {
        let repair = Repair(model)?.proposal
        // If the servers can't form a cluster, no other change helps.
        if let repair, model.defect?.separatesServers == true { return [repair] }
        let repairs = [reconnectedServers ?? runningServers, workingReplicas, finishedMigrations, acceptedWrites]
            .compactMap(\.self)
        // Replicas are not rearranged or added while some can't take their roles.
        var placing: [Proposal] = repairs
        if repairs.isEmpty {
            placing += roleProposals
            let spreading = [zoneSpread, setPerShard, requiredAntiAffinity].compactMap(\.self)
            placing += spreading
            placing += anotherWorker
            if !lacksPods, let replica = anotherReplica { placing.append(replica) }
        } else if finishedMigrations == nil {
            placing += roleProposals.filter { $0.kind == .mastersElsewhere }
        }
        return [repair, failoverAllowed, PerPodClaims(model, homes)?.proposal(reader)].compactMap(\.self) + placing
            + [handOver, dataBeforeNext, disruptionBudget, safeDrain, spareWorker].compactMap(\.self)
            + [lazyFlush, minReplicas, processor?.proposal].compactMap(\.self)
    }

    var situations: Situations { state.situations }

    /// Whether the loss of one of these groups of workers can take every copy of a shard.
    func canLoseShard(to groups: [[String]]) -> Bool {
        situations.all.contains { weighted in
            let situation = weighted.situation
            return groups.contains { lost in
                !situation.losing { situation.machines[$0].map(lost.contains) ?? false }.shardsWithoutCopy.isEmpty
            }
        }
    }

    var roster: PodRoster? { faults.deployment?.roster }

    /// The model read from the changed files, or else the one that the change constructs.
    func model(with files: FileChange, or changed: @autoclosure () -> SystemModel) -> SystemModel {
        reader?(files).model ?? changed()
    }

    /// Which pod lands in which zone is up to the scheduler.
    var placeholderPodNames: [String] { (1...model.shape.nodes).map { "pod \($0)" } }

    /// Each server is named after the one that has its role in the situation.
    func names(in situation: Situation) -> [String] {
        situation.serversByPosition(in: model.shape).map { $0.map(faults.name(of:)) ?? "" }
    }

    /// Steps that are right only if the scheduler puts the pods where the situation has them.
    func ifPlaced(as situation: Situation, _ steps: [Step]) -> [Step] {
        let known = Set(faults.machines)
        let places = situation.machines.enumerated().compactMap { server, worker in
            worker.flatMap { known.contains($0) ? (server, $0) : nil }
        }
        return shell.ifPlaced(places, steps)
    }

    /// New pairs for after a rollout, which needs the changed files.
    func pairsAfterRollout(_ apart: Rearrangement?) -> [Step] {
        guard let apart else { return [] }
        return [.applyingFiles, .hint("then, if the pods land as expected:")]
            + ifPlaced(as: apart.result, shell.replicate(moves: apart.moves))
    }

    func placementText(_ situation: Situation) -> String {
        situation.machines.enumerated().map { "\(faults.name(of: $0.offset)) on \($0.element ?? "-")" }
            .joined(separator: ", ")
    }
}
