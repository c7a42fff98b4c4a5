import InputFields
import Kubernetes
import Manifests
import SystemModel

extension ClusterVolumes {
    /// Volumes that pin pods to a single worker.
    var tiedToOneWorker: [Finding] {
        let usable = Set(deployment.usableWorkers)
        let workers = objects.nodes.filter { usable.contains($0.name) }
        return sets.flatMap { tied($0, to: workers) }
    }

    private func tied(_ set: StatefulSet, to workers: [KubernetesNode]) -> [Finding] {
        let workersPerVolume = affinities(of: set, on: workers).map { terms in
            workers.filter { node in terms.contains { $0.matches(node) } }.map(\.name)
        }
        let soleWorkers = Set(workersPerVolume.filter { $0.count == 1 }.joined()).sorted()
        guard !soleWorkers.isEmpty else { return [] }
        let names = soleWorkers.prefix(3).joined(separator: ", ") + (soleWorkers.count > 3 ? ", ..." : "")
        let noun = soleWorkers.count == 1 ? "one worker" : "single workers"
        return [
            Finding(
                .tiedToOneWorker, .warning, set.reference,
                "volumes tie pods to \(noun) (\(names)): while such a "
                    + "worker is drained or lost, its pods stay Pending",
                advice: "have replicas on other workers before you drain one; zonal volumes need two workers in their "
                    + "zone")
        ]
    }

    /// The distinct node affinities of the set's volumes, both existing and provisioned on demand.
    private func affinities(of set: StatefulSet, on workers: [KubernetesNode]) -> [[NodeSelectorTerm]] {
        let claimNames = Set((0..<set.replicas).flatMap { ordinal in set.claims(ordinal: ordinal).map(\.name) })
        let bound = objects.persistentVolumes.filter { volume in
            volume.claim.map { $0.namespace == set.namespace && claimNames.contains($0.name) } ?? false
        }
        // The volumes that unbound claims would get.
        let candidates = unboundClaims(of: set).flatMap { claim in
            workers.flatMap { VolumeBinder.candidates(for: claim, in: objects, on: $0) }
        }
        let classes = set.volumeClaimTemplates.compactMap { VolumeBinder.storageClass(of: $0, in: objects) }
        // For node-local volumes a few workers are a sufficient sample.
        let provisioned = classes.flatMap { storage in
            workers.filter(storage.allows).prefix(storage.reach == .node ? 4 : .max)
                .compactMap(storage.reach.affinity)
        }
        var distinct: [[NodeSelectorTerm]] = []
        for terms in (bound + candidates).compactMap(\.nodeAffinity) + provisioned where !distinct.contains(terms) {
            distinct.append(terms)
        }
        return distinct
    }

    /// One unbound claim per template is enough, because all claims of a template are alike.
    private func unboundClaims(of set: StatefulSet) -> [PersistentVolumeClaim] {
        set.volumeClaimTemplates.compactMap { template in
            for ordinal in 0..<set.replicas {
                let name = set.claimName(template: template, ordinal: ordinal)
                let known = objects.persistentVolumeClaims.first { $0.name == name && $0.namespace == set.namespace }
                guard known?.phase != .bound else { continue }
                var claim = known ?? template
                claim.namespace = set.namespace
                claim.name = name
                return claim
            }
            return nil
        }
    }
}
