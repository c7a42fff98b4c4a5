import ContainerScripts
package import InputFields
import Kubernetes
import Manifests
package import RedisCluster
import SavedText
package import SystemModel

/// Finds servers that would use the same files: nodes.conf on one claim, in one NFS directory or in a hostPath
/// directory of their worker, or the AOF and snapshots on a shared claim.
package struct SharedDirectories {
    package let deployment: KubernetesDeployment
    package let conf: RedisConf

    package init(deployment: KubernetesDeployment, conf: RedisConf) {
        self.deployment = deployment
        self.conf = conf
    }

    package var findings: [Finding] {
        let data = deployment.roster.sets.map { (set: $0, data: DataVolume(of: $0, in: deployment, conf)) }
        return sharedClaims(data) + sharedExports(data) + sharedHostPaths(data) + sharedDatasets(data)
    }

    /// The templates name a single claim, so every pod mounts the same directory.
    private func sharedClaims(_ all: [(set: StatefulSet, data: DataVolume)]) -> [Finding] {
        DataVolume.shared(by: all).map { claim, sets, pods in
            let kind: String = claim.hasPrefix("volume") ? "volume" : "claim"
            return Finding(
                .oneFileForAll, .problem, claim,
                "all \(pods) pods of \(sets.names) keep nodes.conf and the AOF on this one \(kind): the first locks "
                    + "nodes.conf, and the others exit",
                advice: "give each pod its own claim with volumeClaimTemplates, in place of \(claim)",
                causing: .oneDirectory)
        }
    }

    /// Each pod has its own claim, but several PersistentVolumes name the same NFS directory. Volumes of CSI drivers
    /// are left out, because a driver may add a subdirectory.
    private func sharedExports(_ all: [(set: StatefulSet, data: DataVolume)]) -> [Finding] {
        // The key is the NFS directory, followed by the place of nodes.conf in it.
        var volumesByFile: [[String]: Set<String>] = [:]
        var pods: Int = 0
        for (set, data) in all where data.isNFS {
            let mount: VolumeMount? = RedisSetFinder.container(of: set)?.mounts.first { $0.volume == data.volume }
            let file: String = "\(mount?.subPath ?? ""):\(data.identityPath)"
            let volumes = VolumeLookup(set: set, objects: deployment.objects).persistentVolumes(data.volume)
            guard ShellText.isKnown(file), !volumes.isEmpty, volumes.allSatisfy({ $0.driver == "nfs" }) else {
                continue
            }
            pods += data.template == nil ? 1 : set.replicas
            for volume in volumes {
                guard let export = volume.nfs else { continue }
                let directory: String = "\(export.server):\(PathText.joined("/", export.path))"
                volumesByFile[[directory, file], default: []].insert(volume.name)
            }
        }
        // With spare volumes, the claims may happen to get different directories.
        let isCertain: Bool = volumesByFile.count < pods
        let shared = volumesByFile.filter { $0.value.count > 1 }.sorted { $0.key.lexicographicallyPrecedes($1.key) }
        return shared.map { file, names in
            let directory: String = PrintableText.line(of: file[0])
            return Finding(
                .oneFileForAll, isCertain ? .problem : .warning, "persistentvolume/\(names.min() ?? "")",
                "\(names.count) PersistentVolumes name the NFS directory \(directory): the first server there locks "
                    + "nodes.conf, and the others exit",
                advice: "give each PersistentVolume its own nfs.path, in place of \(directory)",
                causing: isCertain ? .oneDirectory : nil)
        }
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
                advice: "separate the pods with required podAntiAffinity, or give each its own PersistentVolumeClaim",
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
