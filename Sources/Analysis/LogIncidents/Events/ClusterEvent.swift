/// An event that hits several servers. All its outages are one incident.
package struct ClusterEvent {
    /// The raw values are the events of `what-if`.
    package enum Kind: String {
        case lostWorker = "lose-worker"
        case restartAll = "restart-all"
        case drain
        case rollout = "rolling-restart"
    }

    package let kind: Kind
    package var worker: String?
    package var pods: [String]
    /// The time in which its outages can begin.
    var span: ClosedRange<Int>
    /// Nil if only the servers' logs show it.
    package var evidence: PodEvent?
    /// For a lost worker: the pods that have not run since, and the time at which the first ran on it again.
    package var absentPods: [String] = []
    package var comeback: Int?
    /// The stops of its pods that Kubernetes reports.
    var stops: [PodEvent] = []

    /// Whether the fault is one of its effects, and not another fault at the same time.
    func explains(_ fault: LoggedFault) -> Bool {
        if fault.event?.kind.endsContainer == true { return false }
        guard fault.isNamed else { return true }
        guard pods.contains(fault.name ?? "") else { return false }
        // A worker that loses power closes no connection.
        if kind == .lostWorker { return fault.wasSilent || fault.outage.time > span.upperBound }
        guard let time = fault.event?.time, !stops.isEmpty else {
            return ![.crash, .cut, .slowDisk, .hang].contains(fault.cause) && (fault.cause != .killed || stops.isEmpty)
        }
        return stops.contains { $0.pod == fault.name && abs(time - ($0.time ?? 0)) <= LogWindow.eventTolerance }
    }
}
