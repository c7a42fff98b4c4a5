import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import Runbook
import SavedText
import SystemModel

/// The kind of volume on which the servers keep their files.
enum Storage: String, WordChoice {
    case local, nfs, block
    case ephemeral = "none"

    var aliases: [String] {
        switch self {
        case .local: ["localpath", "localdisk", "localdisks", "localssd", "localpv", "ssd", "nvme"]
        case .nfs: ["shared"]
        case .block: ["ebs", "gp2", "gp3", "pd", "rbd", "ceph", "iscsi", "san", "longhorn"]
        case .ephemeral: ["emptydir", "ephemeral", "no", "off"]
        }
    }

    /// Nil for hostPath directories, and for network storage other than NFS.
    init?(of model: SystemModel) {
        guard let deployment = model.kubernetes, !model.isOnNFS else {
            self = model.isOnNFS ? .nfs : .local
            return
        }
        let losesDataWithPod = deployment.files[0].dataset <= .pod
        if losesDataWithPod {
            self = .ephemeral
        } else if model.podsTiedToWorkers > 0 {
            self = .local
        } else if deployment.hasDisks(deployment.roster.sets[0]) {
            self = .block
        } else {
            return nil
        }
    }

    fileprivate init?(provisionedBy storage: StorageClass) {
        switch StorageKind(driver: storage.provisioner, parameters: storage.parameters, isShared: false) {
        case .nfs: self = .nfs
        case .disk where storage.reach == .node: self = .local
        case .disk where storage.reach != .everywhere: self = .block
        default: return nil
        }
    }

    /// A driver whose volumes have the properties of this kind; nil if there are no volumes.
    fileprivate var provisioner: String? {
        switch self {
        case .local: "rancher.io/local-path"
        case .nfs: "nfs.csi.k8s.io"
        case .block: "cinder.csi.openstack.org"
        case .ephemeral: nil
        }
    }

    fileprivate var assumption: String {
        switch self {
        case .local: "each pod has a volume on its worker's disk"
        case .nfs: "all volumes are on one NFS server outside the cluster"
        case .block: "each pod has a disk that attaches to one worker of its zone at a time"
        case .ephemeral: "the files are in an emptyDir, which is deleted with its pod"
        }
    }
}

extension InputDraft {
    /// The size of a volume if the pods have none today.
    private static let firstVolumeSize: String = "10Gi"

    /// Replaces the servers' claims and volumes with those of another kind.
    mutating func setStorage(_ storage: Storage) throws(SettingError) {
        forgetMeasuredFsyncTime()
        if today.model.kubernetes == nil, storage == .local || storage == .nfs {
            return overrides.append("environment.storage=\(storage.rawValue)")
        }
        let deployment = try deployment(toChange: "the volumes")
        guard storage == .ephemeral || deployment.roster.sets.allSatisfy({ $0.controller == .statefulSet }) else {
            throw SettingError("only a StatefulSet gives each pod a volume: edit the claims, and run rehearse diff")
        }
        objects.removed.formUnion(today.claimsAndVolumes.map(\.key))
        assumptions.append(storage.assumption)
        let existing = existingClass(for: storage, in: deployment)
        let className = existing ?? "what-if-\(storage.rawValue)"
        if let existing {
            assumptions.append("the claims use your StorageClass \(PrintableText.line(of: existing))")
        } else if let provisioner = storage.provisioner {
            unwritable =
                "the input has no StorageClass for \(storage.rawValue) volumes; "
                + "create one that provisions them, or one "
                + "with \(deployment.roster.count) free PersistentVolumes on the pods' workers, and save a new dump"
            objects.added.append([
                "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": ["name": .string(className)],
                "provisioner": .string(provisioner), "volumeBindingMode": "WaitForFirstConsumer",
            ])
        }
        if storage == .ephemeral { unwritable = "without volumes, a restart of all pods would lose every key" }
        let size = today.dataVolumeBytes.map { AmountUnit.bytes.manifestText(Double($0)) } ?? Self.firstVolumeSize
        let spec: Fragment = [
            "accessModes": ["ReadWriteOnce"], "storageClassName": .string(className),
            "resources": ["requests": ["storage": .string(size)]],
        ]
        for set in deployment.roster.sets {
            claimTemplates[set.name] = []
            for name in mountedVolumes(of: set, in: deployment) {
                workloads.edits.append(.only(set.name, .withoutVolume(name)))
                if storage == .ephemeral {
                    workloads.edits.append(
                        .only(set.name, .podItem("volumes", ["name": .string(name), "emptyDir": [:]])))
                } else {
                    claimTemplates[set.name]?.append(["metadata": ["name": .string(name)], "spec": spec])
                }
            }
        }
    }

    /// A StorageClass of the input that can give every pod such a volume.
    /// A class with static volumes counts only if no other setting changes the cluster, which might need more of them.
    private func existingClass(for storage: Storage, in deployment: KubernetesDeployment) -> String? {
        let objects = deployment.objects
        let classNamesInInput = Set(today.editable.listed.filter { $0.key.kind == "StorageClass" }.map(\.key.name))
        let suitable = objects.storageClasses.filter { candidate in
            guard classNamesInInput.contains(candidate.name) else { return false }
            if candidate.provisions { return Storage(provisionedBy: candidate) == storage }
            guard Set(names).isSubset(of: ["storage", "volume", "pdb"]) else { return false }
            let neededBytes = today.dataVolumeBytes ?? 0
            let freeVolumes = objects.persistentVolumes.filter {
                $0.storageClass == candidate.name && $0.claim == nil && $0.capacityBytes >= neededBytes
            }
            guard freeVolumes.count >= deployment.roster.count else { return false }
            if storage == .nfs {
                return freeVolumes.allSatisfy { $0.nfs != nil && $0.accessModes.contains(.readWriteOnce) }
            }
            guard storage == .local else { return false }
            return objects.nodes.allSatisfy { node in
                let pods = (deployment.placement ?? []).count { $0 == node.name }
                return freeVolumes.count { $0.isLocal(to: node) } >= pods
            }
        }
        return (suitable.first(where: \.isDefault) ?? suitable.first)?.name
    }

    /// The names of the volumes that hold a server's files. If there is none, a mount is added.
    private mutating func mountedVolumes(of set: StatefulSet, in deployment: KubernetesDeployment) -> [String] {
        let data = DataVolume(of: set, in: deployment, today.model.conf)
        let name = data.volume ?? "what-if-data"
        if data.volume == nil {
            let directory = "/" + data.identityPath.split(separator: "/").dropLast().joined(separator: "/")
            let mount: Fragment = ["name": .string(name), "mountPath": .string(directory)]
            workloads.edits.append(.only(set.name, .containerItem("volumeMounts", mount)))
        }
        return [name] + set.volumeClaimTemplates.map(\.name).filter { $0 != name }
    }

    mutating func setVolumeSize(_ bytes: Double) throws(SettingError) {
        _ = try deployment(toChange: "the volumes")
        let size = AmountUnit.bytes.manifestText(bytes)
        let request: Fragment = ["spec": ["resources": ["requests": ["storage": .string(size)]]]]
        let capacity: Fragment = ["spec": ["capacity": ["storage": .string(size)]]]
        for workload in today.editable.workloads {
            let currentTemplates = workload.node["spec"]?["volumeClaimTemplates"]?.elements?.map(Fragment.init) ?? []
            let templates = claimTemplates[workload.name] ?? currentTemplates
            guard !templates.isEmpty else {
                throw SettingError(
                    "the pods have no volumes of their own", correction: ["storage=block", "volume=\(size)"])
            }
            claimTemplates[workload.name] = templates.map { $0.overlaid(with: request) }
        }
        for object in today.claimsAndVolumes {
            let old = Fragment(object.node).overlaid(with: ["kind": .string(object.key.kind)])
            let new = old.overlaid(with: object.key.kind == "PersistentVolume" ? capacity : request)
            objects.patches.append(MergePatch.between(old, new))
        }
    }
}

extension LoadedModel {
    fileprivate var claimsAndVolumes: [ListedObject] {
        guard let deployment = model.kubernetes else { return [] }
        let claims = Set(deployment.roster.seats.indices.flatMap(deployment.claimNames))
        return objects(ofKind: "PersistentVolumeClaim", named: claims)
            + objects(ofKind: "PersistentVolume", named: Set(deployment.volumesOfServers.map(\.name)))
    }
}
