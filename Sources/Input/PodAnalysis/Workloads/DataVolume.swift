package import ContainerScripts
import InputFields
package import Kubernetes
package import RedisCluster
import RedisText
package import SystemModel

/// The volumes on which a pod's server keeps its files, and their properties. "Identity" means nodes.conf, which holds
/// the node ID, and "dataset" means the AOF and the snapshots.
package struct DataVolume {
    /// The volume of nodes.conf. Nil if the file is not on a volume, and so is lost with the container.
    package let volume: String?
    /// The claim template that the volume is created from, if any.
    package let template: PersistentVolumeClaim?
    /// The same for the dataset.
    package let datasetVolume: String?
    package let datasetTemplate: PersistentVolumeClaim?
    /// The claim and the path of nodes.conf on it, if the template names a claim directly. Pods with the same value
    /// share one file.
    let shared: (claim: String, path: String)?
    /// The claim on which pods share one directory for the AOF and snapshots, although each has its own nodes.conf.
    let sharedData: String?
    /// The host directory of nodes.conf, if pods on one worker share it.
    let hostPath: String?
    /// NFS if either volume is, because a server blocks on both.
    package let kind: StorageKind
    package let hasOnlyIdentityOnNFS: Bool
    /// The NFS servers that can hold the data, each once, in the volumes' order.
    package let servers: [String]
    /// The managed or highly available product behind them, if there is one.
    package let nfsProduct: String?
    /// Which files survive a restart.
    package let files: ServerFiles
    /// The path of nodes.conf inside the container.
    package let identityPath: String

    package var isNFS: Bool { kind == .nfs }

    package init(of set: StatefulSet, _ objects: ClusterObjects, _ conf: RedisConf) {
        let paths = ServerPaths(of: RedisSetFinder.container(of: set), set, conf)
        identityPath = paths.identity
        let identityVolume = paths.identityMount?.volume
        volume = identityVolume
        template = set.volumeClaimTemplates.first { $0.name == identityVolume }
        datasetVolume = paths.datasetMount?.volume
        datasetTemplate = set.volumeClaimTemplates.first { $0.name == paths.datasetMount?.volume }
        let lookup = VolumeLookup(set: set, objects: objects)
        let source = lookup.source(identityVolume)
        // A location with a variable, as from `subPathExpr: $(POD_NAME)`, differs for each pod. So only a location
        // without variables (`ShellText.isKnown`) can be shared.
        let identityLocation = "\(paths.identityMount?.subPath ?? ""):\(paths.identity)"
        switch source {
        case .claim(let claim) where template == nil && ShellText.isKnown(identityLocation):
            shared = ("persistentvolumeclaim/\(claim)", identityLocation)
        case .other(let kind) where Self.sharedKinds.contains(kind) && ShellText.isKnown(identityLocation):
            shared = ("volume/\(identityVolume ?? kind)", identityLocation)
        default: shared = nil
        }
        let dataLocation = "\(paths.datasetMount?.subPath ?? ""):\(paths.dataset)"
        if template == nil, shared == nil, case .claim(let claim) = lookup.source(paths.datasetMount?.volume),
            ShellText.isKnown(dataLocation)
        {
            sharedData = claim
        } else {
            sharedData = nil
        }
        if case .hostPath(let path) = source, ShellText.isKnown(identityLocation) {
            hostPath = path + identityLocation
        } else {
            hostPath = nil
        }
        var seenServers: Set<String> = []
        let both: [String?] = [paths.datasetMount?.volume, identityVolume]
        let kinds: [StorageKind] = both.map(lookup.kind)
        servers = both.flatMap(lookup.persistentVolumes).compactMap { $0.nfs?.server }.filter {
            seenServers.insert($0).inserted
        }
        kind = kinds.contains(.nfs) ? .nfs : kinds.first { $0 != .disk } ?? .disk
        nfsProduct = NFSProduct.common(to: both.filter { lookup.kind($0) == .nfs }.map(lookup.nfsProduct))
        hasOnlyIdentityOnNFS = kinds[0] != .nfs && kinds[1] == .nfs
        var files = ServerFiles(
            identity: lookup.survival(identityVolume), dataset: lookup.survival(paths.datasetMount?.volume),
            directory: conf.directory, identityFile: conf.clusterConfigFile)
        files.identityLocation = lookup.location(of: paths.identity, under: paths.identityMount)
        files.datasetLocation = lookup.location(of: paths.dataset, under: paths.datasetMount)
        files.isInHostDirectory = lookup.isHostDirectory(paths.datasetMount?.volume)
        self.files = files
    }

    /// Kinds of volume in a pod template that all pods share.
    private static let sharedKinds = ["nfs", "cephfs", "glusterfs", "azureFile", "flexVolume"]

    /// How long nodes.conf survives if scripts delete it before the server starts: for one container, or for one pod.
    package func identity(after deleted: WrittenFiles.Deletions, in container: Container) -> ServerFiles.Survival {
        let fileKey = RedisSetFinder.identity(of: identityPath, in: container)
        func isDeleted(_ patterns: [String]) -> Bool {
            patterns.contains { $0 == fileKey || RedisConfText.matches(fileKey, $0) || fileKey.hasPrefix($0 + "/") }
        }
        if isDeleted(deleted.byCurrentContainer) { return .container }
        return isDeleted(deleted.byEarlierContainers) ? min(files.identity, .pod) : files.identity
    }

    /// Describes one StatefulSet of the roster, whose file paths may differ from those of the others.
    package init(of set: StatefulSet, in deployment: KubernetesDeployment, _ conf: RedisConf) {
        var conf = conf
        let sets = deployment.roster.sets
        if let index = sets.firstIndex(where: { ($0.namespace, $0.name) == (set.namespace, set.name) }) {
            conf.directory = deployment.files[index].directory
            conf.clusterConfigFile = deployment.files[index].identityFile
        }
        self.init(of: set, deployment.objects, conf)
    }

    /// The claims on which several pods share one nodes.conf, with those pods' StatefulSets.
    static func shared(
        by all: [(set: StatefulSet, data: DataVolume)]
    ) -> [(claim: String, sets: [StatefulSet], pods: Int)] {
        var volumes: [(location: (claim: String, path: String), sets: [StatefulSet])] = []
        for (set, data) in all {
            guard let location = data.shared else { continue }
            if let index = volumes.firstIndex(where: { $0.location == location }) {
                volumes[index].sets.append(set)
            } else {
                volumes.append((location, [set]))
            }
        }
        return volumes.compactMap { location, sets in
            let podCount = sets.reduce(0) { $0 + $1.replicas }
            return podCount > 1 ? (claim: location.claim, sets: sets, pods: podCount) : nil
        }
    }
}

/// The paths of a server's files in its container, and the volumes mounted there.
struct ServerPaths {
    /// The path of nodes.conf.
    let identity: String
    /// The directory of the AOF and the snapshots.
    let dataset: String
    let identityMount: VolumeMount?
    let datasetMount: VolumeMount?
    /// False if only the image knows the server's working directory.
    let knowsDirectory: Bool

    init(of container: Container?, _ set: StatefulSet, _ conf: RedisConf) {
        let mounts = container?.mounts ?? []
        let workingDirectory =
            container?.workingDirectory ?? container.flatMap { ServerPaths.defaultWorkingDirectory(of: $0.image) }
        dataset = PathText.joined(workingDirectory ?? "/data", conf.directory)
        identity = PathText.joined(dataset, conf.clusterConfigFile)
        // An unknown image is assumed to work in the pod's own volume.
        let isDirectoryUnknown = workingDirectory == nil && !conf.directory.hasPrefix("/")
        knowsDirectory = !isDirectoryUnknown
        let fallbackMount =
            isDirectoryUnknown
            ? mounts.first { mount in set.volumeClaimTemplates.contains { $0.name == mount.volume } } : nil
        datasetMount = ServerPaths.mount(at: dataset, mounts) ?? fallbackMount
        let isInDataDirectory = isDirectoryUnknown && !conf.clusterConfigFile.hasPrefix("/")
        identityMount = isInDataDirectory ? datasetMount : ServerPaths.mount(at: identity, mounts)
    }

    /// The working directory of well-known images.
    private static func defaultWorkingDirectory(of image: String) -> String? {
        let path = (image.split(separator: "@").first ?? "").split(separator: "/")
        let name = path.last?.split(separator: ":").first ?? ""
        let owner = path.dropLast().last ?? "library"
        if image.contains("bitnami") { return "/bitnami/\(image.contains("valkey") ? "valkey" : "redis")/data" }
        let isRegistryHost = owner.contains(".") || owner.contains(":")
        let isKnownOwner = ["library", "valkey", "redis", "opstree"].contains(owner) || isRegistryHost
        return isKnownOwner && ["redis", "valkey", "redis-stack-server"].contains(name) ? "/data" : nil
    }

    /// The innermost mount that contains a path.
    private static func mount(at path: String, _ mounts: [VolumeMount]) -> VolumeMount? {
        mounts.filter { path == $0.path || path.hasPrefix($0.path + "/") || $0.path == "/" }
            .max { $0.path.count < $1.path.count }
    }
}
