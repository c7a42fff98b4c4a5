import Wording

/// The results of comparing servers. A server that starts during a rollout may lack settings or users that were only
/// set at run time. It is trusted once it has been found equal to a server that is trusted already.
package struct ServerProofs: Sendable, Equatable, Codable {
    /// The run IDs of the servers that ran at the start, or have passed a comparison since.
    var trusted: [String: String] = [:]
    /// The names of the servers that have been compared, with any result.
    package internal(set) var compared: [String] = []
    /// By server name, the names of the settings and users in which the server differs.
    var differing: [String: [String]] = [:]
    /// The differing replicas that this rollout keeps from being elected. `RolloutProgress.barredReplicas` uses the
    /// same directive for replicas that lack their shard's data.
    package internal(set) var barred: [String] = []
    /// The things that could not be compared, as noun phrases.
    package internal(set) var unchecked: [String] = []
}

/// The checks before a server gets a master role or a slot, and before a pod is deleted. A nil decision means that the
/// rollout may go on.
extension RolloutController {
    /// The safety measures that tests can disable one at a time, to prove that each prevents some harm.
    enum Safeguard: CaseIterable, Sendable {
        case hold, release, health, handover, comparison, revisionCheck, audit
    }

    private var proofs: ServerProofs {
        get { progress.proofs ?? ServerProofs() }
        set { progress.proofs = newValue }
    }

    /// Adds the observation to the audit. The first one also decides which servers are trusted.
    mutating func recordObservation() {
        guard !progress.isFinished else { return }
        if progress.proofs == nil {
            // An older Rehearse may have begun this rollout without comparisons, so replaced pods are not trusted.
            let isHalfway = progress.hasBegunChange && cluster.hasStartedRollout
            for server in members where !isHalfway || server.pod?.isOutdated == true {
                proofs.trusted[server.name] = server.status?.runID
            }
        }
        var audit = progress.audit ?? RolloutAudit()
        if progress.audit == nil, progress.step > 0 { audit.lateStart = .begunByOlderVersion }
        let controlsRoles = plan.precondition == .healthy && !steps.contains(.awaitRollout)
        if disabledSafeguard != .audit { audit.record(cluster, controlsRoles: controlsRoles) }
        audit.seconds += max(0, now - (lastObservation ?? now))
        lastObservation = now
        progress.audit = audit
    }

    /// An inspection's result without the objections that the user has accepted; nil if it has yet to be made. It also
    /// records the unchecked parts in the progress.
    private mutating func result(of inspection: Inspection) -> Inspection.Result? {
        guard var result = cluster.inspections[inspection] else { return nil }
        let accepted = progress.accepted ?? []
        result.objections.removeAll { accepted.contains($0.name) }
        noteUnchecked(result.unchecked)
        return result
    }

    private mutating func noteUnchecked(_ parts: [String]) { proofs.unchecked = Set(proofs.unchecked + parts).sorted() }

    /// Completes the audit with the sample of keys.
    mutating func lookUpSampledKeys() -> RolloutDecision? {
        guard !progress.isFinished, let keys = progress.audit?.keysBefore, keys > 0 else { return nil }
        guard let sample = result(of: .sampledKeys)?.sample else { return .inspect(.sampledKeys) }
        progress.audit?.keyAudit?.record(sample, in: cluster)
        return nil
    }

    // MARK: Servers that have started during the rollout

    /// Runs before every step, so that a replica that differs is barred from elections as soon as it could win one.
    mutating func compareStartedServers() -> RolloutDecision? {
        differences = []
        guard plan.startsServers, !progress.isFinished, disabledSafeguard != .comparison else { return nil }
        let leaving = progress.isUndoing ? plan.servers.filter(\.isNew).map(\.name) : []
        for server in members where !leaving.contains(server.name) {
            guard let status = server.status, !isTrusted(server), server.pod?.isTerminating != true else { continue }
            let servesShard: Bool = status.ownsSlots || (status.isInSync && cluster.roles[server.name] != nil)
            guard servesShard else { continue }
            if let decision = repeatSettings(on: server) ?? compare(server.name, status) { return decision }
        }
        return nil
    }

    private func isTrusted(_ server: ObservedCluster.Server) -> Bool {
        guard let status = server.status else { return false }
        return status.runID == progress.proofs?.trusted[server.name]
    }

    /// Repeats CONFIG SET on a restarted server, whose files may lack the values of the plan's earlier steps. During an
    /// undo, it sets the original values instead.
    private func repeatSettings(on server: ObservedCluster.Server) -> RolloutDecision? {
        var values: [String: String] = [:]
        for case .configure(server.name, let directive, let value, needsResize: false) in steps.prefix(progress.step) {
            values[directive] = value
        }
        if progress.isUndoing, server.pod?.isOutdated == false, steps.prefix(progress.step).contains(.revertChange) {
            values = progress.original.settings[server.name] ?? [:]
        }
        return values.keys.sorted().compactMap { set($0, to: values[$0] ?? "", on: server.name) }.first
    }

    /// Compares a server with a trusted one, from its own shard if possible.
    ///
    /// A difference does not stop the rollout here. It is added to `differences`, and `stopForDifferences` reports it
    /// before a handover, a slot move, a deletion or the end.
    private mutating func compare(_ name: String, _ serverStatus: ServerStatus) -> RolloutDecision? {
        let trusted = members.filter { isTrusted($0) && $0.pod?.isTerminating != true }
        let shardPartner = trusted.first {
            $0.status?.id == serverStatus.master || $0.status?.master == serverStatus.id
        }
        guard let reference = shardPartner ?? trusted.first else {
            // A server that does not answer may still be a trusted one. If all answer, no reference is left.
            guard awaitAnswers() == nil else { return nil }
            let unacceptedDifferences = Set(proofs.differing.values.joined()).subtracting(progress.accepted ?? [])
                .sorted()
            if !unacceptedDifferences.isEmpty {
                noteLoss("the restarts have changed \(Phrase.list(unacceptedDifferences))")
            }
            noteUnchecked(["the old settings and users, because all servers had restarted before a comparison"])
            return trust(name, serverStatus)
        }
        let inspection = Inspection.equality(of: name, with: reference.name)
        guard let objections = result(of: inspection)?.objections else { return .inspect(inspection) }
        proofs.compared = Set(proofs.compared + [name]).sorted()
        guard !objections.isEmpty else { return trust(name, serverStatus) }
        proofs.differing[name] = objections.map(\.name)
        differences += objections
        // Bar the replica from elections, unless Kubernetes or an operator controls the rollout. Its master is then
        // about to stop, and needs a successor.
        guard serverStatus.master != nil, serverStatus.settings[Self.noFailover] == "no", !steps.contains(.awaitRollout)
        else {
            return nil
        }
        proofs.barred = Set(proofs.barred + [name]).sorted()
        return .perform(.configure([name], directive: Self.noFailover, value: "yes"))
    }

    /// Marks a server as trusted, after letting it run for election again if it was barred.
    private mutating func trust(_ name: String, _ serverStatus: ServerStatus) -> RolloutDecision? {
        if proofs.barred.contains(name), serverStatus.settings[Self.noFailover] == "yes" {
            return .perform(.configure([name], directive: Self.noFailover, value: "no"))
        }
        forgetDifferences(of: name)
        proofs.trusted[name] = serverStatus.runID
        return nil
    }

    mutating func forgetDifferences(of name: String) {
        proofs.barred.removeAll { $0 == name }
        proofs.differing[name] = nil
    }

    func differs(_ server: String) -> Bool { progress.proofs?.differing[server] != nil }

    mutating func noteLoss(_ clause: String) { progress.audit?.noteLoss(clause) }

    /// Stops the rollout if newly started servers differ, or else if there are `others`; nil if there is no difference.
    func stopForDifferences(_ others: [Objection] = []) -> RolloutDecision? {
        let reported = differences.isEmpty ? others : differences
        guard !reported.isEmpty else { return nil }
        let remedy =
            "Once the files are right, restart each of these servers that owns no slots, or correct it with CONFIG "
            + "SET, ACL SETUSER or FUNCTION LOAD. If the plan's folder has a copy of those files, edit that too."
        return .stop(reported.message("the servers are not equal, and the plan does not intend that", remedy: remedy))
    }

    // MARK: Before an action

    /// Stops unless `servers` match `master`, and copies missing function libraries to those that are masters. Trusted
    /// servers are compared too, because CONFIG SET and ACL SETUSER may have been run on `master` alone.
    mutating func requireEqual(_ servers: [String], to master: String) -> RolloutDecision? {
        guard disabledSafeguard != .comparison else { return nil }
        var objections: [Objection] = []
        for server in servers {
            let inspection = Inspection.equality(of: server, with: master)
            guard let result = result(of: inspection) else { return .inspect(inspection) }
            objections += result.objections
            if !result.missingLibraries.isEmpty, status(of: server)?.master == nil {
                return .perform(.copyFunctions(result.missingLibraries, from: master, to: server))
            }
        }
        return stopForDifferences(objections)
    }

    mutating func requireSmallKeys(in slots: [ClosedRange<Int>], from source: String, to target: String)
        -> RolloutDecision?
    {
        let inspection = Inspection.bigKeys(slots, from: source, to: target)
        guard let objections = result(of: inspection)?.objections else { return .inspect(inspection) }
        return objections.isEmpty ? nil : .stop(objections.bigKeyMessage)
    }

    /// Stops if somebody else has changed the pod templates or their ConfigMaps.
    func requireOwnRevision() -> RolloutDecision? {
        guard disabledSafeguard != .revisionCheck else { return nil }
        guard let objections = cluster.inspections[.foreignChanges]?.objections else {
            return .inspect(.foreignChanges)
        }
        guard !objections.isEmpty else { return nil }
        return Self.stop(forForeignChangeOf: Phrase.list(objections.map(\.text)))
    }

    static func stop(forForeignChangeOf subject: String) -> RolloutDecision {
        .stop(
            "something else has changed \(subject) during the rollout; stop that deployment or sync, because the "
                + "next run writes the plan's version again")
    }

    /// A decision that must precede or prevent a pod's deletion. Evictions and differences between servers don't
    /// protect a pod that is itself broken or different.
    ///
    /// Evictions stop a rollout only once: this records the stop, so that the next run continues.
    mutating func objection(toDeleting server: String) -> RolloutDecision? {
        if let decision = requireOwnRevision() { return decision }
        guard !differs(server), cluster[server]?.problem == nil else { return nil }
        if let evictions = progress.audit?.unexpectedEvictions, progress.audit?.hasStoppedForEvictions == false {
            progress.audit?.hasStoppedForEvictions = true
            return .stop("\(evictions); check maxmemory before you continue")
        }
        return stopForDifferences()
    }

    // MARK: After somebody else's change

    /// The first finished scaling step that somebody else has reverted.
    func undoneScaling(in observed: ObservedCluster) -> (step: Int, workload: String)? {
        for (index, step) in steps.prefix(progress.step).enumerated() {
            for workload in observed.workloads {
                switch step {
                case .scale(workload.name, let count) where workload.replicas < count,
                    .shrink(workload.name, let count) where workload.replicas > count:
                    return (index, workload.name)
                default: break
                }
            }
        }
        return nil
    }

    /// The index of the last step, up to the current one, that writes Kubernetes objects; nil if there is none.
    package var lastWrite: Int? { steps.prefix(progress.step + 1).lastIndex(where: \.writesObjects) }

    /// The progress for a new run, which repeats the steps that somebody else has undone.
    package func resumed(on observed: ObservedCluster, hasForeignChanges: Bool) -> RolloutProgress {
        let undone: [Int?] = [undoneScaling(in: observed)?.step, hasForeignChanges ? lastWrite : nil]
        guard !progress.isFinished, let firstUndoneStep = undone.compactMap(\.self).min() else { return progress }
        var rewound = progress
        rewound.step = firstUndoneStep
        rewound.isRepeating = true
        return rewound
    }
}
