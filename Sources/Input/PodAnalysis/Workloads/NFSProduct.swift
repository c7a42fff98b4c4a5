import SavedText
import SystemModel

/// Recognises the managed and highly available NFS services, which outlive the failure of a host.
package enum NFSProduct {
    /// Parts of the names of their drivers, provisioners and servers.
    private static let known: [(name: String, parts: [String])] = [
        (NFSService.regionalProduct, ["efs.csi.aws.com", ".efs."]),
        ("Amazon FSx", ["fsx.openzfs.csi.aws.com", ".fsx."]),
        ("Filestore", ["filestore.csi.storage.gke.io", "com.google.csi.filestore"]),
        ("Azure Files", ["file.csi.azure.com", "kubernetes.io/azure-file", ".file.core.windows.net"]),
        ("Azure Blob Storage", ["blob.csi.azure.com", ".blob.core.windows.net"]),
        ("NetApp", ["netapp.io"]),
        ("Alibaba Cloud NAS", ["nasplugin.csi.alibabacloud.com", "alicloud/nas", ".nas.aliyuncs.com"]),
        ("Huawei Cloud SFS", ["csi.everest.io", "everest-csi-provisioner"]),
        ("Tencent Cloud CFS", ["com.tencent.cloud.csi.cfs"]),
        ("OCI File Storage", ["fss.csi.oraclecloud.com", "oracle.com/oci-fss"]),
        ("IBM Cloud File Storage", ["vpc.file.csi.ibm.io", "ibm.io/ibmc-file"]),
        ("Dell storage", [".dellemc.com"]),
        ("Pure Storage", ["pure-csi"]),
        ("Nutanix Files", ["csi.nutanix.com", "com.nutanix.csi"]),
        ("Longhorn", ["driver.longhorn.io"]),
    ]

    /// - Parameter source: a driver, a provisioner or a server's address.
    static func name(of source: String) -> String? {
        let lowercased: String = source.lowercased()
        return known.first { product in product.parts.contains { TextBytes.has($0, in: lowercased) } }?.name
    }

    /// The product of several volumes; nil if any of them is on a plain NFS server.
    package static func common(to names: [String?]) -> String? {
        names.contains(nil) ? nil : names.compactMap(\.self).first
    }
}
