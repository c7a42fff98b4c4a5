import Kubernetes
import Manifests
import Rollouts
import SystemModel
import Wording

/// The volumes that the servers had before a plan replaced their claims.
struct VolumeRecord: Codable {
    struct Volume: Codable {
        let name: String
        let reclaimPolicy: String
    }

    /// By the name of their claims.
    var original: [String: Volume] = [:]
    /// The UIDs of the claims that are deleted with their pods.
    var outdated: [String] = []
    /// The servers that were replicas in sync when they left their volumes. An undo gives only those their volumes
    /// back, so no master starts from stale files.
    var leftAsReplicas: Set<String> = []
    var isUndoing: Bool = false
}

/// Expands and replaces the claims of a plan's servers. It never deletes a volume, or lets Kubernetes do so.
///
/// `expand`, `deleteOutdated` and `claimInTransit` use the claims of the last reading, so call `observe` first.
final class ServerClaims {
    private typealias Change = (server: String, claim: String, method: RolloutPlan.ClaimChange.Method)

    private let client: KubernetesClient
    private let changes: [Change]
    /// From the last reading, by name.
    private var claims: [String: Fragment] = [:]
    /// The kind of volume of each claim that is expanded, such as `nfs`. Nil before the first reading, and empty if the
    /// user may not read volumes.
    private var volumeKinds: [String: String]?

    /// These volumes are directories. They have no size of their own, and no controller ever reports a new one.
    private static let directoryKinds: Set<String> = ["nfs", "hostPath"]

    /// Nil if the plan changes no claim.
    init?(_ plan: RolloutPlan, _ client: KubernetesClient) {
        self.client = client
        changes = (plan.claims ?? []).flatMap { change -> [Change] in
            plan.servers.filter { $0.workload == change.workload && !$0.isNew }.map {
                (server: $0.name, claim: "\(change.template)-\($0.name)", method: change.method)
            }
        }
        if changes.isEmpty { return nil }
    }

    private var claimsToReplace: [String] { changes.filter { $0.method == .replace }.map(\.claim) }

    private func read() throws(CallFailure) {
        let liveClaims = try client.objects(
            ["get", "persistentvolumeclaims", "--ignore-not-found"] + changes.map(\.claim))
        claims = Dictionary(liveClaims.map { ($0.text("metadata", "name") ?? "", $0) }) { _, last in last }
        if volumeKinds == nil { volumeKinds = try readVolumeKinds() }
    }

    private func readVolumeKinds() throws(CallFailure) -> [String: String] {
        let expanded = changes.filter { if case .expand = $0.method { true } else { false } }.map(\.claim)
        let names = expanded.compactMap(volume(of:))
        guard !names.isEmpty,
            let listed = try client.objectsIfAllowed(["get", "persistentvolumes", "--ignore-not-found"] + names)
        else { return [:] }
        let volumes = ClaimCheck.decode(listed).persistentVolumes
        var kinds: [String: String] = [:]
        for claim in expanded { kinds[claim] = volumes.first { $0.name == volume(of: claim) }?.driver }
        return kinds
    }

    private func volume(of claim: String) -> String? { claims[claim]?.text("spec", "volumeName") }
    private func name(ofVolume volume: String) -> ObjectName { ObjectName(resource: "persistentvolume/\(volume)") }

    private func isOutdated(_ claim: String, _ record: VolumeRecord?) -> Bool {
        guard let record, let uid = claims[claim]?.text("metadata", "uid") else { return false }
        return record.outdated.contains(uid)
    }

    /// Adds the state of their claims to the pods, which must have been read before.
    func observe(_ cluster: inout ObservedCluster, _ record: VolumeRecord?) throws(CallFailure) {
        try read()
        for change in changes {
            guard let index = cluster.servers.firstIndex(where: { $0.name == change.server }),
                var pod = cluster.servers[index].pod
            else { continue }
            switch change.method {
            case .replace:
                if isOutdated(change.claim, record) { pod.isOutdated = true }
                let awaitsOriginal = volumeToRestore(change, record) != nil && volume(of: change.claim) == nil
                if claims[change.claim] == nil || awaitsOriginal, pod.worker == nil { pod.claims = .missing }
            case .expand(let bytes) where pod.claims == .ready: pod.claims = state(of: change.claim, growingTo: bytes)
            case .expand, .abandon: break
            }
            cluster.servers[index].pod = pod
        }
    }

    // MARK: Expansion

    private func state(of name: String, growingTo bytes: Int) -> ObservedCluster.ClaimState {
        func size(_ path: String...) -> Int {
            claims[name]?[at: path]?.text.flatMap { try? ResourceQuantity(parsing: $0) }?.units ?? 0
        }
        if size("status", "capacity", "storage") >= bytes { return .ready }
        if size("spec", "resources", "requests", "storage") < bytes { return .tooSmall }
        if Self.directoryKinds.contains(volumeKinds?[name] ?? "") { return .ready }
        let conditions = claims[name]?[at: ["status", "conditions"]]?.items ?? []
        // Kubernetes 1.32 and later report a failure here. Older versions have only an event.
        let failure = conditions.first { $0.text("type")?.hasSuffix("ResizeError") == true }?.text("message")
        let status = claims[name]?.text("status", "allocatedResourceStatuses", "storage") ?? ""
        let isFinal = status.hasSuffix("Infeasible") || status.hasSuffix("Failed")
        if failure != nil || isFinal { return .failedToGrow(failure ?? status, isFinal: isFinal) }
        let awaitsKubelet = conditions.contains { $0.text("type") == "FileSystemResizePending" }
        return awaitsKubelet ? .growingFileSystem : .growingVolume
    }

    /// Throws for a volume that nothing would enlarge, although the plan relies on that.
    func requireExpandableVolumes() throws(CallFailure) {
        guard let claim = volumeKinds?.filter({ $0.value == "local" }).keys.min() else { return }
        throw CallFailure(
            "the claim \(claim) has a local volume, which Kubernetes can't expand; make the plan again from a dump "
                + "with the PersistentVolumes, so that it replaces them", isFinal: true)
    }

    /// Nil unless the plan expands the claim of a directory.
    var warningAboutDirectories: String? {
        let kinds = Self.directoryKinds.intersection((volumeKinds ?? [:]).values)
        guard !kinds.isEmpty else { return nil }
        return
            "WARNING: \(Phrase.list(kinds.sorted())) volumes have no size of their own, so only the claims' requests "
            + "grow. Make sure that the disk behind them has room."
    }

    /// - Parameter isDryRun: the API server only checks the storage class, the quota and the permission.
    func expand(of server: String, isDryRun: Bool = false) throws(CallFailure) {
        for change in changes where change.server == server {
            let claim = change.claim
            guard case .expand(let bytes) = change.method, state(of: claim, growingTo: bytes) == .tooSmall else {
                continue
            }
            let size = bytes.isMultiple(of: 1024) ? "\(bytes / 1024)Ki" : "\(bytes)"
            var patch: Fragment = [:]
            patch[at: ["spec", "resources", "requests", "storage"]] = .string(size)
            try client.patch(
                ObjectName(resource: "persistentvolumeclaim/\(claim)"), patch.json,
                options: isDryRun ? ["--dry-run=server"] : [])
        }
    }

    // MARK: Replacement

    /// The record once the StatefulSets have the new templates: the claims of the original volumes are outdated.
    func afterChange(_ earlier: VolumeRecord?) throws(CallFailure) -> VolumeRecord {
        try read()
        var record = earlier ?? VolumeRecord()
        record.isUndoing = false
        for claim in claimsToReplace where record.original[claim] == nil {
            guard let volume = volume(of: claim),
                let policy = try client.get(name(ofVolume: volume))?.text("spec", "persistentVolumeReclaimPolicy")
            else { throw CallFailure("the claim \(claim) has no volume") }
            record.original[claim] = .init(name: volume, reclaimPolicy: policy)
        }
        record.outdated = claimsToReplace.filter { volume(of: $0) == record.original[$0]?.name }.compactMap {
            claims[$0]?.text("metadata", "uid")
        }
        return record
    }

    /// Whether `deleteOutdated` would begin to delete a claim of this server.
    func hasClaimToDelete(_ server: String, _ record: VolumeRecord) -> Bool {
        changes.contains { $0.server == server && isOutdated($0.claim, record) && !isTerminating($0.claim) }
    }

    private func isTerminating(_ claim: String) -> Bool {
        claims[claim]?[at: ["metadata", "deletionTimestamp"]] != nil
    }

    /// Kubernetes removes the claims once the pod is gone, and the StatefulSet then creates new ones. Each volume gets
    /// the policy Retain first, or Kubernetes could delete it with its claim. In an undo, this also frees the original
    /// volume for the new claim.
    func deleteOutdated(of server: String, _ record: VolumeRecord) throws(CallFailure) {
        for change in changes where change.server == server {
            if let claim = claims[change.claim], isOutdated(change.claim, record) {
                if let volume = volume(of: change.claim) { try setPolicy("Retain", of: volume) }
                try client.delete(claim, in: "persistentvolumeclaims")
            }
            if let original = volumeToRestore(change, record) { try reserve(original) }
        }
    }

    private func volumeToRestore(_ change: Change, _ record: VolumeRecord?) -> String? {
        guard let record, record.isUndoing, record.leftAsReplicas.contains(change.server) else { return nil }
        return record.original[change.claim]?.name
    }

    /// A released volume still names its claim. Without the UID, it waits for a new claim of that name.
    private func reserve(_ volume: String) throws(CallFailure) {
        guard let live = try client.get(name(ofVolume: volume)), live.text("status", "phase") == "Released" else {
            return
        }
        var free = live
        free[at: ["spec", "claimRef", "uid"]] = nil
        try client.write(ObjectEdit(from: live, to: free))
    }

    private func setPolicy(_ policy: String, of volume: String) throws(CallFailure) {
        let patch: Fragment = ["spec": ["persistentVolumeReclaimPolicy": .string(policy)]]
        try client.patch(name(ofVolume: volume), patch.json)
    }

    // MARK: Undoing

    /// A claim that is being deleted, or that has no successor yet.
    var claimInTransit: String? {
        claimsToReplace.first { claims[$0] == nil || isTerminating($0) }
    }

    /// Keeps the original volumes for the claims that have no successor, which the old templates are about to create.
    func reserveReleasedVolumes(_ record: VolumeRecord) throws(CallFailure) {
        for change in changes where claims[change.claim] == nil && record.leftAsReplicas.contains(change.server) {
            if let original = record.original[change.claim] { try reserve(original.name) }
        }
    }

    /// The record once the StatefulSets have the old templates again.
    /// Claims that are not on their original volumes are outdated, and so are those whose deletion has begun.
    func afterUndo(_ earlier: VolumeRecord) throws(CallFailure) -> VolumeRecord {
        try read()
        var record = earlier
        record.isUndoing = true
        record.outdated = claimsToReplace.filter { volume(of: $0) != record.original[$0]?.name || isTerminating($0) }
            .compactMap { claims[$0]?.text("metadata", "uid") }
        return record
    }

    func restorePolicies(_ record: VolumeRecord) throws(CallFailure) {
        try read()
        for (claim, original) in record.original
        where volume(of: claim) == original.name && original.reclaimPolicy != "Retain" {
            try setPolicy(original.reclaimPolicy, of: original.name)
        }
    }

    // MARK: Afterwards

    /// After an undo, names the original volumes that no claim has taken back.
    func linesAfterUndo(_ record: VolumeRecord?) -> [String] {
        let unused = (record?.original ?? [:]).filter { volume(of: $0.key) != $0.value.name }.map(\.value.name)
        guard !unused.isEmpty else { return [] }
        let names = Phrase.list(unused.sorted())
        return ["WARNING: these original volumes are not in use again, and are kept until you delete them: \(names)"]
    }

    /// The commands that free the volumes which the servers no longer use.
    func closingLines(_ record: VolumeRecord?, _ progress: RolloutProgress) -> [String] {
        func command(_ words: [String]) -> String {
            "    " + (["kubectl"] + client.options.forKubectl + words).map(Phrase.shellQuoted).joined(separator: " ")
        }
        // List only the servers that came back with a new node ID. Others may still use their old files, because some
        // provisioners give a new claim the directory of the old one with the same name.
        let oldVolumes = changes.filter { progress.rejoined?.contains($0.server) == true }.compactMap {
            record?.original[$0.claim]
        }
        let autoDeletedVolumes = oldVolumes.filter { $0.reclaimPolicy == "Delete" }.map(\.name)
        let manuallyDeletedVolumes = oldVolumes.map(\.name).filter { !autoDeletedVolumes.contains($0) }
        let abandonedClaims = changes.filter { $0.method == .abandon }.map(\.claim)
        var commands: [String] = []
        if !autoDeletedVolumes.isEmpty {
            commands.append(
                command(
                    ["patch", "pv"] + autoDeletedVolumes + [
                        "-p", #"{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}"#,
                    ]))
        }
        if !manuallyDeletedVolumes.isEmpty {
            commands.append(command(["delete", "pv"] + manuallyDeletedVolumes) + "    # and then remove their files")
        }
        if !abandonedClaims.isEmpty {
            commands.append(command(["delete", "pvc", "-n", client.namespace] + abandonedClaims))
        }
        guard !commands.isEmpty else { return [] }
        let hasLosses = progress.audit?.losses.isEmpty == false
        let condition = hasLosses ? ", once you are sure that nothing is missing" : ""
        return ["", "The old volumes still have their data. To free them\(condition):"] + commands
    }
}
