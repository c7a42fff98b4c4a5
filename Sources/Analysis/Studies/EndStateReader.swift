import Assessment
import ClusterModel
import Kubernetes
import RedisCluster
import SystemModel

/// Explains in a sentence or two the problems that remain at the end of a simulated run, such as "Slots 0-5460 refuse
/// writes until node1 is back". `sentence(_:_:)` is the entry point, and the other functions build its clauses.
///
/// Servers and pods share their numbers. A parameter `alive` has the servers that are up at the end.
struct EndStateReader: Sendable {
    private let model: SystemModel
    private let horizon: Int64
    private let faults: StandardFaults
    /// Workers that are not back at the horizon, and workers that were drained.
    private let lostWorkers: [String]
    private let drainedWorkers: [String]

    init(_ model: SystemModel, _ scenario: Scenario) {
        self.model = model
        horizon = scenario.horizon
        faults = StandardFaults(model)
        var lostWorkers: [String] = []
        var drainedWorkers: [String] = []
        for step in scenario.timeline {
            if step.action.kind == .workerFault {
                let isBack = step.action.duration.map { step.at + $0 < scenario.horizon } ?? false
                if !isBack { lostWorkers += step.action.workers }
            }
            drainedWorkers += step.action.drainedWorkers
            if case .uncordon = step.action { drainedWorkers.removeAll(where: step.action.workers.contains) }
        }
        self.lostWorkers = lostWorkers
        self.drainedWorkers = drainedWorkers
    }

    /// Nil if the cluster has recovered and no server is missing. Permanent data loss is reported first.
    func sentence(_ simulation: ClusterSimulation, _ outcome: Outcome) -> String? {
        let sentences = [lostKeysSentence(simulation, outcome), worstProblemSentence(simulation, outcome)].compactMap(
            \.self)
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    private func lostKeysSentence(_ simulation: ClusterSimulation, _ outcome: Outcome) -> String? {
        guard outcome.missing.contains(.keys) else { return nil }
        let emptied = simulation.emptiedShards
        let masters = model.initialState.masters(model.shape).count
        let names = emptied.count > 4 ? "" : " (\(Self.list(emptied.map(faults.name(of:)))))"
        let loss =
            emptied.count == masters
            ? "All keys are lost"
            : "All keys of \(emptied.count) of \(masters) shards are lost\(names)"
        return "\(loss): every server that held them restarted without its data files."
    }

    /// The worst problem other than lost keys: slots without a master, then missing replicas, pods and drains.
    private func worstProblemSentence(_ simulation: ClusterSimulation, _ outcome: Outcome) -> String? {
        if let defect = model.defect, defect.separatesServers {
            return "The cluster never forms: \(defect.rawValue)."
        }
        let alive = Set(simulation.endpoints)
        let shards = simulation.slotPieces.enumerated().map { part, piece in
            let server = simulation.server(ofPart: part)
            // After a resharding, the slots may belong to a different shard.
            let originalMaster = piece.holder.map { model.shape.master(of: $0) ?? $0 } ?? piece.master
            return Shard(
                slots: model.initialState.realSlots(of: piece.slots), master: server < 0 ? nil : server,
                servers: [originalMaster] + model.shape.replicas(of: originalMaster))
        }
        if !outcome.recovered {
            let unserved = shards.filter { $0.master == nil }
            let shardsWithoutServer = unserved.filter { !$0.servers.contains(where: alive.contains) }
            if !shardsWithoutServer.isEmpty {
                return sentence(
                    gone: shardsWithoutServer, of: shards, areOthersDown: unserved.count > shardsWithoutServer.count,
                    simulation, alive)
            }
            let slots =
                unserved.isEmpty
                ? "The cluster has not recovered" : "\(Shard.displayName(unserved, of: shards)) refuse writes"
            return "\(slots) at the end: \(outcome.obstacle.rawValue)."
        }
        let absentServers = (0..<model.shape.nodes).filter { !alive.contains($0) }
        if outcome.missing.contains(.replica) {
            let withoutReplica = shards.filter { shard in
                guard shard.servers.count > 1, let master = shard.master else { return false }
                return !simulation.hasReplicaInSync(master, at: horizon)
            }
            if !withoutReplica.isEmpty {
                let missing = absentServers.filter { pod in withoutReplica.contains { $0.servers.contains(pod) } }
                let refused = model.defect == .refusedReplicas ? ": \(Defect.refusedReplicas.rawValue)" : ""
                let cause = missing.isEmpty ? refused : ": \(absence(of: missing, simulation, alive))"
                return "\(Shard.displayName(withoutReplica, of: shards)) have no replica at the end\(cause)."
            }
        }
        if outcome.missing.contains(.pod), !absentServers.isEmpty {
            return absence(of: absentServers, simulation, alive) + "."
        }
        if outcome.missing.contains(.successor) {
            let chains = (0..<model.shape.nodes).compactMap { server in
                simulation.intermediateSource(of: server).map { (replica: server, source: $0) }
            }
            if let chain = chains.first {
                let replica = faults.name(of: chain.replica)
                let source = faults.name(of: chain.source)
                return "\(replica) replicates from \(source), which is now a replica itself, so it can't be promoted. "
                    + "To fix this, run CLUSTER REPLICATE on \(replica) with the node ID of \(source)'s master."
            }
        }
        return outcome.missing.contains(.drain)
            ? "kubectl drain hangs: the PodDisruptionBudget blocks an eviction." : nil
    }

    /// Slots that have always moved together.
    private struct Shard {
        var slots: [ClosedRange<Int>]
        /// The server that accepts their writes.
        var master: Int?
        /// The shard that had them last, as the cluster was created: its master, then its replicas.
        var servers: [Int]

        /// "Slots 0-5460 and 10923-16383", or how many masters they belong to.
        static func displayName(_ shards: [Shard], of all: [Shard]) -> String {
            var ranges: [(slots: ClosedRange<Int>, owner: Int)] = []
            let owned = shards.flatMap { shard in shard.slots.map { (slots: $0, owner: shard.owner) } }
            for range in owned.sorted(by: { $0.slots.lowerBound < $1.slots.lowerBound }) {
                if let last = ranges.last, last.owner == range.owner,
                    last.slots.upperBound + 1 == range.slots.lowerBound
                {
                    ranges[ranges.count - 1].slots = last.slots.lowerBound...range.slots.upperBound
                } else {
                    ranges.append((range.slots, range.owner))
                }
            }
            guard ranges.count <= 4 else {
                return "The slots of \(Set(shards.map(\.owner)).count) of \(Set(all.map(\.owner)).count) masters"
            }
            return "Slots \(EndStateReader.list(ranges.map { "\($0.slots.lowerBound)-\($0.slots.upperBound)" }))"
        }

        var owner: Int { master ?? servers[0] }
    }

    static func list(_ parts: [String], _ word: String = "and") -> String {
        guard parts.count > 1, let last = parts.last else { return parts.first ?? "" }
        return "\(parts.dropLast().joined(separator: ", ")) \(word) \(last)"
    }

    // MARK: Shards without a server

    private func sentence(
        gone shards: [Shard], of all: [Shard], areOthersDown: Bool, _ simulation: ClusterSimulation, _ alive: Set<Int>
    ) -> String {
        let servers = shards[0].servers
        let placement = servers.map { worker(of: $0, simulation) }
        var workers: [String] = []
        for workerName in placement { if let workerName, !workers.contains(workerName) { workers.append(workerName) } }
        let names = servers.map(faults.name(of:))
        let replicas = names.dropFirst()
        let cause: String
        if replicas.isEmpty {
            cause = "\(names[0]) has no replica"
        } else {
            let noun = replicas.count == 1 ? "only replica" : "replicas"
            cause =
                "\(names[0]) and its \(noun) "
                + "\(EndStateReader.list(Array(replicas))) were \(sharedLocationText(workers, servers.count))"
        }
        let remedies = [awaitedWorkersText(of: shards, simulation), operatorRemedy(of: shards[0], simulation, alive)]
            .compactMap(\.self)
        let untilClause = remedies.isEmpty ? "" : " until \(EndStateReader.list(remedies, "or"))"
        let otherShards = Set(shards.map(\.owner)).count > 1 ? " The same applies to the other affected shards." : ""
        let otherSlots =
            areOthersDown && model.conf.requireFullCoverage
            ? " All other slots refuse writes too (cluster-require-full-coverage)." : ""
        return "\(Shard.displayName(shards, of: all)) refuse writes\(untilClause): \(cause).\(otherShards)\(otherSlots)"
    }

    /// Other remedies for an operator: uncordoning a drained worker, or deleting a pod by force if other workers can
    /// mount its volume.
    private func operatorRemedy(of shard: Shard, _ simulation: ClusterSimulation, _ alive: Set<Int>) -> String? {
        guard let deployment = faults.model.kubernetes else { return nil }
        let waiting = shard.servers.first { server in
            simulation.isPending(server) && (worker(of: server, simulation).map(drainedWorkers.contains) ?? false)
        }
        if let workerName = waiting.flatMap({ worker(of: $0, simulation) }) { return "\(workerName) is uncordoned" }
        let movable = shard.servers.contains { server in
            guard let home = worker(of: server, simulation), lostWorkers.contains(home),
                deployment.files[deployment.roster.seats[server].set].identity == .volume
            else { return false }
            let decision = decision(for: server, deployment, simulation, alive)
            return decision.nodes.contains { $0.feasible && !(lostWorkers + drainedWorkers).contains($0.node) }
        }
        return movable ? "its pods are force-deleted" : nil
    }

    /// The scheduler's decision for a recreated pod, with the other pods in place.
    private func decision(
        for pod: Int, _ deployment: KubernetesDeployment, _ simulation: ClusterSimulation, _ alive: Set<Int>
    ) -> Decision {
        let placement = deployment.roster.seats.indices.map { pod -> Placement in
            worker(of: pod, simulation).map { .node($0) } ?? .notCreated
        }
        // Claims that wait for their first consumer have their volumes since the pods first ran.
        let objectsWithBoundVolumes = deployment.placementStudy.settled(placement)
        let study = PlacementStudy(
            objects: objectsWithBoundVolumes, roster: deployment.roster, version: deployment.version)
        let others = placement.indices.map { alive.contains($0) ? placement[$0] : .notCreated }
        return study.recreate(pod: pod, given: others, explainingAll: true)
    }

    /// Which workers would bring the slots back; nil if none is awaited.
    private func awaitedWorkersText(of shards: [Shard], _ simulation: ClusterSimulation) -> String? {
        var awaited: [[String]] = []
        for shard in shards {
            let workers = Set(shard.servers.compactMap { worker(of: $0, simulation) }).intersection(lostWorkers)
                .sorted()
            if !awaited.contains(workers) { awaited.append(workers) }
        }
        // Any one of a shard's workers is enough for it.
        if awaited.count == 1 { return awaited[0].isEmpty ? nil : "\(EndStateReader.list(awaited[0], "or")) is back" }
        guard awaited.allSatisfy({ $0.count == 1 }), awaited.count <= 4 else {
            return "one \(faults.isKubernetes ? "worker" : "host") of each shard is back"
        }
        return "\(EndStateReader.list(awaited.map { $0[0] }.sorted())) are back"
    }

    /// Where a shard's lost servers were, such as "both on node1".
    private func sharedLocationText(_ workers: [String], _ servers: Int) -> String {
        let all = servers == 2 ? "both" : "all"
        guard workers.allSatisfy(lostWorkers.contains) else { return "\(all) down" }
        if workers.count == 1 { return "\(all) on \(workers[0])" }
        let domain = faults.domains.first { workers.allSatisfy($0.workers.contains) }
        if let domain, !workers.isEmpty { return "\(all) in \(domain.displayName)" }
        return "on \(EndStateReader.list(workers)), which are down"
    }

    private func zone(of worker: String) -> String? {
        faults.model.kubernetes?.objects.nodes.first { $0.name == worker }?.zone
    }

    private func worker(of server: Int, _ simulation: ClusterSimulation) -> String? {
        let index = simulation.worker(of: server)
        switch model.deployment {
        case .processes(let deployment): return deployment.hosts.indices.contains(index) ? deployment.hosts[index] : nil
        case .kubernetes(let deployment):
            return deployment.objects.nodes.indices.contains(index) ? deployment.objects.nodes[index].name : nil
        }
    }

    // MARK: Servers that are not back

    /// Explains why these servers are down, with one sentence for each reason. Each server gets the first that applies.
    private func absence(of pods: [Int], _ simulation: ClusterSimulation, _ alive: Set<Int>) -> String {
        var unexplained = pods
        func take(where matches: (Int) -> Bool) -> [Int] {
            defer { unexplained.removeAll(where: matches) }
            return unexplained.filter(matches)
        }
        var sentences: [String] = []
        let awaitingPredecessor = take { simulation.predecessor(of: $0) != nil }
        let onLostWorkers = take { worker(of: $0, simulation).map(lostWorkers.contains) ?? false }
        if !onLostWorkers.isEmpty {
            let placement = Set(onLostWorkers.compactMap { worker(of: $0, simulation) }).sorted()
            let verb = placement.count == 1 ? "is" : "are"
            sentences.append(
                "\(subjectAndVerb(onLostWorkers, "stays", "stay")) down until \(workersText(placement)) \(verb) back")
        }
        let outOfMemory = take(where: simulation.isKilledWhenLoaded)
        if !outOfMemory.isEmpty {
            sentences.append("\(subjectAndVerb(outOfMemory, "is", "are")) OOM-killed each time the data is loaded")
        }
        let pending = take(where: simulation.isPending)
        if let deployment = faults.model.kubernetes, !pending.isEmpty {
            sentences.append(absence(ofPending: pending, deployment, simulation, alive))
        }
        if !unexplained.isEmpty {
            sentences.append(
                "\(subjectAndVerb(unexplained, "is", "are")) not \(faults.isKubernetes ? "Ready" : "back")")
        }
        for predecessor in Set(awaitingPredecessor.compactMap(simulation.predecessor)).sorted() {
            let waiting = awaitingPredecessor.filter { simulation.predecessor(of: $0) == predecessor }
            sentences.append(
                "\(subjectAndVerb(waiting, "is", "are")) not created until \(faults.name(of: predecessor)) is Ready"
                    + " (podManagementPolicy: OrderedReady)")
        }
        return sentences.joined(separator: ". ")
    }

    /// The pods' names with the singular or the plural verb, such as "cache-0 and cache-1 are".
    private func subjectAndVerb(_ pods: [Int], _ one: String, _ several: String) -> String {
        let noun = faults.isKubernetes ? "pods" : "servers"
        let names =
            pods.count > 3
            ? "\(pods.count) \(noun), including \(faults.name(of: pods[0])),"
            : EndStateReader.list(pods.map(faults.name(of:)))
        return "\(names) \(pods.count == 1 ? one : several)"
    }

    private func absence(
        ofPending pods: [Int], _ deployment: KubernetesDeployment, _ simulation: ClusterSimulation, _ alive: Set<Int>
    ) -> String {
        let staysPending = "\(subjectAndVerb(pods, "stays", "stay")) Pending"
        guard let workerName = worker(of: pods[0], simulation) else { return "\(staysPending): no worker can run it" }
        let until = drainedWorkers.contains(workerName) ? " until \(workerName) is uncordoned" : ""
        let reasons = reasons(for: pods[0], from: workerName, deployment, simulation, alive)
        // With several pods, the first serves as the example.
        let example = pods.count == 1 ? "" : "for \(faults.name(of: pods[0])), "
        guard !reasons.isEmpty else { return staysPending + until }
        return "\(staysPending)\(until): \(example)\(reasons.joined(separator: "; "))"
    }

    /// The scheduler's reasons why no other worker can take a pod.
    private func reasons(
        for pod: Int, from home: String, _ deployment: KubernetesDeployment, _ simulation: ClusterSimulation,
        _ alive: Set<Int>
    ) -> [String] {
        let decision = decision(for: pod, deployment, simulation, alive)
        var lackVolume: [String] = []
        var haveAnotherPod: [String] = []
        var full: [String] = []
        for verdict in decision.nodes where !verdict.feasible && !(lostWorkers + drainedWorkers).contains(verdict.node)
        {
            let failedFilters = verdict.filters.filter { !$0.passes }.map { $0.name.lowercased() }
            func fails(_ words: String...) -> Bool {
                failedFilters.contains { name in words.contains(where: name.contains) }
            }
            if fails("taint", "unschedulable") { continue }
            if fails("volume") {
                lackVolume.append(verdict.node)
            } else if fails("podaffinity", "spread") {
                haveAnotherPod.append(verdict.node)
            } else if fails("fit", "resources", "ports") {
                full.append(verdict.node)
            }
        }
        var reasons: [String] = []
        if !lackVolume.isEmpty {
            // The volume is zonal if no worker of the pod's own zone is ruled out by it.
            var place = home
            if let homeZone = zone(of: home), !lackVolume.contains(where: { zone(of: $0) == homeZone }) {
                place = homeZone
            }
            reasons.append("its volume is bound to \(place)")
        }
        if !haveAnotherPod.isEmpty {
            let verb = haveAnotherPod.count == 1 ? "already has a pod" : "already have a pod each"
            reasons.append("anti-affinity keeps it off \(workersText(haveAnotherPod)), which \(verb)")
        }
        if !full.isEmpty { reasons.append("\(workersText(full)) \(full.count == 1 ? "has" : "have") no room for it") }
        return reasons
    }

    private func workersText(_ names: [String]) -> String {
        guard names.count > 4 else { return EndStateReader.list(names) }
        let noun = faults.isKubernetes ? "workers" : "hosts"
        return "\(names.count) \(noun)"
    }
}
