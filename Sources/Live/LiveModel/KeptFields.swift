/// The fields of Kubernetes objects that an import keeps. A field that the model starts to read must be added here.
///
/// In an `AllowList`, a string names fields that are kept whole, a dictionary filters nested fields, and `+` joins two
/// lists. The key `*` matches every other field that is a mapping.
///
/// `ServerTexts` cleans the free text that these lists keep: commands, variables, paths, mount options and ConfigMaps.
enum KeptFields {
    /// Nil for a kind that the model doesn't read.
    ///
    /// - Parameter isOfServers: whether the object is a server's pod, one of their workloads, or the failback job.
    static func of(_ kind: String, isOfServers: Bool) -> AllowList? {
        let fields: AllowList
        switch kind {
        case "Pod": fields = isOfServers ? ["spec": serverPod, "status": serverStatus] : otherPod
        case "StatefulSet", "Deployment", "ReplicaSet":
            fields = ["spec": isOfServers ? serverWorkload : "replicas selector", "status": "updateRevision"]
        case "CronJob" where isOfServers: fields = cronJob
        case "ConfigMap": fields = "data"
        case "Service": fields = service
        case "PodDisruptionBudget": fields = ["spec": "selector minAvailable maxUnavailable unhealthyPodEvictionPolicy"]
        case "NetworkPolicy": fields = ["spec": "podSelector policyTypes ingress egress"]
        case "PersistentVolumeClaim": fields = claim
        case "PersistentVolume": fields = volume
        case "StorageClass": fields = storageClass
        case "Node": fields = node
        case "HorizontalPodAutoscaler": fields = ["spec": "scaleTargetRef"]
        case "VerticalPodAutoscaler": fields = ["spec": "targetRef updatePolicy"]
        case "Namespace", "UnlistedObjects": fields = [:]
        default: return nil
        }
        return "apiVersion kind" + ["metadata": metadata] + fields
    }

    // MARK: Metadata

    private static let metadata: AllowList =
        "name namespace uid labels deletionTimestamp ownerReferences" + ["annotations": annotations]

    private static let annotations = AllowList.entries { key in
        knownAnnotations.contains(key) || key.hasSuffix("role") || key.hasPrefix("checksum/")
    }

    private static let knownAnnotations: Set<String> = [
        "meta.helm.sh/release-name", "scheduler.alpha.kubernetes.io/preferAvoidPods",
        "csi.volume.kubernetes.io/nodeid", "service.alpha.kubernetes.io/tolerate-unready-endpoints",
        "volume.kubernetes.io/selected-node", "volume.beta.kubernetes.io/storage-class",
        "volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner",
        "pv.kubernetes.io/provisioned-by", "storageclass.kubernetes.io/is-default-class",
        "storageclass.beta.kubernetes.io/is-default-class", "prometheus.io/scrape", "prometheus.io/port",
    ]

    // MARK: Pods

    private static let scheduling: AllowList = """
        nodeName nodeSelector affinity tolerations topologySpreadConstraints priority resources overhead hostNetwork
        terminationGracePeriodSeconds
        """
    private static let scheduledContainer: AllowList = "name resources ports restartPolicy"
    private static let scheduledStatus: AllowList = "name resources allocatedResources"
    private static let conditions: AllowList = "type status reason lastTransitionTime"

    /// A pod that runs no server matters only for scheduling.
    private static let otherPod: AllowList = [
        "spec": scheduling + [
            "containers": scheduledContainer, "initContainers": scheduledContainer,
            "volumes": "name persistentVolumeClaim" + ["*": "driver medium"],
        ],
        "status": "phase podIP" + [
            "conditions": conditions, "containerStatuses": scheduledStatus, "initContainerStatuses": scheduledStatus,
        ],
    ]

    /// `rehearse diff` compares whole pod templates, so this includes settings that no simulation uses.
    private static let serverPod: AllowList =
        scheduling + """
            hostname subdomain imagePullSecrets securityContext serviceAccountName automountServiceAccountToken
            priorityClassName runtimeClassName schedulerName restartPolicy dnsPolicy dnsConfig enableServiceLinks
            shareProcessNamespace hostAliases readinessGates
            """ + ["containers": serverContainer, "initContainers": serverContainer, "volumes": serverVolume]

    private static let serverContainer: AllowList =
        scheduledContainer + "image imagePullPolicy command args env envFrom workingDir volumeMounts securityContext"
        + [
            "readinessProbe": probe, "livenessProbe": probe, "startupProbe": probe,
            "lifecycle": ["preStop": handler, "postStart": handler],
        ]

    /// The action of a probe or a lifecycle hook.
    private static let handler: AllowList = "exec sleep tcpSocket grpc" + ["httpGet": "path port scheme"]
    private static let probe: AllowList =
        handler + """
            initialDelaySeconds periodSeconds timeoutSeconds successThreshold failureThreshold
            terminationGracePeriodSeconds
            """

    private static let serverVolume: AllowList =
        "name persistentVolumeClaim configMap secret projected downwardAPI emptyDir hostPath nfs" + ["*": "driver"]

    private static let containerState: AllowList = ["*": "reason startedAt finishedAt"]
    private static let containerStatus: AllowList =
        scheduledStatus + "ready restartCount image imageID" + ["state": containerState, "lastState": containerState]
    private static let serverStatus: AllowList =
        "phase reason podIP podIPs hostIP" + [
            "conditions": conditions, "containerStatuses": containerStatus, "initContainerStatuses": containerStatus,
        ]

    // MARK: Workloads

    private static let template: AllowList = ["metadata": metadata, "spec": serverPod]

    private static let serverWorkload: AllowList =
        "replicas ordinals selector serviceName podManagementPolicy updateStrategy strategy minReadySeconds" + [
            "template": template, "volumeClaimTemplates": claim + ["metadata": metadata],
        ]

    private static let cronJob: AllowList = [
        "spec": "schedule suspend" + ["jobTemplate": ["spec": ["template": template]]],
        "status": "active lastScheduleTime lastSuccessfulTime", "metadata": metadata + "creationTimestamp",
    ]

    private static let service: AllowList = [
        "spec": "type selector ports clusterIP clusterIPs externalIPs publishNotReadyAddresses",
        "status": "loadBalancer",
    ]

    // MARK: Storage and workers

    private static let claim: AllowList = [
        "spec": "accessModes resources storageClassName volumeMode selector volumeName", "status": "phase",
    ]

    /// A PersistentVolume. Volume sources other than NFS and CSI keep their key, but lose their content.
    private static let volume: AllowList = [
        "spec": """
        capacity accessModes storageClassName volumeMode persistentVolumeReclaimPolicy mountOptions nodeAffinity nfs
        """ + [
            "claimRef": "namespace name uid", "csi": "driver volumeHandle" + ["volumeAttributes": parameters], "*": [:],
        ],
        "status": "phase",
    ]

    /// The creation time decides between several default classes.
    private static let storageClass: AllowList =
        "provisioner volumeBindingMode allowedTopologies" + [
            "parameters": parameters, "metadata": metadata + "creationTimestamp",
        ]

    /// StorageClass parameters and CSI volume attributes. They may contain credentials, so only those that describe the
    /// protocol, the export and the replication are kept.
    private static let parameters = AllowList.entries { key in
        [
            "protocol", "type", "backend", "backendtype", "storagetype", "nfsresources", "csi.storage.k8s.io/fstype",
            "csi.storage.k8s.io/csi-driver-name", "server", "ip", "share", "path", "volume", "replication-type",
            "skuname", "storageaccounttype",
        ].contains(key.lowercased())
    }

    private static let node: AllowList = [
        "spec": "taints unschedulable podCIDR providerID",
        "status": "allocatable capacity images addresses" + [
            "conditions": conditions, "nodeInfo": "kubeletVersion kernelVersion containerRuntimeVersion",
        ],
    ]
}
