import Kubernetes
package import SystemModel

/// A PodDisruptionBudget that lets all pods of one worker be evicted together.
///
/// A pod with a local volume stays Pending until its worker is back. With `maxUnavailable: 1`, the drain of a worker
/// with several such pods therefore never finishes.
package struct WorkerBudget: Sendable {
    /// The most pods on one worker.
    package let maxUnavailable: Int
    /// The cluster has a PDB for all its pods that allows fewer evictions.
    package let isRaise: Bool

    /// Nil if the pods can move, if no worker has several, or if evicting a worker's pods together would stop writes.
    /// If the scheduler places the pods, the likeliest placement gives the number, and `risk` states the condition.
    package init?(for model: SystemModel) {
        guard let deployment = model.kubernetes, model.podsTiedToWorkers > 0,
            (0..<model.shape.masters).allSatisfy(model.shape.hasReplicas)
        else { return nil }
        let situations = Situations(model)
        let layout = situations.likeliest
        let podsByWorker = Dictionary(grouping: layout.workers.compactMap(\.self)) { $0 }
        guard let most = podsByWorker.values.map(\.count).max(), most > 1 else { return nil }
        let survivesDrains = podsByWorker.keys.allSatisfy { worker in
            let loss = layout.losing(worker: worker)
            // Masters that hand over vote until their replicas have taken over.
            return deployment.handsOver ? loss.shardsWithoutCopy.isEmpty : loss.recovers
        }
        guard survivesDrains || !situations.isKnown else { return nil }
        maxUnavailable = most
        let pods = deployment.roster.count
        isRaise = deployment.soleBudget.map { $0.allowedDisruptions(healthy: pods, expected: pods) < most } ?? false
    }

    /// The risk, as a clause.
    package static let risk: String = "two drains that overlap can evict a master and its replica together"

    /// The way to avoid the risk, as an instruction.
    package static let precaution: String =
        "keep each shard on several workers, drain one worker at a time, and wait until all pods are Ready before "
        + "the next"

    /// The risk and the precaution, as sentences.
    package var caution: String { "With maxUnavailable \(maxUnavailable), \(Self.risk). So \(Self.precaution)." }
}
