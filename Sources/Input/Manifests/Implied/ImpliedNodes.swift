package import InputFields
package import Kubernetes
package import SavedText
import Wording

/// Infers the workers if there are no Node objects, which few users may read. Pods, volumes and environment.yaml may
/// name workers; otherwise as many identical ones are assumed as the pods' rules need.
package struct ImpliedNodes {
    package private(set) var nodes: [KubernetesNode] = []
    /// The number of assumed workers that are not named in the input.
    private(set) var assumedCount = 0
    /// Topology labels whose values had to be assumed.
    private(set) var assumedKeys: [String] = []

    private let objects: ClusterObjects
    private let roster: PodRoster
    /// The servers' pods as their templates define them. `objects.pods` has the pods that the input lists.
    private let pods: [Pod]

    private static let hostnameLabel = "kubernetes.io/hostname"
    /// The fewest workers that can spread three masters.
    private static let minWorkers = 3

    /// - Parameter pins: the worker of each pod that environment.yaml pins, by name.
    package init(_ objects: ClusterObjects, _ roster: PodRoster, pins: [String: String], _ version: KubernetesVersion) {
        self.objects = objects
        self.roster = roster
        pods = roster.seats.indices.map { roster.pod($0, version: version) }
        var podsByWorker: [String: [Pod]] = [:]
        for pod in objects.pods {
            if let node = pins[pod.name] ?? pod.nodeName, !node.isEmpty { podsByWorker[node, default: []].append(pod) }
        }
        for pod in pods {
            let running = objects.pods.first { $0.name == pod.name && $0.namespace == pod.namespace }
            if running == nil, let node = pins[pod.name] { podsByWorker[node, default: []].append(pod) }
        }
        for name in workersNamedByRules where podsByWorker[name] == nil { podsByWorker[name] = [] }
        let placed = Set(podsByWorker.values.flatMap { $0.map(\.name) })
        let areAllPodsPlaced = pods.allSatisfy { placed.contains($0.name) }
        var names = podsByWorker.keys.sorted().sorted { $0.precedesNumerically($1) }
        if !areAllPodsPlaced {
            let needed = max(
                Self.minWorkers, topologyKeys.map { domainsNeeded(by: $0) }.max() ?? 0, minWorkersForTopology)
            let unusedNames = (1...needed + names.count).lazy.map { "worker-\($0)" }.filter { podsByWorker[$0] == nil }
            let missing = max(0, needed - names.count)
            names += unusedNames.prefix(missing)
            assumedCount = missing
        }
        let capacity = Self.room(objects, roster, version)
        let representatives = representativePods
        nodes = names.enumerated().map { index, name in
            var node = KubernetesNode(
                name: name, labels: [Self.hostnameLabel: name], annotations: [KubernetesNode.assumedMark: "true"])
            node.allocatable = capacity
            node.allocatablePods = max(node.allocatablePods, pods.count + objects.pods.count)
            let residents = podsByWorker[name] ?? []
            for pod in residents { addLabels(of: volumes(of: pod), to: &node) }
            // A worker gets the labels that its pods require. Empty workers take turns in which template they suit
            // first, because an earlier label is never overwritten.
            let first = index % max(1, representatives.count)
            let podsToSuit = residents.isEmpty ? Array(representatives[first...]) + representatives : residents
            for pod in podsToSuit { addLabels(for: pod.spec, workerIndex: index, to: &node) }
            return node
        }
        addTopologyLabels()
    }

    /// The first pod of each StatefulSet.
    private var firstPods: [Pod] {
        roster.sets.indices.filter { roster.sets[$0].replicas > 0 }.map { pods[roster.number(set: $0, ordinal: 0)] }
    }

    /// One pod for each kind of worker that the templates require.
    private var representativePods: [Pod] {
        var representatives: [Pod] = []
        for pod in firstPods where !representatives.contains(where: { Self.haveSameConstraints($0.spec, pod.spec) }) {
            representatives.append(pod)
        }
        return representatives
    }

    private static func haveSameConstraints(_ one: PodSpec, _ other: PodSpec) -> Bool {
        one.nodeSelector == other.nodeSelector && one.affinity.node.required == other.affinity.node.required
    }

    /// Each kind of worker must exist, and there must be several if a StatefulSet's pods avoid each other.
    private var minWorkersForTopology: Int {
        let kinds = representativePods.count
        guard kinds > 1 else { return 1 }
        let hasAntiAffinity = firstPods.contains { !$0.spec.affinity.podAnti.required.isEmpty }
        return kinds * (hasAntiAffinity ? roster.sets.map(\.replicas).max() ?? 1 : 1)
    }

    /// Workers to which volumes and templates tie pods by name.
    private var workersNamedByRules: [String] {
        // Use one statement per step: a single expression takes 8 s to compile.
        var terms = objects.persistentVolumes.flatMap { $0.nodeAffinity ?? [] }
        for set in roster.sets { terms += set.template.spec.affinity.node.required ?? [] }
        var namesInAffinities: [String] = []
        for term in terms {
            let expressions = term.matchExpressions.filter { $0.key == Self.hostnameLabel } + term.matchFields
            for expression in expressions where expression.operator == .isIn { namesInAffinities += expression.values }
        }
        let namesSelectedForClaims = objects.persistentVolumeClaims.compactMap(\.selectedNode)
        return namesInAffinities + namesSelectedForClaims
            + roster.sets.compactMap { $0.template.spec.nodeSelector[Self.hostnameLabel] }
    }

    /// Enough resources for all pods on one worker, so that unknown capacity never blocks a pod.
    package static func room(_ objects: ClusterObjects, _ roster: PodRoster, _ version: KubernetesVersion) -> Resources
    {
        let pods = roster.seats.indices.map { roster.pod($0, version: version) }
        var room = Resources(cpuMilli: 1000, memoryBytes: 1 << 30)
        for pod in objects.pods.filter({ !$0.isFinished && !roster.owns($0) }) + pods {
            let requests = pod.spec.requests(version)
            room.cpuMilli &+= requests.cpuMilli
            room.memoryBytes &+= requests.memoryBytes
            for entry in requests.others.entries {
                room.others[entry.key] = (room.others[entry.key] ?? 0) &+ entry.value
            }
        }
        room.others[ResourceAmounts.ephemeralStorage] = .max
        return room
    }

    /// Reports the assumption once: as a warning if workers had to be invented, else as a note.
    package func remark(at location: InputLocation, shownBy command: String) -> Notes {
        let names = nodes.prefix(4).map(\.name).joined(separator: ", ") + (nodes.count > 4 ? ", ..." : "")
        let room = "each with room for all pods"
        let assumedLabels =
            assumedKeys.isEmpty ? "" : "; \(assumedKeys.joined(separator: " and ")) assigned round-robin"
        if assumedCount > 0 {
            let kind =
                assumedCount == nodes.count
                ? "identical workers are" : "workers beyond those named by pods and volumes are"
            return Notes(warnings: [
                Diagnostic(
                    at: location, "no Node objects describe the workers",
                    "\(assumedCount) \(kind) assumed, \(room)\(assumedLabels)",
                    instead: "run \(command); if you lack permission, dump the running pods, which name their workers")
            ])
        }
        let unknownFacts =
            nodes.contains { $0.zone != nil } ? "capacity, taints and version" : "capacity, zones, taints and version"
        return Notes(findings: [
            Finding(
                .inferredWorkers, .note, "nodes",
                "no Node object is among the manifests: the workers are inferred from pods and volumes "
                    + "(\(names)), "
                    + "\(room)\(assumedLabels); their \(unknownFacts) are unknown",
                advice: "run \(command) if you have permission")
        ])
    }

    // MARK: Labels

    private func volumes(of pod: Pod) -> [PersistentVolume] {
        let claims = objects.persistentVolumeClaims.filter {
            $0.namespace == pod.namespace && pod.spec.claimNames.contains($0.name)
        }
        return objects.persistentVolumes.filter { volume in
            claims.contains { $0.volumeName == volume.name }
                || volume.claim.map { $0.namespace == pod.namespace && pod.spec.claimNames.contains($0.name) } ?? false
        }
    }

    /// A pod runs where its volumes are.
    private func addLabels(of volumes: [PersistentVolume], to node: inout KubernetesNode) {
        for volume in volumes {
            if let term = volume.nodeAffinity?.first { add(term.matchExpressions, workerIndex: 0, to: &node) }
            for label in volume.labels.entries where label.key.hasSuffix("/zone") || label.key.hasSuffix("/region") {
                // A regional disk lists several zones, as `a__b`.
                let value = label.value.split(separator: "_").first.map(String.init)
                node.labels[label.key] = node.labels[label.key] ?? value
            }
        }
        // Drivers use their own label keys for the Kubernetes zones.
        let zone = node.labels.entries.first { $0.key.hasSuffix("/zone") }
        if node.zone == nil, let zone { node.labels["topology.kubernetes.io/zone"] = zone.value }
    }

    private func addLabels(for spec: PodSpec, workerIndex: Int, to node: inout KubernetesNode) {
        for label in spec.nodeSelector.entries where node.labels[label.key] == nil {
            node.labels[label.key] = label.value
        }
        add(spec.affinity.node.required?.first?.matchExpressions ?? [], workerIndex: workerIndex, to: &node)
    }

    /// Adds labels that satisfy the requirements, without replacing any. `workerIndex` selects among allowed values.
    private func add(_ requirements: [LabelRequirement], workerIndex: Int, to node: inout KubernetesNode) {
        for requirement in requirements where node.labels[requirement.key] == nil {
            switch requirement.operator {
            case .isIn where !requirement.values.isEmpty:
                node.labels[requirement.key] = requirement.values[workerIndex % requirement.values.count]
            case .exists: node.labels[requirement.key] = "true"
            case .greaterThan:
                node.labels[requirement.key] = requirement.values.first.flatMap { Int($0) }.map { "\($0 &+ 1)" }
            case .lessThan:
                node.labels[requirement.key] = requirement.values.first.flatMap { Int($0) }.map { "\($0 &- 1)" }
            default: break
            }
        }
    }

    // MARK: Rules that need several workers

    /// Labels that a worker must have for pods to be scheduled.
    private var topologyKeys: [String] {
        var keys = [Self.hostnameLabel]
        for spec in roster.sets.map(\.template.spec) {
            let terms = spec.affinity.podAnti.required + spec.affinity.pod.required
            let spreads = spec.topologySpreadConstraints.filter { $0.whenUnsatisfiable == .doNotSchedule }
            for key in terms.map(\.topologyKey) + spreads.map(\.topologyKey) where !keys.contains(key) {
                keys.append(key)
            }
        }
        return keys
    }

    /// How many values a label needs to satisfy the rules that keep pods apart.
    private func domainsNeeded(by key: String) -> Int {
        firstPods.map { pod in
            let neededByAntiAffinity = pod.spec.affinity.podAnti.required.filter { $0.topologyKey == key }.map { term in
                // A term against the pod's own kind needs a domain for each pod; one against other pods needs two.
                term.matches(pod, ofOwnerIn: pod.namespace)
                    ? pods.count { term.matches($0, ofOwnerIn: pod.namespace) } : 2
            }
            let usesHostPorts =
                pod.spec.hostNetwork || pod.spec.containers.contains { $0.ports.contains { $0.hostPort != nil } }
            let neededBySpread = pod.spec.topologySpreadConstraints.filter { $0.topologyKey == key }.map(\.minDomains)
            let neededByPorts = usesHostPorts && key == Self.hostnameLabel ? pods.count : 1
            return max(neededByAntiAffinity.max() ?? 1, min(neededBySpread.max() ?? 1, pods.count), neededByPorts)
        }.max() ?? 1
    }

    /// Adds the missing labels that the pods' rules use, assigning values round-robin.
    private mutating func addTopologyLabels() {
        for key in topologyKeys where key != Self.hostnameLabel && nodes.contains(where: { $0.labels[key] == nil }) {
            assumedKeys.append(key)
            let count = max(Self.minWorkers, domainsNeeded(by: key))
            let kind = key.split(separator: "/").last.map(String.init) ?? key
            for index in nodes.indices where nodes[index].labels[key] == nil {
                nodes[index].labels[key] = "\(kind)-\(index % count + 1)"
            }
        }
    }
}
