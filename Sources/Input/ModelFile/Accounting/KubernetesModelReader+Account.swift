import Kubernetes
import RedisCluster
import SavedText
import SystemModel

extension KubernetesModelReader {
    /// Accounts for everything that reaches the servers, apart from probes and the preStop hook.
    ///
    /// - Returns: the failback job, if there is one that works.
    mutating func account(
        for pods: [PodConfigurationReader], _ deployment: inout KubernetesDeployment,
        createdBy creation: ClusterCreation?,
        isReplicated: Bool
    ) -> FailbackJob? {
        for (set, address) in zip(pods, deployment.announced) {
            notes += set.linkNotes(among: pods, announcing: address, isReplicated: isReplicated)
            notes += PodAccount(set).notes
        }
        let objects = ListedObject.all(in: directory.manifests.flatMap { $0.elements ?? [$0] })
        let policies = NetworkPolicies(objects, deployment)
        notes += SelectingObjects(objects, deployment).notes
        doubtUnrenderedReleases(among: objects, deployment)
        doubtSpotUpgrades(deployment)
        for change in directory.unwrittenChanges {
            notes.doubt(
                "patch", "the patch is incomplete: \(change.text ?? "a change") must be set by hand",
                of: pods[0].set.reference, at: change.location)
        }
        let jobs = HookJobReader(objects, deployment)
        deployment.hookJobs = jobs.pods
        notes += jobs.notes
        deployment.login.client.isOnOpenShift = objects.contains(where: \.isFromOpenShift)
        for set in pods { notes += ServerStartup(set, isOnOpenShift: deployment.login.client.isOnOpenShift).notes }
        notes += policies.notes(pods[0].access, isReplicated: isReplicated)
        let creators = CreationJobs(pods: pods[0], deployment: deployment, policies: policies, objects: objects)
        notes += creators.notes(for: creation?.scripts ?? [])
        if let policy = policies.blockingDNS {
            deployment.login.unavailableCommands["getent"] = "\(policy.key.reference) keeps the servers from DNS"
        }
        let port = deployment.login.tlsPort ?? conf.conf.port
        let blocked = policies.obstacles(toJob: ["app.kubernetes.io/name": deployment.failbackName], port: port)
        deployment.login.client.needsIngressRule = blocked.contains(.ingress)
        deployment.login.client.needsEgressRule = blocked.contains(.egress)
        // The server of a pod that is down looks lost too, but returns with its pod.
        let lostNodes = (directory.listing?.leftOut ?? []).count { $0.flags.has([.fail, .noAddress]) }
        let absentPods = Set(servers.down.map(deployment.roster.name) + directory.outcomes.flatMap(\.repairedServers))
            .count
        let failback = FailbackJobReader(
            directory.manifests, deployment, port: port, policies: policies,
            listsLostNodes: lostNodes > absentPods)
        notes += failback.notes
        return failback.job
    }

    private mutating func doubtSpotUpgrades(_ deployment: KubernetesDeployment) {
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
    private mutating func doubtUnrenderedReleases(among objects: [ListedObject], _ deployment: KubernetesDeployment) {
        guard !directory.files.keys.contains(where: { directory.inputFiles.generatedText(at: $0) != nil }),
            let running = objects.first(where: {
                $0.isLive && $0.key.isWorkload && $0.key.name == deployment.roster.sets[0].name
            })
        else { return }
        for object in objects where !object.isLive {
            guard let release = GitOpsRelease(object.node), running.node["metadata"]?.mentions(release.name) == true
            else { continue }
            notes.doubt(
                object.key.reference, "the values of \(release.kind) \(object.key.name) are read only with --chart",
                of: object.key.reference, at: object.node.location)
        }
    }
}

extension ListedObject {
    /// OpenShift marks its Nodes, Namespaces and Pods, and has API groups of its own.
    fileprivate var isFromOpenShift: Bool {
        let keys = ["labels", "annotations"].flatMap { node["metadata"]?[$0]?.entries ?? [] }.map(\.key)
        let marks = [
            "node.openshift.io/", "machineconfiguration.openshift.io/", "openshift.io/scc", "openshift.io/sa.",
        ]
        return node["apiVersion"]?.text?.contains(".openshift.io/") == true
            || keys.contains { marks.contains(where: $0.hasPrefix) }
    }
}
