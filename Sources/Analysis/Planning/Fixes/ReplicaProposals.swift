import Assessment
import Kubernetes
import RedisCluster
import Runbook
import SystemModel

/// The proposal to add a replica to each master, through an operator's resource, by scaling StatefulSets, or by
/// starting servers on hosts. New servers are numbered after the existing ones.
extension Proposals {
    /// A third replica is only worth its memory if masters need two to accept writes.
    var hasEnoughReplicas: Bool {
        let replicas: Int = model.shape.replicasPerMaster
        return replicas >= 2 && model.conf.minReplicasToWrite < replicas
    }

    /// Adds one replica to each master, with more workers if the new pods need them.
    var anotherReplica: Proposal? {
        guard !hasEnoughReplicas else { return nil }
        if let deployment = model.kubernetes, let resource = deployment.resource {
            return deployment.clusterOperator == nil ? nil : self.replicas(addedTo: resource)
        }
        // A second pod of a Deployment would share the first one's claim.
        guard roster?.sets.contains(where: { $0.controller == .deployment }) != true else { return nil }
        let (larger, workers) = addingWorkersIfNeeded(model.withAnotherReplica())
        // Nil unless these are the cluster's first replicas.
        let firstReplicas = NewReplicas(of: larger, beside: model, domains: faults.domains)
        let scheduled = firstReplicas?.model ?? larger.scheduledAlongside(model)
        let count = model.shape.masters
        let newServers = (0..<count).map { model.shape.nodes + $0 }
        // Each new server follows a master on another worker, as far as possible.
        let situation = firstReplicas?.situation ?? Situations(scheduled).likeliest
        let mayReassign = firstReplicas == nil && situations.isKnown
        let separation = mayReassign ? model.separation(of: situation, domains: faults.domains) : nil
        // Nil if the new servers keep the masters that `scheduled` gives them.
        let assignedRoles = firstReplicas?.situation ?? separation?.result
        let changed = assignedRoles.map(scheduled.placed) ?? scheduled
        let shards = (assignedRoles ?? situation).shards
        // Each shard lists its master first.
        let pairs = newServers.enumerated().map { index, server in
            (server: server, master: shards.first { $0.contains(server) }?.first ?? index)
        }
        var steps = workers.map { join($0, in: scheduled) }
        if faults.isKubernetes {
            steps += scaling(to: scheduled, pairs, firstReplicas?.cordons ?? [])
        } else {
            steps += startSteps(pairs, situation, in: scheduled)
        }
        var condition: String?
        if firstReplicas?.mayShareWithMasters == true {
            let zone = faults.domains.isEmpty ? "" : ", or in its zone"
            condition = "This works only if the scheduler puts no new pod on its master's worker\(zone)."
            if pairs.allSatisfy({ situation.workers[$0.server] != situation.workers[$0.master] }) {
                steps.append(ServerShell(scheduled).separation.as(.scaling))
            }
            steps.append(
                .note(
                    "kubectl get pods -o wide: if a new pod shares a worker with its master, run rehearse again")
            )
        }
        steps += shell.replicate(moves: separation?.moves.filter { !newServers.contains($0.replica) } ?? [])
        steps += ServerShell(scheduled).awaitSync(newServers).map { $0.as(.scaling) }
        var proposal = Proposal(
            kind: .anotherReplica, title: replicaTitle(newWorkers: workers.count), layout: changed, steps: steps,
            names: assignedRoles.map { assignedRoles in
                let faults = StandardFaults(scheduled)
                return assignedRoles.serversByPosition(in: scheduled.shape).map { $0.map(faults.name(of:)) ?? "" }
            },
            condition: condition)
        proposal.filesAfterSteps = replicaCounts(of: scheduled)
        return proposal
    }

    /// The operator creates the pods, and chooses their masters.
    private func replicas(addedTo resource: ManagedResource) -> Proposal? {
        // redis-operator attaches follower N to the pod leader N, which must be a master.
        let leadersAreMasters = (0..<model.shape.masters).allSatisfy { faults.name(of: $0).hasSuffix("-leader-\($0)") }
        guard model.hasFixedShards || leadersAreMasters else { return nil }
        let (larger, workers) = addingWorkersIfNeeded(model.withAnotherReplica())
        let scheduled = larger.scheduledAlongside(model)
        let shape = scheduled.shape
        let type: String
        let spec: Fragment
        switch resource.release.kind {
        case .valkeyOperator:
            type = "valkeycluster.valkey.io"
            spec = ["replicas": .plain("\(shape.replicasPerMaster)")]
        case .redisOperator:
            type = "rediscluster.redis.redis.opstreelabs.in"
            spec = ["redisFollower": ["replicas": .plain("\(shape.nodes - shape.masters)")]]
        }
        // The other changes restart pods, so they wait until the replicas can take over.
        let scaling: [Step] = [
            shell.scale(resource: "\(type)/\(resource.name)", patch: ["spec": spec]),
            .manual("wait until the operator has added the replicas, and they are in sync"),
        ]
        var proposal = Proposal(
            kind: .anotherReplica, title: replicaTitle(newWorkers: workers.count), layout: scheduled,
            steps: workers.map { join($0, in: scheduled) } + scaling,
            condition: "The scheduler may put a new pod beside its master: run Rehearse again afterwards.")
        proposal.filesAfterSteps = replicaCounts(of: scheduled)
        return proposal
    }

    private func replicaTitle(newWorkers: Int) -> String {
        let replicas = model.shape.replicasPerMaster
        let distinctReplicaCounts = Set((0..<model.shape.masters).map { model.shape.replicas(of: $0).count })
        let title = distinctReplicaCounts.count > 1 || replicas == 0 ? "Add a replica" : "Run \(replicas + 1) replicas"
        let workers =
            switch newWorkers {
            case 0: ""
            case 1: ", on one more worker"
            default: ", on \(newWorkers) more workers"
            }
        return "\(title) for each master\(workers)"
    }

    private func replicaCounts(of grown: SystemModel) -> FileChange {
        FileChange(
            grownSets(of: grown).map { .only($0.name, .workload([.init("replicas", .plain("\($0.replicas)"))])) })
    }

    /// Adds workers for new pods that are unschedulable, if only workers are missing.
    private func addingWorkersIfNeeded(_ larger: SystemModel) -> (model: SystemModel, workers: [String]) {
        let pendingPods = larger.podsWithoutNode(beside: model)
        guard pendingPods > 0 else { return (larger, []) }
        var withWorkers = larger
        var workers = [String]()
        func addWorkers(_ count: Int) {
            for _ in 0..<count {
                workers.append(newWorker(besides: workers))
                withWorkers = withWorkers.withAnotherWorker(named: workers[workers.count - 1])
            }
        }
        addWorkers(1)
        let stillPending = withWorkers.podsWithoutNode(beside: model)
        // Each new worker takes as many pods as the first one.
        let podsPerWorker = pendingPods - stillPending
        guard podsPerWorker > 0 else { return (larger, []) }
        addWorkers((stillPending + podsPerWorker - 1) / podsPerWorker)
        guard stillPending == 0 || withWorkers.podsWithoutNode(beside: model) == 0 else { return (larger, []) }
        return (withWorkers, workers)
    }

    private func grownSets(of changed: SystemModel) -> [StatefulSet] {
        guard let roster, let larger = changed.kubernetes?.roster else { return [] }
        return larger.sets.filter { set in
            !roster.sets.contains { $0.name == set.name && $0.replicas == set.replicas }
        }
    }

    /// A new server and the master that it will replicate, as server numbers.
    private typealias Pair = (server: Int, master: Int)

    /// The steps for servers without Kubernetes.
    private func startSteps(_ pairs: [Pair], _ situation: Situation, in grown: SystemModel) -> [Step] {
        let starts = pairs.map { server, master in
            Step.manual(
                "start a new, empty server (\(grown.name(ofProcess: server))) "
                    + "on host \(situation.workers[server] ?? "-"), "
                    + "with the configuration of \(faults.name(of: master)), a free port and its own directory")
        }
        return starts + pairs.flatMap { ServerShell(grown).add($0.server, asReplicaOf: $0.master) }
    }

    /// The steps on Kubernetes: create any volumes, scale the StatefulSets, and join each new pod to its master.
    private func scaling(to changed: SystemModel, _ pairs: [Pair], _ cordons: [NewReplicas.Cordon]) -> [Step] {
        guard let grown = changed.kubernetes else { return [] }
        let shell = ServerShell(changed)
        var volumes: [Step] = []
        if !grown.objects.persistentVolumes.isEmpty, !grown.makesVolumes {
            volumes.append(.manual("create \(model.shape.masters) more PersistentVolumes, like the existing ones"))
        }
        let cordonedScaling = cordons.flatMap { cordon in
            let scaled = cordon.masters.map { shell.scale(grown.roster.set(of: $0)) }
            let started = cordon.masters.map { shell.awaitStart(model.shape.nodes + $0) }
            return shell.cordoning(
                cordon.workers, because: "the cordon keeps the new pods away from their masters until they run",
                scaled + started)
        }
        // One at a time and in order: under OrderedReady a pod that is not Ready until it joins holds up the next.
        let joins = pairs.sorted { grown.roster.seats[$0.server].ordinal < grown.roster.seats[$1.server].ordinal }
            .flatMap { shell.add($0.server, asReplicaOf: $0.master) }
        var steps: [Step] = cordons.isEmpty ? grownSets(of: changed).map(shell.scale) : cordonedScaling
        steps.append(.hint("add each new pod as soon as it is Running; it may not become Ready before that"))
        steps += joins
        steps.append(
            .hint("set the same replica count in the manifest, or the next kubectl apply removes the new pods"))
        return volumes + steps.map { $0.as(.scaling) }
    }
}
