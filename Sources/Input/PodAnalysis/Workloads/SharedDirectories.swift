package import InputFields
import Kubernetes
import Manifests
package import RedisCluster
package import SystemModel

/// Finds servers that would use the same files: nodes.conf in a hostPath directory of their worker, or the AOF and
/// snapshots on a shared claim.
package struct SharedDirectories {
    package let deployment: KubernetesDeployment
    package let conf: RedisConf

    package init(deployment: KubernetesDeployment, conf: RedisConf) {
        self.deployment = deployment
        self.conf = conf
    }

    package var findings: [Finding] {
        let data = deployment.roster.sets.map { (set: $0, data: DataVolume(of: $0, in: deployment, conf)) }
        return sharedHostPaths(data) + sharedDatasets(data)
    }

    /// All pods on a worker share a hostPath directory.
    private func sharedHostPaths(_ all: [(set: StatefulSet, data: DataVolume)]) -> [Finding] {
        let paths = Set(all.compactMap(\.data.hostPath))
        return paths.sorted().compactMap { path in
            let sets = all.filter { $0.data.hostPath == path }.map(\.set)
            let pods = sets.reduce(0) { $0 + $1.replicas }
            let haveAntiAffinity = sets.allSatisfy { set in
                set.template.spec.affinity.podAnti.required.contains { $0.topologyKey == "kubernetes.io/hostname" }
            }
            guard pods > 1, !haveAntiAffinity else { return nil }
            let workers = deployment.objects.nodes.count { !$0.isControlPlane && !$0.unschedulable }
            let isCertain = pods > workers
            return Finding(
                .sharedHostPath, isCertain ? .problem : .warning, sets.reference,
                "its pods keep nodes.conf in the same directory on their worker (hostPath): if two share a worker, the "
                    + "second exits because the first has locked the file",
                advice: "separate them with required podAntiAffinity, or give each its own PersistentVolumeClaim",
                causing: isCertain ? .oneDirectory : nil)
        }
    }

    /// An AOF is not locked: each server appends to it, and reads the writes of all servers.
    private func sharedDatasets(_ all: [(set: StatefulSet, data: DataVolume)]) -> [Finding] {
        guard conf.appendOnly || conf.savePoints else { return [] }
        let claims = Set(all.compactMap(\.data.sharedData))
        return claims.sorted().compactMap { claim in
            let sets = all.filter { $0.data.sharedData == claim }.map(\.set)
            guard sets.reduce(0, { $0 + $1.replicas }) > 1 else { return nil }
            return Finding(
                .oneDataset, .problem, "persistentvolumeclaim/\(claim)",
                "all pods of \(sets.displayName) keep the AOF and snapshots in one directory there: "
                    + "after a restart, each "
                    + "loads data that the others wrote; this is not simulated",
                advice: "give each its own directory: --dir /data/$(POD_NAME), or subPathExpr")
        }
    }
}
