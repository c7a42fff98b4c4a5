import LogLines

/// Separates the events of the servers' containers from those of the other containers in their pods.
struct ContainerEvents {
    /// They include the events of whole pods and workers.
    let ofServers: [PodEvent]
    private let others: [PodEvent]

    /// The words in the usual names of a server's container, such as `redis-cluster` and `valkey`.
    private static let usualWords: Set<Substring> = [
        "redis", "valkey", "server", "cluster", "node", "master", "primary", "leader", "replica", "follower",
    ]

    /// - Parameter servers: the containers' names, if the cluster's files show them.
    init(_ events: [PodEvent], in logs: ClusterLogs, servers: [String]) {
        // A chart that is rendered under another release name may give them other names.
        let stated: Set<String> = Set(servers).intersection(events.compactMap(\.container))
        let names: Set<String> = stated.isEmpty ? Self.likelyServers(in: events, logs) : stated
        func isOfServer(_ event: PodEvent) -> Bool { event.container.map(names.contains) ?? true }
        ofServers = events.filter(isOfServer)
        others = events.filter { !isOfServer($0) }
    }

    /// The containers that are named like a server or their pod, or else the only one that started with a server.
    private static func likelyServers(in events: [PodEvent], _ logs: ClusterLogs) -> Set<String> {
        let named: [PodEvent] = events.filter { event in
            let podWords: [Substring] = event.pod.split(separator: "-")
            return event.container?.split(separator: "-").allSatisfy {
                usualWords.contains($0) || podWords.contains($0)
            }
                ?? false
        }
        if !named.isEmpty { return Set(named.compactMap(\.container)) }
        let starts: [PodEvent] = events.filter { event in
            guard event.kind == .started, let time = event.time else { return false }
            let log: ServerLog? = logs.servers.first { $0.name == event.pod }
            return log?.entries(from: time - LogWindow.wholeSecond, to: time + LogWindow.eventTolerance)
                .first(.started, .loadedID) != nil
        }
        // All containers start with their pod, so only a start of one alone counts.
        let alone: [PodEvent] = starts.filter { start in
            !starts.contains {
                $0.pod == start.pod && $0.container != start.container
                    && abs(($0.time ?? 0) - (start.time ?? 0)) <= LogWindow.eventTolerance
            }
        }
        return Set(alone.compactMap(\.container))
    }

    /// The end of another container in a victim's pod, at about the time of its fault.
    func otherEnd(during faults: [LoggedFault]) -> PodEvent? {
        others.first { event in
            guard event.kind.endsContainer, let time = event.time else { return false }
            return faults.contains {
                $0.name == event.pod && $0.event == nil && abs($0.outage.time - time) <= LogWindow.longestShutdown
            }
        }
    }
}
