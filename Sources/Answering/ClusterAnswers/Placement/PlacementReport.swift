import Documents
import Kubernetes
import ModelFile
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// Builds the result of `place`: where the pods can be scheduled, and the consequences for masters and replicas.
///
/// `distribution` lists the assignments that the scheduler can make, with their probabilities. An assignment has one
/// `Placement` (a worker, Pending or not created) for each server. The masters come first, so a shard's number is also
/// the index of its master. `answer` summarizes the risks in prose, and `result` adds all the figures.
struct PlacementReport {
    let model: SystemModel
    let version: KubernetesVersion
    let roster: PodRoster
    let distribution: PlacementDistribution
    let seed: Int
    let envelope: ResultEnvelope

    /// A named property of placements, with its probability.
    private struct Property {
        /// Its key in the result.
        let name: String
        let text: String
        let probability: Double
        /// The probability as a ratio of integers, if it is known exactly.
        let fraction: Fraction?
    }

    private var shape: ClusterShape { model.shape }

    // MARK: Properties of placements

    private var properties: [Property] {
        let somePodPending = property("somePodPending", "a pod stays Pending") { assignment in
            assignment.contains { $0.node == nil }
        }
        var properties = [masterBesideOwnReplica, majorityOnOneWorker, somePodPending]
        if let zones { properties += [shardInOneZone(zones), majorityInOneZone(zones)] }
        return properties + masterSplits
    }

    private var masterBesideOwnReplica: Property {
        property("masterBesideOwnReplica", "a master shares a worker with its own replica", hasMasterBesideReplica)
    }

    private var majorityOnOneWorker: Property {
        property("majorityOnOneNode", "one worker holds so many masters that its loss leaves no quorum") { assignment in
            mastersPerWorker(assignment).contains { !Quorum(of: shape.masters).isKept(losing: $0) }
        }
    }

    private func shardInOneZone(_ zones: ZonePlacement) -> Property {
        property("shardInOneZone", "a \(zones.kind) holds a master and all its replicas", zones.holdsShard)
    }

    private func majorityInOneZone(_ zones: ZonePlacement) -> Property {
        let text = "one \(zones.kind) holds so many masters that its loss leaves no quorum"
        return property("majorityInOneZone", text, zones.holdsMajority)
    }

    /// One property for each way in which all masters are split among workers, such as 2-1. The most uneven is first.
    private var masterSplits: [Property] {
        let splits: Set<[Int]> = Set(distribution.outcomes.map { mastersPerWorker($0.assignment) })
        let splitsWithAllMasters = splits.filter { $0.reduce(0, +) == shape.masters }
        return splitsWithAllMasters.sorted { $1.lexicographicallyPrecedes($0) }.map { split in
            let name = split.map(String.init).joined(separator: "-")
            return property("split \(name)", "the masters are split \(name)") { mastersPerWorker($0) == split }
        }
    }

    private var zones: ZonePlacement? { ZonePlacement(model) }

    private func property(_ name: String, _ text: String, _ holds: ([Placement]) -> Bool) -> Property {
        Property(
            name: name, text: text, probability: distribution.probability(where: holds),
            fraction: distribution.fraction(where: holds))
    }

    private func hasMasterBesideReplica(_ assignment: [Placement]) -> Bool {
        assignment.indices.contains { index in
            guard let master = shape.master(of: index), master < assignment.count, let node = assignment[index].node
            else { return false }
            return assignment[master].node == node
        }
    }

    /// The master count of each worker that has a master, in descending order.
    private func mastersPerWorker(_ assignment: [Placement]) -> [Int] {
        let nodes = assignment.prefix(shape.masters).compactMap(\.node)
        return Set(nodes).map { node in nodes.count { $0 == node } }.sorted(by: >)
    }

    // MARK: The answer

    /// The answer for today's placement, if the files show it, and for pods that are recreated.
    var answer: String {
        guard let situation = model.placedPods else { return "When the pods are created, \(risksOfNewPods)." }
        let today = [risksToday(situation), zones?.present, otherLossesText(situation)].compactMap(\.self)
        return "\(today.joined(separator: " ")) If the pods are recreated, \(risksOfNewPods)."
    }

    private var risksOfNewPods: String {
        let sharedWorker = masterBesideOwnReplica
        var text = "\(sharedWorker.text) in \(Phrase.percent(sharedWorker.probability)) of placements"
        if let sharedZone = zones.map(shardInOneZone) {
            text += ", and \(sharedZone.text) in \(Phrase.percent(sharedZone.probability))"
        }
        let quorumLoss = majorityOnOneWorker.probability
        if quorumLoss > 0 { text += ", and the loss of one worker leaves no quorum in \(Phrase.percent(quorumLoss))" }
        if isPairingAssumed { text += ", if the master-replica pairs are as assumed" }
        return text
    }

    /// A warning about the workers that hold neither a whole shard nor too many masters: losing one may still do harm
    /// for another reason, or the input may not show whether it does. Nil if all such losses are survived.
    private func otherLossesText(_ situation: Situation) -> String? {
        let state = ClusterState(model)
        let otherLosses = state.faults(of: .loseWorker).filter { situation.losing(worker: $0.domainName).recovers }
        let verdicts = otherLosses.map { (name: $0.domainName, verdict: state.verdict(of: $0)) }
        if let failed = verdicts.first(where: { $0.verdict.harm != nil }), let harm = failed.verdict.harm {
            return "But if \(failed.name) is lost, \(harm.phrase)."
        }
        guard let missingEvidence = Verdict.worst(of: verdicts.map(\.verdict))?.needs, !missingEvidence.isEmpty else {
            return nil
        }
        let evidenceText = MissingEvidenceText(state: state, rolesCommand: nil)
        let unknown = missingEvidence.map { evidenceText.gap($0).text }.joined(separator: "; ")
        return "This does not prove that the cluster is safe. Unknown: \(unknown)."
    }

    /// If more shards than this have the same risk, the answer gives only their number.
    private static let mostShardsNamed: Int = 3

    private func name(_ server: Int) -> String { roster.name(of: server) }

    /// The names of the StatefulSets.
    private var statefulSetNames: String { roster.sets.map(\.name).joined(separator: ", ") }

    /// "Right now, redis-app-0 and redis-app-3 share node1; node2 holds 2 of 3 masters."
    private func risksToday(_ situation: Situation) -> String {
        var risks = shardsOnOneWorker(situation)
        if let risk = mastersWithoutReplica(situation) { risks.append(risk) }
        if let risk = workerWithMajority(situation) { risks.append(risk) }
        if risks.isEmpty { return "Right now, no worker holds a whole shard or a majority of the masters." }
        return "Right now, \(risks.joined(separator: "; "))."
    }

    /// For each shard, the servers that have a worker.
    private func placedServers(_ situation: Situation) -> [[Int]] {
        situation.shards.map { servers in servers.filter { situation.workers[$0] != nil } }
    }

    private func shardsOnOneWorker(_ situation: Situation) -> [String] {
        let clauses = placedServers(situation).compactMap { servers -> String? in
            guard servers.count > 1, let worker = situation.workers[servers[0]],
                servers.allSatisfy({ situation.workers[$0] == worker })
            else { return nil }
            return "\(servers.map(name).joined(separator: " and ")) share \(worker)"
        }
        if clauses.count > Self.mostShardsNamed {
            return ["\(clauses.count) masters share a worker with all their replicas"]
        }
        return clauses
    }

    private func mastersWithoutReplica(_ situation: Situation) -> String? {
        var masters: [String] = []
        for (shard, servers) in placedServers(situation).enumerated() where servers.count < 2 {
            masters.append(name(servers.first ?? shard))
        }
        guard !masters.isEmpty else { return nil }
        let subject = masters.count > Self.mostShardsNamed ? "\(masters.count) masters" : Phrase.list(masters, "or")
        return "no replica can take over from \(subject)"
    }

    private func workerWithMajority(_ situation: Situation) -> String? {
        let mastersWorkers = situation.masters.compactMap { situation.workers[$0] }
        let worker = Set(mastersWorkers).sorted().first { !situation.losing(worker: $0).hasMajority }
        guard let worker else { return nil }
        let mastersOnWorker = mastersWorkers.count { $0 == worker }
        let mastersDown = situation.shards.count - mastersWorkers.count
        var clause = "\(worker) holds \(mastersOnWorker) of \(situation.shards.count) masters"
        if mastersDown > 0 { clause += ", with \(mastersDown) down already" }
        return clause
    }

    /// Whether the input does not say which replica follows which master. The risks depend on that pairing.
    private var isPairingAssumed: Bool {
        model.evidence.roles.source != .observed
            && envelope.assumptions.contains { $0.kind == .reader && $0.subject == "cluster" }
    }

    // MARK: Machine-readable result

    var result: PlaceResult {
        let probabilities = properties.map { property in
            (property.name, probability(property.probability, property.fraction, phrase: property.text))
        }
        let zones = (zones?.domains ?? []).map { domain in
            PlaceResult.Zone(kind: domain.kind, label: domain.key, value: domain.name, machines: domain.workers)
        }
        // The pods of a single StatefulSet are named after it, in the order of their ordinals.
        let hasUsualNames = roster.names == roster.names.indices.map { "\(statefulSetNames)-\($0)" }
        let controller = roster.sets[0].controller
        var pendingReasons: [String] = []
        for case .pending(let reason) in distribution.outcomes.flatMap(\.assignment)
        where !pendingReasons.contains(reason) {
            pendingReasons.append(reason)
        }
        return PlaceResult(
            header: envelope.header, model: model.name, set: envelope.settings, answer: answer, today: today,
            statefulSet: statefulSetNames, kubernetes: version.rawValue, exact: distribution.isExact,
            trials: distribution.trials,
            seed: distribution.isExact ? nil : UInt64(seed), probabilities: OrderedMap(probabilities), zones: zones,
            placements: distribution.outcomes.indices.map(placement), pods: hasUsualNames ? nil : roster.names,
            controller: controller == .statefulSet ? nil : controller.rawValue.lowercased(),
            pending: pendingReasons, provenance: envelope.provenance)
    }

    /// The confidence interval of a probability that was estimated by sampling; nil if the distribution is exact.
    private func interval(_ probability: Double) -> Interval? {
        guard let trials = distribution.trials else { return nil }
        return Proportion(Int((probability * Double(trials)).rounded()), of: trials)?.wilson()
    }

    private func placement(_ index: Int) -> PlaceResult.Outcome {
        let outcome = distribution.outcomes[index]
        let absent = outcome.assignment.indices.filter { outcome.assignment[$0] == .notCreated }
        return PlaceResult.Outcome(
            nodes: outcome.assignment.map(\.node), probability: probability(outcome.probability, outcome.fraction),
            notCreated: absent)
    }

    /// The pods' placement according to the files; nil if they don't show it.
    private var today: ServerPlacement? {
        guard let deployment = model.kubernetes, let pinned = deployment.placement else { return nil }
        return ServerPlacement(model, on: deployment.objects.nodes.map(\.name), pinned, probability: 1)
    }

    private func probability(_ value: Double, _ fraction: Fraction?, phrase: String? = nil) -> PlaceResult.Probability {
        PlaceResult.Probability(
            value: value.rounded(decimals: 9), fraction: distribution.isExact ? Nullable(fraction?.description) : nil,
            interval: interval(value).map { Bounds($0) }, words: phrase)
    }
}
