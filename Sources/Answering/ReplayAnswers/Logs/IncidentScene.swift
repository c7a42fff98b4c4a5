import Documents
import LogIncidents
import LogLines
import SystemModel

/// Converts an incident to the timeline that a page plays. It needs the shards from CLUSTER NODES.
struct IncidentScene {
    let incident: Incident
    let logs: ClusterLogs
    let cluster: LoggedCluster

    private func time(_ time: Int) -> Double { Double(max(0, time - incident.start.likely)) }

    private func name(_ id: String?) -> String { logs.name(of: logs.identity(ofNode: id)) ?? "" }

    /// Nil unless the logs show the role of every server, and both ends of the incident.
    var timeline: RecordedTimeline? {
        guard incident.downtime.longest != nil, let end = incident.end, !incident.masterFaults.isEmpty,
            incident.faults.allSatisfy({ $0.outage.victim.id != nil && cluster.shard(of: $0.outage) != nil })
        else { return nil }
        let servers: [Scene.Server] = cluster.servers.enumerated().compactMap(server)
        guard servers.count == cluster.model.shape.nodes else { return nil }
        let slots: [RecordedSlots] = servers.filter { $0.role == .master }.compactMap { master in
            cluster.slots(ofShard: master.shard - 1).map {
                .init(shard: master.shard, slots: $0, master: master.name, clients: "OK")
            }
        }.sorted { $0.shard < $1.shard }
        let lines: [LogEntry] = incident.lines(in: logs).filter { $0.time <= end.latest + 500 }
        let text = IncidentText(incident, in: logs)
        let remark: String = incident.start.basis == .observed ? "" : " (the time is inferred)"
        var story: [StoryEvent] = [
            StoryEvent(time: 0, text: "FAULT: \(text.faultSummary)\(remark)", clusterNodes: [])
        ]
        story += lines.map {
            StoryEvent(
                time: time($0.time), who: logs.servers[$0.server].name, text: "logs \"\($0.message.text)\"",
                clusterNodes: [])
        }
        let changes: [SceneChange] =
            incident.faults.flatMap(changes)
            + lines.flatMap { line in
                events(of: line, servers, slots).map { SceneChange(time: time(line.time), event: $0) }
            }
        return RecordedTimeline(
            horizon: time(end.latest + 500), recovered: true, anySlotUnserved: Double(incident.downtime.likely),
            promotions: text.promoted.count, before: [],
            machines: (1...cluster.model.shape.masters).map {
                Scene.Machine(name: "shard \($0)", zone: nil, kind: nil)
            },
            servers: servers, slots: slots, story: story, changes: changes.sorted { $0.time < $1.time })
    }

    /// Logs don't show where a server ran, so the picture groups the servers by shard.
    private func server(_ index: Int, _ known: KnownServer) -> Scene.Server? {
        let log: ServerLog? = logs.identity(ofNode: known.id).server.map { logs.servers[$0] }
        let fault: LoggedFault? = incident.faults.first { $0.outage.victim.id == known.id }
        let during: LogEntry? = log?.entries.during(incident.span.lowerBound, incident.span.upperBound).first
        guard let role = fault?.outage.role ?? during?.role ?? log?.role(before: incident.span.lowerBound) else {
            return nil
        }
        let shard: Int = (cluster.model.shape.master(of: index) ?? index) + 1
        return Scene.Server(
            name: name(known.id), shard: shard, role: role == .replica ? .replica : .master, machine: "shard \(shard)",
            state: .running, clusterState: .ok, suspectedBy: [], failedFor: [])
    }

    private func changes(of fault: LoggedFault) -> [SceneChange] {
        let victim: String = name(fault.outage.victim.id)
        var events: [(time: Int, event: SceneChange.Event)] = []
        if fault.endsProcess || fault.cause == .hang || fault.cause == .slowDisk {
            events.append((fault.start.likely, .state(server: victim, fault.endsProcess ? .down : .frozen)))
        }
        if let comeback = fault.outage.comeback { events.append((comeback.time, .state(server: victim, .running))) }
        if fault.outage.role == .master, let slots = cluster.shard(of: fault.outage).flatMap(cluster.slots) {
            let master: String = fault.outage.successor.flatMap(logs.name) ?? victim
            events.append((fault.start.likely, .slots(slots, master: nil, reply: "no answer")))
            events.append((fault.end.likely, .slots(slots, master: master, reply: "OK")))
        }
        return events.map { SceneChange(time: time($0.time), event: $0.event) }
    }

    private func events(of line: LogEntry, _ servers: [Scene.Server], _ slots: [RecordedSlots]) -> [SceneChange
        .Event]
    {
        let observer: String = logs.servers[line.server].name
        guard let shard = servers.first(where: { $0.name == observer })?.shard else { return [] }
        let subject: String = name(line.message.node)
        let owned: [String] = slots.filter { $0.master == observer && line.role == .master }.map(\.slots)
        return switch line.kind {
        case .suspected: [.opinion(server: subject, .suspected, observer: observer)]
        case .failed, .failReceived: [.opinion(server: subject, .failed, observer: observer)]
        case .cleared, .clearedMaster, .clearedReplica: [.opinion(server: subject, .well, observer: observer)]
        case .electionWon, .takenOver: [.role(server: observer, .master, shard: shard)]
        case .follows: [.role(server: observer, .replica, shard: shard)]
        case .stateFail:
            [.clusterState(server: observer, .fail)] + owned.map { .slots($0, master: nil, reply: "CLUSTERDOWN") }
        case .stateOk: [.clusterState(server: observer, .ok)] + owned.map { .slots($0, master: observer, reply: "OK") }
        default: []
        }
    }
}

extension Incident {
    /// The first lines of all servers, until a minute after the incident at most.
    func lines(in logs: ClusterLogs) -> [LogEntry] {
        let comeback: Int = faults.compactMap(\.outage.comeback?.time).reduce(span.upperBound, max)
        let all = logs.entries.during(
            min(start.earliest, span.lowerBound), min(comeback, span.upperBound + 60_000) + 1000)
        return Array(all.lazy.filter { $0.kind != .port && $0.kind != .connecting }.prefix(300))
    }
}
