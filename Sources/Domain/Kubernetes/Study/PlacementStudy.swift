import Randomness

/// Finds the nodes on which the pods of some StatefulSets (a `PodRoster`) land if they are created one after another.
/// The scheduler breaks ties at random, so the result is a distribution: exact if it is small, else sampled.
///
/// Each pod's claims are bound, the pod is scheduled and taken to be Running and Ready before the next is created.
/// Under OrderedReady a pod that stays pending ends the creation of its set; under Parallel the others are still tried.
/// Pods that the sets already have in the objects are left out; their claims are kept.
///
/// Pods are indexed in two ways. An "assignment" lists placements by pod number, as in `PodRoster`. A "path" lists the
/// placements so far by position in creation order. `byNumber` converts a path to an assignment.
package struct PlacementStudy: Sendable {
    package private(set) var scheduler: Scheduler
    /// The cluster without the sets' own pods, with all claims that they will have.
    private(set) var start: ClusterObjects
    /// Indexed by pod number; not placed yet.
    package let pods: [Pod]
    /// In creation order: a set's lowest ordinal comes first, whatever its role in the cluster.
    let created: [Pod]
    /// The numbers of the pods in `created`.
    private let numbers: [Int]
    /// For each pod in creation order, the position of the pod that must run before it.
    private let predecessors: [Int?]

    /// One deployment from scratch.
    package struct Draw: Sendable, Equatable {
        /// Indexed by pod number.
        package var assignment: [Placement]
        /// For each pod the volumes of its claims, in the order of the claim templates; nil for one that is
        /// unbound.
        package var volumes: [[String?]]
    }

    package init(objects: ClusterObjects, roster: PodRoster, version: KubernetesVersion) {
        var start = objects
        start.pods.removeAll(where: roster.owns)
        // Without the pods, terminating claims are removed, and the sets get new ones.
        start.persistentVolumeClaims.removeAll(where: \.isTerminating)
        for set in roster.sets {
            let isListed = start.statefulSets.contains { $0.name == set.name && $0.namespace == set.namespace }
            if !isListed { start.statefulSets.append(set) }
        }
        for claim in roster.seats.flatMap({ roster.sets[$0.set].claims(ordinal: $0.ordinal) }) {
            let exists = start.persistentVolumeClaims.contains {
                $0.name == claim.name && $0.namespace == claim.namespace
            }
            if !exists { start.persistentVolumeClaims.append(claim) }
        }
        self.start = start
        scheduler = Scheduler(version: version).caching(start.pods)
        let pods = roster.seats.indices.map { roster.pod($0, version: version) }
        let numbers = roster.creationOrder
        self.pods = pods
        self.numbers = numbers
        created = numbers.map { pods[$0] }
        var positions = numbers
        for (position, number) in numbers.enumerated() { positions[number] = position }
        predecessors = numbers.map { number in
            let seat = roster.seats[number]
            guard seat.ordinal > 0, roster.sets[seat.set].podManagementPolicy == .orderedReady else { return nil }
            return positions[roster.number(set: seat.set, ordinal: seat.ordinal - 1)]
        }
    }

    /// The same pods on a cluster that has changed, which is much quicker than a new study.
    ///
    /// - Parameter objects: the result of `settled`, with changes to its nodes, volumes or other workloads' pods.
    package func continuing(on objects: ClusterObjects) -> PlacementStudy {
        var study = self
        study.start = objects
        if objects.pods != start.pods { study.scheduler = Scheduler(version: scheduler.version).caching(objects.pods) }
        return study
    }

    /// Everything that decides where the pods land. Studies with equal inputs have equal results.
    package struct Inputs: Sendable, Equatable {
        fileprivate let version: KubernetesVersion
        fileprivate let objects: ClusterObjects
        fileprivate let created: [Pod]
        fileprivate let numbers: [Int]
        fileprivate let predecessors: [Int?]
    }

    package var inputs: Inputs {
        var objects = start
        objects.configMaps = []
        objects.podDisruptionBudgets = []
        objects.services = []
        // Only the selectors of Services and StatefulSets count, for the default spreading.
        for service in start.services {
            let selectorOnly = Service(namespace: service.namespace, name: "", selector: service.selector)
            if !objects.services.contains(selectorOnly) { objects.services.append(selectorOnly) }
        }
        objects.statefulSets = start.statefulSets.map {
            StatefulSet(namespace: $0.namespace, name: $0.name, selector: $0.selector)
        }
        return Inputs(
            version: scheduler.version, objects: objects, created: created.map(\.withoutRunTimeSettings),
            numbers: numbers, predecessors: predecessors)
    }

    // MARK: Trials

    /// Independent deployments; the same seed gives the same ones.
    package func run(trials: Int, seed: UInt64) -> [Draw] {
        var sampler = PlacementSampler(self)
        return (0..<max(trials, 0)).map { index in
            var choice = RandomStream(seed: seed, runNumber: UInt64(index), purpose: .scheduler, entity: 0)
            var binding = RandomStream(seed: seed, runNumber: UInt64(index), purpose: .volumeBinding, entity: 0)
            return sampler.draw(choice: &choice, binding: &binding)
        }
    }

    // MARK: Exact

    /// Every assignment with its probability, by walking all ties; nil if more than `limit` leaves would be reached.
    package func exact(limit: Int = 20_000) -> PlacementDistribution? {
        var tally = OutcomeTally(limit: limit)
        visit(objects: start, path: [], probability: 1, fraction: .one, &tally)
        return tally.isComplete ? PlacementDistribution(outcomes: tally.outcomes, trials: nil) : nil
    }

    /// The exact distribution if it is small enough, else one sampled from trials.
    package func distribution(trials: Int, seed: UInt64, limit: Int = 20_000) -> PlacementDistribution {
        if let exact = exact(limit: limit) { return exact }
        var tally = OutcomeTally(limit: .max)
        for draw in run(trials: trials, seed: seed) {
            tally.add(draw.assignment, 1 / Double(trials), Fraction(1, trials))
        }
        return PlacementDistribution(outcomes: tally.outcomes, trials: trials)
    }

    /// The most evaluations of one node for one pod that `likely` spends on sampling, which take about 0.3 s.
    private static let sampledEvaluations = 30_000

    /// The distribution with standard limits, so that all commands agree on a model's likeliest placement. It may be
    /// sampled, and can then miss rare placements.
    package func likely(seed: UInt64 = 1) -> PlacementDistribution {
        let trials = Self.sampledEvaluations / max(1, pods.count * start.nodes.count)
        return distribution(trials: max(50, trials), seed: seed, limit: 4000)
    }

    /// Follows every choice of volumes and of a node for the next pod, depth first.
    ///
    /// - Parameter path: the placements so far, in creation order. `probability` and `fraction` are both the
    ///   probability of that path; the latter is exact, or nil after an overflow.
    private func visit(
        objects: ClusterObjects, path: [Placement], probability: Double, fraction: Fraction?,
        _ tally: inout OutcomeTally
    ) {
        guard tally.isComplete else { return }
        guard path.count < created.count else {
            tally.add(byNumber(path), probability, fraction)
            return
        }
        guard !awaitsPredecessor(path) else {
            visit(objects: objects, path: path + [.notCreated], probability: probability, fraction: fraction, &tally)
            return
        }
        let pod = created[path.count]
        // Claims with Immediate binding are bound before scheduling, and the others after the node is chosen.
        for earlyBinding in VolumeBranches.binding(pod, in: objects, on: nil) {
            let decision = scheduler.evaluate(pod: pod, in: populated(earlyBinding.objects, created, path))
            let fraction = earlyBinding.fraction.flatMap { fraction?.times($0) }
            let probability = probability * earlyBinding.probability
            if decision.tied.isEmpty {
                visit(
                    objects: earlyBinding.objects, path: path + [placement(nil, decision)], probability: probability,
                    fraction: fraction, &tally)
            }
            for node in decision.tied {
                for settled in bindingAfterPlacement(of: pod, on: node, in: earlyBinding.objects) {
                    let branchFraction = Fraction(1, decision.tied.count).flatMap { settled.fraction?.times($0) }
                    visit(
                        objects: settled.objects, path: path + [.node(node)],
                        probability: probability * settled.probability / Double(decision.tied.count),
                        fraction: branchFraction.flatMap { fraction?.times($0) }, &tally)
                }
            }
        }
    }

    // MARK: Recreating one pod

    /// The scheduler's decision when one pod is recreated while the others are where `assignment` says.
    ///
    /// An invalid pod number fits no node.
    package func recreate(
        pod number: Int, given assignment: [Placement], explainingAll: Bool = false
    ) -> Decision {
        guard pods.indices.contains(number) else { return Decision(nodes: [], tied: [], unschedulableReason: nil) }
        var others = Array(assignment.prefix(pods.count))
        if others.indices.contains(number) { others[number] = .notCreated }
        let objects = VolumeBranches.binding(pods[number], in: settled(others), on: nil)[0].objects
        return scheduler.evaluate(
            pod: pods[number], in: populated(objects, pods, others), explainingAll: explainingAll)
    }

    /// The scheduler's decision for a pod that is not in the roster.
    package func schedule(_ other: Pod, beside assignment: [Placement]) -> Decision {
        scheduler.evaluate(pod: other, in: populated(start, pods, assignment))
    }

    /// The objects after binding the claims of all placed pods. In pod number order, each unbound claim gets the first
    /// volume that fits, or a provisioned one.
    package func settled(_ assignment: [Placement]) -> ClusterObjects {
        var objects = start
        // Going by index avoids a copy of each claim.
        let claims: [PersistentVolumeClaim] = start.persistentVolumeClaims
        let unbound = Set(claims.indices.compactMap { claims[$0].phase == .bound ? nil : claims[$0].name })
        if unbound.isEmpty { return start }
        for (pod, placement) in zip(pods, assignment) {
            guard let node = placement.node, pod.spec.claimNames.contains(where: unbound.contains) else { continue }
            objects = VolumeBranches.binding(pod, in: objects, on: nil)[0].objects
            objects = bindingAfterPlacement(of: pod, on: node, in: objects)[0].objects
        }
        return objects
    }

    // MARK: Steps

    /// Reorders values from creation order to pod number.
    func byNumber<Element>(_ values: [Element]) -> [Element] {
        var ordered = values
        for (position, number) in numbers.enumerated() where position != number { ordered[number] = values[position] }
        return ordered
    }

    /// Whether the next pod after `path` is blocked because its predecessor in the set is not running.
    func awaitsPredecessor(_ path: [Placement]) -> Bool {
        guard let predecessor = predecessors[path.count], path.indices.contains(predecessor) else { return false }
        return path[predecessor].node == nil
    }

    /// The objects with pods running where they are placed.
    func populated(_ objects: ClusterObjects, _ pods: [Pod], _ placements: [Placement]) -> ClusterObjects {
        var populated = objects
        populated.pods.reserveCapacity(objects.pods.count + placements.count)
        for (pod, placement) in zip(pods, placements) {
            guard let node = placement.node else { continue }
            populated.pods.append(pod.running(on: node))
        }
        return populated
    }

    /// The ways of binding the claims that waited for the pod's node. Never empty.
    func bindingAfterPlacement(of pod: Pod, on node: String, in objects: ClusterObjects) -> [VolumeBranches] {
        guard let host = objects.nodes.first(where: { $0.name == node }) else {
            return [VolumeBranches(objects: objects)]
        }
        return VolumeBranches.binding(pod, in: objects, on: host)
    }

    private func placement(_ node: String?, _ decision: Decision) -> Placement {
        if let node { return .node(node) }
        return .pending(reason: decision.unschedulableReason ?? "")
    }
}

extension Pod {
    func running(on node: String) -> Pod {
        var placed = self
        placed.nodeName = node
        placed.phase = .running
        placed.ready = true
        return placed
    }

    /// A copy without the fields that only the kubelet reads.
    fileprivate var withoutRunTimeSettings: Pod {
        func stripped(_ container: Container) -> Container {
            var container = container
            container.command = []
            container.arguments = []
            container.variables = []
            container.mounts = []
            container.preStop = nil
            container.readinessProbe = nil
            container.livenessProbe = nil
            container.startupProbe = nil
            return container
        }
        var pod = self
        var spec = self.spec
        spec.containers = spec.containers.map(stripped)
        spec.initContainers = spec.initContainers.map(stripped)
        spec.volumes.removeAll { if case .configMap = $0.source { true } else { false } }
        spec.terminationGraceSeconds = 0
        pod.spec = spec
        return pod
    }
}

/// Sums the probabilities of equal assignments. Each call of `add` is one leaf of the tree of random choices, and
/// `isComplete` becomes false if the tree has more than `limit` leaves, or is expected to.
private struct OutcomeTally {
    let limit: Int
    var outcomes: [PlacementOutcome] = []
    var isComplete = true
    /// The index of each assignment in `outcomes`.
    private var positions: [[Placement]: Int] = [:]
    private var leafCount = 0

    init(limit: Int) { self.limit = limit }

    mutating func add(_ assignment: [Placement], _ probability: Double, _ fraction: Fraction?) {
        leafCount += 1
        // The first leaf suggests that there are about 1 / probability of them. Give up if that is twice the limit.
        let mayFit = leafCount > 1 || probability * Double(limit) > 0.5
        guard leafCount <= limit, mayFit else {
            isComplete = false
            return
        }
        guard let position = positions[assignment] else {
            positions[assignment] = outcomes.count
            outcomes.append(PlacementOutcome(assignment: assignment, probability: probability, fraction: fraction))
            return
        }
        outcomes[position].probability += probability
        outcomes[position].fraction = fraction.flatMap { outcomes[position].fraction?.plus($0) }
    }
}
