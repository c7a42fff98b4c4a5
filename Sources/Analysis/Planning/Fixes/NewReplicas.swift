import Assessment
import Kubernetes
import Randomness
import SystemModel

/// Assigns masters to a cluster's first replicas before their pods are scheduled: each gets the master with which it is
/// least likely to share a worker.
struct NewReplicas {
    /// The cluster with the new replicas, each on the emptiest worker that its affinity prefers.
    let model: SystemModel
    /// The likeliest placement, with each new replica in the shard chosen for it.
    let situation: Situation
    /// The scheduler may still put a replica on its master's worker, or needlessly in its master's zone.
    let mayShareWithMasters: Bool
    /// Empty unless each shard has its own StatefulSet, and its new pod could land beside its master.
    let cordons: [Cordon]

    /// Workers that are cordoned while the sets of these masters grow.
    struct Cordon {
        let workers: [String]
        let masters: [Int]
    }

    /// One way in which the scheduler may place all pods.
    private struct Sample {
        let placements: [Placement]
        /// Its relative probability.
        let weight: Int
    }

    /// Nil if the cluster has replicas already, or if the placement of its pods is unknown.
    ///
    /// - Parameter grown: the cluster `before` with one more pod for each master. The masters come first and stay in
    ///   place, so new replica `n` is pod `masters + n`.
    init?(of grown: SystemModel, beside before: SystemModel, domains: [FaultDomain]) {
        let masterCount = before.shape.masters
        guard before.shape.nodes == masterCount, case .kubernetes(let old) = before.deployment,
            let placement = old.placement,
            case .kubernetes(let deployment) = grown.deployment
        else { return nil }
        let (samples, cordons) = Self.samplesAndCordons(grown, deployment, beside: before, on: placement)
        self.cordons = cordons
        let zonesOfWorker = deployment.objects.nodes.reduce(into: [String: Set<String>]()) { zonesOfWorker, node in
            zonesOfWorker[node.name] = Set(domains.filter { $0.workers.contains(node.name) }.map(\.name))
        }
        func sharing(_ replica: Int, _ master: Int, _ placements: [Placement]) -> (worker: Bool, zone: Bool) {
            guard let replicaWorker = placements[masterCount + replica].node, let masterWorker = placements[master].node
            else {
                return (false, false)
            }
            return (
                replicaWorker == masterWorker,
                !(zonesOfWorker[replicaWorker] ?? []).isDisjoint(with: zonesOfWorker[masterWorker] ?? [])
            )
        }
        // Sharing a worker is much worse than sharing a zone.
        func sharingCost(_ replica: Int, _ master: Int, _ placements: [Placement]) -> Int {
            let shared = sharing(replica, master, placements)
            let workerCost = shared.worker ? 20 : 0
            let zoneCost = shared.zone ? 1 : 0
            return workerCost + zoneCost
        }
        let costs = (0..<masterCount).map { replica in
            (0..<masterCount).map { master in
                samples.reduce(0) { sum, sample in
                    sum + sample.weight * sharingCost(replica, master, sample.placements)
                }
            }
        }
        // If each shard has its own StatefulSet, a new pod follows the master of its set unless that is worse.
        let masterOffset = deployment.roster.sets.count == masterCount ? 0 : 1
        let defaultMasters = (0..<masterCount).map { ($0 + masterOffset) % masterCount }
        let masterOfReplica = cordons.isEmpty ? NewReplicas.cheapest(costs, from: defaultMasters) : defaultMasters
        // The advice reports the likeliest placement, not a lucky one.
        guard let likeliest = samples.first?.placements else { return nil }
        let isLikeliestApart = masterOfReplica.enumerated().allSatisfy { replica, master in
            sharingCost(replica, master, likeliest) == 0
        }
        mayShareWithMasters = samples.contains { sample in
            masterOfReplica.enumerated().contains { replica, master in
                let shared = sharing(replica, master, sample.placements)
                return shared.worker || (shared.zone && isLikeliestApart)
            }
        }
        model = grown.pinned(at: likeliest, beside: masterCount)
        situation = Situation(
            workers: likeliest.map(\.node),
            shards: (0..<masterCount).map { master in
                [master] + masterOfReplica.indices.filter { masterOfReplica[$0] == master }.map { masterCount + $0 }
            })
    }

    /// The possible placements of the new pods, and the cordons, if any, that keep each off its master's worker.
    /// Cordons help because the scheduler only prefers to spread a set, and a new disk can tie a pod to its worker
    /// permanently.
    private static func samplesAndCordons(
        _ grown: SystemModel, _ deployment: KubernetesDeployment, beside before: SystemModel,
        on mastersWorkers: [String?]
    ) -> (samples: [Sample], cordons: [Cordon]) {
        let masters = mastersWorkers.indices
        let roster = deployment.roster
        let samplesWithoutCordons = placements(of: grown, beside: before, cordons: [])
        let isSetPerShard =
            roster.sets.count == masters.count
            && masters.allSatisfy { roster.seats[$0].set == roster.seats[masters.count + $0].set }
        let mayShareWorker = samplesWithoutCordons.contains { sample in
            masters.contains { master in sample.placements[masters.count + master].node == mastersWorkers[master] }
        }
        guard isSetPerShard, mayShareWorker else { return (samplesWithoutCordons, []) }
        let occupied = Set(mastersWorkers.compactMap(\.self)).sorted()
        let usable = deployment.usableWorkers
        let mastersByWorker = occupied.map { worker in masters.filter { mastersWorkers[$0] == worker } }
        // The first choice cordons each master's own worker. A worker that is cordoned already is left out, so that the
        // plan does not uncordon it.
        let cordoningOwnWorker = zip(occupied, mastersByWorker).map { worker, masters in
            Cordon(workers: [worker].filter(usable.contains), masters: masters)
        }
        // If the workers are nearly full, the first new pods could take the only places that suit the later ones. The
        // second choice prevents that: the replicas of each worker's masters can go only to the next worker.
        let cordoningAllButNextWorker = mastersByWorker.indices.map { index in
            Cordon(
                workers: usable.filter { $0 != occupied[(index + 1) % occupied.count] }, masters: mastersByWorker[index]
            )
        }
        let choices = occupied.count > 1 ? [cordoningOwnWorker, cordoningAllButNextWorker] : [cordoningOwnWorker]
        for cordons in choices {
            let samplesWithCordons = placements(of: grown, beside: before, cordons: cordons)
            if samplesWithCordons.allSatisfy({ $0.placements.allSatisfy { $0.node != nil } }) {
                return (samplesWithCordons, cordons)
            }
        }
        return (samplesWithoutCordons, [])
    }

    /// Where the scheduler may put the new pods: first each on the emptiest worker that its affinity prefers, as if
    /// zones did not count, then with random tie-breaks.
    private static func placements(
        of grown: SystemModel, beside before: SystemModel, cordons: [Cordon]
    ) -> [Sample] {
        let oldPodCount = before.shape.nodes
        // About 400 scheduling decisions in all, to bound the time in a large cluster.
        let sampleCount = max(4, min(24, 400 / max(1, grown.shape.nodes - oldPodCount)))
        var random = RandomStream(seed: 1, runNumber: 0, purpose: .scheduler, entity: 0)
        let order = cordons.isEmpty ? nil : cordons.flatMap(\.masters).map { oldPodCount + $0 }
        let cordonedWorkers = Dictionary(
            uniqueKeysWithValues: cordons.flatMap { cordon in
                cordon.masters.map { (oldPodCount + $0, cordon.workers) }
            })
        func isOpen(_ worker: String, to pod: Int) -> Bool { cordonedWorkers[pod]?.contains(worker) != true }
        func emptiest(_ pod: Int, _ decision: Decision, _ placements: [Placement]) -> String? {
            var podCounts: [String: Int] = [:]
            for worker in placements.compactMap(\.node) { podCounts[worker, default: 0] += 1 }
            func rank(_ verdict: NodeVerdict) -> (affinityPenalty: Int, pods: Int, name: String) {
                (-(verdict.score("InterPodAffinity") ?? 0), podCounts[verdict.node] ?? 0, verdict.node)
            }
            let allowed = decision.nodes.filter { $0.feasible && isOpen($0.node, to: pod) }
            return allowed.min { rank($0) < rank($1) }?.node
        }
        let likeliest = grown.placements(beside: before, in: order, emptiest)
        // The likeliest placement comes first, and has a third of the total weight.
        var samples = [Sample(placements: likeliest, weight: sampleCount / 2)]
        for _ in 0..<sampleCount {
            let drawn = grown.placements(beside: before, in: order) { pod, decision, placements in
                let tied = decision.tied.filter { isOpen($0, to: pod) }
                if tied.isEmpty { return emptiest(pod, decision, placements) }
                return tied[Int(random.next() % UInt64(tied.count))]
            }
            samples.append(Sample(placements: drawn, weight: 1))
        }
        return samples
    }

    /// Assigns a master to each replica, by swapping the masters of two replicas until no swap helps.
    ///
    /// - Parameter costs: indexed by replica, and then by master.
    private static func cheapest(_ costs: [[Int]], from start: [Int]) -> [Int] {
        var masterOfReplica = start
        var hasImproved = true
        while hasImproved {
            hasImproved = false
            for one in masterOfReplica.indices {
                for other in masterOfReplica.indices.dropFirst(one + 1) {
                    let current: Int = costs[one][masterOfReplica[one]] + costs[other][masterOfReplica[other]]
                    let swapped: Int = costs[one][masterOfReplica[other]] + costs[other][masterOfReplica[one]]
                    guard swapped < current else { continue }
                    masterOfReplica.swapAt(one, other)
                    hasImproved = true
                }
            }
        }
        return masterOfReplica
    }
}

extension SystemModel {
    /// Adds pods to a running cluster. The old pods stay where they are, and the scheduler places the new ones.
    func scheduledAlongside(_ before: SystemModel) -> SystemModel {
        guard case .kubernetes(let old) = before.deployment, let placement = old.placement else { return self }
        return pinned(
            at: placements(beside: before) { _, decision, _ in decision.tied.first }, beside: placement.count)
    }

    /// New pods for which the scheduler finds no node.
    func podsWithoutNode(beside before: SystemModel) -> Int {
        placements(beside: before) { _, decision, _ in decision.tied.first }.dropFirst(before.shape.nodes)
            .count { $0.node == nil }
    }

    /// - Parameters:
    ///   - order: the new pods in creation order; nil orders them by number.
    ///   - choose: picks one of the nodes that the scheduler's decision allows a pod, given the other pods' places.
    fileprivate func placements(
        beside before: SystemModel, in order: [Int]? = nil, _ choose: (Int, Decision, [Placement]) -> String?
    ) -> [Placement] {
        guard case .kubernetes(let old) = before.deployment, case .kubernetes(let deployment) = deployment,
            let placement = old.placement
        else { return [] }
        let study = deployment.placementStudy
        var placements = deployment.roster.seats.indices.map { pod -> Placement in
            guard placement.indices.contains(pod), let worker = placement[pod] else { return .notCreated }
            return .node(worker)
        }
        for pod in order ?? Array(placements.indices.dropFirst(placement.count)) {
            let decision = study.recreate(pod: pod, given: placements)
            placements[pod] =
                choose(pod, decision, placements).map { .node($0) }
                ?? .pending(reason: decision.unschedulableReason ?? "")
        }
        return placements
    }

    /// A copy with these placements. The volumes of all pods after the first `count` are tied to their workers.
    fileprivate func pinned(at placements: [Placement], beside count: Int) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        kubernetes.placement = placements.map(\.node)
        kubernetes.pinVolumes(of: count..<placements.count, to: placements.map(\.node))
        return configured { $0.deployment = .kubernetes(kubernetes) }
    }
}
