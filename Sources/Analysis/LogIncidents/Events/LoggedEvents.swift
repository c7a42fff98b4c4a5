import LogLines

/// The faults that the logs show, and the events that Kubernetes adds to them.
struct LoggedEvents {
    let containers: ContainerEvents
    /// The node timeouts that fit the logged times from a fault to FAIL, in ms.
    let reckonedTimeout: ClosedRange<Int>?
    /// The node timeouts that date a fault without a logged beginning.
    let timeout: ClosedRange<Int>?
    /// In order of time.
    let faults: [LoggedFault]
    /// The stops and restarts that only Kubernetes reports, in order of time.
    let unlogged: [PodEvent]
    let clusterEvents: [ClusterEvent]

    init(_ logs: ClusterLogs, reported: [PodEvent], _ settings: ClusterSettings) {
        containers = ContainerEvents(logs.own(reported), in: logs, servers: settings.containers)
        let events: [PodEvent] = containers.ofServers
        let outages: [Outage] = OutageMatcher.outages(in: logs)
        let detections: [Int] = Self.detectionTimes(of: outages, in: logs, events: events)
        reckonedTimeout = detections.first.map {
            ($0 - LogWindow.detectionMargin) / 2...detections[(detections.count - 1) / 2] + LogWindow.clusterCron
        }
        var timeout: ClosedRange<Int>? = reckonedTimeout
        if let stated = settings.nodeTimeout, timeout?.contains(stated) != false { timeout = stated...stated }
        self.timeout = timeout
        let isolation = Isolation(logs: logs, timeout: timeout?.upperBound, masters: settings.masters)
        faults = (outages + isolation.outages(besides: outages)).sorted { $0.time < $1.time }.map {
            LoggedFault($0, in: logs, timeout: timeout, events: events)
        }
        unlogged = UnloggedStops(logs: logs, faults: faults).all(in: events)
        clusterEvents = ClusterEventFinder(logs, events: events, serverCount: settings.serverCount).found
    }

    /// The times from an exit to its FAIL, in ascending order.
    private static func detectionTimes(of outages: [Outage], in logs: ClusterLogs, events: [PodEvent]) -> [Int] {
        outages.enumerated().compactMap { index, outage in
            guard outage.has(.refused, .exit), let exit = outage.earliest(.exit, .linkLost),
                let failed = outage[.failed],
                failed.time > exit.time + LogWindow.shortestDetection
            else { return nil }
            // A server that saves for long is missed before it exits.
            if exit.time - LoggedFault(outage, in: logs, timeout: nil, events: events).start.earliest
                > LogWindow.promptExit
            {
                return nil
            }
            // A lost quorum, or another outage at the same time, can delay the FAIL.
            if logs.entries.during(exit.time, failed.time - ServerLog.stateDelay).first(.stateFail) != nil {
                return nil
            }
            if logs.entries.during(exit.time - LogTime.day, exit.time).last(.stateOk, .stateFail)?.kind == .stateFail {
                return nil
            }
            let neighbours: ArraySlice<Outage> = outages[max(0, index - 1)...].prefix(3)
            let overlapping: Int = neighbours.count {
                $0.time < failed.time && $0.comeback?.time ?? $0.time >= outage.time
            }
            return overlapping > 1 ? nil : failed.time - exit.time
        }.sorted()
    }
}
