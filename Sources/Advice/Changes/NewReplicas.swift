import Kubernetes
import Randomness
import SystemModel

/// Assigns masters to a cluster's first replicas before their pods are scheduled: each gets the master with which it is
/// least likely to share a machine.
struct NewReplicas {
    /// The cluster with them, each on the emptiest worker that its affinity prefers.
    let model: SystemModel
    let situation: Situation
    /// The scheduler may put one beside its master, or in its zone where that can be avoided, all the same.
    let mayMeetTheirMasters: Bool

    /// Existing pods stay in place; `grown` adds one for each. Nil if their placement is unknown.
    init?(of grown: SystemModel, beside before: SystemModel, domains: [FaultDomain]) {
        let masters = before.shape.masters
        guard before.shape.nodes == masters, case .kubernetes(let old) = before.deployment, old.placement != nil,
            case .kubernetes(let deployment) = grown.deployment
        else { return nil }
        let places = NewReplicas.places(of: grown, beside: before)
        let zones = deployment.objects.nodes.reduce(into: [String: Set<String>]()) { zones, node in
            zones[node.name] = Set(domains.filter { $0.machines.contains(node.name) }.map(\.name))
        }
        func meet(_ new: Int, _ master: Int, _ places: [Placement]) -> (machine: Bool, zone: Bool) {
            guard let one = places[masters + new].node, let other = places[master].node else { return (false, false) }
            return (one == other, !(zones[one] ?? []).isDisjoint(with: zones[other] ?? []))
        }
        // A shared zone costs less than a shared machine, whatever the chances.
        let costs = (0..<masters).map { new in
            (0..<masters).map { master in
                places.reduce(0) { sum, draw in
                    let met = meet(new, master, draw.places)
                    return sum + draw.weight * ((met.machine ? 20 : 0) + (met.zone ? 1 : 0))
                }
            }
        }
        // Where each shard has its own StatefulSet, a new pod follows the master of its set unless that is worse.
        let step = deployment.roster.sets.count == masters ? 0 : 1
        let pairs = NewReplicas.cheapest(costs, from: (0..<masters).map { ($0 + step) % masters })
        func meetings(_ places: [Placement]) -> Int {
            pairs.enumerated().reduce(0) { sum, pair in
                let met = meet(pair.offset, pair.element, places)
                return sum + (met.machine ? 20 : 0) + (met.zone ? 1 : 0)
            }
        }
        // The advice reports the likeliest placement, not a lucky one.
        guard let likeliest = places.first?.places else { return nil }
        let isApart = meetings(likeliest) == 0
        mayMeetTheirMasters = places.contains { draw in
            pairs.enumerated().contains {
                let met = meet($0.offset, $0.element, draw.places)
                return met.machine || met.zone && isApart
            }
        }
        model = grown.settled(at: likeliest, beside: masters)
        situation = Situation(
            machines: likeliest.map(\.node),
            shards: (0..<masters).map { master in
                [master] + pairs.indices.filter { pairs[$0] == master }.map { masters + $0 }
            })
    }

    /// Where the scheduler may put the new pods: first each on the emptiest worker that its affinity prefers, as if
    /// zones did not count, then with random tie-breaks.
    private static func places(
        of grown: SystemModel, beside before: SystemModel
    ) -> [(places: [Placement], weight: Int)] {
        let news = grown.shape.nodes - before.shape.nodes
        let draws = max(4, min(24, 400 / max(1, news)))
        var dice = RandomStream(seed: 1, replication: 0, purpose: .scheduler, entity: 0)
        let emptiest = grown.places(beside: before) { decision, places in
            let taken = places.compactMap(\.node).reduce(into: [:]) { $0[$1, default: 0] += 1 }
            func rank(_ verdict: NodeVerdict) -> (Int, Int, String) {
                (-(verdict.score("InterPodAffinity") ?? 0), taken[verdict.node] ?? 0, verdict.node)
            }
            return decision.nodes.filter(\.feasible).min { rank($0) < rank($1) }?.node
        }
        return [(emptiest, draws / 2)]
            + (0..<draws).map { _ in
                (
                    grown.places(beside: before) { decision, _ in
                        decision.tied.isEmpty ? nil : decision.tied[Int(dice.next() % UInt64(decision.tied.count))]
                    }, 1
                )
            }
    }

    /// A master for each: pairs change places until that gains nothing.
    private static func cheapest(_ costs: [[Int]], from start: [Int]) -> [Int] {
        var pairs = start
        var isBetter = true
        while isBetter {
            isBetter = false
            for one in pairs.indices {
                for other in pairs.indices.dropFirst(one + 1)
                where costs[one][pairs[other]] + costs[other][pairs[one]]
                    < costs[one][pairs[one]] + costs[other][pairs[other]]
                {
                    pairs.swapAt(one, other)
                    isBetter = true
                }
            }
        }
        return pairs
    }
}

extension SystemModel {
    /// More pods of a cluster that runs: the old ones stay where they are, the new ones go where the scheduler puts
    /// them beside these.
    func settledBeside(_ before: SystemModel) -> SystemModel {
        guard case .kubernetes(let old) = before.deployment, let placement = old.placement else { return self }
        return settled(at: places(beside: before) { decision, _ in decision.tied.first }, beside: placement.count)
    }

    /// New pods for which the scheduler finds no node.
    func podsWithoutNode(beside before: SystemModel) -> Int {
        places(beside: before) { decision, _ in decision.tied.first }.dropFirst(before.shape.nodes)
            .count { $0.node == nil }
    }

    /// - Parameter choose: picks one of the nodes that the scheduler's decision allows, given the other pods' places.
    fileprivate func places(
        beside before: SystemModel, _ choose: (Decision, [Placement]) -> String?
    ) -> [Placement] {
        guard case .kubernetes(let old) = before.deployment, case .kubernetes(let deployment) = deployment,
            let placement = old.placement
        else { return [] }
        let study = deployment.placementStudy
        var places = deployment.roster.seats.indices.map { pod in
            placement.indices.contains(pod) ? placement[pod].map { Placement.node($0) } ?? .notCreated : .notCreated
        }
        for pod in places.indices.dropFirst(placement.count) {
            let decision = study.recreate(pod: pod, given: places)
            places[pod] =
                choose(decision, places).map { .node($0) }
                ?? .pending(reason: decision.unschedulableReason ?? "")
        }
        return places
    }

    fileprivate func settled(at places: [Placement], beside count: Int) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        kubernetes.placement = places.map(\.node)
        kubernetes.tieVolumes(of: count..<places.count, to: places.map(\.node))
        return configured { $0.deployment = .kubernetes(kubernetes) }
    }
}
