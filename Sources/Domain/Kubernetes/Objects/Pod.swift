import Indirection

// The parts of the Kubernetes Pod API that Rehearse models, from containers and volumes up to `PodSpec` and `Pod`.

package struct ContainerPort: Sendable, Equatable {
    package var name: String
    package var containerPort: Int
    /// A port on the node itself; nil if none is used.
    package var hostPort: Int?
    package var hostIP: String
    package var `protocol`: String

    package init(
        name: String = "", containerPort: Int, hostPort: Int? = nil, hostIP: String = "0.0.0.0",
        protocol: String = "TCP"
    ) {
        self.name = name
        self.containerPort = containerPort
        self.hostPort = hostPort
        self.hostIP = hostIP
        self.protocol = `protocol`
    }
}

/// Requests or limits of one container; nil if the manifest omits it, which is not the same as 0.
package struct ContainerResources: Sendable, Equatable {
    package var cpuMilli: Int?
    package var memoryBytes: Int?
    package var others: ResourceAmounts

    package init(cpuMilli: Int? = nil, memoryBytes: Int? = nil, others: ResourceAmounts = [:]) {
        self.cpuMilli = cpuMilli
        self.memoryBytes = memoryBytes
        self.others = others
    }

    /// The maximum of both values for each resource. A resource that only one side sets keeps that value.
    package func raised(to other: ContainerResources) -> ContainerResources {
        var others = others
        others.join(other.others, by: max)
        return ContainerResources(
            cpuMilli: [cpuMilli, other.cpuMilli].compactMap(\.self).max(),
            memoryBytes: [memoryBytes, other.memoryBytes].compactMap(\.self).max(), others: others)
    }
}

package struct Container: Sendable, Equatable {
    package var name: String
    package var image: String
    package var command: [String]
    package var arguments: [String]
    /// Nil uses the image's working directory.
    package var workingDirectory: String?
    package var requests: ContainerResources
    package var limits: ContainerResources
    package var ports: [ContainerPort]
    package var mounts: [VolumeMount]
    package var variables: [ContainerVariable]
    /// The names of the ConfigMaps in `envFrom`, whose keys all become environment variables.
    package var variableMaps: [String]
    /// Nil means `Always` if the image's tag is `latest` or absent, else `IfNotPresent`.
    package var imagePullPolicy: String?
    /// The hook that runs before SIGTERM. Its run time counts towards the grace period.
    package var preStop: PreStopHandler?
    /// Nil: the pod is Ready as soon as it runs.
    package var readinessProbe: ReadinessProbe?
    package var livenessProbe: LivenessProbe?
    /// The other probes don't run until this one has passed.
    package var startupProbe: LivenessProbe?
    /// `restartPolicy: Always` of an init container: a sidecar, which runs as long as the pod.
    package var isSidecar: Bool

    package init(
        name: String = "", image: String = "", command: [String] = [], arguments: [String] = [],
        requests: ContainerResources = ContainerResources(), limits: ContainerResources = ContainerResources(),
        ports: [ContainerPort] = [], mounts: [VolumeMount] = [], variables: [ContainerVariable] = [],
        variableMaps: [String] = [], imagePullPolicy: String? = nil,
        preStop: PreStopHandler? = nil, readinessProbe: ReadinessProbe? = nil, isSidecar: Bool = false
    ) {
        self.name = name
        self.image = image
        self.command = command
        self.arguments = arguments
        self.requests = requests
        self.limits = limits
        self.ports = ports
        self.mounts = mounts
        self.variables = variables
        self.variableMaps = variableMaps
        self.imagePullPolicy = imagePullPolicy
        self.preStop = preStop
        self.readinessProbe = readinessProbe
        self.isSidecar = isSidecar
    }
}

/// `lifecycle.preStop` of a container.
package enum PreStopHandler: Sendable, Equatable {
    case exec([String])
    /// Seconds.
    case sleep(Int)
    /// Such as `httpGet`.
    case other(String)
}

package struct VolumeMount: Sendable, Equatable {
    package var volume: String
    package var path: String
    /// The file or directory of the volume that is mounted; nil is all of it.
    package var subPath: String?

    package init(volume: String, path: String, subPath: String? = nil) {
        self.volume = volume
        self.path = path
        self.subPath = subPath
    }
}

/// An environment variable of a container.
package struct ContainerVariable: Sendable, Equatable {
    package enum Source: Sendable, Equatable {
        case text(String)
        case configMap(name: String, key: String)
        /// A secret, or a value known only at run time, such as the pod's address.
        case other
    }

    package var name: String
    package var source: Source

    package init(name: String, source: Source) {
        self.name = name
        self.source = source
    }
}

/// A volume of a pod, and its source.
package struct PodVolume: Sendable, Equatable {
    package enum Source: Sendable, Equatable {
        case claim(String)
        case configMap(String)
        /// Lasts as long as the pod. An in-memory volume is also lost when the worker reboots.
        case emptyDir(inMemory: Bool)
        /// A directory of the worker.
        case hostPath(String)
        /// Such as `nfs` or `secret`; for `csi` and `ephemeral`, the driver.
        case other(String)
    }

    package var name: String
    package var source: Source

    package init(name: String, source: Source) {
        self.name = name
        self.source = source
    }
}

package struct OwnerReference: Sendable, Equatable {
    package var kind: String
    package var name: String
    package var uid: String
    package var isController: Bool

    package init(kind: String, name: String, uid: String = "", isController: Bool = true) {
        self.kind = kind
        self.name = name
        self.uid = uid
        self.isController = isController
    }
}

/// `spec.resources`: the resources that all containers of a pod share. Only current releases support it.
package struct PodLevelResources: Sendable, Equatable {
    package var requests: ContainerResources
    package var limits: ContainerResources

    package init(
        requests: ContainerResources = ContainerResources(), limits: ContainerResources = ContainerResources()
    ) {
        self.requests = requests
        self.limits = limits
    }
}

/// `spec` of a pod or of a pod template.
package struct PodSpec: Sendable, Equatable {
    package var containers: [Container]
    package var initContainers: [Container]
    package var podLevel: PodLevelResources?
    /// The overhead of the pod's runtime class.
    package var overhead: ContainerResources
    package var nodeSelector: Labels
    package var affinity: Affinity
    package var tolerations: [Toleration]
    package var topologySpreadConstraints: [TopologySpreadConstraint]
    package var volumes: [PodVolume]
    /// Seconds between SIGTERM and SIGKILL.
    package var terminationGraceSeconds: Int
    package var priority: Int
    package var hostNetwork: Bool
    package var hostname: String?
    package var subdomain: String?

    package init(
        containers: [Container] = [], initContainers: [Container] = [], podLevel: PodLevelResources? = nil,
        overhead: ContainerResources = ContainerResources(), nodeSelector: Labels = [:],
        affinity: Affinity = Affinity(), tolerations: [Toleration] = [],
        topologySpreadConstraints: [TopologySpreadConstraint] = [], volumes: [PodVolume] = [],
        terminationGraceSeconds: Int = 30, priority: Int = 0, hostNetwork: Bool = false, hostname: String? = nil,
        subdomain: String? = nil
    ) {
        self.containers = containers
        self.initContainers = initContainers
        self.podLevel = podLevel
        self.overhead = overhead
        self.nodeSelector = nodeSelector
        self.affinity = affinity
        self.tolerations = tolerations
        self.topologySpreadConstraints = topologySpreadConstraints
        self.volumes = volumes
        self.terminationGraceSeconds = terminationGraceSeconds
        self.priority = priority
        self.hostNetwork = hostNetwork
        self.hostname = hostname
        self.subdomain = subdomain
    }

    /// The names of the claims that the pod's volumes refer to, in order.
    package var claimNames: [String] {
        volumes.compactMap { volume in
            if case .claim(let name) = volume.source { name } else { nil }
        }
    }
}

package struct PodTemplate: Sendable, Equatable {
    package var labels: Labels
    package var annotations: Labels
    package var spec: PodSpec

    package init(labels: Labels = [:], annotations: Labels = [:], spec: PodSpec = PodSpec()) {
        self.labels = labels
        self.annotations = annotations
        self.spec = spec
    }
}

/// A Pod object.
package struct Pod: Sendable, Equatable {
    package enum Phase: String, Sendable, CaseIterable {
        case pending = "Pending"
        case running = "Running"
        case succeeded = "Succeeded"
        case failed = "Failed"
        case unknown = "Unknown"
    }

    package var namespace: String
    package var name: String
    package var uid: String
    package var labels: Labels
    package var owners: [OwnerReference]
    /// Nil while unscheduled.
    package var nodeName: String?
    /// `metadata.deletionTimestamp` is set: shown as Terminating.
    package var isTerminating: Bool
    package var phase: Phase
    /// The Ready condition.
    package var ready: Bool
    package var podIP: String?
    /// The spec is large and the scheduler copies pods often, so it is stored behind a reference.
    private var boxedSpec: Indirect<PodSpec>

    package var spec: PodSpec {
        @inline(__always) _read { yield boxedSpec.wrappedValue }
        set { boxedSpec.wrappedValue = newValue }
    }

    package init(
        namespace: String = "default", name: String, uid: String = "", labels: Labels = [:],
        owners: [OwnerReference] = [],
        nodeName: String? = nil, isTerminating: Bool = false, phase: Phase = .pending, ready: Bool = false,
        podIP: String? = nil, spec: PodSpec = PodSpec()
    ) {
        self.namespace = namespace
        self.name = name
        self.uid = uid
        self.labels = labels
        self.owners = owners
        self.nodeName = nodeName
        self.isTerminating = isTerminating
        self.phase = phase
        self.ready = ready
        self.podIP = podIP
        boxedSpec = Indirect(wrappedValue: spec)
    }

    package var controller: OwnerReference? { owners.first(where: \.isController) }

    /// Succeeded or Failed: the scheduler and the kubelet no longer count the pod.
    package var isFinished: Bool { phase == .succeeded || phase == .failed }
}
