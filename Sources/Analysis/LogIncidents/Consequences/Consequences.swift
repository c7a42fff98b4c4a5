import LogLines

/// The harm beyond a failover: refused writes, lost data, and replicas that can't catch up.
struct Consequences {
    let refusals: [Refusal]
    /// The worst comes first.
    let losses: [LoggedLoss]
    /// The lines of each loop.
    let resyncLoops: [[LogEntry]]

    init(of events: LoggedEvents, in logs: ClusterLogs, _ settings: ClusterSettings) {
        refusals = Refusal.all(in: logs, settings, faults: events.faults)
        losses = LossFinder(logs: logs, faults: events.faults, settings: settings).all(unlogged: events.unlogged)
            .sorted { $0.rank < $1.rank }
        resyncLoops = logs.servers.flatMap(Self.resyncLoops)
    }

    /// Three or more full resyncs, or overflows of a replica's buffer, without a restart or a failover between them.
    private static func resyncLoops(in log: ServerLog) -> [[LogEntry]] {
        var series: [[LogEntry]] = [[]]
        var deadline: Int = .max
        for entry in log.entries[...].all(
            .fullResync, .bufferOverflow, .synchronised, .refused, .started, .follows, .moved)
        {
            switch entry.kind {
            case .synchronised: deadline = min(deadline, entry.time + LogWindow.stableSync)
            case .fullResync, .bufferOverflow:
                if entry.time > deadline { series.append([]) }
                // A master drops all its replicas at the same moment.
                if series[series.count - 1].last?.time ?? .min < entry.time - LogWindow.sameAction {
                    series[series.count - 1].append(entry)
                }
                deadline = entry.time + LogWindow.longestResync
            default: deadline = .min
            }
        }
        return series.filter { $0.count >= 3 }
    }
}
