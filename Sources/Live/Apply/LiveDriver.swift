import FoundationEssentials
import Glibc
import RedisClient
import RedisCluster
import Rollouts

/// Runs a plan on a real cluster.
///
/// `RolloutRunner` calls `observe` and `inspect` to read the cluster, `perform` to change it, and `save` to write its
/// progress to the journal, from which a later run can resume or undo the rollout.
final class LiveDriver: RolloutDriver {
    let servers: any ServerConnection
    let journal: any Journal
    /// Nil without Kubernetes.
    let kubernetes: KubernetesCluster?
    /// Writes the plan's Kubernetes objects. `Preflight` sets it if the plan changes any.
    var objects: ObjectWriter?
    /// The servers' PersistentVolumeClaims.
    private(set) lazy var claims: ServerClaims? = kubernetes.flatMap { ServerClaims(plan, $0.client) }
    /// The progress and the backup of the objects, as saved in the journal. Nil until the rollout begins.
    var record: ApplyRecord?
    private(set) var lastObservation = ObservedCluster(servers: [])
    private(set) lazy var inspector = ServerInspector(servers, folder)
    private lazy var bigKeys = BigKeySearch(servers, terminal: prompts.terminal, nodeTimeout: plan.nodeTimeout)

    private let plan: RolloutPlan
    private let prompts: Prompts
    private let request: ApplyRequest
    private let folder: PlanFolder
    private var log = ProgressLog()
    /// Taken once the rollout has begun, at the first observation of a writable cluster.
    private var sample: KeySample?

    init(_ folder: PlanFolder, _ request: ApplyRequest, _ prompts: Prompts) throws(CallFailure) {
        plan = folder.plan
        self.folder = folder
        self.prompts = prompts
        self.request = request
        guard let target = plan.kubernetes else {
            guard request.kubectl.forKubectl.isEmpty, request.kubectl.namespace == nil else {
                throw CallFailure("this plan is for servers without Kubernetes; leave out the options for kubectl")
            }
            let direct = DirectServers(request, prompts)
            servers = direct
            journal = FileJournal(path: folder.file + ".progress", servers: direct)
            kubernetes = nil
            return
        }
        var options = request.kubectl
        if let planned = target.namespace, let given = options.namespace, given != planned {
            throw CallFailure("the plan is for namespace \(planned), not \(given)")
        }
        options.kubeconfig = options.kubeconfig ?? target.kubeconfig
        options.context = options.context ?? target.context
        options.namespace = options.namespace ?? target.namespace
        if options.namespace == nil, target.asksForNamespace {
            options.namespace = try prompts.value(of: "NAMESPACE", "the namespace of the servers")
        }
        let client = try KubernetesClient(options, timeout: request.callTimeout)
        let cluster = KubernetesCluster(plan, target, client, patience: request.patience)
        let name = plan.workloads.first?.split(separator: "/").last ?? "release"
        servers = cluster
        kubernetes = cluster
        journal = ClusterJournal(
            client, cluster: String(name), isRecovery: request.isRecovery, terminal: prompts.terminal)
    }

    var now: Double { Date().timeIntervalSince1970 }
    var isInterrupted: Bool { prompts.terminal.isInterrupted }

    /// Sleeps for 1 s, or until the user interrupts.
    func pause() { for _ in 0..<10 where !isInterrupted { usleep(100_000) } }

    func report(_ event: RolloutRunner.Event) {
        if case .action(.pinConfiguration) = event, record?.objects.skipsCopies == true { return }
        log.line(for: event, at: now).map(prompts.terminal.show)
    }

    func observe(_ names: [String], withWorkers: Bool = false) throws(CallFailure) -> ObservedCluster {
        let cluster = try observe(names, withWorkers: withWorkers, volumes: record?.objects.volumes)
        if sample == nil, let progress = record?.progress, !progress.isFinished, cluster.isWritable {
            sample = KeySample(of: cluster, servers, isLate: progress.audit?.keysBefore != nil)
        }
        return cluster
    }

    /// Reads the cluster, and refreshes the cached pods and claims on which `perform` acts. It also sets
    /// `lastObservation`, unless the plan can't query the servers.
    ///
    /// - Parameter volumes: for `Preflight`, which runs before `record` is set.
    func observe(_ names: [String], withWorkers: Bool = false, volumes: VolumeRecord?) throws(CallFailure)
        -> ObservedCluster
    {
        // Fail early if a server has no address.
        if kubernetes == nil { for name in names { _ = try servers.address(of: name) } }
        var cluster = try kubernetes?.read(withWorkers: withWorkers) ?? ObservedCluster(servers: [])
        for (index, workload) in (kubernetes?.workloads ?? []).enumerated() {
            cluster.workloads[index].hasForeignTemplate = record?.objects.revision?.isForeign(workload) == true
        }
        try claims?.observe(&cluster, volumes)
        // Some plans have no way to query the servers, and check only their pods.
        guard plan.unverifiable == nil else { return cluster }
        let replies = servers.statuses(of: names, directives: plan.directives, withMigrations: plan.movesSlots)
        cluster.servers = zip(names, replies).map { name, reply in
            ObservedCluster.Server(name: name, pod: cluster[name]?.pod, reply: reply)
        }
        lastObservation = cluster
        return cluster
    }

    func inspect(_ inspection: Inspection) throws(CallFailure) -> Inspection.Result {
        switch inspection {
        case .equality(let server, let reference):
            // Settings and users that existed only at run time must survive an undo, which removes their lines from the
            // files. Such users must also survive the rollout itself, even if the plan adds lines for them.
            let namesToPreserve = (record?.objects.runtimeOnly ?? []).filter { request.isUndo || $0.hasPrefix("user:") }
            return try inspector.compare(server, with: reference, keeping: namesToPreserve)
        case .bigKeys(let slots, let source, let target): return try bigKeys.inspect(slots, from: source, to: target)
        case .sampledKeys: return try sample?.lookUp(in: lastObservation, servers) ?? Inspection.Result()
        case .foreignChanges:
            guard let expected = record?.objects.revision, let current = try currentRevision() else {
                return Inspection.Result()
            }
            return Inspection.Result(expected.changes(in: current).map { Objection($0, $0) })
        }
    }

    /// Nil if the plan deletes no pod.
    func currentRevision() throws(CallFailure) -> OwnRevision? {
        guard let client = kubernetes?.client, plan.steps.contains(where: \.deletesPods) else { return nil }
        return try OwnRevision(of: plan.workloads, client)
    }

    /// Records the current pod templates and ConfigMaps as the expected ones, so that later changes by others are
    /// noticed. `isChanged` says whether they include the plan's change.
    private func adoptRevision(isChanged: Bool) throws(CallFailure) {
        guard var revision = try currentRevision() else { return }
        revision.isChanged = isChanged
        try remember { $0.revision = revision }
    }

    /// Writes the plan's objects. If this is repeated, it also overwrites the changes that others have made since,
    /// unless the user has accepted them.
    private func applyChange(_ backup: ObjectBackup) throws(CallFailure) {
        let writer = try required(objects)
        var changedByOthers: [String] = []
        if backup.revision?.isChanged == true { changedByOthers = try inspect(.foreignChanges).objections.map(\.name) }
        let isOverwritten = changedByOthers.contains { $0.hasPrefix("configmap/") && !request.accepted.contains($0) }
        try writer.apply(backup, isOverwritten: isOverwritten, remember: remember)
        if let volumes = try claims?.afterChange(backup.volumes) { try remember { $0.volumes = volumes } }
        // On a repeated write, also restore the pod templates that the first write produced.
        if let ownRevision = backup.revision, ownRevision.isChanged, plan.steps.contains(.hold),
            folder.editedFiles.isEmpty
        {
            for name in plan.workloads where !request.accepted.contains(name) {
                try ownRevision.restoreTemplate(of: name, required(kubernetes).client)
            }
        }
        try adoptRevision(isChanged: true)
        // Someone may have deployed between the write and `adoptRevision`. Don't keep their revision as the plan's.
        guard backup.revision != nil, let missingPart = try writer.unwrittenPart() else { return }
        try remember { $0.revision = backup.revision }
        throw CallFailure("\(missingPart) after it was written")
    }

    private func revertChange(_ backup: ObjectBackup) throws(CallFailure) {
        if let volumes = backup.volumes { try claims?.reserveReleasedVolumes(volumes) }
        try required(objects).revert(backup, remember: remember)
        if let earlier = backup.volumes, let volumes = try claims?.afterUndo(earlier) {
            try remember { $0.volumes = volumes }
        }
        try adoptRevision(isChanged: false)
    }

    /// Deletes the pod, and first its outdated claims, which Kubernetes removes only once the pod is gone.
    /// `leftAsReplicas` is saved before either, so that an undo knows of the volume even after a crash.
    private func deletePod(of server: String, if condition: RolloutAction.DeletionCondition, _ backup: ObjectBackup)
        throws(CallFailure)
    {
        if condition == .inSync { try requireMaster(of: server) }
        if let claims, let volumes = backup.volumes, plan.replacesClaims {
            if !volumes.isUndoing, claims.hasClaimToDelete(server, volumes) { try requireNewClaims(for: server) }
            if condition == .inSync { try remember { $0.volumes?.leftAsReplicas.insert(server) } }
            try claims.deleteOutdated(of: server, volumes)
            // The master may have failed while the claims were being deleted.
            if condition == .inSync { try requireMaster(of: server) }
        }
        try required(kubernetes).deletePod(of: server)
    }

    /// Repeats the preflight check for one server, because a quota or a volume may have been taken since.
    private func requireNewClaims(for server: String) throws(CallFailure) {
        let kubernetes = try required(kubernetes)
        let result = try ClaimCheck.run(plan, kubernetes.client, written: kubernetes.workloads, servers: [server])
        let objections = result.objections.filter { record?.progress.accepted?.contains($0.name) != true }
        guard objections.isEmpty else { throw CallFailure(objections.claimMessage, isFinal: true) }
    }

    /// Throws unless the replica's master answers and owns slots. The replica's link is no proof, because it stays up
    /// for a while after the master's worker has lost power.
    private func requireMaster(of replica: String) throws(CallFailure) {
        let id = lastObservation[replica]?.status?.master
        guard let master = lastObservation.servers.first(where: { $0.status?.id == id }),
            try status(of: master.name).ownsSlots
        else {
            throw CallFailure("the master of \(replica) has changed")
        }
    }

    func status(of server: String) throws(CallFailure) -> ServerStatus {
        try servers.statuses(of: [server], directives: [])[0].get()
    }

    func save(_ progress: RolloutProgress) throws(CallFailure) {
        record?.progress = progress
        try journal.write(record)
    }

    /// Changes the backup, and returns once that is saved.
    private func remember(_ edit: (inout ObjectBackup) -> Void) throws(CallFailure) {
        guard var changed = record else { throw CallFailure("the rollout has not begun", isFinal: true) }
        edit(&changed.objects)
        record = changed
        try journal.write(changed)
    }

    private func required<Part>(_ part: Part?) throws(CallFailure) -> Part {
        guard let part else {
            throw CallFailure("the plan is damaged: a step lacks its Kubernetes objects", isFinal: true)
        }
        return part
    }

    /// `--yes` agrees to the plan, which did not show this loss.
    private func confirmOverwrite(_ text: String) throws(CallFailure) {
        let name = "overwrite"
        guard request.accepted.contains(name) else {
            throw CallFailure(
                "\(text). The slot stays open. To go on, run apply again with --accept \(name)",
                isFinal: true)
        }
        prompts.terminal.show("WARNING: \(text)")
    }

    func perform(_ action: RolloutAction) throws(CallFailure) {
        try journal.confirmLock()
        // A copy from before the action: `remember` and `adoptRevision` change `record`, but not this value.
        let backup = record?.objects ?? ObjectBackup()
        func hostAndPort(_ address: ServerAddress) -> String { "\(address.host):\(address.port)" }
        switch action {
        // `report` prints the note.
        case .tell: break
        case .ask(let text, let details):
            try prompts.manualStep(text, details: details)
            // The step may be an edit of the objects.
            if backup.revision?.isChanged == false { try adoptRevision(isChanged: false) }
        case .handOver(_, let replica): try servers.order(["CLUSTER", "FAILOVER"], on: [replica])
        case .replicate(let server, let master):
            try servers.order(["CLUSTER", "REPLICATE", status(of: master).id.text], on: [server])
        case .meet(let names, let other): try servers.meet(other, from: names)
        case .forget(let id, let names):
            // Since Redis 7.2 CLUSTER FORGET is gossiped, so some no longer know the ID.
            try servers.order(["CLUSTER", "FORGET", id.text], on: names, tolerating: "ERR Unknown node")
        case .configure(let names, let directive, let value):
            try servers.order(["CONFIG", "SET", directive, value], on: names)
        case .copyFunctions(let libraries, let source, let target):
            try inspector.copyFunctions(libraries, from: source, to: target)
        case .moveSlots(let slots, let source, let target, let method):
            try SlotCommands(from: source, to: target, servers).move(slots, method)
        case .finishSlot(let slot, let source, let target):
            try SlotCommands(from: source, to: target, servers).finish(
                slot, nodeTimeout: plan.nodeTimeout, confirm: confirmOverwrite)
        case .createCluster(let replicas):
            let names = plan.servers.map(\.name)
            let options = ["--cluster-replicas", "\(replicas)", "--cluster-yes"]
            try servers.manage(
                ["create"] + names.map(servers.address).map(hostAndPort) + options, from: required(names.first))
        case .deletePod(let server, let condition): try deletePod(of: server, if: condition, backup)
        case .expandClaims(let server): try required(claims).expand(of: server)
        case .resize(let server, let request, let limit):
            try required(kubernetes).resize(server, request: request, limit: limit)
        case .cordon(let workers, let isOn):
            try required(kubernetes).client.run([isOn ? "cordon" : "uncordon", "--"] + workers)
        case .scale(let workload, let replicas):
            try required(kubernetes).client.patch(
                ObjectName(resource: workload), #"{"spec": {"replicas": \#(replicas)}}"#)
        case .scaleResource(let resource, let patch):
            try required(kubernetes).client.patch(ObjectName(resource: resource), patch)
        case .setStrategy(let workload, let strategy): try required(kubernetes).setStrategy(of: workload, to: strategy)
        case .pinConfiguration:
            if backup.skipsCopies != true { try required(objects).copies.pin() }
            try adoptRevision(isChanged: false)
        case .applyChange: try applyChange(backup)
        case .finishChange: try required(objects).finish(backup)
        case .revertChange: try revertChange(backup)
        case .finishRevert:
            if let volumes = backup.volumes { try claims?.restorePolicies(volumes) }
            try required(objects).finishRevert(backup)
        }
    }
}
