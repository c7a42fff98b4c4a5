import Kubernetes
import ModelFile
import Statistics
import Survival
import SystemModel
import Wording

@testable import Results

/// Where the pods can be scheduled, and the consequences for masters and replicas.
struct PlacementReport {
    let model: SystemModel
    let version: KubernetesVersion
    let roster: PodRoster
    let distribution: PlacementDistribution
    let seed: Int
    let envelope: ResultEnvelope

    /// A named property of placements, with its probability.
    private struct Claim {
        let name: String
        let text: String
        let probability: Double
        let fraction: Fraction?
    }

    private var shape: ClusterShape { model.shape }

    /// The statements about Redis. The pods' ordinals at creation decide which are masters.
    private var claims: [Claim] {
        var claims = [
            claim("masterBesideOwnReplica", "a master shares a worker with its own replica", masterBesideOwnReplica),
            claim("majorityOnOneNode", "one worker holds so many masters that its loss leaves no quorum") {
                split($0).contains { !Quorum(of: shape.masters).isKept(losing: $0) }
            },
            claim("somePodPending", "a pod stays Pending") { $0.contains { $0.node == nil } },
        ]
        if let zones {
            claims += [
                claim("shardInOneZone", "a \(zones.kind) holds a master and all its replicas", zones.holdsShard),
                claim(
                    "majorityInOneZone", "one \(zones.kind) holds so many masters that its loss leaves no quorum",
                    zones.holdsMajority),
            ]
        }
        let splits = Set(distribution.outcomes.map { split($0.assignment) }).sorted { $1.lexicographicallyPrecedes($0) }
        for parts in splits where parts.reduce(0, +) == shape.masters {
            let name = parts.map(String.init).joined(separator: "-")
            claims.append(claim("split \(name)", "the masters are split \(name)") { split($0) == parts })
        }
        return claims
    }

    private var zones: ZonePlacement? { ZonePlacement(model) }

    private func claim(_ name: String, _ text: String, _ holds: ([Placement]) -> Bool) -> Claim {
        Claim(
            name: name, text: text, probability: distribution.probability(where: holds),
            fraction: distribution.fraction(where: holds))
    }

    private func masterBesideOwnReplica(_ assignment: [Placement]) -> Bool {
        assignment.indices.contains { index in
            guard let master = shape.master(of: index), master < assignment.count, let node = assignment[index].node
            else { return false }
            return assignment[master].node == node
        }
    }

    /// The master count of each worker that has a master, in descending order.
    private func split(_ assignment: [Placement]) -> [Int] {
        let nodes = assignment.prefix(shape.masters).compactMap(\.node)
        return Set(nodes).map { node in nodes.count { $0 == node } }.sorted(by: >)
    }

    // MARK: The answer

    /// The answer for today's placement, if the files show it, and for pods that are recreated.
    var answer: String {
        let claims = claims
        let anew = claims.first { $0.name == "masterBesideOwnReplica" }?.probability ?? 0
        let quorum = claims.first { $0.name == "majorityOnOneNode" }?.probability ?? 0
        let ofZones = claims.first { $0.name == "shardInOneZone" }.map { claim in
            ", and \(claim.text) in \(Phrase.percent(claim.probability))"
        }
        let future =
            "a master shares a worker with its own replica in \(Phrase.percent(anew)) of placements" + (ofZones ?? "")
            + (quorum > 0 ? ", and the loss of one worker leaves no quorum in \(Phrase.percent(quorum))" : "")
            + (isPairingAssumed ? ", if the master-replica pairs are as assumed" : "")
        guard let situation = model.placedPods else { return "When the pods are created, \(future)." }
        let today = [PlacementReport.displayName(situation, name), zones?.present, otherLossesText(situation)]
            .compactMap(\.self)
        return "\(today.joined(separator: " ")) If the pods are recreated, \(future)."
    }

    /// The verdict for workers that hold neither a whole shard nor too many masters, unless their loss is survived.
    private func otherLossesText(_ situation: Situation) -> String? {
        let state = ClusterState(model)
        let others = state.faults(of: .loseWorker).filter { situation.losing(worker: $0.domainName).recovers }
        let verdicts = others.map { (name: $0.domainName, verdict: state.verdict(of: $0)) }
        if let failed = verdicts.first(where: { $0.verdict.harm != nil }), let harm = failed.verdict.harm {
            return "But if \(failed.name) is lost, \(harm.phrase)."
        }
        guard let needs = Verdict.worst(of: verdicts.map(\.verdict))?.needs, !needs.isEmpty else { return nil }
        let text = MissingEvidenceText(state: state, rolesCommand: nil)
        return
            "This does not prove that the cluster is safe. Unknown: "
            + "\(needs.map { text.gap($0).text }.joined(separator: "; "))."
    }

    /// The pods' placement according to the files.
    private var pinned: [String?]? {
        if case .kubernetes(let deployment) = model.deployment { deployment.placement } else { nil }
    }

    private func name(_ server: Int) -> String { roster.name(of: server) }

    /// The names of the StatefulSets.
    private var sets: String { roster.sets.map(\.name).joined(separator: ", ") }

    /// "Right now, redis-app-0 and redis-app-3 share node1; node2 holds 2 of 3 masters."
    private static func displayName(_ situation: Situation, _ name: (Int) -> String) -> String {
        let nodes = situation.workers
        let copies = situation.shards.map { $0.filter { nodes[$0] != nil } }
        let together = copies.compactMap { shard -> String? in
            guard shard.count > 1, let node = nodes[shard[0]], shard.allSatisfy({ nodes[$0] == node }) else {
                return nil
            }
            return "\(shard.map(name).joined(separator: " and ")) share \(node)"
        }
        let alone = copies.indices.filter { copies[$0].count < 2 }.map { name(copies[$0].first ?? $0) }
        let (masters, count) = (situation.masters.compactMap { nodes[$0] }, situation.shards.count)
        let crowded = Set(masters).sorted().first { !situation.losing(worker: $0).hasMajority }
        let majority = crowded.map { node in
            "\(node) holds \(masters.count { $0 == node }) of \(count) masters"
                + (masters.count < count ? ", with \(count - masters.count) down already" : "")
        }
        var facts = together.count > 3 ? ["\(together.count) masters share a worker with all their replicas"] : together
        if !alone.isEmpty {
            facts.append(
                "no replica can take over from \(alone.count > 3 ? "\(alone.count) masters" : Phrase.list(alone, "or"))"
            )
        }
        facts += majority.map { [$0] } ?? []
        if facts.isEmpty { return "Right now, no worker holds a whole shard or a majority of the masters." }
        return "Right now, \(facts.joined(separator: "; "))."
    }

    /// The pairing of masters and replicas decides which placement is bad, and the files may not give it.
    private var isPairingAssumed: Bool {
        model.evidence.roles.source != .observed
            && envelope.assumptions.contains { $0.kind == .reader && $0.subject == "cluster" }
    }

    // MARK: Machine-readable result

    var result: PlaceResult {
        let claims = claims.map { ($0.name, probability($0.probability, $0.fraction, phrase: $0.text)) }
        let zones = (zones?.domains ?? []).map { domain in
            PlaceResult.Zone(kind: domain.kind, label: domain.key, value: domain.name, machines: domain.workers)
        }
        // The pods of a single StatefulSet are named after it, in the order of their ordinals.
        let hasUsualNames = roster.names == roster.names.indices.map { "\(sets)-\($0)" }
        let controller = roster.sets[0].controller
        var reasons: [String] = []
        for case .pending(let reason) in distribution.outcomes.flatMap(\.assignment) where !reasons.contains(reason) {
            reasons.append(reason)
        }
        return PlaceResult(
            header: envelope.header, model: model.name, set: envelope.settings, answer: answer, today: today,
            statefulSet: sets, kubernetes: version.rawValue, exact: distribution.isExact, trials: distribution.trials,
            seed: distribution.isExact ? nil : UInt64(seed), probabilities: OrderedMap(claims), zones: zones,
            placements: distribution.outcomes.indices.map(placement), pods: hasUsualNames ? nil : roster.names,
            controller: controller == .statefulSet ? nil : controller.rawValue.lowercased(),
            pending: reasons.isEmpty ? nil : reasons, provenance: envelope.provenance)
    }

    /// The interval of a fraction of trials. An exact probability has none.
    private func interval(_ probability: Double) -> Interval? {
        guard let trials = distribution.trials else { return nil }
        return Proportion(Int((probability * Double(trials)).rounded()), of: trials)?.wilson()
    }

    private func placement(_ index: Int) -> PlaceResult.Outcome {
        let outcome = distribution.outcomes[index]
        let absent = outcome.assignment.indices.filter { outcome.assignment[$0] == .notCreated }
        return PlaceResult.Outcome(
            nodes: outcome.assignment.map(\.node), probability: probability(outcome.probability, outcome.fraction),
            notCreated: absent.isEmpty ? nil : absent)
    }

    private var today: ServerPlacement? {
        guard case .kubernetes(let deployment) = model.deployment, let pinned else { return nil }
        return ServerPlacement(model, on: deployment.objects.nodes.map(\.name), pinned, probability: 1)
    }

    private func probability(_ value: Double, _ fraction: Fraction?, phrase: String? = nil) -> PlaceResult.Probability {
        PlaceResult.Probability(
            value: value.rounded(decimals: 9), fraction: distribution.isExact ? Nullable(fraction?.description) : nil,
            interval: interval(value).map { Bounds($0) }, words: phrase)
    }
}
