import RedisCluster
import Rollouts

/// The checks before the first change of a run. They only read.
struct Preflight {
    struct Start {
        var record: ApplyRecord
        /// An earlier run has gone part of the same way.
        var isResumed: Bool
        /// The names of the checks that have passed, and the changes of objects that are left.
        var checks: [String]
        var objects: [String] = []
        /// Manual steps that only the live cluster shows.
        var preparations: [String] = []
    }

    let request: ApplyRequest
    let folder: PlanFolder
    let driver: LiveDriver
    let prompts: Prompts
    private var plan: RolloutPlan { folder.plan }

    /// Nil if there is nothing to do.
    func start() throws(CallFailure) -> Start? {
        if driver.isInterrupted { throw CallFailure("interrupted", isFinal: true) }
        try driver.kubernetes?.checkAccess()
        let record = try ownRecord()
        if request.isUndo, record == nil {
            guard plan.kubernetes == nil else { return nil }
            throw CallFailure(
                "\(driver.journal.location) does not exist: the plan is not applied, or was applied from another copy "
                    + "of this folder", isFinal: true)
        }
        if let change = plan.change, let client = driver.kubernetes?.client {
            driver.objects = try ObjectWriter(change, in: folder, client: client, request: request, prompts: prompts)
        }
        guard let record else { return try fresh() }
        let controller = RolloutController(plan, progress: record.progress)
        let cluster = try driver.observe(controller.serversToObserve)
        guard record.progress.isFinished, !request.isUndo else { return try resumed(record, on: cluster) }
        // The same plan may be needed again, after a deployment has undone it or roles have drifted.
        if try driver.objects?.missingPart() != nil { return try fresh() }
        if let drift = controller.drift(of: cluster, at: driver.now) {
            if plan.change?.isInstallation != false { return try fresh() }
            throw CallFailure(
                "this plan is applied already, and the cluster has changed since (\(drift)); make a new plan")
        }
        return record.progress.isLayoutUnsafe || plan.unverifiable != nil ? try resumed(record, on: cluster) : nil
    }

    private func suspensionOfSync() throws(CallFailure) -> [String] {
        guard let change = plan.change, request.variables["SYNC_SUSPENDED"] != "yes",
            try driver.kubernetes?.isSynced() == true || change.isSynced
        else { return [] }
        return [
            "suspend the sync of these objects in Flux or Argo CD until your repository has the same state, or it will "
                + "restart the pods without handovers (SYNC_SUSPENDED=yes skips this step)"
        ]
    }

    private func ownRecord() throws(CallFailure) -> ApplyRecord? {
        guard let record = try driver.journal.read(), !(record.progress.isUndoing && record.progress.isFinished) else {
            return nil
        }
        guard record.plan != folder.id else { return record }
        if request.isUndo {
            throw CallFailure(
                "only the latest plan can be undone, and that came from another folder (\(record.folder))",
                isFinal: true)
        }
        guard record.progress.needsEnding else { return nil }
        throw CallFailure(
            "the rollout of another plan (folder \(record.folder)) is unfinished: finish or undo it first. If that "
                + "folder is lost, see rehearse man apply", isFinal: true)
    }

    private func newRecord() throws(CallFailure) -> ApplyRecord {
        let cluster = try driver.observe(plan.servers.filter { !$0.isNew }.map(\.name))
        if let objection = plan.objection(to: cluster) { throw CallFailure(objection) }
        try driver.objects?.checkFingerprints()
        return ApplyRecord(plan: folder.id, folder: folder.name, progress: RolloutProgress(plan, on: cluster))
    }

    private func fresh() throws(CallFailure) -> Start {
        let asksServers = plan.unverifiable == nil
        let record = try newRecord()
        let hasIDs = plan.servers.contains { $0.nodeID != nil && $0.nodeID == record.progress.nodeIDs[$0.name] }
        let checks: [String?] = [
            hasIDs ? "node IDs" : "names (but no node ID)",
            asksServers && plan.precondition == .healthy ? "health" : nil, plan.change.map { _ in "objects" },
            plan.kubernetes.map { _ in "permissions" },
        ]
        return Start(
            record: record, isResumed: false, checks: checks.compactMap(\.self),
            objects: try driver.objects?.preview(isResumed: false) ?? [],
            preparations: try suspensionOfSync() + (driver.objects?.cautions() ?? []))
    }

    private func resumed(_ record: ApplyRecord, on cluster: ObservedCluster) throws(CallFailure) -> Start {
        // Single servers may have come back with a new ID, but not all of them.
        let known = record.progress.nodeIDs
        if plan.irreversible == nil, let mismatch = plan.mismatch(with: cluster, nodeIDs: known),
            !cluster.servers.contains(where: { $0.status != nil && $0.status?.id.text == known[$0.name] })
        {
            throw CallFailure("\(mismatch); if it was rebuilt, delete \(driver.journal.location)", isFinal: true)
        }
        let checks = ["node IDs", "the progress in \(driver.journal.location)"]
        var start = Start(record: record, isResumed: record.progress.isUndoing == request.isUndo, checks: checks)
        guard request.isUndo else {
            if record.progress.isUndoing {
                start.preparations = ["confirm that you give up the unfinished undo; to finish it, stop and add --undo"]
            }
            start.isResumed = true
            start.record.progress.abandonUndo()
            if !record.progress.hasBegunChange, plan.change?.hasManualEdits == false {
                try driver.objects?.checkFingerprints()
            }
            start.objects = try driver.objects?.preview(isResumed: true) ?? []
            return start
        }
        if !start.isResumed, let objection = record.progress.objectionToUndo(plan, on: cluster) {
            throw CallFailure(objection, isFinal: true)
        }
        if !start.isResumed { start.preparations = try suspensionOfSync() }
        start.record.progress.beginUndo()
        start.objects = try driver.objects?.reversals(record.objects).map { "restore \($0.name.resource)" } ?? []
        start.objects += record.objects.entries.filter { $0.fields == nil }.map { "delete \($0.name.resource)" }
        return start
    }

    /// The record for the cluster as it is after the user's approval.
    func repeated(_ start: Start) throws(CallFailure) -> ApplyRecord { request.isUndo ? start.record : try newRecord() }
}
