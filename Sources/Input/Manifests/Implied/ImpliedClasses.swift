package import InputFields
package import Kubernetes
import SavedText

/// Infers the StorageClasses that claims use but the manifests lack. A dump of pods and volumes usually omits the
/// classes, and without them the simulated pods would stay Pending.
package struct ImpliedClasses {
    private let manifests: ManifestSet
    private var objects: ClusterObjects { manifests.objects }

    /// The annotation in which CSI drivers record their node ids.
    private static let driversAnnotation = "csi.volume.kubernetes.io/nodeid"

    package init(_ manifests: ManifestSet) { self.manifests = manifests }

    /// Provisioners by a substring of the class names that charts, clouds and guides commonly use. The first match
    /// wins, so the order matters.
    private static let commonProvisioners: [(part: String, provisioner: String)] = [
        ("juicefs", "csi.juicefs.com"), ("azurefile-csi-nfs", "nfs.csi.k8s.io"), ("efs", "efs.csi.aws.com"),
        ("azurefile", "file.csi.azure.com"), ("filestore", "filestore.csi.storage.gke.io"),
        ("standard-rwx", "filestore.csi.storage.gke.io"), ("premium-rwx", "filestore.csi.storage.gke.io"),
        ("enterprise-rwx", "filestore.csi.storage.gke.io"), ("zonal-rwx", "filestore.csi.storage.gke.io"),
        ("csi-nas", "nas.csi.everest.io"), ("csi-sfsturbo", "sfsturbo.csi.everest.io"),
        ("alicloud-nas", "nasplugin.csi.alibabacloud.com"), ("alibabacloud-cnfs-nas", "nasplugin.csi.alibabacloud.com"),
        ("ibmc-file", "ibm.io/ibmc-file"), ("ibmc-vpc-file", "vpc.file.csi.ibm.io"),
        ("oci-fss", "fss.csi.oraclecloud.com"), ("ceph-filesystem", "cephfs.csi.ceph.com"),
        ("nfs", "nfs.csi.k8s.io"), ("smb", "smb.csi.k8s.io"), ("cifs", "smb.csi.k8s.io"),
        ("cephfs", "cephfs.csi.ceph.com"), ("local-path", "rancher.io/local-path"), ("gp2", "ebs.csi.aws.com"),
        ("gp3", "ebs.csi.aws.com"), ("ebs", "ebs.csi.aws.com"), ("standard-rwo", "pd.csi.storage.gke.io"),
        ("premium-rwo", "pd.csi.storage.gke.io"), ("managed-csi", "disk.csi.azure.com"),
        ("managed-premium", "disk.csi.azure.com"), ("longhorn", "driver.longhorn.io"),
        ("openebs-hostpath", "openebs.io/local"), ("microk8s-hostpath", "microk8s.io/hostpath"),
        ("csi-hostpath", "hostpath.csi.k8s.io"), ("local-hostpath", "openebs.io/local"), ("topolvm", "topolvm.io"),
    ]

    private static func commonProvisioner(_ name: String) -> String? {
        // Docker Desktop's class. Longer names with this word belong to drivers that tie a pod to its worker.
        if name == "hostpath" { return "docker.io/hostpath" }
        return commonProvisioners.first { name.lowercased().contains($0.part) }?.provisioner
    }

    /// The classes that claims name but the manifests lack. Volume binding waits for the pod, as it now does on all
    /// large clouds.
    package func classes(of claims: [PersistentVolumeClaim]) -> [StorageClass] {
        var implied: [StorageClass] = []
        for claim in claims where isMissing(claim) {
            let name = claim.storageClass ?? "default"
            guard !implied.contains(where: { $0.name == name }) else { continue }
            implied.append(
                StorageClass(
                    name: name,
                    provisioner: provisioner(of: name) ?? Self.commonProvisioner(name)
                        ?? StorageClass.unknownProvisioner,
                    bindingMode: .waitForFirstConsumer,
                    isDefault: claim.storageClass == nil))
        }
        return implied
    }

    /// Reports claims for a missing class when other classes are listed: probably a typo, so no volume is provisioned.
    package func findings(of claims: [PersistentVolumeClaim]) -> [Finding] {
        let listedNames = objects.storageClasses.map(\.name)
        var unusedNames: [String] = []
        for claim in claims where isMissing(claim) {
            guard let name = claim.storageClass, !unusedNames.contains(name) else { continue }
            let isUsed =
                objects.persistentVolumes.contains { $0.storageClass == name }
                || objects.persistentVolumeClaims.contains { $0.storageClass == name && $0.phase == .bound }
            if !isUsed { unusedNames.append(name) }
        }
        guard !listedNames.isEmpty else { return [] }
        return unusedNames.map { name in
            Finding(
                .missingStorageClass, .problem, "storageclass/\(name)",
                "claims request it, but it is not among the StorageClasses of the manifests: without it their pods "
                    + "stay Pending; here it is assumed to exist",
                advice: Suggestion.nearest(to: name, among: listedNames).map { "did you mean \($0)?" }
                    ?? "add it, or use one of \(listedNames.prefix(5).joined(separator: ", "))")
        }
    }

    /// True if no listed volume or class can serve the claim.
    private func isMissing(_ claim: PersistentVolumeClaim) -> Bool {
        guard let name = claim.storageClass else {
            return !objects.storageClasses.contains(where: \.isDefault) && !mayHaveVolume(forClassless: claim)
        }
        return !name.isEmpty && !objects.storageClasses.contains { $0.name == name }
            && !objects.persistentVolumes.contains { $0.storageClass == name && $0.claim == nil }
    }

    /// Manifests often have the volumes of other applications, which have a class or a claim of their own.
    private func mayHaveVolume(forClassless claim: PersistentVolumeClaim) -> Bool {
        guard objects.pods.isEmpty, objects.nodes.isEmpty else { return !objects.persistentVolumes.isEmpty }
        let rivals: Int = objects.persistentVolumeClaims.count {
            ($0.storageClass ?? "").isEmpty && !$0.name.hasPrefix(claim.name)
        }
        return objects.persistentVolumes.count(where: \.storageClass.isEmpty) > rivals
    }

    /// The provisioner that the class's volumes or claims record, or else the first disk driver that a worker lists.
    private func provisioner(of name: String) -> String? {
        let volumes = manifests.sources.lazy.filter { $0.kind == "PersistentVolume" }.map(\.node)
        let volume = volumes.first { $0["spec"]?["storageClassName"]?.text == name }
        if let text = volume?["metadata"]?["annotations"]?["pv.kubernetes.io/provisioned-by"]?.text { return text }
        // The controller records the provisioner in an annotation on the claim.
        let annotationKeys = [
            "volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner",
        ]
        for source in manifests.sources
        where source.kind == "PersistentVolumeClaim" && source.node["spec"]?["storageClassName"]?.text == name {
            let annotations = source.node["metadata"]?["annotations"]
            if let text = annotationKeys.lazy.compactMap({ annotations?[$0]?.text }).first { return text }
        }
        let driversJSON = objects.nodes.lazy.compactMap { $0.annotations[Self.driversAnnotation] }.first ?? ""
        // The annotation is a JSON object whose keys are the drivers' names.
        return driversJSON.split(separator: "\"").map(String.init).first {
            VolumeTopology(provisioner: $0) != .everywhere
        }
    }

    /// Describes which workers can mount the volumes of a claim, if that had to be inferred.
    ///
    /// - Parameter objects: the objects, including the implied classes.
    package func reach(of claim: PersistentVolumeClaim, _ objects: ClusterObjects) -> ModelStatement? {
        guard let storageClass = VolumeBinder.storageClass(of: claim, in: objects), storageClass.provisions else {
            return nil
        }
        let isListed = self.objects.storageClasses.contains { $0.name == storageClass.name }
        let name = claim.storageClass.map { "StorageClass \($0)" } ?? "the default StorageClass"
        let location: String
        switch storageClass.reach {
        case .everywhere:
            if isListed { return nil }
            return statement(claim, "\(name) is not among the manifests: every node is assumed to reach its volumes")
        case .node: location = "on the worker where it is first placed"
        case .zone:
            let hasZoneLabels = objects.nodes.contains { storageClass.reach.affinity(to: $0) != nil }
            location =
                hasZoneLabels
                ? "in the zone where it is first placed"
                : "in its first zone (but no node has a zone label, so it can move anywhere)"
        }
        let effect = "its volumes keep a pod \(location)"
        guard isListed else {
            return statement(
                claim,
                "\(name) is not among the manifests, and is assumed to use \(storageClass.provisioner): \(effect)")
        }
        return statement(claim, "\(name) uses \(storageClass.provisioner): \(effect)")
    }

    private func statement(_ claim: PersistentVolumeClaim, _ text: String) -> ModelStatement {
        ModelStatement("persistentvolumeclaim/\(claim.name)", text)
    }
}
