import Recording
import RedisCluster

/// The first sign of an incident: an event that does not occur in a healthy cluster.
enum IncidentTrigger {
    /// A returning server catches up on the cluster for this long, µs. Those changes are not a new incident.
    private static let catchUpTime: Int64 = 30_000_000

    /// Describes the sign, or returns nil if the entry is not one.
    ///
    /// - Parameter liveState: the cluster's state before the entry.
    static func of(_ entry: Recording.Entry, _ liveState: LiveClusterState) -> String? {
        guard let observer = entry.observer, let previous = liveState.servers[observer] else { return nil }
        let name = liveState.name(of: observer)
        let isSilence = if case .silence = entry { true } else { false }
        guard isSilence || entry.time - previous.returned > catchUpTime else { return nil }
        switch entry {
        // A refused login is the recorder's problem, not the cluster's.
        case .silence(let silence) where silence.isRefusal: return nil
        case .silence(let silence):
            guard previous.answers, let symptom = phrase(silence.kind) else { return nil }
            return "\(name) \(symptom)"
        case .change(let change):
            for line in change.lines {
                guard let earlier = previous.view?[line.id] else { continue }
                let addedFlags = line.flags.subtracting(earlier.flags)
                if addedFlags.has(.fail) { return "\(name) counts \(liveState.name(of: line.id)) as failed" }
                if addedFlags.has(.pfail) { return "\(name) suspects \(liveState.name(of: line.id))" }
                if addedFlags.has(.master), !line.slots.isEmpty { return "\(liveState.name(of: line.id)) takes over" }
            }
            return nil
        case .status(let status):
            for field in status.fields where previous.fields[field.name] != nil {
                if field.name == "cluster_state", field.value == "fail" { return "\(name) refuses requests" }
                if field.name == WriteError.field, previous.ownLine?.slots.isEmpty == false,
                    let error = WriteError(rawValue: field.value), error != .accepted
                {
                    return "\(name) refuses writes with \(error.rawValue)"
                }
                if field.name == "master_link_status", field.value == "down" { return "\(name) has lost its master" }
            }
            return nil
        case .server(let server):
            let isNew = server.podPhase == "Terminating" && previous.found?.podPhase != "Terminating"
            return isNew ? "\(name) is being deleted" : nil
        case .view, .note: return nil
        }
    }

    private static func phrase(_ kind: ObservedSilence.Kind) -> String? {
        switch kind {
        case .refused: "refuses connections"
        case .timeout: "does not answer"
        case .loading: "loads its data"
        case .answers: nil
        }
    }
}
