import Kubernetes
import SavedText
import SystemModel

/// The placement that the files give, and the effect of losing each worker or zone.
struct CurrentPlacement {
    let model: SystemModel
    let roster: PodRoster
    /// Servers that are down, or not in sync with a master.
    let idleServers: Set<Int>
    /// The role changes that would separate co-located shards (`apart`) and spread the masters (`spread`).
    let apart: Rearrangement?
    let spread: Promotions?
    private let faultDomains: [FailureDomain]

    /// A worker, rack or zone that can fail as a whole.
    struct FailureDomain {
        let object: String
        /// `worker`, `zone`.
        let kind: String
        /// The topology key that spreads pods over this kind of domain.
        let key: String
        /// How many there are of the kind.
        let count: Int
        let verdict: Situation.Loss
        /// The verdict after `apart` is applied.
        let verdictApart: Situation.Loss?
    }

    /// Nil if the files don't say where all pods are.
    init?(_ model: SystemModel, _ deployment: KubernetesDeployment, usableWorkers: Int, _ domains: [FaultDomain]) {
        guard let situation = model.placedPods, situation.workers.count == model.shape.nodes else { return nil }
        self.model = model
        idleServers = Set(situation.workers.indices.filter { situation.workers[$0] == nil })
        roster = deployment.roster
        let workers = deployment.objects.nodes.map(\.name).filter(situation.workers.contains)
        apart = model.separation(of: situation, domains: domains)
        let after = apart?.result
        spread = Promotions(spreading: situation, workers: workers, domains: domains)
        let ofWorkers = workers.map { name in
            FailureDomain(
                object: "node/\(name)", kind: "worker", key: "kubernetes.io/hostname", count: usableWorkers,
                verdict: situation.losing(worker: name), verdictApart: after?.losing(worker: name))
        }
        let ofZonesAndRacks = domains.map { domain in
            FailureDomain(
                object: "\(domain.kind)/\(PrintableText.line(of: domain.name))", kind: domain.kind, key: domain.key,
                count: domains.count { $0.key == domain.key }, verdict: situation.losing(domain),
                verdictApart: after?.losing(domain))
        }
        faultDomains = ofWorkers + ofZonesAndRacks
    }

    var shape: ClusterShape { model.shape }

    /// Grouped by kind, workers first, so that a zone is reported only for problems that no single worker causes.
    var domainsByKind: [[FailureDomain]] {
        var kinds: [String] = []
        for kind in faultDomains.map(\.kind) where !kinds.contains(kind) { kinds.append(kind) }
        return kinds.map { kind in faultDomains.filter { $0.kind == kind } }
    }

    /// Whether some domain's loss leaves no majority of masters, or takes a whole shard.
    var holdsMajority: Bool { faultDomains.contains(where: holdsMasterMajority) }
    var holdsShard: Bool { shape.isReplicated && faultDomains.contains { !$0.verdict.shardsWithoutCopy.isEmpty } }

    func holdsMasterMajority(_ domain: FailureDomain) -> Bool {
        shape.masters > 1 && !domain.verdict.mastersLost.isEmpty && !domain.verdict.hasMajority
    }
}
