import Assessment
import Kubernetes
import RedisCluster
import Survival
import SystemModel
import Wording

/// More replicas.
extension Proposals {
    var anotherReplica: Proposal? {
        let replicas = model.shape.replicasPerMaster
        let isWanted = replicas > 0 && model.conf.minReplicasToWrite >= replicas
        guard isWanted || canLoseShard(to: state.workers.map { [$0] }) else { return nil }
        // A second pod of a Deployment would share the first one's claim.
        guard roster?.sets.contains(where: { $0.controller == .deployment }) != true else { return nil }
        let (larger, workers) = withRoom(model.withAnotherReplica())
        let first = NewReplicas(of: larger, beside: model, domains: faults.domains)
        let settled = first?.model ?? larger.settledBeside(model)
        let count = model.shape.masters
        let grown = ServerShell(settled)
        var commands = workers.map { join($0, in: settled) } + scaling(to: settled, cordons: first?.cordons ?? [])
        let news = (0..<count).map { model.shape.nodes + $0 }
        // Each new server follows a master of another machine, as far as that can be had.
        let situation = first?.situation ?? Situations(settled).likeliest
        let apart =
            first == nil && situations.isKnown
            ? Rearrangement(separating: situation, domains: faults.domains) : nil
        let chosen = first?.situation ?? apart?.result
        let changed = chosen.map(settled.placed) ?? settled
        let shards = (chosen ?? situation).shards
        commands += grown.add(
            news.enumerated().map { index, server in (server, shards.first { $0.contains(server) }?.first ?? index) })
        if first?.mayMeetTheirMasters == true {
            commands.append(
                "# kubectl get pods -o wide: if a new pod shares a worker with its master, run rehearse advise again")
        }
        commands += shell.replicate(apart?.moves.filter { !news.contains($0.replica) } ?? [])
        let counts = Set((0..<count).map { model.shape.replicas(of: $0).count })
        let title = counts.count > 1 || replicas == 0 ? "One more replica" : "\(replicas + 1) replicas"
        let place =
            switch workers.count {
            case 0: ""
            case 1: ", on one more worker"
            default: ", on \(workers.count) more workers"
            }
        var proposal = Proposal(
            kind: .anotherReplica, title: "\(title) for each master\(place)", model: changed, commands: commands,
            names: chosen.map { chosen in
                let faults = StandardFaults(settled)
                return chosen.cast(in: settled.shape).map { $0.map(faults.name(of:)) ?? "" }
            },
            condition: first?.mayMeetTheirMasters == true
                ? "This holds only if the scheduler puts no new pod on its master's worker"
                    + (faults.domains.isEmpty ? "." : ", or in its zone.") : nil)
        proposal.filesAfterCommands = FileChange(
            grownSets(of: settled).map { .only($0.name, .workload([.init("replicas", .plain("\($0.replicas)"))])) })
        return proposal
    }

    /// With workers for the new pods that find none, if workers are all that is missing.
    private func withRoom(_ larger: SystemModel) -> (model: SystemModel, workers: [String]) {
        let waiting = larger.podsWithoutNode(beside: model)
        guard waiting > 0 else { return (larger, []) }
        var (roomier, workers) = (larger, [String]())
        func add(_ count: Int) {
            for _ in 0..<count {
                workers.append(newWorker(besides: workers))
                roomier = roomier.withAnotherWorker(named: workers[workers.count - 1])
            }
        }
        add(1)
        let left = roomier.podsWithoutNode(beside: model)
        // Each takes as many as the first one.
        let share = waiting - left
        guard share > 0 else { return (larger, []) }
        add((left + share - 1) / share)
        return left == 0 || roomier.podsWithoutNode(beside: model) == 0 ? (roomier, workers) : (larger, [])
    }

    private func grownSets(of changed: SystemModel) -> [StatefulSet] {
        guard let roster, let larger = StandardFaults(changed).deployment?.roster else { return [] }
        return zip(larger.sets, roster.sets).filter { $0.replicas != $1.replicas }.map(\.0)
    }

    private func scaling(to changed: SystemModel, cordons: [NewReplicas.Cordon]) -> [String] {
        guard let grown = StandardFaults(changed).deployment else { return [] }
        let isByHand = !grown.objects.persistentVolumes.isEmpty && !grown.makesVolumes
        let volumes = isByHand ? ["# \(model.shape.masters) more PersistentVolumes, like the existing ones"] : []
        func scale(_ set: StatefulSet) -> String {
            shell.kubectl("scale", "statefulset/\(set.name) --replicas=\(set.replicas)")
        }
        let steered = cordons.flatMap { cordon -> [String] in
            let scaled = cordon.masters.map { scale(grown.roster.set(of: $0)) }
            guard !cordon.workers.isEmpty else { return scaled }
            let workers = cordon.workers.map(Phrase.shellQuoted).joined(separator: " ")
            return ["kubectl cordon \(workers)"] + scaled + [
                "# wait until the new pods run: the cordon keeps them away from their masters",
                "kubectl uncordon \(workers)",
            ]
        }
        return volumes + (cordons.isEmpty ? grownSets(of: changed).map(scale) : steered)
            + [Proposal.keepReplicas]
    }
}
