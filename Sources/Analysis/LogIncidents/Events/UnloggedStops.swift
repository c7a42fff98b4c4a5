import LogLines

/// Finds the restarts that only Kubernetes reports, because their pods have since been replaced with their logs.
struct UnloggedStops {
    let logs: ClusterLogs
    let faults: [LoggedFault]

    /// If all logs begin with a start, the events of this time before them belong to their period. In ms.
    private static let lead: Int = 90_000
    /// The containers of a new pod start within this time.
    private static let podStart: Int = 5000

    /// In order of time.
    func all(in events: [PodEvent]) -> [PodEvent] {
        guard let firstLine = logs.servers.flatMap(\.periods).map(\.lowerBound).min() else { return [] }
        let since: Int = firstLine - (logs.entries.first?.kind == .started ? Self.lead : 0)
        var previous: [String: (kind: PodEvent.Kind, time: Int)] = [:]
        let changes: [PodEvent] = events.filter { [.stopped, .placed, .started].contains($0.kind) }
        return changes.sorted { $0.time ?? 0 < $1.time ?? 0 }.filter { event in
            guard let time = event.time else { return false }
            let last = previous.updateValue((event.kind, time), forKey: event.pod)
            let isStop: Bool = event.kind == .stopped && last?.kind != .stopped
            let isRestart: Bool =
                event.kind == .started && last?.kind == .started && time - (last?.time ?? 0) > Self.podStart
            return (isStop || isRestart) && time >= since && !isLogged(event, at: time)
        }
    }

    private func isLogged(_ event: PodEvent, at time: Int) -> Bool {
        let firstLine: Int? = logs.servers.first { $0.name == event.pod }?.periods.map(\.lowerBound).min()
        if event.kind == .started, firstLine ?? .min <= time + Self.podStart { return true }
        return faults.contains { fault in
            fault.name == event.pod && abs((fault.event?.time ?? fault.outage.time) - time) <= LogWindow.eventTolerance
        }
    }
}
