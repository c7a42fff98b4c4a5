import DiscreteEvent
import Kubernetes
import SystemModel

extension KubernetesModelReader {
    /// The environment with defaults filled in from the release, the workers and the deployment.
    func completed(_ environment: Environment, _ deployment: KubernetesDeployment) -> Environment {
        var environment = environment
        if environment.kubernetes.nodeMonitorGrace == nil, let release {
            environment.kubernetes.nodeMonitorGrace = .constant(Double(release.nodeMonitorGraceSeconds) * 1e9)
            environment.recordDefault(
                "kubernetesTimings.nodeMonitorGrace", "\(release.nodeMonitorGraceSeconds)s",
                "the default of \(release)")
        }
        if !deployment.rhythm.removesAtStatusSync { environment.setPromptRemoval(insteadOf: SettingsReader.builtIn) }
        resolveStartTimes(&environment, deployment)
        environment.setDNSCache(from: manifests.objects.configMaps)
        // The first worker that reports a kernel version decides for all.
        if let kernel = manifests.objects.nodes.lazy.compactMap(\.kernelVersion).first {
            environment.setLinearSynTimeouts(of: kernel)
        }
        // Pods communicate over virtual networks with frames of at most 1500 bytes.
        environment.setDelayedAcknowledgements(byDefault: false)
        return environment
    }

    /// Fills in omitted start and stop times from the container runtime's defaults, or from the pods' own timestamps.
    private func resolveStartTimes(_ environment: inout Environment, _ deployment: KubernetesDeployment) {
        let asksRegistry = deployment.containers.contains { ImagePull(of: $0) == .always }
        // One worker's runtime decides for all.
        let workers = manifests.objects.nodes.filter { !$0.isControlPlane } + manifests.objects.nodes
        let name = workers.lazy.compactMap(\.runtimeVersion).first { ContainerRuntime($0) != nil }
        let rules = KubernetesRelease(major: 1, minor: deployment.version == .v117 ? 17 : 35)
        let runtime = name.flatMap { ContainerRuntime($0) } ?? ContainerRuntime(usualIn: release ?? rules)
        let defaults = StartDefaults(runtime: runtime, name: name, asksRegistry: asksRegistry)
        defaults.fillIn(&environment, insteadOf: SettingsReader.builtIn)
        ObservedPodTimings(manifests, deployment.roster, deployment.containers)
            .fillIn(&environment, asksRegistry: asksRegistry) {
                $0 == SettingsReader.builtIn || $0 == defaults.source
            }
    }
}
