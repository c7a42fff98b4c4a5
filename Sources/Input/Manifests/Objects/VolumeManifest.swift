package import Kubernetes
import SavedText

/// Reads the manifests of PersistentVolumes, PersistentVolumeClaims and StorageClasses.
enum VolumeManifest {
    static func volume(_ object: ManifestFields) -> PersistentVolume {
        let metadata = Metadata(of: object)
        var volume = PersistentVolume(
            name: metadata.name, labels: metadata.labels, capacityBytes: 0, accessModes: [])
        if let spec = object.child("spec") {
            let capacity = spec.child("capacity")
            volume.capacityBytes = capacity?.quantity("storage")?.units ?? 0
            capacity?.finish()
            volume.accessModes = accessModes(spec)
            volume.storageClass = className(spec, metadata) ?? ""
            volume.volumeMode = spec.value("volumeMode", VolumeMode.self) ?? .filesystem
            volume.reclaimPolicy = spec.value("persistentVolumeReclaimPolicy", ReclaimPolicy.self) ?? .retain
            volume.mountOptions = spec.texts("mountOptions")
            readSource(spec, into: &volume)
            if let claim = spec.child("claimRef") {
                volume.claim = ClaimReference(
                    namespace: claim.text("namespace") ?? "default", name: claim.name(), uid: claim.text("uid"))
                claim.finish()
            }
            if let affinity = spec.child("nodeAffinity") {
                volume.nodeAffinity = affinity.child("required")?.nodeSelectorTerms("nodeSelectorTerms")
                affinity.finish()
            }
            spec.finish()
        }
        let status = object.child("status")
        volume.phase = status?.value("phase", PersistentVolume.Phase.self) ?? .available
        status?.finish()
        // The claim of such a volume was deleted. A new claim may have its name, but never gets this volume.
        if volume.isReleased { volume.claim?.name = "" }
        return volume
    }

    /// Reads the volume's driver. All NFS drivers are treated alike.
    private static func readSource(_ spec: ManifestFields, into volume: inout PersistentVolume) {
        if let nfs = spec.child("nfs") {
            volume.nfs = NFSExport(server: nfs.name("server"), path: nfs.name("path"))
            volume.driver = "nfs"
            nfs.finish()
        }
        if let csi = spec.child("csi") {
            volume.driver = csi.name("driver")
            let handle = csi.text("volumeHandle") ?? ""
            let attributes = csi.labels("volumeAttributes") ?? [:]
            let kind = StorageKind(
                driver: volume.driver, parameters: attributes, isShared: volume.accessModes.contains(.readWriteMany))
            if kind == .nfs {
                // CSI drivers name these attributes differently. For EFS, the server is the file system ID at the
                // start of the volume handle: `fs-0123::fsap-4567`.
                let server =
                    attributes["server"] ?? attributes["ip"] ?? handle.split(separator: ":").first.map(String.init)
                let path = attributes["share"] ?? attributes["path"] ?? attributes["volume"] ?? "/"
                volume.nfs = NFSExport(server: server ?? volume.driver, path: path)
            }
        }
        for kind in inTreeVolumeTypes where volume.driver.isEmpty && spec.has(kind) { volume.driver = kind }
    }

    /// Kinds of volume that are, or once were, built into Kubernetes.
    private static let inTreeVolumeTypes = [
        "local", "hostPath", "awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "azureFile", "cinder", "cephfs",
        "rbd", "iscsi", "fc", "glusterfs", "vsphereVolume", "portworxVolume", "flexVolume", "quobyte", "scaleIO",
        "storageos", "photonPersistentDisk",
    ]

    static func claim(_ object: ManifestFields) -> PersistentVolumeClaim {
        let metadata = Metadata(of: object)
        var claim = PersistentVolumeClaim(
            namespace: metadata.namespace, name: metadata.name, uid: metadata.uid.isEmpty ? nil : metadata.uid,
            labels: metadata.labels, requestBytes: 0, accessModes: [])
        claim.selectedNode = metadata.annotations["volume.kubernetes.io/selected-node"]
        claim.isTerminating = metadata.isTerminating
        requireSize(of: object)
        if let spec = object.child("spec") {
            claim.accessModes = accessModes(spec)
            let resources = spec.child("resources")
            let requests = resources?.child("requests")
            let size: Int? = requests?.quantity("storage")?.units
            claim.requestBytes = size ?? 0
            if size == 0, let node = requests?.value("storage") {
                requests?.refuse(node, "storage", "Kubernetes needs a size above 0", "write a size such as 8Gi")
            }
            requests?.finish()
            resources?.finish()
            claim.storageClass = className(spec, metadata)
            claim.volumeMode = spec.value("volumeMode", VolumeMode.self) ?? .filesystem
            claim.selector = spec.selector("selector")
            claim.volumeName = spec.text("volumeName")
            spec.finish()
        }
        let status = object.child("status")
        claim.phase = status?.value("phase", PersistentVolumeClaim.Phase.self) ?? .pending
        status?.finish()
        return claim
    }

    /// Kubernetes creates no claim without a size (validation.go, ValidatePersistentVolumeClaimSpec).
    private static func requireSize(of claim: ManifestFields) {
        var parent: YAMLNode = claim.node
        var location: InputLocation = parent.location
        for key in ["spec", "resources", "requests", "storage"] {
            guard let entry = parent.entries?.first(where: { $0.key == key }) else { break }
            (parent, location) = (entry.value, entry.keyLocation)
            // An invalid value has an error of its own.
            if key == "storage" ? !parent.isNull : !parent.isNull && parent.entries == nil { return }
        }
        claim.notes.log.error(
            at: location, "a claim without a size", "Kubernetes can't create it, so its pod never starts",
            instead: "write resources: {requests: {storage: 8Gi}} under its spec, and check the indentation")
    }

    static func storageClass(_ object: ManifestFields) -> StorageClass {
        let metadata = Metadata(of: object)
        let defaultClassAnnotations = [
            "storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class",
        ]
        var storage = StorageClass(
            name: metadata.name, provisioner: object.name("provisioner"),
            bindingMode: object.value("volumeBindingMode", StorageClass.BindingMode.self) ?? .immediate,
            isDefault: defaultClassAnnotations.contains { metadata.annotations[$0] == "true" },
            parameters: object.labels("parameters") ?? [:])
        storage.allowedTopologies = object.children("allowedTopologies").map(topology)
        return storage
    }

    private static func topology(_ term: ManifestFields) -> NodeSelectorTerm {
        let requirements = term.children("matchLabelExpressions").map { fields in
            defer { fields.finish() }
            return LabelRequirement(key: fields.name("key"), operator: .isIn, values: fields.texts("values"))
        }
        term.finish()
        return NodeSelectorTerm(matchExpressions: requirements)
    }

    /// The legacy annotation takes precedence (component-helpers/storage/volume/helpers.go,
    /// GetPersistentVolumeClaimClass and GetPersistentVolumeClass).
    private static func className(_ spec: ManifestFields, _ metadata: Metadata) -> String? {
        let name = spec.text("storageClassName")
        return metadata.annotations["volume.beta.kubernetes.io/storage-class"] ?? name
    }

    private static func accessModes(_ spec: ManifestFields) -> [AccessMode] {
        spec.elements("accessModes").compactMap { node in
            if let mode = node.text.flatMap(AccessMode.init(rawValue:)) { return mode }
            let legal = AccessMode.allCases.map(\.rawValue)
            spec.refuse(
                node, "accessModes[]", "Kubernetes accepts \(legal.joined(separator: ", "))",
                Suggestion.sentence(for: node.text ?? "", among: legal, noun: "access mode"))
            return nil
        }
    }
}

extension PersistentVolume {
    /// Its claim is gone, and no other can use it. A volume is Failed if it was released and could not be reclaimed.
    package var isReleased: Bool { phase == .released || phase == .failed }
}
