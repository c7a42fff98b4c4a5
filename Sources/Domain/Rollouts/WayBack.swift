/// Undoing a plan with `rehearse apply --undo`.
extension RolloutPlan {
    /// The steps of `--undo`. They depend only on facts that undoing does not change, so it can be resumed too.
    func wayBack(after progress: RolloutProgress) -> [Section] {
        let original = progress.original
        let settings = original.settings.isEmpty ? [] : fileRestoration(original) + [.restoreSettings]
        return [
            Section("Restore the objects", objectRestoration(after: progress)),
            Section("Restore the settings", settings),
            Section("Restore the roles", roleRestoration(original)),
            Section("Restore the cordons", original.cordoned.isEmpty ? [] : [.restoreCordons]),
            Section("Clean up", change == nil ? [] : [.finishRevert]),
            Section("Verify the result", [.verify]),
        ].filter { !$0.steps.isEmpty }
    }

    /// The steps that restore the Kubernetes objects, and replace the pods again if the plan did.
    private func objectRestoration(after progress: RolloutProgress) -> [RolloutStep] {
        let mayHaveWrittenObjects = progress.hasBegunChange || !pinnedConfigMaps.isEmpty
        var undoSteps: [RolloutStep] = mayHaveWrittenObjects ? [.revertChange] : []
        if steps.contains(.hold), mayHaveWrittenObjects || !progress.original.strategies.isEmpty {
            undoSteps = [.hold] + undoSteps + [.replacePods(newVolumes: replacesClaims)]
        } else if progress.hasBegunChange, let awaitIndex = steps.firstIndex(of: .awaitRollout) {
            // The steps that rolled out the change also roll out its reversal.
            let stepsAfterApply = steps[...awaitIndex].drop { $0 != .applyChange }.dropFirst()
            undoSteps += stepsAfterApply
        }
        return undoSteps
    }

    /// The steps that restore the roles or the number of shards, remove added pods, and make the layout safe again.
    private func roleRestoration(_ original: RolloutProgress.Original) -> [RolloutStep] {
        var undoSteps: [RolloutStep] = steps.contains(where: \.mayChangeRoles) ? [.restoreRoles] : []
        if movesSlots {
            let addedServers = servers.filter(\.isNew).map(\.name)
            let originalShardCount = original.roles.values.count(where: \.isMaster)
            undoSteps = [
                .drainShards(keeping: originalShardCount, leaving: addedServers), .spreadServers(without: addedServers),
            ]
        }
        undoSteps += original.replicas.sorted(by: <).map { .shrink(workload: $0.key, replicas: $0.value) }
        if original.survivesEachWorker {
            let keepsShards = steps.contains {
                if case .secureLayout(_, keepsShards: true) = $0 { true } else { false }
            }
            undoSteps.append(.secureLayout(coversZones: false, keepsShards: keepsShards))
        }
        return undoSteps
    }

    /// A manual step to restore the configuration files, if the plan has turned the AOF on and the user edited them by
    /// hand. With `appendonly yes` in its file, a restarting server would load its AOF, however old that is.
    private func fileRestoration(_ original: RolloutProgress.Original) -> [RolloutStep] {
        guard kubernetes == nil || change?.hasManualEdits == true,
            original.settings.values.contains(where: { $0["appendonly"] == "no" })
        else { return [] }
        let text =
            "give every server its old configuration file, with appendonly no; otherwise its next restart loads an "
            + "outdated AOF, and loses all later writes"
        return [.manual(text: text, details: [])]
    }

    /// The effects that `--undo` leaves in place, as sentences.
    package var lastingEffects: [String] {
        let scalesWorkload = steps.contains { if case .scale = $0 { true } else { false } }
        let effects = steps.compactMap { step -> String? in
            switch step {
            case .manual, .addWorkers, .awaitWorkers: "Manual steps, such as new workers, are yours to undo."
            case .move, .replacePods, .awaitRollout: "Pods may stay on other workers than before."
            case .expandClaims: "Expanded volumes keep their size."
            case .resize: "A pod that was resized in place keeps its memory until it is replaced."
            case .balanceSlots: "The old shards get as many slots back, but not the same ones, and roles may differ."
            case .scale: "The claims of the added pods stay, unless the StatefulSet has whenScaled: Delete."
            case .attach where !scalesWorkload, .scaleResource: "Added replicas stay in the cluster."
            case .raiseMaxmemory, .finishMigrations, .reconnect: "Repairs stay."
            default: nil
            }
        }
        var sentences: [String] = []
        if let oneWay { sentences.append("Once a new server has started, there is no way back: \(oneWay).") }
        if restartsPods, change == nil { sentences.append("Replaced pods keep their new revision.") }
        sentences += Set(effects).sorted()
        if precondition != .healthy {
            sentences.append(
                "The cluster was not healthy before: its roles are not restored, and its faults may return.")
        }
        return sentences
    }
}

extension RolloutProgress {
    /// Why an undo would harm this cluster; nil if it would not.
    package func objectionToUndo(_ plan: RolloutPlan, on cluster: ObservedCluster) -> String? {
        if let reason = plan.oneWay, hasStartedNewPod || (hasBegunChange && cluster.hasStartedRollout) {
            return "a new server has started, and \(reason)"
        }
        let missingSet = plan.change?.recreated.first { name in !cluster.workloads.contains { $0.name == name } }
        if let missingSet { return "\(missingSet) is being created again" }
        let addedServers = plan.servers.filter(\.isNew).map(\.name)
        let originalShardCount = original.roles.values.count(where: \.isMaster)
        if var maxUsedMemory = plan.oldRoom {
            // The data of all present shards must fit into the original number of shards.
            if plan.movesSlots { maxUsedMemory *= Double(originalShardCount) / Double(max(1, cluster.shards.count)) }
            if let overflow = cluster.overflow(beyond: maxUsedMemory) { return overflow }
        }
        if plan.movesSlots, let shortage = cluster.shortage(keeping: originalShardCount, leaving: addedServers) {
            return shortage
        }
        for server in cluster.servers {
            guard let oldMaxmemory = original.settings[server.name]?["maxmemory"].flatMap({ Int64($0) }),
                oldMaxmemory > 0,
                let used = server.status?.usedMemory, used > oldMaxmemory
            else { continue }
            return "\(server.name) now uses more than its old maxmemory, so it would evict keys or refuse writes"
        }
        return nil
    }
}

/// The controller's handlers for the undo steps. Each returns the next decision, or nil once its step is complete.
extension RolloutController {
    func restoreSettings() -> RolloutDecision? {
        for server in members {
            for (directive, value) in (progress.original.settings[server.name] ?? [:]).sorted(by: <) {
                if let decision = set(directive, to: value, on: server.name) { return decision }
            }
        }
        return nil
    }

    mutating func restoreRoles() -> RolloutDecision? {
        if let decision = refillShardAtOnce() ?? awaitHealth() { return decision }
        let originalRoles = progress.original.roles
        let hasSameShards = Set(originalRoles.values.map(\.shard)) == Set(cluster.roles.values.map(\.shard))
        if hasSameShards {
            progress.roles = originalRoles
        } else if !originalRoles.isEmpty {
            return reachRoles() ?? once(.tell("slots have moved since the rollout, so the roles stay as they are"))
        }
        return reachRoles()
    }

    func restoreCordons() -> RolloutDecision? {
        let schedulable = cluster.workers.filter { !$0.isCordoned && progress.original.cordoned.contains($0.name) }
        return schedulable.isEmpty ? nil : .perform(.cordon(schedulable.map(\.name), true))
    }
}
