import Assessment
import DiscreteEvent
import Kubernetes
import RedisCluster
import Runbook
import SystemModel
import Wording

/// Fixes for liveness and startup probes that stop a server while it loads its data.
extension Proposals {
    /// Nil if no such probe fails while a server loads.
    var liveness: Proposal? {
        let all: [StrictProbe] = model.strictProbes
        guard let sets = roster?.sets, !all.isEmpty else { return nil }
        // A startup probe that is long enough stays, because it also keeps a loading server from being Ready.
        let seconds: Double = model.longLoadSeconds
        let needed: [StrictProbe] = all.filter { !$0.isStartup || $0.window < seconds }
        let probes: [StrictProbe] = needed.isEmpty ? all : needed
        let edits: [FileChange.Edit] = probes.map { strict in
            let edit: FileChange.Edit = AliveProbe.edit(of: strict.probe, at: "\(strict.name)Probe", in: model)
            return sets.count == 1 ? edit : .only(sets[strict.set].name, edit)
        }
        let names: [String] = Set(probes.map(\.name)).sorted()
        let subject: String = "the \(Phrase.list(names)) \(names.count == 1 ? "probe" : "probes")"
        let checksMore: Bool = probes.contains { $0.probe.requirement != .dataset }
        return Proposal(
            kind: .liveness,
            title: checksMore ? "Limit \(subject) to a PING that accepts LOADING" : "Make \(subject) accept LOADING",
            files: FileChange(edits), condition: "The new command replaces yours, and the timings stay.")
    }

    /// The same change as a repair, if servers are down or out of sync now, and their load outlasts a probe. Nobody
    /// could get them running before the probe has changed.
    var endedCrashLoops: Proposal? {
        let seconds: Double = model.environment.process.typicalStart / 1e9
        guard model.strictProbes.contains(where: { $0.window < seconds }), !hasMissingOrPendingPod,
            model.kubernetes?.login.obstacle(toRunning: Proposal.Kind.liveness.commands) == nil
        else { return nil }
        let unsynced: [Int] = model.impairedReplicas.filter {
            [.outOfSync, .linkDown, .neverSynced].contains($0.value)
        }
        .map(\.key)
        let servers: [Int] = Set(model.servers.down + unsynced).sorted()
        guard !servers.isEmpty, WorkerRecovery(model, servers: servers).servers.isEmpty, let fix = liveness else {
            return nil
        }
        var repaired: SystemModel = model
        for server in servers { repaired.servers[server].health = Fact(.ready, .option) }
        let start: Proposal = startProposal(servers, in: repaired, steps: [])
        return Proposal(
            kind: .connection, title: "\(fix.title), so that \(displayName(servers)) can finish loading",
            layout: start.layout, files: fix.files, names: start.names, condition: fix.condition
        ).repairing(.crashLoops(servers: servers.map(faults.name(of:))))
    }
}

extension Proposal {
    /// The servers that stay unhealthy until this fix has replaced their pods.
    package var crashLoopingServers: [String] {
        if case .crashLoops(let servers) = repairedProblem { servers } else { [] }
    }

    package var changesLivenessProbe: Bool { kind == .liveness || !crashLoopingServers.isEmpty }
}

extension PlanGoal {
    /// If the user asks for either step about probes, adds the steps without which a probe would still keep restarted
    /// servers from coming back.
    func withProbeFixes(for model: SystemModel) -> PlanGoal {
        guard !forced.isDisjoint(with: [.dataBeforeNext, .liveness]), model.hasRiskyProbe else { return self }
        var needed: Set<Proposal.Kind> = [.liveness]
        // Before it loads in a full resync, a replica frees its old keys, and may not answer at all.
        let silence: Double = (model.fullest ?? model).environment.process.emptying.quantile(0.99) / 1e9
        if !model.conf.replicaLazyFlush, !model.engine.rules.answersWhileEmptying,
            model.strictProbes.contains(where: { !$0.isStartup && $0.probe.failureWindow < silence })
        {
            needed.insert(.lazyFlush)
        }
        var goal: PlanGoal = self
        goal.forced.formUnion(needed.subtracting(skipped))
        return goal
    }
}

/// A liveness or startup probe that fails while its server loads.
private struct StrictProbe {
    /// The index of its workload in the roster.
    let set: Int
    let probe: LivenessProbe
    let isStartup: Bool

    var name: String { isStartup ? "startup" : "liveness" }
    /// The longest load that it always tolerates, in seconds. An initial delay does not cover a full resync.
    var window: Double { isStartup ? probe.startupWindow : probe.errorWindow }
}

extension SystemModel {
    /// Whether a probe may stop healthy servers, so that its fix is worth a simulation.
    var hasRiskyProbe: Bool {
        strictProbes.contains { strict in
            let dependsOnPeers: Bool = !strict.isStartup && strict.probe.requirement != .dataset
            return dependsOnPeers || strict.window < longLoadSeconds
        }
    }

    /// A generous bound that allows for slow loads and large shards. An unknown dataset is as large as fits.
    fileprivate var longLoadSeconds: Double { 3 * (fullest ?? self).environment.process.typicalStart / 1e9 }

    fileprivate var strictProbes: [StrictProbe] {
        guard let deployment = kubernetes else { return [] }
        var probes: [StrictProbe] = []
        for (set, container) in deployment.containers.enumerated() {
            if let probe = container.livenessProbe {
                probes.append(StrictProbe(set: set, probe: probe, isStartup: false))
            }
            if let probe = container.startupProbe, deployment.version != .v117 {
                probes.append(StrictProbe(set: set, probe: probe, isStartup: true))
            }
        }
        return probes.filter(\.probe.requiresDataset)
    }
}
