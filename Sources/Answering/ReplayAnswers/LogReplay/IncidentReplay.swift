package import LogIncidents
import LogLines
import RedisCluster
package import Replay
package import SystemModel

/// Simulates the faults of an incident, and decides whether its stages were to be expected.
package struct IncidentReplay {
    /// The cluster that wrote the logs, and which of its properties the user has stated.
    package struct Cluster {
        let model: SystemModel
        let isConfigured: Bool
        let isEngineSet: Bool
        let hasNodeTimeout: Bool

        package init(_ model: SystemModel, isConfigured: Bool, isEngineSet: Bool, hasNodeTimeout: Bool) {
            self.model = model
            self.isConfigured = isConfigured
            self.isEngineSet = isEngineSet
            self.hasNodeTimeout = hasNodeTimeout
        }
    }

    package private(set) var replay: StageReplay?
    package private(set) var verdict: ReplayVerdict = .tooLittleData
    package private(set) var reason: String = ""
    package private(set) var model: SystemModel
    package private(set) var usesLoggedReturn: Bool = false
    private let incident: Incident
    private let faults: [LoggedFault]

    /// A server that stays away for longer is not simulated until its return, in ms.
    private static let longestAbsence: Int = 300_000

    package init(
        _ incident: Incident, in logs: ClusterLogs, _ cluster: Cluster, timeout: ClosedRange<Int>?,
        _ options: ReplayOptions
    ) {
        self.incident = incident
        faults = incident.masterFaults
        model = cluster.model
        let engine: Engine? = logs.engine(at: incident.span.lowerBound)
        if let engine, !cluster.isEngineSet { model.engine = engine }
        guard logs.impossibleOrder == nil else {
            reason = "the servers' clocks differ"
            return
        }
        if let obstacle = obstacle(hasTimeout: cluster.hasNodeTimeout, fitting: timeout) {
            reason = obstacle
            return
        }
        let origin: Moment = faults[0].origin
        let observed: [Stage: ClosedRange<Int64>] = incident.stages(since: origin)
        replay = StageReplay(
            observed, faultWidth: nanoseconds(origin.latest - origin.earliest), seeksLoss: !incident.losses.isEmpty,
            model: model, scenario: scenario,
            options: options)
        usesLoggedReturn = faults.contains { absence(of: $0) != nil }
        let transitions: [LogEntry] = logs.entries.during(incident.span.lowerBound, incident.span.upperBound + 500)
            .all(.failed, .failReceived, .stateFail, .stateOk, .electionWon, .moved, .follows, .vote)
        guard let replay else {
            reason = "the simulation was interrupted"
            return
        }
        if engine == nil, !cluster.isEngineSet, !cluster.isConfigured {
            reason = "the logs don't show the version: add it, as in --set engine=\(model.engine.rawValue)"
        } else if let mismatch = replay.mismatch {
            // Packet loss can look like a hang or a cut, and takes longer.
            let isExplained: Bool = faults.allSatisfy { !$0.wasSilent || $0.cause == .manualFailover }
            if isExplained { verdict = .disagrees }
            reason = isExplained ? mismatch : "a hang does not explain it: \(mismatch)"
        } else if let loss = incident.losses.first(where: { $0.kind != .divergedWrites }),
            !cluster.isConfigured || !(loss.kind == .emptied ? replay.emptiesShard : replay.losesData)
        {
            // With snapshots alone, the loss depends on the writes, which the model may not know.
            if cluster.isConfigured, loss.isCertain, model.conf.appendOnly { verdict = .disagrees }
            reason = "the stages fit, but the model does not show the loss of data"
        } else if let doubt = doubt ?? StageReplay.shortcoming(transitions: transitions.count, runs: options.runCount) {
            reason = doubt
        } else {
            verdict = .agrees
            reason = "no observation contradicts the simulation"
        }
    }

    private func obstacle(hasTimeout: Bool, fitting timeout: ClosedRange<Int>?) -> String? {
        if incident.periods.isEmpty { return "the logs show no downtime to compare" }
        if !incident.events.isEmpty { return "the stages of an event that hits several servers are not replayed" }
        if faults.isEmpty { return "the logs show no failure of a master to replay" }
        if incident.lacksReplicas, faults.count < incident.faults.count {
            return "the faults of replicas are not replayed"
        }
        if faults.contains(where: { $0.outage.has(.newID) }) { return "the loss of a server's files is not replayed" }
        if incident.obstacle == .staleReplica || incident.obstacle == .replicaDown {
            return "the cluster was not healthy before the fault"
        }
        if !hasTimeout, incident.cause != .manualFailover {
            let fits: String? = timeout.map { " (\($0.lowerBound / 1000) to \($0.upperBound / 1000 + 1) s would fit)" }
            return
                "logs don't show the node timeout\(fits ?? ""): add the cluster's files, or --set "
                + "cluster-node-timeout=MS"
        }
        if faults.contains(where: { $0.origin.basis == .unknown }) { return "the logs don't show when it began" }
        // The runs give the total downtime, which is only the time of its end if it has no gap.
        if incident.obstacle != .lostQuorum,
            zip(faults, faults.dropFirst()).contains(where: { $1.origin.likely > $0.end.likely })
        {
            return "faults that follow one another are not simulated"
        }
        if faults.count > masters.count { return "the model has too few shards with a replica" }
        if incident.obstacle == .lostQuorum, model.shape.masters - faults.count >= model.shape.quorum {
            return "the logs don't show all masters that failed"
        }
        if incident.span.count > Self.longestAbsence { return "an incident of more than 5 minutes is not simulated" }
        if faults.contains(where: { $0.outage.has(.command) && $0.cause != .manualFailover }) {
            return "a manual failover during another fault is not simulated"
        }
        if incident.obstacle == .unknown, faults.contains(where: { $0.outage.has(.failed) }) {
            return "the logs don't show why no replica took over"
        }
        return nil
    }

    /// Why a match is no evidence.
    private var doubt: String? {
        if faults.contains(where: { $0.origin.basis != .observed }) {
            return "the stages fit, but their beginning is inferred, so they can't confirm the model"
        }
        if incident.end?.basis != .observed { return "the logs don't show when writes resumed" }
        return nil
    }

    private var masters: [Int] {
        (0..<model.shape.masters).filter { model.shape.hasReplicas($0) || !model.shape.isReplicated }
    }

    /// The time until the server ran again, if that can have ended the downtime.
    private func absence(of fault: LoggedFault) -> Int64? {
        guard let comeback = fault.outage.comeback, comeback.time < fault.end.latest || incident.lacksReplicas else {
            return nil
        }
        return nanoseconds(max(1, comeback.time - fault.origin.likely))
    }

    private var scenario: Scenario {
        let first: Int = faults[0].origin.likely
        let steps: [Scenario.Step] = zip(faults, masters).map { fault, master in
            Scenario.Step(at: nanoseconds(fault.origin.likely - first), action: action(of: fault, on: master))
        }
        let length: Int = max(incident.span.upperBound - first, 2 * Int(model.conf.nodeTimeout))
        return Scenario(
            name: "logged", question: "", parameters: [], timeline: steps, horizon: nanoseconds(length + 10_000))
    }

    private func action(of fault: LoggedFault, on master: Int) -> Action {
        if fault.cause == .manualFailover, let replica = model.shape.replicas(of: master).first {
            let modes: [LogMessage.Kind?: FailoverMode] = [.forced: .force, .takenOver: .takeover]
            return .failover(.process(replica), modes[fault.outage[.command]?.kind] ?? .plain)
        }
        guard fault.endsProcess else { return .freeze(.process(master), duration: absence(of: fault)) }
        return .kill(.process(master), restartAfter: absence(of: fault), newAddress: fault.outage.has(.moved))
    }
}

/// Times beyond a year are cut, so that no timestamp can overflow.
private func nanoseconds(_ milliseconds: Int) -> Int64 {
    Int64(min(max(milliseconds, -365 * LogTime.day), 365 * LogTime.day)) * 1_000_000
}

extension Incident {
    package var masterFaults: [LoggedFault] {
        faults.filter { $0.outage.role == .master }.sorted { $0.origin.likely < $1.origin.likely }
    }

    /// The bounds of each stage that the logs show, in ns.
    package func stages(since origin: Moment) -> [Stage: ClosedRange<Int64>] {
        var times: [Stage: ClosedRange<Int>] = [:]
        times[.failed] = masterFaults.compactMap { $0.outage[.failed]?.time }.min().map { $0...$0 }
        times[.promoted] = masterFaults.compactMap { $0.outage[.promotion]?.time }.min().map { $0...$0 }
        if let end, end.basis != .unknown { times[.healed] = end.earliest...end.latest }
        return times.mapValues {
            nanoseconds($0.lowerBound - origin.latest)...nanoseconds($0.upperBound - origin.earliest)
        }
    }
}

extension ClusterLogs {
    /// The version that last started before that time, or else the first one after it.
    package func engine(at time: Int) -> Engine? {
        guard let start = entries.during(.min, time).last(.started) ?? entries[...].first(.started) else {
            return nil
        }
        let product = String(start.message.text.prefix { $0 != " " })
        return ServerVersion(product: product, version: start.message.value ?? "").map(Engine.nearest)
    }
}
