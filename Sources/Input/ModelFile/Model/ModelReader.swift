import Kubernetes
import Runbook
package import SavedText
import SystemModel

/// Reads files into a validated model, or reports all their errors.
package enum ModelReader {
    /// Reads files on disk, with `--set` options applied.
    package static func read(_ paths: [String], overrides: [String] = []) throws(ModelError) -> LoadedModel {
        try read(ModelInput(paths, overrides: overrides))
    }

    package static func read(directory path: String, overrides: [String] = []) throws(ModelError) -> LoadedModel {
        try read([path], overrides: overrides)
    }

    package static func read(_ input: ModelInput) throws(ModelError) -> LoadedModel {
        let log = DiagnosticLog()
        let typed = input.overrides.compactMap { Override($0, log: log) }
        let directory = try ModelDirectory.read(input, log)
        let ofPatches = directory.outcomes.flatMap(\.settings)
        let overrides = (input.observed + ofPatches).compactMap { Override($0, log: log) } + typed
        // Stop here: a parse error would later look like missing input.
        try log.throwIfFailed()
        let environment = environmentNode(of: directory, overrides, log)
        guard let environment else {
            if let refusal = ForeignFormat.refusal(inFolder: directory.path) { throw ModelError([refusal]) }
            throw ModelError([
                Diagnostic(
                    at: directory.location, "no model",
                    "there are no manifests, no environment.yaml and no CLUSTER NODES output",
                    instead: "add the output of kubectl get -o yaml or of redis-cli cluster nodes")
            ])
        }
        let file = EnvironmentFile(environment, log: log)
        let ofDemand = DemandReader.split(input.overrides).demand
        var demand = directory.demand.map { DemandReader.read($0, overrides: ofDemand, log) }
        if demand == nil, !ofDemand.isEmpty { demand = try DemandReader.read(overrides: ofDemand) }
        let loaded =
            directory.hasManifests
            ? readKubernetes(directory, file, overrides, log) : readProcesses(directory, file, overrides, log)
        try log.throwIfFailed()
        guard var loaded else {
            throw ModelError([
                Diagnostic(
                    at: directory.location, "no model", "its files don't describe a Redis Cluster",
                    instead: "compare it with one of the shipped models")
            ])
        }
        let ineffective = OverrideWarnings(model: loaded.model, hasWorkload: input.isForSizing || demand != nil).all(
            of: typed)
        loaded.warnings = ineffective + loaded.warnings
        if directory.demand == nil, directory.reports.contains(where: { $0.keyCount("keys") > 0 && !$0.isLoading }) {
            loaded.workloadReports = directory.reports
            demand = try DemandReader.read(overrides: ofDemand)
        }
        loaded.today = input.today
        loaded.demand = loaded.workloadReports.isEmpty ? demand?.advanced(to: input.today) : demand
        return demand == nil ? loaded.withoutDemand : loaded
    }

    /// The environment's document with `--set` applied. The file is optional if there are manifests or CLUSTER NODES.
    private static func environmentNode(
        of directory: ModelDirectory, _ overrides: [Override], _ log: DiagnosticLog
    ) -> YAMLNode? {
        guard var root = directory.environment ?? implied(directory) else { return nil }
        if let report = directory.reports.first(where: { $0.version != nil }), let version = report.version,
            root["spec"]?["engine"] == nil
        {
            let engine = YAMLNode(
                content: .scalar(Engine.nearest(to: version).rawValue, .quoted), location: report.location)
            root = root.replacing(["spec", "engine"], by: engine) ?? root
        }
        for override in overrides {
            guard case .environment(let path) = override.reach else { continue }
            // Setting the size that the file already has is not a resize, so its per-server lists stay valid.
            if path.first == "cluster", path.reduce(root["spec"], { $0?[$1] })?.text == override.value { continue }
            if let replaced = root.replacing(["spec"] + path[...], by: override.node) {
                root = replaced
            } else {
                log.error(
                    at: override.location, "the path \(path.joined(separator: "."))",
                    "it goes through a value that is not a mapping",
                    instead: "use the path of the value itself")
            }
        }
        for outcome in directory.outcomes { outcome.apply(toEnvironment: &root) }
        return root
    }

    private static func implied(_ directory: ModelDirectory) -> YAMLNode? {
        guard directory.hasManifests || directory.listing != nil else { return nil }
        let location = directory.isFolder ? .start(of: directory.path + "/environment.yaml") : directory.location
        func text(_ text: String) -> YAMLNode { YAMLNode(content: .scalar(text, .quoted), location: location) }
        func entry(_ key: String, _ value: YAMLNode) -> YAMLNode.Entry {
            YAMLNode.Entry(key: key, keyLocation: location, value: value)
        }
        let metadata = YAMLNode(content: .mapping([entry("name", text(directory.name))]), location: location)
        return YAMLNode(
            content: .mapping([
                entry("apiVersion", text(FileHeader.apiVersion)), entry("kind", text("Environment")),
                entry("metadata", metadata),
            ]), location: location)
    }

    private static func readKubernetes(
        _ directory: ModelDirectory, _ file: EnvironmentFile, _ overrides: [Override], _ log: DiagnosticLog,
        readsRevisions: Bool = true
    ) -> LoadedModel? {
        var reader = KubernetesModelReader(directory, file, overrides, log: log)
        guard let (deployment, shape) = reader.read() else {
            // A typo may be the cause of the errors.
            reader.manifests.remarks.warnings.forEach(log.add)
            return nil
        }
        var model = SystemModel(
            name: name(of: deployment, directory, file), engine: reader.file.engine, conf: reader.conf.conf,
            shape: shape,
            deployment: .kubernetes(deployment), environment: reader.completed(reader.file.environment, deployment),
            initialState: file.initialState(
                shape, nodes: deployment.objects.nodes.map(\.name), observed: reader.initialState),
            defect: reader.defect)
        model.evidence.roles = reader.roles
        model.evidence.hasStaleAddresses = reader.hasStaleAddresses
        model.evidence.placement = file.placement.isEmpty ? .manifest : .file
        if deployment.placement == nil { model.evidence.placement = .unknown }
        model.evidence.workers = reader.manifests.objects.nodes.isEmpty ? .unknown : .manifest
        var notes = reader.manifests.remarks
        if directory.environment == nil {
            notes.assume(
                "environment.yaml", "there is none; rehearse check \(directory.path) --starter prints a starter file"
            )
        }
        notes += reader.notes
        model.servers = reader.servers
        // Even if it matches no pod, CLUSTER NODES shows that the cluster exists.
        if let epoch = directory.listing?.initialState.currentEpoch, model.initialState.currentEpoch == nil,
            !file.isResized
        {
            model.initialState.currentEpoch = max(epoch, model.initialState.currentEpoch(shape))
        }
        let editable = EditableObjects(directory, reader.manifests, deployment)
        let outdated = OutdatedPods(directory, deployment.roster, among: editable.listed)
        reader.structure.setsInRollout = outdated.sets
        let facts = ServerFactsReader(model, directory, reader.structure, conf: reader.conf) { server in
            reader.setConfigurations[deployment.roster.seats[server].set]
        }
        notes += facts.notes
        model = facts.model
        InputAccount(model, directory).close(&model, &notes)
        directory.refuseUnrendered(beside: editable, log)
        func read(_ old: ModelDirectory) -> SystemModel? {
            readKubernetes(old, file, overrides, DiagnosticLog(), readsRevisions: false)?.model
        }
        if readsRevisions { outdated.describe(in: &model, read: read) }
        notes += WorkerCount(overrides, log)?.apply(to: &model) ?? Notes()
        directory.arrange(&model, in: editable.namespace, log)
        if model.evidence.hasStaleAddresses, let stale = reader.staleAddresses { notes += stale.notes(RedisCLI(model)) }
        notes +=
            UnhealthyServers(
                of: model, at: directory.listing?.location ?? reader.location(of: deployment.roster.sets[0]),
                isExplained: reader.hasStaleAddresses
            ).notes
        notes.warnings += LooseConfiguration.warnings(directory, reader.conf, reader.file.engine)
        return LoadedModel(
            model: model, directory: directory, conf: reader.conf, notes: notes,
            sizeConflicts: reader.sizeConflicts(of: deployment.roster), editable: editable)
    }

    /// A cluster is named after its workloads, so that the name is the same wherever its files are saved. `diff` pairs
    /// clusters by it. If there are too many workloads to list, the name in environment.yaml is better.
    private static func name(of deployment: KubernetesDeployment, _ directory: ModelDirectory, _ file: EnvironmentFile)
        -> String
    {
        let isPicked = file.statefulSets.contains { if case .option = $0.location { true } else { false } }
        if deployment.roster.sets.count > 3, directory.environment != nil, !isPicked, let name = file.name {
            return name
        }
        let (names, namespace) = (deployment.roster.sets.map(\.name), deployment.roster.namespace)
        let workloads =
            names.count <= 3 || isPicked ? names.joined(separator: "+") : "\(names[0]) and \(names.count - 1) more"
        return namespace == "default" ? workloads : "\(namespace)/\(workloads)"
    }

    private static func readProcesses(
        _ directory: ModelDirectory, _ file: EnvironmentFile, _ overrides: [Override], _ log: DiagnosticLog
    ) -> LoadedModel? {
        let file = file.yielding(to: directory.listing)
        var reader = ProcessModelReader(directory, file, overrides, log: log)
        guard let (found, shape) = reader.read() else { return nil }
        var deployment = found
        if let names = file.processNames(shape) { deployment.names = names }
        deployment.restartPolicy = directory.compose?.restartPolicy ?? .never
        var environment = file.environment
        // Servers on one host communicate over loopback.
        environment.setDelayedAcknowledgements(byDefault: true)
        var model = SystemModel(
            name: file.name ?? "", engine: file.engine, conf: reader.conf.conf, shape: shape,
            deployment: .processes(deployment), environment: environment,
            initialState: file.initialState(shape, nodes: nil, observed: reader.listing?.initialState))
        var notes = reader.notes
        model.servers = reader.servers
        model.evidence = reader.evidence
        let facts = ServerFactsReader(model, directory, reader.structure, conf: reader.conf) { _ in reader.conf }
        notes += facts.notes
        model = facts.model
        notes += reader.account(isReplicated: shape.isReplicated)
        InputAccount(model, directory).close(&model, &notes)
        directory.arrange(&model, in: nil, log)
        notes += UnhealthyServers(of: model, at: reader.listing?.location ?? file.location, isExplained: false).notes
        return LoadedModel(model: model, directory: directory, conf: reader.conf, notes: notes)
    }
}
