package import Assessment
import ClusterModel
import Kubernetes
import Runbook
package import Statistics
package import SystemModel
import Wording

/// An operator's remedy for a fault that does not end by itself, tried a minute after the fault.
package struct Intervention: Sendable {
    /// The remedy, as a headline.
    package let title: String
    package let commands: [String]
    /// A precondition or a risk of the commands.
    package let risk: String?
    /// When the operator acts, ns after the fault.
    package let at: Int64
    /// The fraction of runs in which all slots are served again.
    package let recovered: Share
    /// The total downtime from the fault on.
    package let outage: Durations
    /// The `--set` key that adds this remedy to the same scenario; nil if there is none.
    package let setting: String?
    /// The kinds of action that it consists of.
    let remedies: [Remedy]
    /// The commands for each worker or zone, if the event can hit any of several.
    package internal(set) var bySubject: [ForSubject] = []

    enum Remedy: Sendable { case uncordon, forceDelete, takeover, meet }

    package struct ForSubject: Sendable {
        package let subject: String
        package let title: String
        /// Empty if no command helps.
        package let commands: [String]
    }

    static let riskOfTakeover: String =
        "Risk: make sure that the old masters are down, or two masters may accept writes for the same slots."

    /// - Parameter subject: the lost workers with their verb, such as "node1 is".
    static func riskOfForceDeletion(_ subject: String) -> String {
        "Risk: make sure that \(subject) really down, or two servers may write to the same files."
    }

    package static let riskOfMeeting =
        "Risk: a replica may be elected in place of its master. It then lacks the master's last writes before the "
        + "outage, and those of the first seconds after the repair."
}

/// Finds a remedy for lasting downtime: force-deleting pods, uncordoning a worker, CLUSTER FAILOVER TAKEOVER or CLUSTER
/// MEET.
package struct InterventionSearch {
    private let model: SystemModel
    private let scenario: Scenario
    private let faults: StandardFaults
    private let shell: ServerShell

    /// The time an operator needs to diagnose the fault, ns after its last step.
    static let delay: Int64 = 60_000_000_000
    private static let maxRuns = 24

    package init(_ model: SystemModel, _ scenario: Scenario) {
        self.model = model
        self.scenario = scenario
        faults = StandardFaults(model)
        shell = ServerShell(model)
    }

    /// The remedy that helps most; nil if none helps, if nothing is wrong, or if interrupted.
    ///
    /// - Parameters:
    ///   - recovered: the fraction of runs that recover by themselves.
    ///   - most: the maximum number of runs per remedy.
    package func best(insteadOf recovered: Double, most: Int, _ effort: Effort) -> Intervention? {
        try? find(insteadOf: recovered, most: most, effort)
    }

    /// Like `best`, but reports an interruption. No remedy is sought if 95 % of the runs recover by themselves.
    package func find(insteadOf recovered: Double, most: Int, _ effort: Effort) throws(Interrupted) -> Intervention? {
        guard recovered < 0.95 else { return nil }
        let count = max(1, min(most, Self.maxRuns))
        var tried: [Intervention] = []
        for candidate in candidates {
            // A few runs show whether it ever helps.
            let pilotRuns = min(count, SampleSize(model).pilotRuns)
            guard let pilotResult = try simulate(candidate, count: pilotRuns, effort), pilotResult.recovered.count > 0
            else {
                continue
            }
            let result = count > pilotRuns ? try simulate(candidate, count: count, effort) : pilotResult
            if let result { tried.append(result) }
        }
        let helpful = tried.filter { $0.recovered.interval.low > recovered }
        // The highest rate of recovery wins, and then the shortest downtime.
        return helpful.min { one, other in
            (-one.recovered.value, one.outage.p50.value) < (-other.recovered.value, other.outage.p50.value)
        }
    }

    /// These remedies, if they apply and the cluster recovers in each of a few runs.
    func confirm(_ remedies: [Intervention.Remedy], _ effort: Effort) throws(Interrupted) -> Intervention? {
        guard let candidate = candidates.first(where: { $0.remedies == remedies }) else { return nil }
        let result: Intervention? = try simulate(candidate, count: SampleSize(model).pilotRuns, effort)
        return result?.recovered.value == 1 ? result : nil
    }

    /// The commands for these remedies, without a simulation.
    func instructions(_ remedies: [Intervention.Remedy], for subject: String) -> Intervention.ForSubject {
        let candidate: Candidate? = candidates.first { $0.remedies == remedies }
        return Intervention.ForSubject(
            subject: subject, title: candidate?.title ?? "No command was found to help, so bring it back",
            commands: candidate?.commands ?? [])
    }

    private func simulate(_ candidate: Candidate, count: Int, _ effort: Effort) throws(Interrupted) -> Intervention? {
        let at = (scenario.timeline.last?.at ?? 0) + InterventionSearch.delay
        var scenarioWithRemedy = scenario
        scenarioWithRemedy.timeline += candidate.actions.map { Scenario.Step(at: at, action: $0) }
        // Servers without Kubernetes may have restarts pending, which a settled cluster does not show.
        scenarioWithRemedy.horizon = max(
            scenario.horizon, at + (faults.isKubernetes ? faults.horizon : model.standardHorizon))
        let outcomes =
            faults.isKubernetes
            ? effort.settledOutcomes(model, scenarioWithRemedy, count: count)
            : effort.outcomes(model, scenarioWithRemedy, count: count)
        guard let outcomes else { throw Interrupted() }
        guard let share = Share(outcomes.count(where: \.servesAgain), of: outcomes.count),
            let outage = Durations(outcomes.map(\.anySlotOutage))
        else { return nil }
        return Intervention(
            title: candidate.title, commands: candidate.commands, risk: candidate.risk, at: at, recovered: share,
            outage: outage, setting: candidate.setting, remedies: candidate.remedies)
    }

    /// A remedy before it is simulated: `actions` are for the simulator, and `commands` are the same for the operator.
    private struct Candidate {
        let remedies: [Intervention.Remedy]
        let title: String
        let actions: [Action]
        let commands: [String]
        let risk: String?
        var setting: String?
    }

    private var candidates: [Candidate] {
        let singleRemedies = [uncordon, forceDeletion, takeover, meet].compactMap(\.self)
        // If both the quorum and a shard are lost, both remedies are needed.
        guard let forceDeletion, let takeover else { return singleRemedies }
        return singleRemedies + [
            Candidate(
                remedies: forceDeletion.remedies + takeover.remedies,
                title: "\(forceDeletion.title), and \(takeover.title.lowercasedFirst)",
                actions: forceDeletion.actions + takeover.actions, commands: forceDeletion.commands + takeover.commands,
                risk: [forceDeletion.risk, takeover.risk].compactMap(\.self).joined(separator: " "))
        ]
    }

    // MARK: Operator commands

    /// Uncordons the workers that were drained.
    private var uncordon: Candidate? {
        var drained: [String] = []
        for step in scenario.timeline {
            drained += step.action.drainedWorkers
            if case .uncordon(let target) = step.action { drained.removeAll(where: target.workers.contains) }
        }
        guard !drained.isEmpty else { return nil }
        return Candidate(
            remedies: [.uncordon], title: "Uncordon \(Phrase.list(drained))",
            actions: [.uncordon(.union(drained.map { .node($0) }))],
            commands: ["kubectl uncordon \(drained.map(Phrase.shellQuoted).joined(separator: " "))"], risk: nil,
            setting: "scenario.uncordon")
    }

    /// Recreated pods have new addresses, but each server knows the others by their old ones.
    private var meet: Candidate? {
        let hitsAllServers = scenario.timeline.contains { step in
            if case .deletePod(.all, _) = step.action { true } else { false }
        }
        guard hitsAllServers, faults.isKubernetes, model.shape.nodes > 1 else { return nil }
        let others = Array(1..<model.shape.nodes)
        return Candidate(
            remedies: [.meet], title: "Run CLUSTER MEET with the new addresses",
            actions: [.meet(.union(others.map { .process($0) }), with: .process(0))],
            commands: shell.reconnection.flatMap(\.shown), risk: Intervention.riskOfMeeting)
    }

    /// Workers that don't come back.
    private var lostWorkers: [String] {
        scenario.timeline.map(\.action).filter { $0.kind == .workerFault && $0.duration == nil }.flatMap(\.workers)
    }

    private var forceDeletion: Candidate? {
        guard !lostWorkers.isEmpty, let deployment = faults.model.kubernetes else { return nil }
        let pods = deployment.placement.map { workerNames in
            workerNames.indices.filter { workerNames[$0].map(lostWorkers.contains) ?? false }.map(faults.name(of:))
        }
        guard pods?.isEmpty != true else { return nil }
        // If the placement is unknown, `pods` is nil, and kubectl selects the pods by label and worker.
        let selector = Phrase.shellQuoted(deployment.roster.selector.option)
        let targets: [String]
        if let pods {
            targets = [pods.map(Phrase.shellQuoted).joined(separator: " ")]
        } else {
            targets = lostWorkers.map { "-l \(selector) --field-selector \(Phrase.shellQuoted("spec.nodeName=\($0)"))" }
        }
        let workerNames = Phrase.list(lostWorkers)
        return Candidate(
            remedies: [.forceDelete], title: "Force-delete the pods on \(workerNames)",
            actions: lostWorkers.map { .deletePod(.node($0), graceSeconds: 0) },
            commands: targets.map { shell.kubectl("delete pod", "\($0) --force --grace-period=0") },
            risk: Intervention.riskOfForceDeletion("\(workerNames) \(lostWorkers.count == 1 ? "is" : "are")"),
            setting: "scenario.force")
    }

    /// Promotes a replica of each lost master with CLUSTER FAILOVER TAKEOVER, for when the quorum is lost.
    private var takeover: Candidate? {
        let situations = Situations(model)
        guard situations.isKnown, !lostWorkers.isEmpty else { return nil }
        let situation = situations.likeliest
        let remainder = situation.losing { server in situation.workers[server].map(lostWorkers.contains) ?? true }
        guard !remainder.hasMajority else { return nil }
        let successors = situation.shards.filter { remainder.mastersLost.contains($0[0]) }.compactMap { shard in
            shard.dropFirst().first { server in situation.workers[server].map { !lostWorkers.contains($0) } ?? false }
        }
        guard !successors.isEmpty else { return nil }
        let names = successors.map { faults.name(of: $0) }
        let replicas = names.count > 3 ? "\(names.count) replicas" : Phrase.list(names)
        var commands = successors.map { shell.redis($0, "CLUSTER FAILOVER TAKEOVER") }
        if model.evidence.roles.source == .assumed {
            commands.insert(
                "# roles are assumed: first check in CLUSTER NODES that each is a replica of a lost master", at: 0)
        }
        return Candidate(
            remedies: [.takeover], title: "Run CLUSTER FAILOVER TAKEOVER on \(replicas)",
            actions: [.failover(.union(successors.map { .process($0) }), .takeover)],
            commands: commands, risk: Intervention.riskOfTakeover)
    }
}
