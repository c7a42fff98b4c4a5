import Documents
import Quantities

/// A typical run on a time axis, with lanes for the failover's stages, for each server and for the clients.
struct RunLanes {
    private typealias Look = BarChart.Look

    private let result: RunResult
    private let run: RunResult.Example
    /// The right edge, in ms after the fault.
    private let end: Double
    /// The cluster's state after each change, with the time in ms. Empty if the result did not record the states.
    private let scenes: [(time: Double, scene: ClusterScene)]

    /// A cluster with more servers shows only the lanes that change.
    private static let maxServers = 12

    /// Each stage with the milestone that ends it.
    private static let stages: [(name: String, end: Milestone)] = [
        ("not yet detected", .firstSuspected), ("PFAIL", .failed), ("FAIL", .electionScheduled),
        ("election delay", .electionStarted), ("voting", .promoted), ("propagation", .healed),
    ]

    init?(_ result: RunResult) {
        guard let run = result.cases.typical, result.picture != nil || run.anySlotUnserved > 0 else { return nil }
        // The axis ends 40 % after the last event, and spans at least 10 s. On an axis over the whole simulated time,
        // the stages would be too narrow to see.
        let eventTimes = run.unserved.flatMap { [$0.low, $0.high] } + Self.stages.map { run.milestones[$0.end.name] }
        let lastEventTime =
            eventTimes.compactMap(\.self).filter { $0 < result.horizon }.max() ?? result.picture?.changes.last?.time
        self.result = result
        self.run = run
        end = min(result.horizon, max(10_000, 1.4 * (lastEventTime ?? 0)))
        scenes = result.picture.map(SceneHistory.init)?.scenes(until: end) ?? []
    }

    var card: Report.Section {
        let hasFailover = run.milestones[Milestone.promoted.name] != nil
        let mostRunsFailOver = (result.probabilities.promoted.value ?? 0) >= 0.5
        let isUsual = hasFailover == mostRunsFailOver
        // Most stages are too short to hold their names, so each has its own lane.
        let stages = periods.map { period in
            let length = Amounts.duration(period.to - period.from)
            let mark = BarChart.Mark.segment(from: period.from, to: period.to, Look(text: period.name, ink: .muted))
            return BarChart.Row(label: period.name, value: length, marks: [mark])
        }
        let errorReplies = Set(scenes.flatMap(\.scene.slots).filter { $0.master == nil }.map(\.reply)).sorted()
        var note = "Run \(run.replication), from the start of the event. Clients can't write while their lane is red"
        note += errorReplies.isEmpty ? "." : " (\(errorReplies.joined(separator: ", ")))."
        if run.unended { note += " Writes do not resume." }
        if !scenes.isEmpty { note += " A master is solid, a replica pale, and a server that is not serving hatched." }
        let chart = BarChart(rows: stages + serverLanes + clientLanes, note: note, end: end, hasTimeAxis: true)
        return Report.Section(isUsual ? "A typical run" : "One run", width: .twoThirds, [.drawing(chart.markup)])
    }

    /// The start and end of each failover stage. Empty for a rolling restart or a drain, which has several failovers.
    private var periods: [(name: String, from: Double, to: Double)] {
        guard result.work == nil else { return [] }
        let ends = Self.stages.map { run.milestones[$0.end.name] }
        // Each stage starts when the one before it ends.
        let starts: [Double?] = [0] + ends
        return zip(Self.stages, starts).compactMap { stage, from in
            guard let from, let to = run.milestones[stage.end.name], to > from else { return nil }
            return (stage.name, from, to)
        }
    }

    private var serverLanes: [BarChart.Row] {
        let byShard = (scenes.first?.scene.servers ?? []).enumerated().sorted { $0.element.shard < $1.element.shard }
        return byShard.compactMap { index, initial in
            lane(initial.name) { scene in
                let server = scene.servers[index]
                let outage = server.machine.flatMap { scene.machines[$0].outage }
                guard server.state == .running, outage == nil else {
                    return Look(text: outage ?? server.state.rawValue, ink: .alert, fill: .hatched)
                }
                let role = "\(server.isMaster ? "master" : "replica"), shard \(server.shard)"
                return Look(text: role, ink: .shard(server.shard), fill: server.isMaster ? .solid : .faint)
            }
        }
    }

    private var clientLanes: [BarChart.Row] {
        guard let slots = scenes.first?.scene.slots else {
            let look = Look(text: "no writes", ink: .alert)
            let marks = run.unserved.map {
                BarChart.Mark.segment(from: $0.low ?? 0, to: min(end, $0.high ?? end), look)
            }
            return [BarChart.Row(label: "Clients", value: "", marks: marks)]
        }
        let rangeIndicesByShard = Dictionary(grouping: slots.indices) { slots[$0].shard }
        return rangeIndicesByShard.sorted { $0.key < $1.key }.compactMap { shard, rangeIndices in
            lane("Clients, shard \(shard)") { scene in
                let refused = rangeIndices.map { scene.slots[$0] }.first { $0.master == nil }
                return refused.map { Look(text: $0.reply, ink: .alert) } ?? Look(text: "OK", ink: .third, fill: .faint)
            }
        }
    }

    /// A row with a new segment each time that `look` changes; nil for an unchanging lane of a large cluster.
    private func lane(_ label: String, look: (ClusterScene) -> Look) -> BarChart.Row? {
        var starts: [(time: Double, look: Look)] = []
        for (time, scene) in scenes where look(scene) != starts.last?.look { starts.append((time, look(scene))) }
        guard starts.count > 1 || scenes[0].scene.servers.count <= Self.maxServers else { return nil }
        let endTimes = starts.dropFirst().map(\.time) + [end]
        let marks = zip(starts, endTimes).compactMap { start, endTime in
            endTime > start.time ? BarChart.Mark.segment(from: start.time, to: endTime, start.look) : nil
        }
        return BarChart.Row(label: label, value: "", marks: marks)
    }
}
