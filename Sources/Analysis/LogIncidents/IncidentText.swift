import LogLines
import Wording

/// An incident in words.
package struct IncidentText {
    private let incident: Incident
    private let logs: ClusterLogs

    package init(_ incident: Incident, in logs: ClusterLogs) {
        self.incident = incident
        self.logs = logs
    }

    package var victims: [String] { incident.faults.compactMap { logs.name(of: $0.outage.victim) } }

    package var promoted: [String] {
        incident.faults.filter { $0.outage.has(.promotion, .demotion) }.compactMap {
            $0.outage.successor.flatMap(logs.name)
        }
    }

    package var summary: String {
        let observer: String = incident.evidence.last.map { logs.servers[$0.server].name } ?? "a server"
        if incident.cause == .resyncLoop {
            let resyncs: [LogEntry] = incident.evidence[...].all(.fullResync)
            guard let first = resyncs.first else { return "a replica of \(observer) was in a resync loop" }
            return "\(logs.servers[first.server].name) was in a resync loop, with \(resyncs.count) full resyncs"
        }
        guard !incident.faults.isEmpty else {
            return incident.cause == .unknown ? "\(observer) had cluster_state:fail" : "\(observer) lost the quorum"
        }
        var clauses: [String] = incident.faults.prefix(3).map(clause)
        if incident.faults.count > 3 { clauses.append("\(incident.faults.count - 3) more failed") }
        return ([Phrase.list(clauses)] + [outcome].compactMap(\.self)).joined(separator: "; ")
    }

    private func clause(_ fault: LoggedFault) -> String {
        let role: String? = fault.outage.role.map { $0 == .replica ? "replica" : "master" }
        var subject: String = "a \(role ?? "server")"
        if let name = logs.name(of: fault.outage.victim) {
            subject = [name.hasPrefix("the ") ? nil : role, name].compactMap(\.self).joined(separator: " ")
        } else if let replica = fault.outage.replicas.min() {
            subject = "the master of \(logs.servers[replica].name)"
        }
        let verb: String =
            switch fault.cause {
            case .shutdown: "was shut down"
            case .crash: "crashed"
            case .killed: fault.event?.kind == .outOfMemory ? "was killed" : "ended with no shutdown logged"
            case .hang: "hung"
            case .cut: "was cut off"
            case .slowDisk: "stalled on a slow disk"
            case .manualFailover: "had a manual failover"
            case .processEnded: fault.outage.has(.restart, .moved, .reconnected) ? "restarted" : "stopped"
            case .hangOrCut: "hung or was cut off"
            default: fault.outage.has(.failed) ? "stopped answering" : "had a failover"
            }
        return "\(subject) \(verb)"
    }

    private var outcome: String? {
        let outages: [Outage] = incident.faults.map(\.outage).filter { $0.role == .master }
        if !promoted.isEmpty {
            return "\(Phrase.list(Array(promoted.prefix(3)) + (promoted.count > 3 ? ["others"] : []))) took over"
        }
        if outages.contains(where: { $0.has(.promotion, .recovers) }) { return "a replica took over" }
        if outages.contains(where: { $0.has(.commandFailed) }) { return "it timed out" }
        if outages.isEmpty { return nil }
        return outages.allSatisfy { $0.has(.serves, .reconnected) } ? "no failover" : "the logs show no failover"
    }

    package var why: String {
        var sentences: [String?] = [
            explanation, incident.cause == .lostQuorum ? nil : incident.obstacle.flatMap(Self.sentence),
        ]
        if incident.faults.contains(where: { $0.outage.has(.newID) }) {
            sentences.append("It came back without its nodes.conf, as a new node.")
        }
        return sentences.compactMap(\.self).joined(separator: " ")
    }

    private var explanation: String {
        switch incident.cause {
        case .shutdown: "a shutdown, by SIGTERM or the SHUTDOWN command."
        case .crash: "a crash, which the server reported itself."
        case .killed where incident.faults.first?.event?.kind == .outOfMemory: "an OOM kill, which Kubernetes reported."
        case .killed: "no shutdown or crash is logged. Either it was killed (SIGKILL or OOM), or lines are missing."
        case .processEnded: "the process ended. These logs don't show whether by a shutdown, a crash or a kill."
        case .hang:
            "a hang. The same process went on later. In a cut, it would have logged cluster_state:fail."
        case .cut: "a network cut. The server kept running, and lost contact with the other masters."
        case .hangOrCut: "a hang, or a cut of its network or power. It went silent, and left its connections open."
        case .slowDisk: "a slow disk. The server began a write while an fsync was overdue, and then went silent."
        case .manualFailover: "a manual failover (CLUSTER FAILOVER), by a person, a hook or an operator."
        case .lostQuorum: "a lost quorum. Without a majority of the masters, no replica can be elected."
        case .minority: "it could not reach a majority of the masters. Either it was cut off, or they were down."
        case .resyncLoop where incident.evidence[...].first(.bufferOverflow) != nil:
            "the master's output buffer for the replica overflowed again and again."
        case .resyncLoop: "the replica began one full resync after another."
        case .unknown: "these logs don't show the cause."
        }
    }

    private static func sentence(_ obstacle: Incident.Obstacle) -> String? {
        switch obstacle {
        case .staleReplica: "A replica was too far behind to take over (cluster-replica-validity-factor)."
        case .lostQuorum: "Too few masters were reachable to elect a replica."
        case .noVotes: "An election expired without a majority of votes."
        case .replicaDown: "Its replica had failed before."
        case .backInTime: "It was back before it was flagged FAIL, and a master refuses writes for 2 s after its start."
        case .unknown: nil
        }
    }

    package var nextStep: String? {
        if incident.obstacle == .staleReplica {
            return
                "alert on master_link_status:down. CLUSTER FAILOVER FORCE promotes such a replica, with its old data."
        }
        let victim: String = victims.first ?? "the server that failed"
        switch incident.cause {
        case .hangOrCut:
            return
                "read the whole log of \(victim). A server that is cut off logs \"Cluster state changed: "
                + "fail\" meanwhile, "
                + "and one that hangs logs nothing."
        case .processEnded:
            return "add the earlier log of \(victim), or the output of kubectl get events -o json. "
                + "If the log is complete, look for an OOM kill with dmesg."
        case .unknown, .minority: return "add the whole logs of the other servers."
        case .hang: return "check SLOWLOG GET on \(victim), and its host's disk, swap and CPU throttling."
        case .killed: return "look for an OOM kill of \(victim), with dmesg or kubectl describe pod."
        case .crash: return "read the crash report after that line. It can contain keys and passwords."
        case .cut:
            return "check the network of \(victim). Any writes that it took during the cut are lost in a failover."
        case .slowDisk: return "check the latency of the volume of \(victim)."
        case .resyncLoop:
            return "check client-output-buffer-limit replica and repl-timeout. rehearse capacity sizes them."
        case .lostQuorum: return "check whether these masters share a worker or a zone."
        case .shutdown where incident.faults.first?.event?.kind == .livenessProbe:
            return "find out why \(victim) failed its probe: look for slow commands, a slow disk or CPU throttling."
        case .shutdown where !incident.periods.isEmpty:
            return "run CLUSTER FAILOVER on a replica before its master stops."
        case .shutdown, .manualFailover: return nil
        }
    }
}

extension PodEvent.Kind {
    package var text: String {
        switch self {
        case .outOfMemory: "The container was OOMKilled"
        case .livenessProbe: "The container failed its probe, and is restarted"
        case .evicted: "The pod was evicted"
        case .workerNotReady: "The pod's worker is NotReady"
        case .stopped: "Killing: Kubernetes stops the pod"
        }
    }
}
