/// The kind of storage behind a volume, whichever driver mounts it.
package enum StorageKind: Sendable, Equatable {
    /// A file system of the worker: its own disk, or one that is attached to it.
    case disk
    /// Mounted over NFS: every flush is a round trip to a server.
    case nfs
    /// Another kind of network storage, by name, whose delays and locks have not been measured.
    case unknown(String)

    /// Drivers and provisioners that mount NFS.
    private static let nfsDrivers = [
        "efs.csi.aws.com", "openebs.io/nfsrwx", "fuseim.pri/ifs", "filestore.csi.storage.gke.io",
        "com.google.csi.filestore", "nasplugin.csi.alibabacloud.com", "alicloud/nas", "sfsturbo.csi.everest.io",
        "nas.csi.everest.io", "com.tencent.cloud.csi.cfs", "fsx.openzfs.csi.aws.com", "fss.csi.oraclecloud.com",
        "oracle.com/oci-fss", "vpc.file.csi.ibm.io", "ibm.io/ibmc-file", "csi-isilon.dellemc.com",
        "aws-efs.csi.aws.com", "openebs.io/provisioner-nfs",
    ]

    /// A part of a driver's name, and the display name of its storage.
    private static let otherNetworkStorage: [(part: String, name: String)] = [
        ("smb", "SMB"), ("cifs", "SMB"), ("azure-file", "SMB (Azure Files)"),
        ("file.csi.azure.com", "SMB (Azure Files)"),
        ("azureFile", "SMB (Azure Files)"), ("blob.csi.azure.com", "object storage (Azure Blob)"),
        ("gcsfuse", "object storage (Cloud Storage)"), ("s3", "object storage (S3)"), ("oss", "object storage (OSS)"),
        ("objectstorage", "object storage"), ("cephfs", "CephFS"), ("glusterfs", "GlusterFS"), ("lustre", "Lustre"),
        ("fsx.csi.aws.com", "Lustre"), ("juicefs", "JuiceFS"), ("seaweedfs", "SeaweedFS"), ("beegfs", "BeeGFS"),
        ("quobyte", "Quobyte"), ("weka", "WekaFS"), ("gpfs", "Storage Scale"), ("spectrumscale", "Storage Scale"),
        ("sshfs", "SSHFS"), ("moosefs", "MooseFS"), ("rclone", "object storage (rclone)"),
    ]

    /// Drivers that mount NFS only if a parameter starts with one of these values.
    private static let configurableDrivers: [(driver: String, parameter: String, nfsValues: [String])] = [
        ("file.csi.azure.com", "protocol", ["nfs"]), ("kubernetes.io/azure-file", "protocol", ["nfs"]),
        ("blob.csi.azure.com", "protocol", ["nfs"]), ("csi.trident.netapp.io", "backendType", ["ontap-nas"]),
        ("netapp.io/trident", "backendType", ["ontap-nas"]), ("csi.hpe.com", "nfsResources", ["true"]),
        ("csi-powerstore.dellemc.com", "csi.storage.k8s.io/fstype", ["nfs"]),
        ("csi-unity.dellemc.com", "protocol", ["nfs"]), ("manila.csi.openstack.org", "type", ["nfs"]),
        ("everest-csi-provisioner", "csi.storage.k8s.io/csi-driver-name", ["nas.", "sfsturbo."]),
        ("csi.san.synology.com", "protocol", ["nfs"]), ("pure-csi", "backend", ["file"]),
        ("csi.nutanix.com", "storageType", ["nutanixfiles"]), ("com.nutanix.csi", "storageType", ["nutanixfiles"]),
    ]

    /// - Parameters:
    ///   - driver: a CSI driver, a provisioner, or a kind of volume that is built into Kubernetes.
    ///   - parameters: the class's parameters, or the volume's attributes.
    ///   - isShared: several workers may write to it (ReadWriteMany).
    package init(driver: String, parameters: Labels = [:], isShared: Bool = false) {
        func hasParameter(_ name: String, _ valuePrefixes: [String]) -> Bool {
            parameters.entries.contains { entry in
                entry.key.lowercased() == name.lowercased()
                    && valuePrefixes.contains { entry.value.lowercased().hasPrefix($0) }
            }
        }
        let name = driver.lowercased()
        let isObjectStorage = hasParameter("csi.storage.k8s.io/csi-driver-name", ["obs."])
        let isSMB = hasParameter("protocol", ["smb", "cifs"])
        let isConfiguredForNFS = StorageKind.configurableDrivers.contains {
            $0.driver == name && hasParameter($0.parameter, $0.nfsValues)
        }
        // Longhorn exports shared volumes over NFS (share-manager).
        let isExported = name == "driver.longhorn.io" && isShared
        if isConfiguredForNFS || isExported || name.contains("nfs") || StorageKind.nfsDrivers.contains(name) {
            self = .nfs
        } else if isObjectStorage || isSMB {
            self = .unknown(isSMB ? "SMB" : "object storage")
        } else if let other = StorageKind.otherNetworkStorage.first(where: { name.contains($0.part.lowercased()) }) {
            self = .unknown(other.name)
        } else {
            self = .disk
        }
    }
}
