import Kubernetes
import Randomness
package import SystemModel

/// How many pods like the StatefulSets' fit on the workers, found by scheduling them one after another.
package struct PodFit: Sendable, Equatable {
    package struct Count: Sendable, Equatable {
        /// Minimum and maximum over the deployments tried: the scheduler breaks ties at random.
        package let least: Int
        package let most: Int
        /// Why the next one stays pending, in the scheduler's words; nil if none did up to `PodFit.most`.
        package let reason: String?
    }

    /// The lost worker; nil if all are present.
    package let lost: String?
    package let pods: Count
    /// The count if there were as many volumes as pods.
    package let podsWithVolumes: Count

    /// The maximum number of pods to try.
    package static let most = 500
    /// The maximum number of workers whose loss is tried: with more, a single worker hardly matters.
    static let maxWorkers = 12
    private static let trials = 5

    /// The fit with all workers, and after the loss of each worker that runs a pod.
    ///
    /// - Parameter most: the number of pods beyond which none is added to the cluster's own.
    package static func all(_ deployment: KubernetesDeployment, workers: [String], most: Int = most, seed: UInt64)
        -> [PodFit]
    {
        ([nil] + workers).map { fit(deployment, without: $0, most: most, seed: seed) }
    }

    private static func fit(_ deployment: KubernetesDeployment, without lost: String?, most: Int, seed: UInt64)
        -> PodFit
    {
        var objects = deployment.objects
        // The Node object stays, and so does its zone, which topology spread constraints still count.
        for index in objects.nodes.indices where objects.nodes[index].name == lost {
            objects.nodes[index].unschedulable = true
            // Pods may tolerate a cordon.
            objects.nodes[index].allocatablePods = 0
        }
        var roster = deployment.roster
        // No more pods fit than the nodes admit, whatever the scheduler says. The spare room of assumed workers is
        // unknown.
        let hasKnownWorkers = objects.nodes.contains { !$0.isAssumed }
        let podCapacity =
            hasKnownWorkers ? objects.nodes.reduce(0) { $0 + ($1.name == lost ? 0 : $1.allocatablePods) } : 0
        let present = roster.count
        // Add copies of the cluster's pods until there is one more than can fit.
        for number in present..<max(present, min(most, podCapacity + 1)) { roster.grow(like: number % present) }
        let withExistingVolumes = count(roster, present: present, objects, deployment.version, seed)
        guard withExistingVolumes.reason != nil, roster.sets.contains(where: { !$0.volumeClaimTemplates.isEmpty })
        else {
            return PodFit(lost: lost, pods: withExistingVolumes, podsWithVolumes: withExistingVolumes)
        }
        // Pods without claims are scheduled as if every one had a volume.
        roster.changeSets { $0.volumeClaimTemplates = [] }
        let withVolumes = count(roster, present: present, objects, deployment.version, seed)
        return PodFit(lost: lost, pods: withExistingVolumes, podsWithVolumes: withVolumes)
    }

    /// Whether the count can depend on how the scheduler breaks ties. It can't if equal pods compete only for the
    /// nodes' resources, because they then fill every node in any order.
    private static func dependsOnTies(_ roster: PodRoster, _ objects: ClusterObjects) -> Bool {
        let spec = roster.sets[0].template.spec
        // A volume that waits for its pod is made wherever that pod lands.
        let hasLocalVolumes =
            objects.persistentVolumes.contains { $0.nodeAffinity != nil }
            || objects.storageClasses.contains { $0.reach != .everywhere && $0.bindingMode == .immediate }
        return roster.sets.count > 1 || !spec.affinity.pod.required.isEmpty || !spec.affinity.podAnti.required.isEmpty
            || spec.topologySpreadConstraints.contains { $0.whenUnsatisfiable == .doNotSchedule }
            || hasLocalVolumes && !roster.sets[0].volumeClaimTemplates.isEmpty
    }

    /// - Parameter present: how many of the roster's first pods are the cluster's own; the others are added ones.
    private static func count(
        _ roster: PodRoster, present: Int, _ objects: ClusterObjects, _ version: KubernetesVersion, _ seed: UInt64
    ) -> Count {
        // The roster may list masters first, but pods are created in ordinal order.
        let order = [roster.seats.prefix(present), roster.seats.dropFirst(present)].flatMap { seats in
            seats.sorted { ($0.ordinal, $0.set) < ($1.ordinal, $1.set) }
        }
        var serial = PodRoster(roster.sets, order: order)
        // Create pods one by one, so that the first unschedulable pod ends its set.
        serial.changeSets { $0.podManagementPolicy = .orderedReady }
        let study = PlacementStudy(objects: objects, roster: serial, version: version)
        var counts: [Int] = []
        var reason: String?
        var sampler = PlacementSampler(study)
        for trial in 0..<UInt64(dependsOnTies(roster, objects) ? trials : 1) {
            var choice = RandomStream(seed: seed, runNumber: trial, purpose: .scheduler, entity: 0)
            var binding = RandomStream(seed: seed, runNumber: trial, purpose: .volumeBinding, entity: 0)
            let draw = sampler.draw(choice: &choice, binding: &binding)
            // Added pods of other sets don't make up for one of the cluster's own that stays pending.
            let scheduledOriginals = draw.assignment.prefix(present).count { $0.node != nil }
            counts.append(scheduledOriginals < present ? scheduledOriginals : draw.assignment.count { $0.node != nil })
            for case .pending(let why) in draw.assignment where reason == nil { reason = why }
            // With room for so many more pods, other ties are not worth the time.
            if reason == nil, roster.count >= max(most, 2 * present) { break }
        }
        return Count(least: counts.min() ?? 0, most: counts.max() ?? 0, reason: reason)
    }
}
