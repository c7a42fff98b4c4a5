import Kubernetes
import SystemModel

/// Where the scheduler may put the pods if they are recreated, and with what probability.
struct PossiblePlacements {
    let model: SystemModel
    let deployment: KubernetesDeployment
    let distribution: PlacementDistribution
    /// Workers that a pod of the set could run on if it were alone.
    let usableWorkers: [String]
    let domains: [FaultDomain]
    /// Nil if the files don't say where all pods are.
    let present: CurrentPlacement?

    init(model: SystemModel, deployment: KubernetesDeployment) {
        self.model = model
        self.deployment = deployment
        distribution = Self.distribution(of: deployment)
        usableWorkers = deployment.usableWorkers
        domains = deployment.faultDomains
        present = CurrentPlacement(model, deployment, usableWorkers: usableWorkers.count, domains)
    }

    /// The nodes among `usableWorkers`.
    var workers: [KubernetesNode] { deployment.objects.nodes.filter { usableWorkers.contains($0.name) } }

    /// The distribution is exact for a small cluster. Otherwise it is estimated from as many trials as keep `rehearse
    /// check` within a second or two.
    private static func distribution(of deployment: KubernetesDeployment) -> PlacementDistribution {
        let pods = max(deployment.roster.count, 1)
        let nodes = max(deployment.objects.nodes.count, 1)
        // Each scheduling decision looks at all running pods.
        let existingPods = deployment.objects.pods.count
        if pods * nodes <= 60, existingPods <= 200, let exact = deployment.placements(by: .exact(limit: 300)) {
            return exact
        }
        let workPerTrial = pods * (pods * nodes + existingPods)
        guard workPerTrial <= maxWorkPerTrial else { return .untried }
        let trials = min(max(workOfAllTrials / workPerTrial, 10), 1000)
        return deployment.placements(by: .sampled(trials: trials)) ?? .untried
    }

    /// The target for all trials together. The work of one trial is about pods × pods × nodes.
    private static let workOfAllTrials = 200_000
    /// Beyond this, no placement is tried, because even ten trials would take too long.
    private static let maxWorkPerTrial = 20_000_000

    var roster: PodRoster { deployment.roster }
    var shape: ClusterShape { model.shape }

    /// A percentage if the probability is exact, else a count of trials.
    func likelihood(_ probability: Double) -> String {
        if let trials = distribution.trials {
            return "in \(Int((probability * Double(trials)).rounded())) of \(trials) trial placements"
        }
        let percent = (probability * 1000).rounded() / 10
        if probability > 0, percent == 0 { return "with probability under 0.1 %" }
        return "with probability \(percent) %"
    }

    /// Names a master and its replicas in a message, such as "cache-0 and cache-3".
    func shard(_ master: Int) -> String {
        let replicas = model.shape.replicas(of: master).map(roster.name).joined(separator: ", ")
        return "\(roster.name(of: master)) and \(replicas)"
    }

    /// "its only replica", or a phrase without a number if shards differ.
    var replicas: String { model.shape.nodes == 2 * model.shape.masters ? "its only replica" : "all its replicas" }

    // In the functions below, `domain` maps a worker's name to the name of its failure domain, such as its zone.

    /// The first master that shares a domain with all its replicas in some possible placement.
    func exampleOfShard(in domain: (String) -> String?) -> Int? {
        (0..<model.shape.masters).first { master in
            distribution.probability { isTogether(master, $0, domain) } > 0
        }
    }

    /// Whether a master and all its replicas are in one domain.
    func isTogether(_ master: Int, _ assignment: [Placement], _ domain: (String) -> String?) -> Bool {
        let replicas = model.shape.replicas(of: master)
        guard !replicas.isEmpty, let masterDomain = assignment[master].node.flatMap(domain) else { return false }
        return replicas.allSatisfy { assignment[$0].node.flatMap(domain) == masterDomain }
    }

    var probabilityOfShardOnOneWorker: Double { probabilityOfWholeShard { worker in worker } }
    var probabilityOfMajorityOnOneWorker: Double { probabilityOfMajority { worker in worker } }

    /// The probability that some master and all its replicas are in one domain.
    func probabilityOfWholeShard(in domain: (String) -> String?) -> Double {
        distribution.probability { assignment in
            (0..<model.shape.masters).contains { isTogether($0, assignment, domain) }
        }
    }

    /// The probability that one domain holds so many masters that its loss leaves no majority.
    func probabilityOfMajority(in domain: (String) -> String?) -> Double {
        let masters = model.shape.masters
        let quorum = Quorum(of: model.shape.masters)
        return distribution.probability { assignment in
            let domains = assignment.prefix(masters).compactMap { $0.node.flatMap(domain) }
            return Set(domains).contains { lostDomain in
                !quorum.isKept(losing: domains.count { $0 == lostDomain })
            }
        }
    }
}
