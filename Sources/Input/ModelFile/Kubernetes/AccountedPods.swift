import InputFields
import Kubernetes
package import Manifests
import ModelSources
import PodAnalysis
import RedisCluster
import RedisText
import SavedText
import Settings
import SystemModel

/// The stage of `KubernetesModelReader` that completes the deployment. It accounts for everything else in the
/// manifests that can affect the servers: logins, operators, NetworkPolicies and jobs.
///
/// Input whose effect is unknown is recorded with `Notes.doubt`, which leaves the affected verdicts undecided.
///
/// `pods`, `manifests`, `file` and `conf` come from `ClusterStage`. `pods` has one entry for each StatefulSet.
struct AccountedPods: ClusterStage {
    let cluster: ShapedCluster
    let servers: ServerRecords
    let structure: ServerFactsReader.Structure
    private(set) var deployment: KubernetesDeployment
    /// The job that moves masters back after a failover, if the manifests have one that works.
    private(set) var failbackJob: FailbackJob?
    private(set) var notes: Notes
    /// The effects of the start scripts, for each StatefulSet.
    private let restarts: [RestartTrial]

    init(_ placed: PlacedPods) {
        cluster = placed.cluster
        servers = placed.servers
        structure = placed.structure
        deployment = placed.deployment
        notes = placed.notes
        restarts = placed.pods.map(RestartTrial.init)
        // The later readers use the login and the operator, so these come first.
        readReleaseAndContainers()
        // Every set needs the hook. If the first set that fails has an ineffective one, that adds a warning.
        deployment.hasRejoinHook = placed.pods.allSatisfy { $0.hasRejoinHook(&notes) }
        readOperator()
        deployment.clientEndpoint = clientEndpoint
        readSurroundingObjects()
        notes.findings += deployment.sharedAddresses
        readSharedDirectories()
        checkMasterCount()
        readUpdateStrategies()
    }

    private mutating func readSharedDirectories() {
        let findings: [Finding] = SharedDirectories(deployment: deployment, conf: conf.conf).findings
        notes.findings += findings
        // The simulator gives each server its own files, so it would not show the damage.
        for finding in findings where finding.defect == nil && finding.rule != .sharedHostPath {
            notes.doubt(
                "shared-directory", finding.headline, of: finding.object, at: location(of: pods[0].set),
                affecting: .restarts)
        }
    }

    /// The commands that will create the cluster; nil if nothing runs them, or if the input shows the cluster's roles.
    var awaitedCreation: ClusterCreation? {
        guard let creation = cluster.creation, !creation.isUnused, cluster.roles.source == .assumed,
            directory.listing == nil, !directory.context.ignoresServers
        else { return nil }
        return creation
    }

    private mutating func checkMasterCount() {
        guard let creation = awaitedCreation else { return }
        let object: String = creation.owner ?? pods[0].set.reference
        guard creation.asksForTooFewMasters(among: cluster.shape.nodes),
            let finding = Finding(creating: cluster.shape, with: file.engine, by: object)
        else { return }
        guard deployment.objects.pods.contains(where: deployment.roster.owns) else {
            return notes.findings.append(finding)
        }
        // Somebody may have joined running pods by hand.
        notes.doubt(object, "\(object) asks redis-cli for fewer than 3 masters", of: object, at: creation.location)
    }

    /// Reads how the pods are replaced when their template changes.
    private mutating func readUpdateStrategies() {
        let rollouts = DeploymentRollouts(deployment, manifests, &notes)
        // The readers treat a Deployment as a StatefulSet. Correct the kind in the findings that they have added.
        notes.findings = notes.findings.naming(cluster.roster.sets)
        deployment.changeRoster(rollouts.apply(to:))
        UpdateGate.resolve(&deployment, release, &notes)
    }

    /// Adds the settings that follow from the Kubernetes version and the containers.
    private mutating func readReleaseAndContainers() {
        deployment.release = release
        // If the input states no version, the deployment keeps the kubelet timing that it has.
        if let release { deployment.rhythm = KubeletTiming(of: release) }
        deployment.refreshesPeers = pods.contains(where: \.refreshesPeers) || restarts[0].refreshesPeers
        deployment.peerLookup = pods.lazy.compactMap { [deployment] in $0.peerLookup(among: deployment.roster) }.first
        deployment.peerLookup = deployment.peerLookup ?? restarts[0].peerLookup
        deployment.startPause.ofInitContainers = restarts.map(\.pause.ofInitContainers).max() ?? 0
        deployment.startPause.ofContainer = restarts.map(\.pause.ofContainer).max() ?? 0
        let logins = pods.map { (pods: $0, reader: LoginReader($0)) }
        // The first StatefulSet that needs more than the default login decides for all.
        let chosen = logins.first { $0.reader.login != ServerLogin() } ?? logins[0]
        deployment.login = chosen.reader.login
        deployment.login.client = ClientSpecReader(chosen.pods, chosen.reader).spec
    }

    private mutating func readOperator() {
        let reader = OperatorReader(deployment, manifests, file.engine)
        deployment.resource = reader.resource
        deployment.clusterOperator = reader.clusterOperator
        if deployment.login.user == "_operator", reader.resource?.release.has(.roleCommand) == false {
            deployment.login.unavailableCommands["role"] = "the operator's user may not run ROLE before version 0.4"
        }
        deployment.isFlushedAfterFullRestart = reader.flushesServers
        notes += reader.notes
    }

    /// The kind of address that the servers give to clients.
    private var clientEndpoint: ClientEndpoint {
        let endpoints = zip(pods, deployment.announced).map { set, address in
            AnnouncedAddressReader.clientEndpoint(set, announcing: address)
        }
        if endpoints.contains(.hostname) { return .hostname }
        // A server keeps its old address only if nodes.conf outlives the pod, and no operator's image corrects it.
        let keepsAddress = deployment.resource == nil && deployment.files.allSatisfy { $0.identity >= .worker }
        return keepsAddress && endpoints.allSatisfy { $0 == .savedAddress } ? .savedAddress : .currentAddress
    }

    /// Reads everything that can affect the servers, apart from probes and the preStop hook.
    private mutating func readSurroundingObjects() {
        let isReplicated: Bool = cluster.shape.isReplicated
        for (index, set) in pods.enumerated() {
            notes += set.linkNotes(among: pods, announcing: deployment.announced[index], isReplicated: isReplicated)
            notes += set.restartNotes
            let keepsNodesConf: Bool = deployment.files[index].identity >= .worker
            notes += PodAccount(set, keepsNodesConf: keepsNodesConf, restart: restarts[index]).notes
        }
        let objects = ListedObject.all(in: directory.manifests.flatMap { $0.elements ?? [$0] })
        var policies = NetworkPolicies(objects, deployment)
        if let guess = GuessedNamespace(objects, deployment, directory) {
            notes += guess.notes
            policies.isNamespaceGuessed = true
        }
        notes += SelectingObjects(objects, deployment).notes
        notes += UnrenderedChanges(objects, deployment, directory).notes
        doubtUnrenderedReleases(among: objects)
        doubtSpotUpgrades()
        doubtIncompletePatch()
        // This sets `isOnOpenShift`, which `readFailbackJob` needs.
        readJobsAndStartup(objects)
        readConnections(through: policies, objects)
        readFailbackJob(policies)
    }

    private mutating func doubtIncompletePatch() {
        for change in directory.unwrittenChanges {
            notes.doubt(
                "patch", "the patch is incomplete: \(change.text ?? "a change") must be set by hand",
                of: pods[0].set.reference, at: change.location)
        }
    }

    /// Reads the jobs that run as hooks, and anything that could keep a server from starting.
    private mutating func readJobsAndStartup(_ objects: [ListedObject]) {
        let jobs = HookJobReader(objects, deployment)
        deployment.hookJobs = jobs.pods
        notes += jobs.notes
        deployment.login.client.isOnOpenShift = objects.contains(where: \.isFromOpenShift)
        for set in pods { notes += ServerStartup(set, isOnOpenShift: deployment.login.client.isOnOpenShift).notes }
    }

    /// Checks that servers and jobs can connect. It uses the ports and the login of the first StatefulSet for all.
    private mutating func readConnections(through policies: NetworkPolicies, _ objects: [ListedObject]) {
        notes += policies.notes(pods[0].access, isReplicated: cluster.shape.isReplicated)
        let creators = CreationJobs(pods: pods[0], deployment: deployment, policies: policies, objects: objects)
        notes += creators.notes(for: cluster.creation?.scripts ?? [])
        if let policy = policies.blockingDNS {
            deployment.login.unavailableCommands["getent"] = "\(policy.key.reference) keeps the servers from DNS"
        }
    }

    /// Reads an existing failback job, and finds the NetworkPolicy rules that a new one would need.
    private mutating func readFailbackJob(_ policies: NetworkPolicies) {
        let port = deployment.login.tlsPort ?? conf.conf.port
        let blockedDirections = policies.obstacles(
            toJob: ["app.kubernetes.io/name": deployment.failbackName], port: port)
        deployment.login.client.needsIngressRule = blockedDirections.contains(.ingress)
        deployment.login.client.needsEgressRule = blockedDirections.contains(.egress)
        // A pod that is down explains one failed entry in CLUSTER NODES, and its server returns with it. Only entries
        // beyond those count as permanently lost.
        let failedNodeCount = (directory.listing?.leftOut ?? []).count { $0.flags.has([.fail, .noAddress]) }
        let repairedPods = directory.outcomes.flatMap(\.repairedServers)
        let absentPodCount = Set(servers.down.map(deployment.roster.name) + repairedPods).count
        let failback = FailbackJobReader(
            directory.manifests, deployment, port: port, policies: policies,
            listsLostNodes: failedNodeCount > absentPodCount)
        notes += failback.notes
        failbackJob = failback.job
    }

    private mutating func doubtSpotUpgrades() {
        guard file.environment.operations.upgradeStrategy == nil,
            let worker = deployment.eligibleWorkers.first(where: { $0.isSpot && $0.service == .aks })
        else { return }
        notes.doubt(
            "upgrade/spot", "AKS upgrades a spot pool without a drain, and does not document how its pods end",
            of: "node/\(worker.name)",
            at: manifests.source("Node", "default", worker.name)?.node.location ?? file.location,
            affecting: .upgrades)
    }

    /// Beside a dump, a HelmRelease or an Application from Git describes a change that only `--chart` can show.
    private mutating func doubtUnrenderedReleases(among objects: [ListedObject]) {
        guard !directory.hasRenderedChart,
            let liveWorkload = objects.first(where: {
                $0.isLive && $0.key.isWorkload && $0.key.name == deployment.roster.sets[0].name
            })
        else { return }
        for object in objects where !object.isLive {
            guard let release = GitOpsRelease(object.node),
                liveWorkload.node["metadata"]?.mentions(release.name) == true
            else { continue }
            notes.doubt(
                object.key.reference, "the values of \(release.kind) \(object.key.name) are read only with --chart",
                of: object.key.reference, at: object.node.location)
        }
    }
}

extension ListedObject {
    /// OpenShift marks its Nodes, Namespaces and Pods, and has API groups of its own.
    package var isFromOpenShift: Bool {
        let keys = ["labels", "annotations"].flatMap { node["metadata"]?[$0]?.entries ?? [] }.map(\.key)
        let openShiftPrefixes = [
            "node.openshift.io/", "machineconfiguration.openshift.io/", "openshift.io/scc", "openshift.io/sa.",
        ]
        return node["apiVersion"]?.text?.contains(".openshift.io/") == true
            || keys.contains { openShiftPrefixes.contains(where: $0.hasPrefix) }
    }
}
