import Kubernetes
import Manifests
package import ModelSources
import PodAnalysis
import SavedText

extension ModelReader {
    /// If these files contain several clusters, returns the names of each cluster's workloads, in the form of
    /// `environment.redis.statefulSet`. Empty if there is one cluster or the files can't be read.
    package static func clusters(in input: ModelInput) -> [[String]] {
        let log = DiagnosticLog()
        guard let directory = try? ModelDirectory.read(input, log), log.errors.isEmpty, directory.hasManifests,
            directory.environment?["spec"]?["redis"] == nil
        else { return [] }
        var manifests = ManifestSet(notes: ManifestNotes(log: log))
        manifests.add(all: directory.manifests)
        _ = manifests.findNamespace()
        _ = manifests.adoptServerWorkloads(named: [])
        let finder = RedisSetFinder(manifests: manifests, directory: directory, log: log)
        var clusters: [[StatefulSet]] = []
        // Only Sentinels are left out. Other servers outside cluster mode may be a mistake, which must be reported.
        var seen: [StatefulSet] = manifests.objects.statefulSets.filter(RedisSetFinder.runsSentinel)
        for set in manifests.objects.statefulSets where RedisSetFinder.runsRedis(set) && set.replicas > 0 {
            // A Deployment may have the name of a StatefulSet, and the setting can't tell them apart.
            guard !seen.contains(where: { ($0.namespace, $0.name) == (set.namespace, set.name) }) else { continue }
            clusters.append(finder.family(of: set)?.sets ?? [set])
            seen += clusters[clusters.count - 1]
        }
        // Single servers next to a cluster don't count as clusters.
        clusters = clusters.filter { sets in sets.map(\.replicas).reduce(0, +) >= 3 }
        guard clusters.count > 1 else { return [] }
        let names = clusters.joined().map(\.name)
        return clusters.map { sets in
            sets.map { set in
                let isAmbiguous = names.count { $0 == set.name } > 1
                return isAmbiguous ? "\(set.namespace)/\(set.name)" : set.name
            }
        }
    }
}
