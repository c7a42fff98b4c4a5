import Recording
import RedisCluster

/// Extracts the changes in the servers' views from a recording, in the form that `SimulatedViewChanges` gives them for
/// a simulated run.
///
/// An observer is a polled server, and the arrays are indexed by its number. Each change gets two times: when it can
/// have happened, and when a recorder that is never late would have shown it.
struct RecordedViewChanges {
    private(set) var collector: ViewChangeCollector
    /// Since when an observer that does not answer has been silent, µs after the recording's start.
    private var silentSince: [Int64?]
    /// The last time that a silent observer did not answer, µs after the recording's start.
    private var silentUntil: [Int64]
    /// Whether the last `cluster_state` was ok; nil before the first.
    private var stateIsOk: [Bool?]
    private let fault: ObservedInterval
    /// The wall-clock time of the recording's start, in µs.
    private let startedAt: Int64
    /// Ideal recorders for CLUSTER NODES and CLUSTER INFO.
    private let views: IdealRecorder
    private let states: IdealRecorder
    private let addressChanges: AddressChanges
    /// For an observer that has just answered again, when it came back at a new address.
    private var returned: [ObservedInterval?]

    static func of(_ recording: Recording, names: [NodeName], fault: ObservedInterval) -> [Seen] {
        let polling = recording.polling(names)
        var viewChanges = RecordedViewChanges(
            collector: ViewChangeCollector(names: names), silentSince: Array(repeating: nil, count: names.count),
            silentUntil: Array(repeating: .min, count: names.count),
            stateIsOk: Array(repeating: nil, count: names.count), fault: fault, startedAt: recording.header.startedAt,
            views: IdealRecorder(every: polling.views),
            states: IdealRecorder(every: polling.states ?? polling.views),
            addressChanges: AddressChanges(recording, numbers: names.numbersByName),
            returned: Array(repeating: nil, count: names.count))
        for entry in recording.entries { viewChanges.take(entry) }
        return viewChanges.collector.seen
    }

    private mutating func take(_ entry: Recording.Entry) {
        guard let observer = entry.observer.flatMap({ collector.number(of: $0) }) else { return }
        switch entry {
        case .view(let seen): collectChanges(seen.view.nodes, observer, seen.interval)
        case .change(let change): collectChanges(change.lines, observer, change.interval)
        case .silence(let silence):
            if silence.kind == .answers {
                silentUntil[observer] = silence.interval.after
                let start = silentSince[observer] ?? silence.interval.after
                returned[observer] = addressChanges.first(of: observer, from: start, to: silence.interval.before)
                    .flatMap { RecordedUptime.isLate(silence.interval, after: $0) ? nil : $0 }
                break
            }
            silentSince[observer] = silentSince[observer] ?? silence.interval.after
        case .status(let status):
            guard let state = status.fields.first(where: { $0.name == "cluster_state" }) else { return }
            let isOk = state.value == "ok"
            defer { stateIsOk[observer] = isOk }
            guard let wasOk = stateIsOk[observer], wasOk != isOk else { return }
            collector.add(
                isOk ? .stateUp : .stateDown, observer, observer, status.interval.since(fault),
                shown: states.answer(to: sinceLastPoll(observer, status.interval)).since(fault))
        case .server, .note: break
        }
    }

    /// A change that a server shows after a silence may have happened at any time since its last answer.
    private mutating func collectChanges(_ lines: [ClusterView.Node], _ observer: Int, _ interval: ObservedInterval) {
        let start = min(interval.after, silentSince[observer] ?? interval.after)
        let time = ObservedInterval(after: start, before: interval.before).since(fault)
        silentSince[observer] = nil
        let pollInterval = sinceLastPoll(observer, interval)
        let returnTime = returned[observer]
        returned[observer] = nil
        for line in lines {
            collector.take(line, by: observer) { _ in
                time
            } shown: { [views, fault, startedAt] kind in
                // The recorder polled the old address in vain, then polled the new one as soon as it learned it, ahead
                // of schedule.
                if let returnTime { return views.answer(from: returnTime).since(fault) }
                // Only a pong clears PFAIL (clusterProcessPacket), and the line says when the last one came.
                let pong = kind == .cleared ? line.pongTime(startedAt: startedAt) : nil
                return views.answer(to: pollInterval, by: pong).since(fault)
            }
        }
    }

    /// The interval from the last poll that got the old state or no answer to the answer with the new state.
    private func sinceLastPoll(_ observer: Int, _ interval: ObservedInterval) -> ObservedInterval {
        ObservedInterval(after: max(interval.after, silentUntil[observer]), before: interval.before)
    }
}

extension ClusterView.Node {
    /// By when the last pong had come, µs after the recording's start, if the observer's clock is the recorder's. It is
    /// printed in whole ms; a whole-second time came from gossip.
    fileprivate func pongTime(startedAt: Int64) -> Int64? {
        guard pongReceived.isValidTimestamp, pongReceived % 1000 != 0 else { return nil }
        return ((pongReceived + 1) * 1000).microsecondsLater(than: startedAt)
    }
}

extension Recording {
    /// The polling intervals: from the header for views, and from the width of the answers' intervals for CLUSTER INFO.
    func polling(_ names: [NodeName]) -> Polling {
        let knownNodes = Set(names)
        var gapsBetweenAnswers: [Int64] = []
        // Neither the first answer nor the first one after a silence has a predecessor.
        var answering = Set<NodeName>()
        for entry in entries {
            guard let observer = entry.observer, knownNodes.contains(observer) else { continue }
            switch entry {
            case .silence: answering.remove(observer)
            case .status(let status) where status.fields.contains(where: { $0.name == "cluster_state" }):
                if answering.insert(observer).inserted { continue }
                gapsBetweenAnswers.append(status.interval.before.microsecondsLater(than: status.interval.after))
            case .server, .view, .change, .status, .note: break
            }
        }
        gapsBetweenAnswers.sort()
        let viewInterval = header.interval.microsecondsLater(than: 0) * 1000
        if !gapsBetweenAnswers.isEmpty {
            return Polling(views: viewInterval, states: max(1, gapsBetweenAnswers[gapsBetweenAnswers.count / 2]) * 1000)
        }
        // If CLUSTER INFO is polled at all, it is polled about as often as the views.
        return Polling(views: viewInterval, states: answering.isEmpty ? nil : viewInterval)
    }
}
