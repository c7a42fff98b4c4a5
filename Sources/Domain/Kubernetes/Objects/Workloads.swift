/// Whether pods start and stop one after another, or all at once.
package enum PodManagementPolicy: String, Sendable, CaseIterable {
    case orderedReady = "OrderedReady"
    case parallel = "Parallel"
}

package enum StatefulSetUpdateStrategy: Sendable, Equatable {
    case onDelete
    /// All pods are deleted together, and new ones are created once all are gone (behind a feature gate since 1.37).
    case recreate
    /// Ordinals below the partition stay at the old revision.
    case rollingUpdate(partition: Int)
}

/// A StatefulSet. A Deployment whose pod mounts its own PersistentVolumeClaim also keeps its data across restarts, so
/// this type represents it too. `controller` tells the two apart.
package struct StatefulSet: Sendable, Equatable {
    package enum Controller: String, Sendable {
        case statefulSet = "StatefulSet"
        /// A pod's successor is created, under another name, as soon as the pod is deleted.
        case deployment = "Deployment"
    }

    package var controller = Controller.statefulSet
    package var namespace: String
    package var name: String
    package var uid: String
    package var replicas: Int
    /// `spec.ordinals.start`: the number in the first pod's name. Ordinals here still count from 0.
    package var firstNumber = 0
    package var selector: LabelSelector
    package var serviceName: String
    package var podManagementPolicy: PodManagementPolicy
    package var updateStrategy: StatefulSetUpdateStrategy
    /// How long a pod must be Ready before the next one is handled. Not supported in v1.17.
    package var minReadySeconds = 0
    /// How many pods may be unavailable during a rolling update. Not supported in v1.17.
    package var maxUnavailable = 1
    package var template: PodTemplate
    /// Each template yields one claim per pod, named after the template and the pod. `name` is the template's name.
    package var volumeClaimTemplates: [PersistentVolumeClaim]

    /// Its name for kubectl, such as `statefulset/redis`.
    package var resource: String { "\(controller == .deployment ? "deployment" : "statefulset")/\(name)" }

    /// The pods that its controller replaces after a change of the template.
    package var replacedOrdinals: Range<Int> {
        switch updateStrategy {
        case .onDelete: 0..<0
        case .recreate: 0..<replicas
        case .rollingUpdate(let partition): min(max(0, partition), replicas)..<replicas
        }
    }

    /// Whether the controller replaces every pod after a change of the template.
    package var rollsOutByItself: Bool { replacedOrdinals.count == replicas }

    /// Whether `rehearse apply` can choose the order in which all its pods are replaced. It can't if the user has set a
    /// partition, which is meant to keep some pods at the old revision.
    package var isSteerable: Bool { controller != .deployment && (rollsOutByItself || updateStrategy == .onDelete) }

    package init(
        namespace: String = "default", name: String, uid: String = "", replicas: Int = 1,
        selector: LabelSelector = LabelSelector(), serviceName: String = "",
        podManagementPolicy: PodManagementPolicy = .orderedReady,
        updateStrategy: StatefulSetUpdateStrategy = .rollingUpdate(partition: 0), template: PodTemplate = PodTemplate(),
        volumeClaimTemplates: [PersistentVolumeClaim] = []
    ) {
        self.namespace = namespace
        self.name = name
        self.uid = uid
        self.replicas = replicas
        self.selector = selector
        self.serviceName = serviceName
        self.podManagementPolicy = podManagementPolicy
        self.updateStrategy = updateStrategy
        self.template = template
        self.volumeClaimTemplates = volumeClaimTemplates
    }
}

/// A ReplicaSet, ReplicationController or Deployment. The scheduler uses its selector to spread its pods over nodes.
package struct OtherWorkload: Sendable, Equatable {
    package enum Kind: String, Sendable, CaseIterable {
        case replicaSet = "ReplicaSet"
        case replicationController = "ReplicationController"
        case deployment = "Deployment"
    }

    package var kind: Kind
    package var namespace: String
    package var name: String
    package var replicas: Int
    package var selector: LabelSelector

    package init(kind: Kind, namespace: String = "default", name: String, replicas: Int = 1, selector: LabelSelector) {
        self.kind = kind
        self.namespace = namespace
        self.name = name
        self.replicas = replicas
        self.selector = selector
    }
}
