import ClusterModel
import SystemModel

/// Snapshots and AOF rewrites as causes.
extension CauseReader {
    /// The cause, together with the snapshot or rewrite that led to it in this run, if one did.
    func explained(_ cause: Cause, bySavesIn outcome: Outcome) -> Cause {
        // A replica that is blocked stops no writes, but one that is killed may be missed in a failover.
        let incidents: [SaveIncident] = outcome.saveIncidents.filter { incident in
            outcome.delays.contains { $0.server == incident.server }
                || (incident.effect == .copyOnWrite && !outcome.recovered)
        }
        if let trigger = incidents.first(where: { $0.effect != .finalSnapshot }) {
            return self.cause(of: trigger).joined(with: cause)
        }
        // Without a failover or a SIGKILL, the snapshot is a stage of the downtime already.
        guard let last = incidents.first, last.time > 1_000_000_000,
            last.isCutShort || !cause.ids.contains(.absence(.saving))
        else { return cause }
        return cause.joined(with: self.cause(of: last))
    }

    private func cause(of incident: SaveIncident) -> Cause {
        let server: String = name(incident.server)
        let time: String = Self.time(Double(incident.time))
        let noun: String = incident.kind.noun
        var settings: [String] = [incident.kind == .snapshot ? "save" : "auto-aof-rewrite-percentage"]
        var text: String
        switch incident.effect {
        case .copyOnWrite:
            text = "\(server) is OOM-killed \(time) into its \(noun), by the pages that writes copy"
        case .busyDisk:
            let blocked: String = incident.writer == incident.server ? "it" : server
            text = "the \(noun) of \(name(incident.writer)) keeps \(storageName) busy, so the AOF blocks \(blocked)"
            settings += ["no-appendfsync-on-rewrite", incident.kind.incrementalFsyncDirective]
        case .forkPause: text = "the fork for its \(noun) blocks \(server) for \(time)"
        case .finalSnapshot:
            text = "\(server) answers nobody during its final snapshot, which takes \(time)"
            let gracePeriod: Int64 = model.longestGracePeriod
            if incident.isCutShort {
                let isTooLong: Bool = gracePeriod > 0 && incident.time > gracePeriod
                text +=
                    isTooLong
                    ? ", so SIGKILL ends it after the grace period of \(Self.time(Double(gracePeriod)))"
                    : ", until SIGKILL"
            }
        }
        return Cause(.save(incident.effect), text, servers: [incident.server], settings: settings)
    }
}
