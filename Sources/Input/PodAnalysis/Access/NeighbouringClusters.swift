package import InputFields
import Kubernetes
import Manifests
import ModelSources
import RedisCluster
import RedisText
import SavedText
package import SystemModel

/// The other Redis clusters in the input whose pods can reach the servers' bus, or be reached by it.
///
/// The bus has no password. A server keeps contacting the old address of a replaced pod, which a pod of another cluster
/// may have by then. A CLUSTER MEET for that address, from a script, an operator or a person, joins both clusters.
package struct NeighbouringClusters {
    package private(set) var findings: [Finding] = []

    /// Each one has to be read, and the advice is the same for any number.
    private static let maxRead: Int = 6

    package init(of pods: PodConfigurationReader, in deployment: KubernetesDeployment) {
        let ownSets: [StatefulSet] = deployment.roster.sets
        let finder: RedisSetFinder = pods.finder
        func isAmong(_ set: StatefulSet, _ sets: [StatefulSet]) -> Bool {
            sets.contains { ($0.namespace, $0.name) == (set.namespace, set.name) }
        }
        let others: [StatefulSet] = finder.manifests.objects.statefulSets.filter {
            !isAmong($0, ownSets) && $0.replicas > 0 && !$0.template.spec.hostNetwork && RedisSetFinder.runsRedis($0)
        }
        guard !others.isEmpty, deployment.announced.contains(.podAddress), !pods.set.template.spec.hostNetwork,
            let port = pods.access.busPort
        else { return }
        let objects = ListedObject.all(in: finder.directory.manifests.flatMap { $0.elements ?? [$0] })
        let policies = NetworkPolicies(objects, deployment)
        var seen: [StatefulSet] = finder.family(of: pods.set)?.sets ?? []
        var names: [String] = []
        var remainingReads: Int = Self.maxRead
        for set in others where !isAmong(set, seen) && remainingReads > 0 {
            let family: [StatefulSet] = finder.family(of: set)?.sets ?? [set]
            let count: Int = family.reduce(0) { $0 + $1.replicas }
            seen += family
            let theirPolicies = NetworkPolicies(objects, deployment, in: set.namespace)
            guard count >= 3, !policies.separates(from: set.template.labels, under: theirPolicies, port: port) else {
                continue
            }
            remainingReads -= 1
            guard let other = finder.trialReading(of: set, among: count), other.conf.conf.clusterEnabled,
                other.access.busPort ?? port == port
            else { continue }
            names.append(set.namespace == pods.set.namespace ? set.name : "\(set.namespace)/\(set.name)")
        }
        guard !names.isEmpty else { return }
        findings = [
            Finding(
                .reachableCluster, .warning, ownSets.reference,
                "no NetworkPolicy separates its cluster bus from that of \(names.joined(separator: ", ")): if a pod of "
                    + "one cluster gets an old address of the other, a CLUSTER MEET for that address merges them, "
                    + "and masters lose their slots and keys",
                advice: "give each cluster a NetworkPolicy that admits only its own pods on port "
                    + "\(port), and still admits its clients on port \(pods.listeningPort)")
        ]
    }
}
