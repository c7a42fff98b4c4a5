import LogLines

/// Finds each `ClusterEvent`. Kubernetes' evidence comes first, and each stop of a server belongs to one event at most.
struct ClusterEventFinder {
    private struct Stop {
        let pod: String
        let time: Int
        let event: PodEvent?

        var ordinal: Int? { pod.split(separator: "-").last.flatMap { Int($0) } }
    }

    private(set) var found: [ClusterEvent] = []
    private let logs: ClusterLogs
    private let events: [(time: Int, event: PodEvent)]
    private let pods: Set<String>
    private var stops: [Stop] = []

    /// A worker is NotReady at most this long after its loss (node-monitor-grace-period, and a margin). In ms.
    static let notReadyDelay: Int = 60_000
    /// Events have whole seconds, so those of one command can be this far apart.
    private static let sameMoment: Int = 2000
    /// The first line about a stopped pod comes within its grace period, and a margin.
    static let gracePeriod: Int = 35_000
    /// The longest pause between two steps of a rollout or a drain.
    private static let longestStep: Int = 600_000
    /// The time from the signal to the next start.
    private static let longestRestart: Int = 120_000

    init(_ logs: ClusterLogs, events: [PodEvent], serverCount: Int) {
        self.logs = logs
        pods = Set(events.map(\.pod)).subtracting([""])
        self.events = events.compactMap { event in event.time.map { ($0, event) } }.sorted { $0.0 < $1.0 }
        findLostWorkers()
        findStops()
        findDrainsOfCordonedWorkers()
        findRestartsOfAll(serverCount: serverCount)
        findOtherDrains()
        findRollouts(serverCount: serverCount)
        findRolloutWithoutSteps()
    }

    private func worker(of pod: String, at time: Int) -> String? {
        events.last { $0.time <= time && $0.event.pod == pod && $0.event.worker != nil }?.event.worker
    }

    private mutating func findLostWorkers() {
        for (time, event) in events where event.kind == .workerNotReady {
            let name: String? = event.worker ?? worker(of: event.pod, at: time)
            let span: ClosedRange<Int> = time - Self.notReadyDelay...time
            let hit: [String] = pods.sorted().filter { pod in
                let isNamed: Bool = events.contains {
                    $0.event.pod == pod && $0.event.kind == .workerNotReady && abs($0.time - time) <= Self.sameMoment
                }
                return name == nil ? isNamed : worker(of: pod, at: time) == name
            }
            // If only the kubelet is down, the servers notice nothing.
            let sign = logs.entries.during(span.lowerBound, time).first(
                .failed, .failReceived, .stateFail, .electionWon)
            guard sign != nil, !hit.isEmpty,
                !found.contains(where: { $0.worker == name && $0.span.overlaps(span) })
            else { continue }
            var lost = ClusterEvent(kind: .lostWorker, worker: name, pods: hit, span: span, evidence: event)
            lost.evidence?.worker = name
            for pod in hit {
                let start: Int? =
                    logs.servers.first { $0.name == pod }?.entries(from: time).first(.loadedID, .newID, .stateOk)?.time
                    ?? events.first { $0.time > time && $0.event.pod == pod && $0.event.kind == .started }?.time
                if start == nil { lost.absentPods.append(pod) }
                if let start, worker(of: pod, at: start) == name { lost.comeback = min(start, lost.comeback ?? start) }
            }
            found.append(lost)
        }
    }

    /// Without events, a server's start stands for its stop.
    private mutating func findStops() {
        for (time, event) in events where event.kind == .stopped {
            // Each container of a pod has its own event.
            if stops.last(where: { $0.pod == event.pod })?.time ?? .min >= time - LogWindow.wholeSecond { continue }
            stops.append(Stop(pod: event.pod, time: time, event: event))
        }
        let firstEvent: Int = stops.first?.time ?? .max
        let starts: [LogEntry] = logs.entries.during(.min, firstEvent - Self.longestRestart).all(.loadedID)
        stops = starts.map { Stop(pod: logs.servers[$0.server].name, time: $0.time, event: nil) } + stops
    }

    /// Removes the stops of a new event.
    private mutating func add(
        _ kind: ClusterEvent.Kind, _ indices: [Int], worker: String? = nil, evidence: PodEvent? = nil
    ) {
        let own: [Stop] = indices.map { stops[$0] }
        guard let first = own.first, let last = own.last else { return }
        let nextStop: Int? = events.first { $0.time > last.time + Self.sameMoment && $0.event.kind.stopsPod }?.time
        let end: Int = min(last.time + Self.gracePeriod, (nextStop ?? .max) - 1)
        found.append(
            ClusterEvent(
                kind: kind, worker: worker, pods: own.map(\.pod), span: first.time - LogWindow.wholeSecond...end,
                evidence: evidence ?? first.event, stops: own.compactMap(\.event)))
        for index in indices.reversed() { stops.remove(at: index) }
    }

    private mutating func findDrainsOfCordonedWorkers() {
        for (time, event) in events where event.kind == .cordoned {
            // A worker that gets a new pod is no longer cordoned.
            let reuse: Int? = events.first {
                $0.time > time && $0.event.kind == .placed && $0.event.worker == event.worker
            }?.time
            let indices: [Int] = stops.indices.filter {
                stops[$0].event?.worker == event.worker
                    && (-LogWindow.cordonDelay...Self.longestStep).contains(stops[$0].time - time)
                    && stops[$0].time < reuse ?? .max && hasMoved(stops[$0])
            }
            add(.drain, indices, worker: event.worker, evidence: event)
        }
    }

    /// Whether the pod did not come back to the same worker.
    private func hasMoved(_ stop: Stop) -> Bool {
        let next = events.first { $0.time > stop.time && $0.event.pod == stop.pod && $0.event.kind == .placed }
        return next?.event.worker != stop.event?.worker
    }

    /// Calls `members` for each stop in turn, and adds an event if it returns any.
    private mutating func addEach(_ kind: ClusterEvent.Kind, members: (Self, _ later: Range<Int>) -> [Int]) {
        var first: Int = 0
        while first < stops.count {
            let indices: [Int] = members(self, first..<stops.count)
            add(kind, indices, worker: kind == .drain ? stops[first].event?.worker : nil)
            if indices.isEmpty { first += 1 }
        }
    }

    /// A StatefulSet replaces its pods one at a time, from the highest ordinal down.
    private mutating func findRollouts(serverCount: Int) {
        addEach(.rollout) { finder, later in
            let first: Stop = finder.stops[later.lowerBound]
            let isStated: Bool = finder.events.contains {
                $0.event.kind == .rolloutBegan && (0...Self.gracePeriod).contains(first.time - $0.time)
            }
            var chain: [Int] = []
            var last: (ordinal: Int, time: Int) = (
                max(serverCount, finder.logs.servers.count), first.time - LogWindow.wholeSecond
            )
            for index in later.prefix(2 * last.ordinal) {
                let next: Stop = finder.stops[index]
                if !isStated, !chain.isEmpty, next.pod == first.pod { break }
                if (LogWindow.wholeSecond...Self.longestStep).contains(next.time - last.time),
                    let ordinal = next.ordinal,
                    ordinal < last.ordinal, finder.wereReplaced(ordinal + 1..<last.ordinal, in: first.time...next.time)
                {
                    chain.append(index)
                    last = (ordinal, next.time)
                }
                if chain.isEmpty { return [] }
            }
            return isStated || chain.count >= (first.event == nil ? max(3, serverCount) : 4) ? chain : []
        }
    }

    /// A rollout waits for as long as a pod is not Ready, or can't be stopped.
    private mutating func findRolloutWithoutSteps() {
        guard let (time, event) = events.last(where: { $0.event.kind == .rolloutBegan }),
            let first = logs.entries.first, let last = logs.entries.last,
            (first.time - Self.gracePeriod...last.time + Self.longestStep).contains(time),
            !found.contains(where: { $0.kind == .rollout && $0.span.upperBound >= time })
        else { return }
        found.append(ClusterEvent(kind: .rollout, pods: [], span: time...time, evidence: event))
    }

    /// A rollout skips the pods that something else has replaced meanwhile.
    private func wereReplaced(_ ordinals: Range<Int>, in period: ClosedRange<Int>) -> Bool {
        ordinals.allSatisfy { ordinal in
            events.contains {
                $0.event.kind == .placed && $0.event.pod.hasSuffix("-\(ordinal)")
                    && (period.lowerBound - Self.gracePeriod...period.upperBound).contains($0.time)
            }
        }
    }

    private mutating func findRestartsOfAll(serverCount: Int) {
        let count: Int = max(3, serverCount, logs.servers.count)
        addEach(.restartAll) { finder, later in
            let all: ArraySlice<Stop> = finder.stops[later].prefix(count)
            guard Set(all.map(\.pod)).count == count, let first = all.first, let last = all.last else { return [] }
            guard first.event == nil else { return last.time - first.time <= Self.sameMoment ? Array(all.indices) : [] }
            // No old process runs beside a new one, and the first new one finds nobody.
            let second: Int = all[all.startIndex + 1].time
            let overlaps: Bool = finder.logs.entries.during(first.time, last.time).contains { entry in
                let start: Int? = all.first { $0.pod == finder.logs.servers[entry.server].name }?.time
                return (entry.time < start ?? .max && entry.roleAfterwards != nil)
                    || (entry.time < second && [.masterReplied, .resumeRefused, .replicaResumed].contains(entry.kind))
            }
            guard last.time - first.time <= Self.longestRestart, !overlaps else { return [] }
            return last.time - first.time <= 2 * Self.sameMoment || finder.wereAllDown(before: all)
                ? Array(all.indices) : []
        }
    }

    /// If the logs of the old processes are gone, it takes a sign that they had ended: the pods started in the order
    /// of a new StatefulSet, or the first server and most others found nobody.
    private func wereAllDown(before starts: ArraySlice<Stop>) -> Bool {
        let ordinals: [Int] = starts.compactMap(\.ordinal)
        if ordinals == Array((0..<starts.count).reversed()) { return false }
        let signs: [Bool] = starts.map { start in
            let log: ServerLog? = logs.servers.first { $0.name == start.pod }
            let next: LogEntry? = log?.entries(from: start.time).first(
                .stateFail, .failed, .failReceived, .masterReplied, .resumeRefused, .replicaResumed)
            return next?.kind == .stateFail
                || log?.role(before: starts[starts.startIndex].time - LogWindow.sameEvent) != nil
        }
        return ordinals == Array(0..<starts.count) || (signs[0] && 2 * signs.count { $0 } > signs.count)
    }

    /// After an uncordon, a drain shows only in that all pods of a worker left it at once.
    private mutating func findOtherDrains() {
        addEach(.drain) { finder, later in
            let first: Stop = finder.stops[later.lowerBound]
            guard let worker = first.event?.worker else { return [] }
            let left: [Int] = later.prefix { finder.stops[$0].time - first.time <= LogWindow.wholeSecond }.filter {
                finder.stops[$0].event?.worker == worker && finder.hasMoved(finder.stops[$0])
            }
            let residents: Int = finder.pods.count { finder.worker(of: $0, at: first.time) == worker }
            return left.count >= max(2, residents) ? left : []
        }
    }
}
