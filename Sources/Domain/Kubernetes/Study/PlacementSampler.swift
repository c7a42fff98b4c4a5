package import Randomness

/// Draws random placements of a cluster's pods. Each draw creates the pods in order, binds their claims and schedules
/// them, and breaks all ties at random.
///
/// A draw depends only on the study and the two random streams. Earlier decisions are cached, which only affects speed.
package struct PlacementSampler {
    private let study: PlacementStudy
    private var cache: DecisionCache
    /// The objects after the last draw, with claims bound and volumes provisioned.
    package private(set) var settled: ClusterObjects

    package init(_ study: PlacementStudy) {
        self.study = study
        settled = study.start
        let existingVolumes = study.start.persistentVolumes
        let classes = study.start.storageClasses
        let isCacheable: Bool = existingVolumes.isEmpty || classes.allSatisfy { $0.bindingMode == .immediate }
        let volumesRestrictNodes: Bool =
            existingVolumes.contains { $0.nodeAffinity != nil } || classes.contains { $0.reach != .everywhere }
        cache = DecisionCache(isCacheable: isCacheable, distinguishesVolumes: volumesRestrictNodes)
    }

    /// - Parameters:
    ///   - choice: breaks the scheduler's ties.
    ///   - binding: breaks the volume binder's ties.
    package mutating func draw(choice: inout RandomStream, binding: inout RandomStream) -> PlacementStudy.Draw {
        // All objects of the cluster. Only the claims and volumes change during a draw.
        var cluster = study.start
        var sample = PlacementStudy.Draw(assignment: [], volumes: [])
        var placed = PlacedPods(study)
        for pod in study.created {
            if study.awaitsPredecessor(sample.assignment) {
                sample.assignment.append(.notCreated)
                sample.volumes.append([])
                continue
            }
            for name in pod.spec.claimNames {
                _ = VolumeBinder.bind(claim: name, namespace: pod.namespace, in: &cluster, random: &binding)
            }
            let verdict = cache.verdict(sample.assignment, PlacementSampler.claims(of: pod, in: cluster)) {
                placed.evaluate(pod, after: sample.assignment, in: cluster)
            }
            let node = Scheduler.choose(among: verdict.tied, random: &choice)
            if let node {
                cluster = pick(study.bindingAfterPlacement(of: pod, on: node, in: cluster), &binding)
            }
            sample.assignment.append(node.map { .node($0) } ?? .pending(reason: verdict.unschedulableReason))
            let boundVolumes = PlacementSampler.claims(of: pod, in: cluster).map { claim in
                claim?.phase == .bound ? claim?.volumeName : nil
            }
            sample.volumes.append(boundVolumes)
        }
        settled = cluster
        return PlacementStudy.Draw(
            assignment: study.byNumber(sample.assignment), volumes: study.byNumber(sample.volumes))
    }

    /// Picks one way of binding the claims, by its probability.
    private func pick(_ branches: [VolumeBranches], _ random: inout RandomStream) -> ClusterObjects {
        guard branches.count > 1 else { return branches[0].objects }
        var remainingProbability = random.uniform()
        for branch in branches {
            remainingProbability -= branch.probability
            if remainingProbability < 0 { return branch.objects }
        }
        return branches[branches.count - 1].objects
    }

    private static func claims(of pod: Pod, in objects: ClusterObjects) -> [PersistentVolumeClaim?] {
        pod.spec.claimNames.map { VolumeFilter.claim($0, of: pod, in: objects) }
    }
}

/// The pods of one draw so far. Each is added to the scheduler's totals once, when a decision first needs it.
private struct PlacedPods {
    private let created: [Pod]
    private var scheduler: Scheduler
    private var pods: [Pod]
    /// The number of placements that `pods` reflects.
    private var appliedPlacementCount: Int = 0

    init(_ study: PlacementStudy) {
        created = study.created
        scheduler = study.scheduler
        pods = study.start.pods
    }

    mutating func evaluate(_ pod: Pod, after placements: [Placement], in cluster: ClusterObjects) -> Decision {
        for position in appliedPlacementCount..<placements.count {
            guard let node = placements[position].node else { continue }
            let running = created[position].running(on: node)
            pods.append(running)
            scheduler.cache(running)
        }
        appliedPlacementCount = placements.count
        var objects = cluster
        objects.pods = pods
        return scheduler.evaluate(pod: pod, in: objects)
    }
}

/// Caches scheduling decisions by the placements of the earlier pods and the state of the pod's claims.
///
/// The key includes the names of the bound volumes only if volumes restrict nodes (`distinguishesVolumes`). If a
/// WaitForFirstConsumer claim can choose among existing volumes, the decision depends on more than the key, so the
/// cache is off (`isCacheable` is false).
private struct DecisionCache {
    struct Key: Hashable {
        /// The placements of the earlier pods, in creation order.
        let path: [Placement]
        /// For each claim: nil if unbound, the volume's name if that matters, else empty.
        let claims: [String?]
    }

    /// The part of a decision that a draw needs.
    struct Verdict {
        let tied: [String]
        let unschedulableReason: String
    }

    /// The cache's size limit, beyond which decisions are recomputed: a million draws must not fill memory.
    private static let limit = 50_000

    let isCacheable: Bool
    let distinguishesVolumes: Bool
    private var verdicts: [Key: Verdict] = [:]

    init(isCacheable: Bool, distinguishesVolumes: Bool) {
        self.isCacheable = isCacheable
        self.distinguishesVolumes = distinguishesVolumes
    }

    mutating func verdict(
        _ path: [Placement], _ claims: [PersistentVolumeClaim?], _ evaluate: () -> Decision
    ) -> Verdict {
        let bound = claims.map { claim -> String? in
            guard let claim, claim.phase == .bound else { return nil }
            return distinguishesVolumes ? claim.volumeName : ""
        }
        let key = Key(path: path, claims: bound)
        if isCacheable, let cached = verdicts[key] { return cached }
        let decision = evaluate()
        let verdict = Verdict(tied: decision.tied, unschedulableReason: decision.unschedulableReason ?? "")
        if isCacheable, verdicts.count < DecisionCache.limit { verdicts[key] = verdict }
        return verdict
    }
}
