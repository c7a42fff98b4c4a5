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

    package var victims: [String] {
        (incident.events.flatMap(\.pods) + incident.unlogged.map(\.pod) + incident.faults.compactMap(\.name)).distinct
    }

    package var promoted: [String] {
        incident.faults.filter { $0.outage.has(.promotion, .demotion) }.compactMap {
            $0.outage.successor.flatMap(logs.name)
        }.distinct
    }

    private var observers: [String] { incident.evidence.map { logs.servers[$0.server].name }.distinct }

    /// The faults and their outcome, as a clause.
    package var summary: String {
        [faultSummary, incident.trouble == nil ? outcome : nil].compactMap(\.self).joined(separator: "; ")
    }

    /// The faults alone, as a clause.
    package var faultSummary: String {
        let observer: String = incident.evidence.last.map { logs.servers[$0.server].name } ?? "a server"
        if incident.cause == .resyncLoop {
            let resyncs: [LogEntry] = incident.evidence[...].all(.fullResync)
            guard let first = resyncs.first else { return "a replica of \(observer) was in a resync loop" }
            return "\(logs.servers[first.server].name) was in a resync loop, with \(resyncs.count) full resyncs"
        }
        if incident.cause == .droppedReplica { return "\(observer) dropped a replica that did not keep up" }
        if let trouble = incident.trouble { return [trouble].clause }
        let others: [LoggedFault] = incident.faults.filter { !incident.isPartOfEvent($0) }
        let repeats: [String] = incident.faults.filter(\.restartedAgain).compactMap(\.name).map {
            "\($0) restarted again before it had rejoined"
        }
        var clauses: [String] = (incident.events.map(\.clause) + others.map(clause) + repeats).distinct
        guard !clauses.isEmpty else {
            return switch incident.cause {
            case _ where incident.unlogged.first?.kind == .stopped:
                "\(victims.brief) was deleted, and its log of that time is gone"
            case _ where !incident.unlogged.isEmpty: "\(victims.brief) restarted, and its log of that time is gone"
            case .slowDisk: "\(observers.brief) waited for a slow disk"
            case .slowScript: "\(observers.brief) ran a slow script"
            case .unknown where incident.evidence.first?.message.node != nil:
                "\(observer) missed "
                    + "\(logs.name(of: logs.identity(ofNode: incident.evidence[0].message.node)) ?? "a server")"
            case .failedSaves: "\(observer) could not save"
            case .tooFewReplicas: "\(observer) lost a replica"
            case .unknown: "\(observer) had cluster_state:fail"
            default: "\(observer) lost the quorum"
            }
        }
        if clauses.count > 3 { clauses = clauses.prefix(2) + ["\(clauses.count - 2) more failed"] }
        return Phrase.list(clauses)
    }

    private func clause(_ fault: LoggedFault) -> String {
        let role: String? = fault.outage.role.map { $0 == .replica ? "replica" : "master" }
        var subject: String = "a \(role ?? "server")"
        if let name = fault.name {
            let isPlaceholder: Bool = logs.servers.contains { $0.placeholder == name }
            subject = [isPlaceholder ? nil : role, name].compactMap(\.self).joined(separator: " ")
        } else if let replica = fault.outage.replicas.min() {
            subject = "the master of \(logs.servers[replica].name)"
        }
        let isDeleted: Bool = fault.event?.kind == .stopped
        let verb: String =
            switch fault.cause {
            case _ where fault.event?.kind == .livenessProbe: "failed its liveness probe"
            case _ where fault.event?.kind == .startupProbe: "failed its startup probe"
            case .shutdown where isDeleted && !incident.events.isEmpty, .unknown where isDeleted: "was deleted"
            case .shutdown: "was shut down"
            case .crash: "crashed"
            case .killed: fault.event?.kind == .outOfMemory ? "was OOM-killed" : "ended with no shutdown logged"
            case .hang: "hung"
            case .cut: "was cut off"
            case .slowDisk: "stalled on a slow disk"
            case .manualFailover: "had a manual failover"
            case .processEnded where fault.hasOnlyMoved: "got a new address"
            case .processEnded: fault.outage.has(.restart, .moved, .reconnected) ? "restarted" : "stopped"
            case .hangOrCut: "hung or was cut off"
            default:
                !fault.outage.has(.failed) && fault.outage.has(.promotion, .demotion)
                    ? "was replaced" : "stopped answering"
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
        if outages.isEmpty || !incident.events.isEmpty || !logs.showsNotices { return nil }
        return outages.allSatisfy { $0.has(.serves, .reconnected) } ? "no failover" : "the logs show no failover"
    }

    package var why: String {
        var sentences: [String?] = [
            explanation,
            [.lostQuorum, .newAddresses].contains(incident.cause) ? nil : incident.obstacle.flatMap(Self.sentence),
        ]
        if incident.lacksReplicas { sentences.append("A master had fewer replicas than min-replicas-to-write.") }
        if incident.faults.contains(where: { $0.outage.has(.newID) }) {
            sentences.append("It came back without its nodes.conf, as a new node.")
        }
        if let event = incident.otherContainer, let container = event.container {
            let probe: String = event.kind == .startupProbe ? "startup" : "liveness"
            let end: String = event.kind == .outOfMemory ? "was OOM-killed" : "failed its \(probe) probe"
            sentences.append(
                "The container \(container) of \(event.pod) \(end) then, but nothing shows that it runs the server.")
        }
        return sentences.compactMap(\.self).joined(separator: " ")
    }

    private var podsOfLostWorkers: [String] {
        incident.events.filter { $0.kind == .lostWorker }.flatMap(\.pods).distinct
    }

    private var explanation: String {
        switch incident.cause {
        case .workerLost: "Kubernetes lost contact with the worker, which ran \(podsOfLostWorkers.brief)."
        case .newAddresses: "after their restart, the servers called each other at their old addresses."
        case _ where incident.faults.first?.event?.kind == .livenessProbe:
            "the server did not pass its liveness probe, so the kubelet restarted it."
        case _ where incident.faults.first?.event?.kind == .startupProbe:
            "the server did not pass its startup probe in time, so the kubelet restarted it."
        case .cannotStart: "each start ends with an error."
        case _ where incident.trouble?.condition == .notJoined, .notJoined:
            "a server without nodes.conf knows no other server, and serves no slots."
        case .failedSaves: "a save failed. With stop-writes-on-bgsave-error, a master then answers writes with MISCONF."
        case .replicationFails where incident.trouble?.mayFailOver == true:
            "many failovers begin like this. The logs end too soon to show whether a replica takes over."
        case .replicationFails: "each attempt to sync fails, so the replica gets no writes, and may not take over."
        case .droppedReplica where incident.evidence.first?.kind == .replicaTimedOut:
            "the replica was silent for longer than repl-timeout. It gets no writes until it has synced again."
        case .droppedReplica:
            "the master's output buffer for the replica overflowed. The replica gets no writes until it has "
                + "synced again."
        case .tooFewReplicas: "a replica's connection ended."
        case .shutdown where incident.faults.first?.event != nil: "a shutdown, because Kubernetes stopped the pod."
        case .shutdown: "a shutdown, by SIGTERM or the SHUTDOWN command."
        case .crash: "a crash, which the server reported itself."
        case .killed where incident.faults.first?.event?.kind == .outOfMemory: "an OOM kill, which Kubernetes reported."
        case .killed: "either it was killed (SIGKILL or OOM), or lines are missing."
        case .processEnded where incident.faults.first?.hasOnlyMoved == true:
            "a new address, which usually means a restart."
        case .processEnded: "the process ended. These logs don't show whether by a shutdown, a crash or a kill."
        case .hang:
            "a hang. The same process went on later. In a cut, it would have logged cluster_state:fail."
        case .cut where incident.faults.first?.cause != .cut:
            "probably a network cut. A server that went silent with it kept running, and lost contact with the masters."
        case .cut: "a network cut. The server kept running, and lost contact with the other masters."
        case .hangOrCut: "a hang or a network cut. It went silent, and the same process went on later."
        case .unknown where incident.faults.first?.leftLinkOpen == true:
            "a hang, a network cut, a dead host or a slow shutdown. It went silent, and left its connections open."
        case .slowDisk where incident.faults.isEmpty:
            "an fsync took more than 2 s, which can block the server for an unknown time."
                + (observers.count > 1 ? " Several servers had that at once, which points to shared storage." : "")
        case .slowScript:
            "a script ran for longer than busy-reply-threshold. Its server answers nothing else meanwhile."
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

    /// The place to look for the cause behind the one that the logs show.
    package var nextStep: String? {
        if incident.cause == .droppedReplica {
            return incident.evidence.first?.kind == .replicaTimedOut
                ? "check the replica's log and network. If it was loading its data, raise repl-timeout."
                : "raise client-output-buffer-limit replica. rehearse capacity sizes it."
        }
        if incident.cause == .slowScript { return "check SLOWLOG GET on \(observers.brief)." }
        if incident.cause == .slowDisk, incident.faults.isEmpty {
            return "check the latency of the storage of \(observers.brief)."
        }
        guard let fault = incident.faults.first, !incident.isPartOfEvent(fault) else { return nil }
        let victim: String = fault.name ?? "the server that failed"
        switch incident.cause {
        case _ where fault.event?.kind == .startupProbe:
            return "check that the startup probe of \(victim) can log in, and allows the time to load the data."
        case _ where fault.event?.kind == .livenessProbe, .hang:
            return "check SLOWLOG GET on \(victim), and its host's disk, swap and CPU throttling."
        case .unknown where fault.leftLinkOpen && fault.outage.victim.server == nil,
            .processEnded where fault.outage.victim.server == nil:
            let lacksLogs: Bool = logs.servers.count < logs.known.count
            return lacksLogs ? "the cause may be in the log of \(victim), from before the fault." : nil
        case .processEnded where !fault.outage.has(.linkLost, .refused, .replicaLost, .failed, .moved):
            return "the cause may be in the log of \(victim) from before this start: use kubectl logs --previous."
        case .killed where fault.event == nil, .processEnded:
            return "look for an OOM kill of \(victim), with dmesg or kubectl describe pod."
        case .crash: return "read the crash report after that line. It can contain keys and passwords."
        case .cut: return "check the network of \(victim)."
        case .slowDisk: return "check the latency of the volume of \(victim)."
        default: return nil
        }
    }

    package func clause(_ loss: LoggedLoss) -> String {
        let server: String = logs.name(of: loss.server) ?? "a master"
        let verb: String = loss.isCertain ? "lost" : "may have lost"
        return switch loss.kind {
        case .emptied: "the shard of \(server) \(verb) all its keys"
        case .rolledBack: "the shard of \(server) \(verb) the writes since its last snapshot"
        case .divergedWrites: "the last writes of \(server) may be lost, because its successor was out of touch"
        }
    }

    package func cause(of loss: LoggedLoss) -> String? {
        guard loss.kind != .divergedWrites, let use = loss.evidence.dropFirst().last else { return nil }
        if loss.evidence[0].role == .replica { return "A replica took over before its first sync." }
        let data: String = loss.kind == .emptied ? "empty" : "with that snapshot"
        let effect: String =
            switch use.kind {
            case .flushed, .replicaCopied: "a replica copied it"
            case .ready: "is still the shard's master"
            default: "served the shard"
            }
        return "\(logs.name(of: loss.server) ?? "It") came back \(data), and \(effect)."
    }
}

extension LoggedFault {
    fileprivate var hasOnlyMoved: Bool { event == nil && !outage.has(.restart, .refused, .linkLost, .replicaLost) }
}

extension ClusterEvent {
    fileprivate var clause: String {
        let place: String = worker.map { "worker \($0)" } ?? "a worker"
        return switch kind {
        case .lostWorker: "\(place) died or was cut off"
        case .restartAll: "all servers restarted at once"
        case .drain: "\(place) was drained"
        case .rollout: pods.isEmpty ? "a rolling restart was ordered" : "the servers had a rolling restart"
        }
    }
}

extension [String] {
    fileprivate var distinct: [String] {
        var known: Set<String> = []
        return filter { known.insert($0).inserted }
    }

    /// A list of at most four names.
    package var brief: String { Phrase.list(count > 4 ? prefix(3) + ["\(count - 3) more"] : self) }
}

extension PodEvent.Kind {
    package var text: String {
        switch self {
        case .outOfMemory: "The container was OOMKilled"
        case .livenessProbe: "The container failed its liveness probe"
        case .startupProbe: "The container failed its startup probe"
        case .evicted: "The pod was evicted"
        case .workerNotReady: "The worker is NotReady"
        case .probeTimedOut: "The liveness probe timed out"
        case .cordoned: "The worker is cordoned"
        case .placed: "The pod was scheduled"
        case .rolloutBegan: "kubectl rollout restart"
        case .started: "The container has started"
        case .stopped: "Killing: Kubernetes stops the pod"
        }
    }
}
