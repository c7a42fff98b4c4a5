package import InputFields
package import Kubernetes
package import Manifests
import SavedText
package import SystemModel

/// The NetworkPolicies of the servers' namespace. A pod that some policy selects for a direction has only the traffic
/// that one of these policies allows.
package struct NetworkPolicies {
    package enum Direction: String, CaseIterable {
        case ingress, egress

        /// The key of a rule's peers.
        var peers: String { self == .ingress ? "from" : "to" }
    }

    /// Ordered from worst to best, so `min` means "and", and `max` means "or".
    enum Reachability: Comparable { case closed, unknown, open }

    private static let dnsPort: Int = 53

    private let policies: [ListedObject]
    private let deployment: KubernetesDeployment
    private let namespace: String
    /// A selector that does not match the servers' namespace may then match their real one.
    package var isNamespaceGuessed: Bool = false

    /// - Parameter clientNamespace: the namespace of a client, in place of the servers'.
    package init(_ objects: [ListedObject], _ deployment: KubernetesDeployment, in clientNamespace: String? = nil) {
        let serverNamespace = deployment.roster.namespace
        let namespace = clientNamespace ?? serverNamespace
        policies = objects.filter { Self.isKubernetesPolicy($0) && ($0.key.namespace ?? serverNamespace) == namespace }
        self.deployment = deployment
        self.namespace = namespace
    }

    /// Calico and Antrea have other objects of the same kind.
    static func isKubernetesPolicy(_ object: ListedObject) -> Bool {
        let group = object.node["apiVersion"]?.text?.prefix { $0 != "/" } ?? "networking.k8s.io"
        return object.key.kind == "NetworkPolicy" && ["networking.k8s.io", "extensions"].contains(group)
    }

    // MARK: Checks

    /// Findings about the ports between the servers, and about DNS if they need it.
    package func notes(_ access: ServerAccess, isReplicated: Bool) -> Notes {
        var notes = Notes()
        guard !policies.isEmpty else { return notes }
        let servers = distinctServers
        var links: [(port: Int?, name: String, defect: Defect)] = [(access.busPort, "the cluster bus", .closedPort)]
        if isReplicated { links.append((access.replicationPort, "replication", .refusedReplicas)) }
        for (port, name, defect) in links {
            for direction in Direction.allCases {
                let knownPort = access.knowsPorts ? port : nil
                let answers = servers.flatMap { pod in
                    servers.map { (pod: pod, answer: reachability(direction, of: pod, peer: $0, port: knownPort)) }
                }
                guard let worst = answers.min(by: { $0.answer < $1.answer }), worst.answer != .open,
                    let policy = policiesIsolating(worst.pod, direction).first
                else { continue }
                var traffic = "\(direction.rawValue) between the servers"
                if let port { traffic += " on port \(port)" }
                var inDefault: NetworkPolicies = self
                inDefault.isNamespaceGuessed = false
                if worst.answer == .unknown,
                    servers.contains(where: {
                        inDefault.reachability(direction, of: worst.pod, peer: $0, port: knownPort) == .closed
                    })
                {
                    notes.doubt(
                        GuessedNamespace.id,
                        "NetworkPolicy \(policy.key.name) depends on the namespace, which -n NAME states",
                        of: policy.key.reference, at: policy.node.location)
                    continue
                }
                guard answers.allSatisfy({ $0.answer == .closed }) else {
                    notes.doubt(
                        policy.key.reference, "NetworkPolicy \(policy.key.name) may not allow \(traffic)",
                        of: policy.key.reference, at: policy.node.location,
                        settledBy: policy.isLive ? .replicasInSync : nil)
                    continue
                }
                notes.findings.append(
                    Finding(
                        .closedPort, .problem, policy.key.reference,
                        "it blocks \(name): no NetworkPolicy allows \(traffic)",
                        advice: "allow \(traffic) in a NetworkPolicy", causing: defect))
            }
        }
        if deployment.clusterOperator != nil, let port = access.clusterClientPort,
            let pod = servers.first(where: { !allowsOutsideNamespace(.ingress, $0, port: port, over: "TCP") }),
            let policy = policiesIsolating(pod, .ingress).first
        {
            notes.doubt(
                policy.key.reference, "NetworkPolicy \(policy.key.name) may keep the operator from the servers",
                of: policy.key.reference, at: policy.node.location)
        }
        let announcesNames = deployment.announced.contains { if case .podName = $0 { true } else { false } }
        if announcesNames || deployment.hasRejoinHook || deployment.peerLookup != nil, let policy = blockingDNS {
            notes.doubt(
                policy.key.reference, "the servers need DNS, and NetworkPolicy \(policy.key.name) does not allow it",
                of: policy.key.reference, at: policy.node.location, affecting: announcesNames ? .everything : .restarts)
        }
        return notes
    }

    /// Whether the policies keep other pods and the servers from opening connections to each other on a port.
    ///
    /// - Parameter theirPolicies: the policies of the other pods' namespace.
    func separates(from others: Labels, under theirPolicies: NetworkPolicies, port: Int) -> Bool {
        func isClosed(from client: (Labels, NetworkPolicies), to server: (Labels, NetworkPolicies)) -> Bool {
            server.1.reachability(.ingress, of: server.0, peer: client.0, in: client.1.namespace, port: port) == .closed
                || client.1.reachability(.egress, of: client.0, peer: server.0, in: server.1.namespace, port: port)
                    == .closed
        }
        return deployment.serverLabels.allSatisfy { server in
            isClosed(from: (server, self), to: (others, theirPolicies))
                && isClosed(from: (others, theirPolicies), to: (server, self))
        }
    }

    /// A policy that keeps the servers from DNS.
    package var blockingDNS: ListedObject? {
        guard !policies.isEmpty else { return nil }
        return distinctServers.first { !allowsOutsideNamespace(.egress, $0, port: Self.dnsPort, over: "UDP") }.flatMap {
            policiesIsolating($0, .egress).first
        }
    }

    /// The directions in which the pod of the failback job (Rehearse's CronJob that moves master roles back) may be
    /// blocked. The job needs the servers, and the API server on port 443 or 6443.
    package func obstacles(toJob job: Labels, port: Int) -> [Direction] {
        guard !policies.isEmpty else { return [] }
        let servers = distinctServers
        let allowsIngress = servers.allSatisfy { reachability(.ingress, of: $0, peer: job, port: port) == .open }
        let allowsEgress =
            servers.allSatisfy { reachability(.egress, of: job, peer: $0, port: port) == .open }
            && [443, 6443].allSatisfy { allowsOutsideNamespace(.egress, job, port: $0, over: "TCP") }
        var blocked: [Direction] = []
        if !allowsIngress { blocked.append(.ingress) }
        if !allowsEgress { blocked.append(.egress) }
        return blocked
    }

    /// Whether a client's pod reaches every server.
    ///
    /// - Parameter clientPolicies: the policies of the client's namespace.
    func route(from client: Labels, under clientPolicies: NetworkPolicies, port: Int?, needsDNS: Bool) -> AccessResult {
        let servers = deployment.serverLabels
        let canResolveNames =
            !needsDNS || clientPolicies.allowsOutsideNamespace(.egress, client, port: Self.dnsPort, over: "UDP")
        let requirements: [(traffic: String, answers: [Reachability])] = [
            (
                "ingress from its pod to the servers",
                servers.map { reachability(.ingress, of: $0, peer: client, in: clientPolicies.namespace, port: port) }
            ),
            (
                "egress from its pod to the servers",
                servers.map { clientPolicies.reachability(.egress, of: client, peer: $0, in: namespace, port: port) }
            ),
            ("its pod to use DNS", [canResolveNames ? .open : .unknown]),
        ]
        return .all(
            requirements.map { traffic, answers in
                switch answers.min() ?? .open {
                case .open: .works
                case .unknown: .unknown("the NetworkPolicies may not allow \(traffic)")
                case .closed:
                    .fails("no NetworkPolicy allows \(traffic)", advice: "allow \(traffic) in a NetworkPolicy")
                }
            })
    }

    /// The servers' labels, without those that no policy mentions and without repetitions.
    private var distinctServers: [Labels] {
        func keysAndValues(_ node: YAMLNode) -> [String] {
            node.text.map { [$0] } ?? node.elements?.flatMap(keysAndValues)
                ?? (node.entries ?? []).flatMap { [$0.key] + keysAndValues($0.value) }
        }
        let mentioned = Set(policies.compactMap { $0.node["spec"] }.flatMap(keysAndValues))
        return deployment.serverLabels.reduce(into: []) { distinct, allLabels in
            let labels = Labels(allLabels.entries.filter { mentioned.contains($0.key) }.map { ($0.key, $0.value) })
            if !distinct.contains(labels) { distinct.append(labels) }
        }
    }

    // MARK: Rules

    private func policiesIsolating(_ pod: Labels, _ direction: Direction) -> [ListedObject] {
        policies.filter { policy in
            let spec = policy.node["spec"]
            var types = spec?["policyTypes"]?.elements?.compactMap { $0.text?.lowercased() } ?? []
            if types.isEmpty {
                // The API server's default.
                let hasEgressRules = spec?["egress"]?.elements?.isEmpty == false
                types = hasEgressRules ? ["ingress", "egress"] : ["ingress"]
            }
            guard types.contains(direction.rawValue) else { return false }
            guard let selector = spec?["podSelector"] else { return true }
            return LabelSelector(selector).matches(pod)
        }
    }

    /// Nil if no policy isolates the pod.
    private func rules(_ direction: Direction, of pod: Labels) -> [YAMLNode]? {
        let applicable = policiesIsolating(pod, direction)
        return applicable.isEmpty ? nil : applicable.flatMap { $0.node["spec"]?[direction.rawValue]?.elements ?? [] }
    }

    /// Whether the policies that select `pod` allow TCP traffic from or to `peer`. Pods are given by their labels. A
    /// nil `peerNamespace` means the policies' namespace, and a nil `port` an unknown port.
    private func reachability(
        _ direction: Direction, of pod: Labels, peer: Labels, in peerNamespace: String? = nil, port: Int?
    )
        -> Reachability
    {
        guard let rules = rules(direction, of: pod) else { return .open }
        return rules.map { rule in
            let peers = rule[direction.peers]?.elements ?? []
            // A rule without peers allows all of them.
            let byPeer = peers.map { admits(peer, in: peerNamespace ?? namespace, $0) }.max() ?? .open
            return min(admits(port, over: "TCP", rule), byPeer)
        }.max() ?? .closed
    }

    /// Whether a rule opens the port to some peer outside the namespace, such as DNS, the API server or an operator.
    private func allowsOutsideNamespace(_ direction: Direction, _ pod: Labels, port: Int, over transport: String)
        -> Bool
    {
        rules(direction, of: pod)?.contains { rule in
            let peers = rule[direction.peers]?.elements ?? []
            return admits(port, over: transport, rule) == .open
                && (peers.isEmpty || peers.contains { $0["namespaceSelector"] != nil || $0["ipBlock"] != nil })
        } ?? true
    }

    /// Whether a rule's `ports` include the port, which is nil if unknown. A rule without ports allows all of them.
    private func admits(_ port: Int?, over transport: String, _ rule: YAMLNode) -> Reachability {
        (rule["ports"]?.elements ?? []).map { entry -> Reachability in
            guard (entry["protocol"]?.text ?? "TCP") == transport else { return .closed }
            guard let text = entry["port"]?.text else { return .open }
            guard let port else { return .unknown }
            let namedPort =
                text == "dns" ? Self.dnsPort : deployment.containers[0].ports.first { $0.name == text }?.containerPort
            guard let firstPort = Int(text) ?? namedPort else { return .closed }
            let lastPort = entry["endPort"]?.text.flatMap { Int($0) } ?? firstPort
            return firstPort <= port && port <= lastPort ? .open : .closed
        }.max() ?? .open
    }

    /// Whether `peer`, an entry of a rule's `from` or `to`, matches the pod.
    private func admits(_ pod: Labels, in podNamespace: String, _ peer: YAMLNode) -> Reachability {
        // Network plugins differ in whether an ipBlock matches pods.
        if peer["ipBlock"] != nil { return .unknown }
        guard peer["podSelector"].map({ LabelSelector($0).matches(pod) }) ?? true else { return .closed }
        guard let selector = peer["namespaceSelector"].map({ LabelSelector($0) }) else {
            return podNamespace == self.namespace ? .open : .closed
        }
        let nameKey = "kubernetes.io/metadata.name"
        let namespace = deployment.objects.namespaces.first { $0.name == podNamespace }
        let keys = selector.matchLabels.entries.map(\.key) + selector.matchExpressions.map(\.key)
        // Without the Namespace object, only the label with its name is known.
        guard namespace != nil || keys.allSatisfy({ $0 == nameKey }) else { return .unknown }
        if selector.matches((namespace?.labels ?? [:]).merging([nameKey: podNamespace])) { return .open }
        // Nobody deploys the servers beside the cluster's DNS.
        let mayBeTheirs: Bool = isNamespaceGuessed && selector.matchLabels[nameKey] != "kube-system"
        return mayBeTheirs && podNamespace == self.namespace ? .unknown : .closed
    }
}
