import Assessment
import ClusterModel
import ModelFile
import RedisCluster
import Requests
import Results
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// Finds the change that helps most with one event. The diagnosis suggests words of `what-if`, and each suggestion is
/// read and simulated as that command would, so the command that is printed gives the promised result.
struct FixSearch {
    let options: StudyOptions
    let input: ClusterInput
    let today: LoadedModel
    /// The words of the user's question, to which the fix is added.
    let words: [String]
    /// The command line for a question.
    let command: ([String]) -> String
    var gate = Gate()
    /// False if the caller has tried the plan already.
    var triesPlan: Bool = true

    /// The changes that may remove a cause, the cheapest first.
    private static let suggestions: [(causes: [String], changes: [String])] = [
        (["livenessProbe", "startupProbe"], ["liveness", "liveness lazy-flush", "liveness lazy-flush sizes"]),
        (["unnoticedExit"], ["liveness=ping"]),
        (["newAddresses", "oldMasterAddress"], ["rejoin"]),
        (["noPersistence", "oldSnapshot"], ["aof"]),
        (["filesLost", "newNodeID"], ["claims", "storage=block"]),
        (["outputBuffer", "masterMemory", "replicaMemory", "doesNotFit"], ["sizes"]),
        (["storageAway"], ["storage=local"]),
        (["noQuorum", "shardDown", "workerLost"], ["roles", "workers=+1"]),
        (["noReplica", "shardDown", "tooFewReplicas"], ["replicas=+1"]),
        (["noQuorum", "frozen"], ["shards=+2"]),
        (["failoverDisabled", "staleReplica"], ["repair"]),
        (["disruptionBudget"], ["pdb=1"]),
        (["pending"], ["spare-worker"]),
    ]

    /// Other steps of the plan have titles of their own.
    private static let titles: [String: String] = [
        "hook": "fail over in a preStop hook",
        "probe": "make readiness wait for the sync",
        "pdb": "add a PodDisruptionBudget", "pdb=1": "let the PodDisruptionBudget allow one eviction",
        "workers=+1": "add a worker, and spread the pods and roles", "zones=3": "spread the workers over 3 zones",
        "replicas=+1": "add a replica to each shard", "shards=+2": "add 2 shards",
        "storage=local": "move the data to local disks", "storage=block": "keep the files on block volumes",
        "liveness=ping": "add a liveness probe", "timeout=5s": "lower cluster-node-timeout to 5 s",
        "timeout=2s": "lower cluster-node-timeout to 2 s",
    ]

    /// The way to bring a server back by hand, if the cluster accepts writes without it.
    private static let repairs: [String: String] = [
        "newNodeID": "To repair it, run CLUSTER FORGET with the old ID on every other server. Then run CLUSTER MEET, "
            + "and CLUSTER REPLICATE with the ID of the shard's master, on the new one.",
        "oldMasterAddress": "To repair it, run CLUSTER REPLICATE with its master's ID on that replica.",
    ]

    private static func costsMoney(_ change: String) -> Bool {
        change.contains("=+") || ["plan", "zones=3", "spare-worker"].contains(change)
    }

    private struct Trial {
        let words: [String]
        let titles: [String]
        /// Nil if the event can't happen any more.
        let result: FaultResult?

        var downtime: Double { result?.downtime.p50.value ?? 0 }
    }

    /// Nil if the event needs no fix.
    func fix(for result: FaultResult, _ diagnosis: Diagnosis, in cluster: Assessment) throws(Interrupted) -> EventFix? {
        guard result.needsCure || result.downtime.p99.value > 1e9, diagnosis.kind != .unfinished else { return nil }
        // A scenario in a file of its own has no word.
        guard (try? WhatIfQuestion.parse(words, about: today))?.chains.count == 1 else { return nil }
        let limit: Double = result.kind.defaultLimit(in: cluster.model)
        var best: Trial?
        for change in changes(for: result, diagnosis, cluster.model, limit: limit) {
            // The search for a whole plan takes much longer than the answer, so it is the last resort.
            if let best, best.downtime <= limit || change == "plan" { break }
            let trial: Trial? = try? trial(of: change.split(separator: " ").map(String.init), against: result, cluster)
            if cluster.effort.isInterrupted { throw Interrupted() }
            // More servers are not worth a downtime that is shorter, but still too long.
            if Self.costsMoney(change), !result.needsCure, (trial?.downtime ?? 0) > limit { continue }
            if let trial, trial.downtime < 0.7 * (best?.downtime ?? .infinity) { best = trial }
        }
        guard let best else {
            if result.needsCure {
                let repair: String? = result.isDown ? nil : Self.repairs[diagnosis.cause]
                return EventFix(text: "No change that Rehearse tried prevents this." + (repair.map { " \($0)" } ?? ""))
            }
            if ["diskFull", "frozen", "cutOff", "storageAway"].contains(diagnosis.cause),
                result.downtime.p50.value > limit
            {
                return EventFix(
                    text: "No change that Rehearse tried helps. Writes wait until the fault ends, so alert on it.")
            }
            let isFine: Bool = result.downtime.p99.value <= limit
            let verdict: String = isFine ? "The downtime is within its limit of \(Phrase.setting(limit)). " : ""
            return EventFix(text: "\(verdict)No change that Rehearse tried shortens it much.")
        }
        return EventFix(
            words: best.words, text: text(of: best, cures: result.needsCure), command: command(best.words + words))
    }

    private func changes(for result: FaultResult, _ diagnosis: Diagnosis, _ model: SystemModel, limit: Double)
        -> [String]
    {
        if model.defect != nil { return ["repair", "claims"] }
        let kinds: [FaultKind] = result.faults[0].kinds
        let hasProblem: Bool = result.needsCure || result.downtime.p99.value > limit
        var changes: [String] = []
        if !result.needsCure, kinds.contains(where: \.isPlanned) {
            changes += ["hook", kinds.contains(where: \.evictsPods) ? "hook probe pdb" : "hook probe"]
        }
        // An event that is within its limit is no reason to buy anything.
        if hasProblem { changes += Self.suggestions.filter { $0.causes.contains(diagnosis.cause) }.flatMap(\.changes) }
        if hasProblem, kinds.contains(.loseZone) { changes.append("zones=3") }
        // A failover to a replica that lags loses writes, so it should not get likelier.
        let lags: Bool = result.runs.contains {
            $0.outcome.longestReplicationLag > 1_000_000_000 && $0.outcome.largestLoss?.reason == .notReplicated
        }
        if diagnosis.settings.contains("cluster-node-timeout"), model.conf.nodeTimeout > 2000, !lags {
            changes.append(model.conf.nodeTimeout > 7000 ? "timeout=5s" : "timeout=2s")
        }
        // No step of the plan repairs a network.
        if hasProblem, triesPlan, diagnosis.cause != "cutOff", !SampleSize(model).isLarge { changes.append("plan") }
        return changes
    }

    /// Nil if the cluster can't take the change, or if it does not help.
    private func trial(of change: [String], against before: FaultResult, _ cluster: Assessment) throws -> Trial? {
        let added: [String] = change.filter { !words.contains($0) }
        let question: WhatIfQuestion = try WhatIfQuestion.parse(added + words, about: today)
        var changed = try AlternativeCluster(
            question.alternatives(to: today)[0], of: question, today: today, input: input)
        try changed.addSteps(of: question, gate: gate, options)
        let steps: [DiffResult.Alternative.Setting] = changed.description.settings.filter { added.contains($0.name) }
        let effective: [String] = added.filter { word in
            word == "plan" ? changed.patch != nil : word.contains("=") || steps.contains { $0.name == word }
        }
        guard changed.description.obstacle == nil, !effective.isEmpty else { return nil }

        let state = ClusterState(gate.declared(for: changed.loaded.model))
        var efforts: [Effort] = [cluster.effort.limited(to: SampleSize(state.model).comparisons)]
        // A few runs show a median, but not that a rare failure or a slow run is gone.
        if before.needsCure || before.hasSlowTail { efforts.append(cluster.effort) }
        var after: FaultResult?
        switch WhatIfSide(changed.loaded, question).simulations[0] {
        case .success(let simulation):
            for effort in efforts {
                after = try simulation.results(in: Assessment(state, effort)).faults.worst
                guard after?.improves(on: before) == true else { return nil }
            }
        case .failure: guard cluster.model.isOnNFS, !state.model.isOnNFS else { return nil }
        }
        let titles: [String] = effective.map { word in
            if word == "plan" {
                let ids: [String] = changed.description.settings.dropFirst(changed.settings.count).map(\.name)
                return "apply the overview's plan (\(ids.joined(separator: ", ")))"
            }
            return Self.titles[word] ?? steps.first { $0.name == word }?.after ?? "set \(word)"
        }
        return Trial(words: effective, titles: titles, result: after)
    }

    private func text(of trial: Trial, cures: Bool) -> String {
        var effect: String = "the event can't happen"
        if let result = trial.result {
            effect = trial.downtime > 0 ? "writes stop for about \(CauseReader.time(trial.downtime))" : "writes go on"
            if cures {
                effect = "the cluster recovers\(result.verdict.isSurvival ? "" : " as simulated"), and \(effect)"
            }
        }
        if trial.words.contains(where: { $0.hasPrefix("timeout=") }) { effect += ", but false failovers get likelier" }
        return "Best fix: \(Phrase.list(trial.titles)). Then \(effect)."
    }
}

extension FaultResult {
    fileprivate var needsCure: Bool { verdict.harm != nil || runs.harm != nil || failureIfFull?.harm != nil }

    fileprivate var hasSlowTail: Bool { downtime.p99.value > 2 * downtime.p50.value + 1e9 }

    /// It removes the harm, or shortens the downtime by 30 % and by 1 s.
    fileprivate func improves(on before: FaultResult) -> Bool {
        guard !needsCure, !runs.contains(where: \.isUnfinished) else { return false }
        func isShorter(_ new: Estimate, than old: Estimate) -> Bool {
            new.value < min(0.7 * old.value, old.value - 1e9)
        }
        return before.needsCure || isShorter(downtime.p50, than: before.downtime.p50)
            || (before.hasSlowTail && isShorter(downtime.p99, than: before.downtime.p99))
    }
}
