import ContainerScripts
import Indirection
import Kubernetes
import Rollouts
import SavedText
import SystemModel

/// Joins manifests and environment into a model whose servers are pods of StatefulSets.
struct KubernetesModelReader {
    @Indirect private(set) var directory: ModelDirectory
    /// If the file names no engine, the engine is derived from the image.
    @Indirect private(set) var file: EnvironmentFile
    let overrides: [Override]
    let log: DiagnosticLog
    var notes = Notes()
    /// A defect that a finding on the finished model reports.
    private(set) var defect: Defect?
    private(set) var conf: RedisConfReader
    private(set) var manifests: ManifestSet
    /// The cluster's state from CLUSTER NODES, if it lists these pods.
    private(set) var initialState: InitialClusterState?
    /// The workers, from Node objects or inferred.
    private(set) var nodes: [KubernetesNode] = []
    /// The source of the roles.
    private(set) var roles = RoleKnowledge(.assumed)
    var servers = ServerRecords()
    var structure = ServerFactsReader.Structure()
    /// The configuration of each StatefulSet of the roster.
    private(set) var setConfigurations: [RedisConfReader] = []
    /// The servers look for each other at addresses that their pods no longer have.
    private(set) var staleAddresses: StaleAddresses?
    var hasStaleAddresses: Bool { staleAddresses != nil }

    init(_ directory: ModelDirectory, _ file: EnvironmentFile, _ overrides: [Override], log: DiagnosticLog) {
        self.directory = directory
        self.file = file
        self.overrides = overrides
        self.log = log
        conf = RedisConfReader(engine: file.engine, log: log)
        manifests = ManifestSet(notes: ManifestNotes(log: log))
    }

    /// Nil, with errors logged, if the files don't describe a Redis Cluster.
    mutating func read() -> (deployment: KubernetesDeployment, shape: ClusterShape)? {
        manifests.add(all: directory.manifests, edits: directory.edits)
        refuseProcessSettings()
        // An unreadable field now has its default, which would cause misleading errors.
        guard log.errors.isEmpty else { return nil }
        resolveObjects()
        guard log.errors.isEmpty else { return nil }
        let choice = RedisSetFinder(manifests: manifests, directory: directory, log: log)
        let sets = choice.statefulSets(named: file.statefulSets)
        let location = InputLocation.start(of: directory.manifestRoot)
        guard !sets.isEmpty, let containers = containers(of: sets),
            ModelLimits.admit(manifests.objects.nodes.count, "Nodes", at: location, log)
        else { return nil }
        remarkOnChoice(of: sets, choice)
        let leading = sets.firstIndex { SetRole.roleHint(by: $0)?.role == .master } ?? 0
        resolveEngine(containers[leading], of: sets[leading])
        let count = sets.reduce(0) { $0 + $1.replicas }
        var pods = zip(sets, containers).map { PodConfigurationReader(choice, $0, $1, file.engine, ofAll: count) }
        for index in pods.indices { pods[index].read(overrides) }
        resolveConf(pods, leading: pods[leading])
        notes += ExternalControllers(choice: choice, sets: sets).notes
        dropRedundantResize(sets)
        structure.podAddresses = manifests.podAddresses(in: sets[0].namespace)
        var reader = shapeReader(file, sets, log)
        let cluster = reader.read(sets, &notes)
        roles = reader.roles
        guard let (roster, shape) = cluster, log.errors.isEmpty else { return nil }
        let listed = file.isResized ? nil : reader.listed
        initialState = listed?.initialState(roster, shape)
        let objects = completedObjects(roster)
        let data = zip(roster.sets, pods).map { DataVolume(of: $0, objects, $1.conf.conf) }
        if !DataVolume.shared(by: Array(zip(roster.sets, data))).isEmpty { defect = .oneDirectory }
        let ports = pods.map(\.announcedPort)
        var deployment = KubernetesDeployment(
            version: version(), objects: objects, roster: roster,
            containers: pods.map { ProbeReader($0, &notes).container },
            stops: pods.map { ContainerStopReader($0, &notes).stop }, files: files(data, pods),
            announced: pods.map { AnnouncedAddressReader($0, &notes).address },
            ports: Set(ports).count > 1 ? ports : nil, dataOnNFS: data.contains(where: \.isNFS))
        readNFSService(of: data.filter(\.isNFS), into: &deployment)
        placePods(&deployment)
        staleAddresses = reader.staleAddresses
        structure.isHypothetical = file.isResized && (roles.source == .stated || directory.listing != nil)
        resolveHealth(deployment, shape, listed)
        describe(&deployment, pods)
        deployment.hasRejoinHook = pods.allSatisfy { $0.hasRejoinHook(&notes) }
        readOperator(&deployment)
        deployment.clientEndpoint = clientEndpoint(of: deployment, pods)
        let job = account(for: pods, &deployment, createdBy: reader.creation, isReplicated: shape.isReplicated)
        if file.environment.operations.failback == nil { file.environment.operations.failback = job }
        notes.findings += deployment.sharedAddresses
        notes.findings += SharedDirectories(deployment: deployment, conf: conf.conf).findings
        let rollouts = DeploymentRollouts(deployment, manifests, &notes)
        notes.findings = notes.findings.naming(roster.sets)
        deployment.changeRoster(rollouts.apply(to:))
        UpdateGate.resolve(&deployment, release, &notes)
        return (deployment, shape)
    }

    private func clientEndpoint(of deployment: KubernetesDeployment, _ pods: [PodConfigurationReader]) -> ClientEndpoint
    {
        let endpoints = zip(pods, deployment.announced).map {
            AnnouncedAddressReader.clientEndpoint($0, announcing: $1)
        }
        if endpoints.contains(.hostname) { return .hostname }
        // The operators' images correct the address, and a new nodes.conf has no old one.
        let keepsAddress = deployment.resource == nil && deployment.files.allSatisfy { $0.identity >= .worker }
        return keepsAddress && endpoints.allSatisfy { $0 == .savedAddress } ? .savedAddress : .currentAddress
    }

    private func readNFSService(of data: [DataVolume], into deployment: inout KubernetesDeployment) {
        let servers: [String] = data.flatMap(\.servers)
        deployment.nfsServers = Set(servers).sorted()
        deployment.nfsProduct = NFSProduct.common(to: data.map(\.nfsProduct))
        // A redundant service does not go down with the node that has its address today.
        guard file.environment.nfs.server != .redundant else { return }
        deployment.nfsServerNode = servers.first.flatMap(node(ofServer:))
    }

    private mutating func remarkOnChoice(of sets: [StatefulSet], _ choice: RedisSetFinder) {
        guard file.statefulSets.isEmpty else { return warnOfPartialCluster(sets, choice) }
        if manifests.objects.statefulSets.count > 1 { assumeChoice(sets, choice) }
    }

    private mutating func readOperator(_ deployment: inout KubernetesDeployment) {
        let reader = OperatorReader(deployment, manifests, file.engine)
        (deployment.resource, deployment.clusterOperator) = (reader.resource, reader.clusterOperator)
        if deployment.login.user == "_operator", reader.resource?.release.has(.roleCommand) == false {
            deployment.login.unavailableCommands["role"] = "the operator's user may not run ROLE before version 0.4"
        }
        deployment.isFlushedAfterFullRestart = reader.flushesServers
        notes += reader.notes
    }

    private func shapeReader(_ file: EnvironmentFile, _ sets: [StatefulSet], _ log: DiagnosticLog) -> ShapeReader {
        ShapeReader(
            file, directory, pods: manifests.podsWithRoles, addresses: structure.podAddresses,
            location: location(of: sets[0]), log: log)
    }

    /// A `--set` that gives the cluster's current size changes nothing, so CLUSTER NODES still applies.
    private mutating func dropRedundantResize(_ sets: [StatefulSet]) {
        guard file.isResized, directory.listing != nil else { return }
        var (plain, unused) = (file, Notes())
        (plain.masters, plain.replicasPerMaster) = (nil, nil)
        var reader = shapeReader(plain, sets, DiagnosticLog())
        if let cluster = reader.read(sets, &unused), reader.listed != nil, file.hasSize(of: cluster.shape) {
            file = plain
        }
    }

    /// Adds the settings that follow from the release and the containers.
    private func describe(_ deployment: inout KubernetesDeployment, _ pods: [PodConfigurationReader]) {
        deployment.release = release
        // Without a release the current rules apply, unless the model names 1.17.
        if let release { deployment.rhythm = KubeletTiming(of: release) }
        deployment.refreshesPeers = pods.contains(where: \.refreshesPeers)
        deployment.peerLookup = pods.lazy.compactMap { [deployment] in $0.peerLookup(among: deployment.roster) }.first
        let access = pods.map { (pods: $0, access: ClientAccess($0)) }
        let strictest = access.first { $0.access.login != ServerLogin() } ?? access[0]
        deployment.login = strictest.access.login
        deployment.login.client = ClientSpecReader(strictest.pods, strictest.access).spec
    }

    private mutating func files(_ data: [DataVolume], _ pods: [PodConfigurationReader]) -> [ServerFiles] {
        zip(data, pods).map { data, pods in
            var files = data.files
            files.identity = data.identity(after: pods.start.deleted, in: pods.container)
            guard files.identity < data.files.identity else { return files }
            notes.findings.append(
                Finding(
                    .deletedIdentity, .problem, "statefulset/\(pods.set.name)",
                    "its scripts delete \(data.identityPath), which holds a server's node ID, before each start: the "
                        + "server comes back with a new ID, and its shard stays one server short",
                    advice: "don't delete the file", isFundamental: true))
            return files
        }
    }

    /// Determines the manifests' namespace and the workloads of the server pods.
    private mutating func resolveObjects() {
        if let namespace = manifests.findNamespace() {
            notes.assume("namespaces", "objects without a namespace are assumed to be in \(namespace), like their pods")
        }
        for owner in manifests.adoptServerWorkloads(named: file.statefulSets.map(\.name)) {
            notes.assume(
                "pods", "\(owner), which creates them, is not among the manifests: it is inferred from the pods")
        }
    }

    /// Errors for a `--set` size that differs from the manifests, which no environment.yaml of that size would fit.
    func sizeConflicts(of roster: PodRoster) -> [Diagnostic] {
        roster.sets.compactMap { set in
            let written = manifests.objects.statefulSets.first { ($0.namespace, $0.name) == (set.namespace, set.name) }
            guard let written, written.replicas != set.replicas else { return nil }
            return Diagnostic(
                at: location(of: set), "a starter file for \(set.replicas) pods of \([set].displayName)",
                "it has \(written.replicas) replicas, and the two would contradict each other",
                instead: "write replicas: \(set.replicas) here first, or leave the size out of --set")
        }
    }

    /// The manifests' objects, plus those that every cluster has but hand-written files omit.
    private mutating func completedObjects(_ roster: PodRoster) -> ClusterObjects {
        var objects = manifests.objects
        completeClaims(&objects, roster)
        if objects.nodes.isEmpty { assumeNodes(&objects, roster) } else { measureNodes(&objects, roster) }
        // Every kubelet sets this label.
        for index in objects.nodes.indices where objects.nodes[index].labels["kubernetes.io/hostname"] == nil {
            objects.nodes[index].labels["kubernetes.io/hostname"] = objects.nodes[index].name
        }
        let templates = roster.sets.map(\.template.spec)
        giveNodesStorage(&objects, for: templates)
        if objects.namespaces.isEmpty, templates.contains(where: \.needsNamespaces) {
            notes.assume(
                "namespaces",
                "affinity selects namespaces by label, but there is no Namespace object: each is assumed to have only "
                    + "its name label; add the output of kubectl get ns -o yaml"
            )
        }
        let implied = ImpliedClasses(manifests)
        let named = Set(templates.flatMap(\.claimNames))
        let claims =
            roster.sets.flatMap(\.volumeClaimTemplates)
            + objects.persistentVolumeClaims.filter { $0.namespace == roster.namespace && named.contains($0.name) }
        objects.storageClasses += implied.classes(of: claims)
        notes.findings += implied.findings(of: claims)
        // A note that applies to the claims of several StatefulSets is added once.
        for line in claims.compactMap({ implied.reach(of: $0, objects) })
        where !notes.assumed.contains(where: { $0.text == line.text }) {
            notes.assumed.append(line)
        }
        nodes = objects.nodes
        return objects
    }

    private mutating func completeClaims(_ objects: inout ClusterObjects, _ roster: PodRoster) {
        let command = command("pvc -n \(roster.namespace)", "claims")
        objects.persistentVolumeClaims = ImpliedClaims(objects, roster, shownBy: command, &notes).claims
    }

    private mutating func assumeNodes(_ objects: inout ClusterObjects, _ roster: PodRoster) {
        let pins = Dictionary(file.placement.map { ($0.pod, $0.node) }) { _, last in last }
        let implied = ImpliedNodes(objects, roster, pins: pins, rules)
        objects.nodes = directory.context.workers(insteadOf: implied.nodes)
        notes += implied.remark(at: .start(of: directory.manifestRoot), shownBy: command("nodes", "nodes"))
    }

    /// Nodes whose manifests were saved without their status get room for all pods.
    private mutating func measureNodes(_ objects: inout ClusterObjects, _ roster: PodRoster) {
        let silent = objects.nodes.indices.filter { objects.nodes[$0].isUnmeasured }
        guard !silent.isEmpty else { return }
        let room = ImpliedNodes.room(objects, roster, rules)
        for index in silent { objects.nodes[index].allocatable = room }
        let some = silent.prefix(4).map { objects.nodes[$0].name }.joined(separator: ", ")
        let names = silent.count > 4 ? some + ", ..." : some
        notes.findings.append(
            Finding(
                .unknownWorkerCapacity, .note, "nodes",
                "the capacity of \(names) is not in the manifests: assumed to be enough "
                    + "for all pods",
                advice: "run \(command("nodes", "nodes")), or add status: {allocatable: {cpu: \"2\", memory: 4Gi}}"))
    }

    private var rules: KubernetesVersion { file.kubernetesVersion?.value ?? .current }

    /// The command that saves objects to a file of the model.
    private func command(_ objects: String, _ name: String) -> String {
        "kubectl get \(objects) -o yaml \(directory.newFile(name))"
    }

    /// A kubelet always reports its ephemeral storage.
    private mutating func giveNodesStorage(_ objects: inout ClusterObjects, for templates: [PodSpec]) {
        let storage = ResourceAmounts.ephemeralStorage
        let silent = objects.nodes.indices.filter { objects.nodes[$0].allocatable.others[storage] == nil }
        guard let first = silent.first,
            templates.contains(where: { $0.requests(.current).others[storage] ?? 0 > 0 })
        else { return }
        for index in silent { objects.nodes[index].allocatable.others[storage] = .max }
        let names = silent.count == 1 ? objects.nodes[first].name : "\(silent.count) nodes"
        notes.assume("nodes", "enough ephemeral-storage for all pods on \(names), whose status does not report it")
    }

    func location(of set: StatefulSet) -> InputLocation {
        manifests.source("StatefulSet", set.namespace, set.name)?.node.location ?? file.location
    }

    /// The containers that run Redis; nil, with an error logged, if a StatefulSet has none.
    private func containers(of sets: [StatefulSet]) -> [Container]? {
        let containers = sets.map(RedisSetFinder.container)
        for (set, container) in zip(sets, containers) where container == nil {
            log.error(
                at: location(of: set), "\([set].displayName) has no container", "nothing runs in its pods",
                instead: "write its template's containers")
        }
        return containers.contains(nil) ? nil : containers.compactMap(\.self)
    }

    private mutating func assumeChoice(_ sets: [StatefulSet], _ choice: RedisSetFinder) {
        guard sets.count > 1 else {
            notes.assume(
                sets.reference,
                "assumed to run Redis; to choose another, add --set environment.redis.statefulSet=NAME")
            return
        }
        notes.assume(
            sets.reference,
            "they run one cluster: \(choice.family(of: sets[0])?.tie ?? ""); redis: {statefulSet: NAME}, or a list, in "
                + "environment.yaml selects different ones"
        )
    }

    /// Warns if only part of a cluster is selected: masters would lack replicas, or replicas would count as masters.
    private mutating func warnOfPartialCluster(_ sets: [StatefulSet], _ choice: RedisSetFinder) {
        guard let family = choice.family(of: sets[0]), !family.sets.allSatisfy(sets.contains) else { return }
        let names = family.sets.map(\.name).joined(separator: ", ")
        notes.warn(
            at: file.statefulSets[0].location, "only some of the \(family.sets.displayName)",
            "they look like one cluster: \(family.tie)",
            instead: "write statefulSet: [\(names)], or leave it out")
    }

    /// The common configuration is that of a StatefulSet whose pods are masters.
    private mutating func resolveConf(_ pods: [PodConfigurationReader], leading: PodConfigurationReader) {
        conf = leading.conf
        if pods.contains(where: { $0.conf.written?.startup != leading.conf.written?.startup }) {
            conf.written?.isComplete = false
        }
        var leadingNotes = leading.notes
        leadingNotes.findings = pods.flatMap(\.notes.findings)
        notes += leadingNotes
        setConfigurations = pods.map(\.conf)
    }

    private func refuseProcessSettings() {
        let why = "the manifests say where the pods run"
        if let host = file.hosts.first {
            log.error(at: host.location, "hosts in a model with manifests", why, instead: "delete the hosts")
        }
        if let count = file.zones ?? file.racksPerZone {
            log.error(
                at: count.location, "zones or racks for a model with manifests",
                "the scheduler places the pods, and their zones and racks are those of the nodes",
                instead: "label the Nodes in kubernetes/ with topology.kubernetes.io/zone, or write --set zones=3")
        }
        if let addresses = file.addresses {
            log.error(
                at: addresses.location, "cluster.addresses in a model with manifests", why, instead: "leave it out")
        }
        if let storage = file.storage {
            log.error(
                at: storage.location, "storage in a model with manifests", "the manifests define the volumes",
                instead: "to try other volumes, write --set storage=\(storage.value.rawValue) in its place")
        }
        if let directive = file.directives.first {
            log.error(
                at: directive.location, "redisConf in a model with manifests", "the ConfigMap holds the configuration",
                instead: "write \(directive.name) there, or use --set \(directive.name)=\(directive.value)")
        }
    }

    private mutating func resolveEngine(_ container: Container, of set: StatefulSet) {
        guard !file.engineIsGiven || EngineChoice.isChanging(container, of: set, in: manifests) else { return }
        file.engine = EngineChoice(of: container, in: manifests, otherwise: file.engine, log, &notes).engine
    }

    /// The Kubernetes rules that apply: as given, or else those nearest to the release that the workers report.
    private mutating func version() -> KubernetesVersion {
        if let given = file.kubernetesVersion { return given.value }
        guard let release else {
            notes.assume("kubernetes", "the current release (no node reports its version)")
            return .current
        }
        if release != KubernetesRelease(major: 1, minor: 17) {
            let rules = release.rules == .v117 ? "v1.17" : "the current release"
            notes.assume("kubernetes", "the rules of \(rules), because the nodes report \(release)")
        }
        return release.rules
    }

    /// The release that the model names, or else the one that the workers report.
    var release: KubernetesRelease? {
        file.kubernetesVersion == nil
            ? KubernetesVersion.release(of: manifests.objects.nodes) : file.kubernetesRelease
    }
}

extension RedisConfReader {
    /// Applies a `--set` that names a directive, and ignores others.
    mutating func apply(_ override: Override) {
        guard case .directive(let name) = override.reach else { return }
        source = .option
        apply(name, value: override.value, at: override.location, origin: "--set")
    }
}
