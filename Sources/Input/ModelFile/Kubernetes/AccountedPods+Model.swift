import DiscreteEvent
import InputFields
import Kubernetes
import Manifests
import ModelSources
import PodAnalysis
import RedisText
import SavedText
import Settings
import SystemModel

extension AccountedPods {
    /// Assembles the model that the manifests and the environment describe.
    ///
    /// - Parameter setsInRollout: the indices of the sets that still have pods of an older revision.
    func draft(setsInRollout: Set<Int>) -> ModelDraft {
        let model: SystemModel = model()
        var allNotes: Notes = manifests.remarks(about: deployment.roster.sets)
        if directory.environment == nil {
            allNotes.assume(
                "environment.yaml", "there is none; rehearse check \(directory.path) --starter prints a starter file")
        }
        allNotes += notes
        allNotes.findings += NeighbouringClusters(of: pods[0], in: deployment).findings
        var structure: ServerFactsReader.Structure = structure
        structure.setsInRollout = setsInRollout
        return ModelDraft(
            model: model, directory: directory, structure: structure, conf: conf,
            confOfServer: { server in pods[deployment.roster.seats[server].set].conf }, notes: allNotes)
    }

    private func model() -> SystemModel {
        // As the user wrote it. `file` also has the values that were derived from the manifests.
        let fileAsWritten: EnvironmentFile = cluster.serverSets.input.file
        let shape: ClusterShape = cluster.shape
        let observed: InitialClusterState? = cluster.listed?.initialState(cluster.roster, shape)
        var model = SystemModel(
            name: name, engine: file.engine, conf: conf.conf, shape: shape, deployment: .kubernetes(deployment),
            environment: completedEnvironment(),
            initialState: fileAsWritten.initialState(
                shape, nodes: deployment.objects.nodes.map(\.name), observed: observed))
        model.evidence.roles = cluster.roles
        model.evidence.hasStaleAddresses = hasStaleAddresses
        model.evidence.placement = fileAsWritten.placement.isEmpty ? .manifest : .file
        if deployment.placement == nil { model.evidence.placement = .unknown }
        model.evidence.workers = manifests.objects.nodes.isEmpty ? .unknown : .manifest
        model.servers = servers
        let recordings: [NamedRecording] = (try? NamedRecording.all(among: directory.files.values)) ?? []
        LearnedTimings(recordings, for: model)?.apply(to: &model.environment)
        // Even if it matches no pod, CLUSTER NODES shows that the cluster exists.
        if let epoch = directory.listing?.initialState.currentEpoch, model.initialState.currentEpoch == nil,
            !fileAsWritten.isResized
        {
            model.initialState.currentEpoch = max(epoch, model.initialState.currentEpoch(shape))
        }
        return model
    }

    /// A cluster is named after its workloads, so that the name is the same wherever its files are saved. `diff` pairs
    /// clusters by it. If there are too many workloads to list, the name in environment.yaml is better.
    private var name: String {
        let isChosenByOption = file.statefulSets.contains { if case .option = $0.location { true } else { false } }
        let maxListed = 3
        if deployment.roster.sets.count > maxListed, directory.environment != nil, !isChosenByOption,
            let name = file.name
        {
            return name
        }
        let names = deployment.roster.sets.map(\.name)
        let namespace = deployment.roster.namespace
        let workloads =
            names.count <= maxListed || isChosenByOption
            ? names.joined(separator: "+") : "\(names[0]) and \(names.count - 1) more"
        return namespace == "default" ? workloads : "\(namespace)/\(workloads)"
    }

    /// The environment with defaults filled in from the release, the workers and the deployment.
    private func completedEnvironment() -> Environment {
        var environment: Environment = file.environment
        if environment.operations.failback == nil { environment.operations.failback = failbackJob }
        if environment.kubernetes.nodeMonitorGrace == nil, let release {
            environment.kubernetes.nodeMonitorGrace = .constant(Double(release.nodeMonitorGraceSeconds) * 1e9)
            environment.recordDefault(
                "kubernetesTimings.nodeMonitorGrace", "\(release.nodeMonitorGraceSeconds)s",
                "the default of \(release)")
        }
        // Newer kubelets remove a stopped pod at once, not at their next status sync.
        if !deployment.rhythm.removesAtStatusSync { environment.setPromptRemoval(insteadOf: SettingsReader.builtIn) }
        resolveStartTimes(&environment)
        environment.setDNSCache(from: manifests.objects.configMaps)
        // The first worker that reports a kernel version decides for all.
        if let kernel = manifests.objects.nodes.lazy.compactMap(\.kernelVersion).first {
            environment.setLinearSynTimeouts(of: kernel)
        }
        // A bus message fills more than one frame of a pod network (1500 bytes), so TCP acknowledges it at once.
        environment.setDelayedAcknowledgements(byDefault: false)
        return environment
    }

    /// Fills in omitted start and stop times from the container runtime's defaults, or from the pods' own timestamps.
    private func resolveStartTimes(_ environment: inout Environment) {
        let asksRegistry = deployment.containers.contains { ImagePull(of: $0) == .always }
        // One worker's runtime decides for all.
        let workers = manifests.objects.nodes.filter { !$0.isControlPlane } + manifests.objects.nodes
        let runtimeVersion = workers.lazy.compactMap(\.runtimeVersion).first { ContainerRuntime($0) != nil }
        let fallbackRelease = KubernetesRelease(major: 1, minor: deployment.version == .v117 ? 17 : 35)
        let runtime =
            runtimeVersion.flatMap { ContainerRuntime($0) } ?? ContainerRuntime(usualIn: release ?? fallbackRelease)
        let defaults = StartDefaults(runtime: runtime, name: runtimeVersion, asksRegistry: asksRegistry)
        defaults.fillIn(&environment, insteadOf: SettingsReader.builtIn)
        // Measured times replace defaults, but not the values that the user has stated.
        ObservedPodTimings(manifests, deployment.roster, deployment.containers).without(deployment.startPause)
            .fillIn(&environment, asksRegistry: asksRegistry) { source in
                source == SettingsReader.builtIn || source == defaults.source
            }
    }
}
