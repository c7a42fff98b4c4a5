import RedisCluster
import SystemModel

/// The trace of one run.
package struct Story: Sendable {
    /// Each process's own line of CLUSTER NODES before the fault.
    package var initialNodeLines: [(process: Int, line: String)]
    /// The events from the fault on, in time order.
    package var lines: [StoryLine]
    package var outcome: Outcome
    /// The end of the observation, ns after the fault.
    package var end: Int64
    /// The things that are missing at the end, in words: waiting pods, and masters without a replica.
    package var missing: [String]
}

/// Traces a run for `rehearse timeline`. Tracing does not affect it: the outcome is that of `replicate`.
extension ClusterSimulation {
    package func trace(run index: Int) -> Story {
        recorder.keepsStory = true
        defer { recorder.keepsStory = false }
        prepare(index)
        run(until: faultTime - 1)
        recorder.views = (0..<count).map { nodes[$0].clusterView(bus) }
        let initialNodeLines = recorder.views.enumerated().map { process, view in
            (process: process, line: view.nodes.first { $0.flags.has(.myself) }?.text ?? "")
        }
        runToHorizon()
        finish(at: horizon)
        let recorded = stepLines + recorder.story.filter { $0.time >= 0 }
        // A process runs ahead of the others by the length of a save, so lines are not recorded in order.
        let lines = recorded.enumerated().sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }
        return Story(
            initialNodeLines: initialNodeLines, lines: mergingChangedLines(lines.map(\.element)), outcome: outcome,
            end: horizon - faultTime,
            missing: missing)
    }

    /// With more servers than this, a shared observation is reported only for the first.
    private static let maxReporters = 60

    private var missing: [String] {
        (pods?.stuckPods ?? []) + mastersWithoutReplica.map { "\(model.name(ofProcess: $0)) has no replica in sync" }
            + (pods?.isDraining == true ? ["the drain is blocked by a PDB"] : [])
    }

    /// One packet may produce several sentences; the lines that it changed go after the last.
    private func mergingChangedLines(_ recorded: [StoryLine]) -> [StoryLine] {
        var lines = recorded
        for index in lines.indices.dropLast()
        where lines[index].time == lines[index + 1].time && lines[index].process == lines[index + 1].process {
            lines[index + 1].changedLines = lines[index].changedLines + lines[index + 1].changedLines
            lines[index].changedLines = []
        }
        return lines
    }

    /// Records the log message, and the lines of this observer's CLUSTER NODES that changed since its last entry.
    func trace(_ observation: Observation, by p: Int, at after: Int64) {
        guard recorder.keepsStory, recorder.views.count == count else { return }
        let sentence = self.sentence(observation)
        let deduplicationKey = sentence == nil ? nil : SharedObservation(observation)
        var changes: [(before: String, after: String)] = []
        if count <= ClusterSimulation.maxReporters {
            changes = changedLines(p)
        } else if sentence == nil || deduplicationKey.map({ recorder.isCounted($0, after, p) }) == true {
            return
        } else {
            changes = changedLines(p, about: [processes[p].nodeID, observation.subject].filter { $0 != noNode })
        }
        guard sentence != nil || !changes.isEmpty else { return }
        var line = StoryLine(
            time: after, process: p, text: sentence ?? "sees the cluster change", changedLines: changes)
        line.deduplicationKey = deduplicationKey.map { deduplicationKey in
            let subject = deduplicationKey.subject == noNode ? "" : " \(name(of: deduplicationKey.subject))"
            return
                "\(deduplicationKey.kind)\(subject)\(deduplicationKey.value == 0 ? "" : " \(deduplicationKey.value)")"
        }
        recorder.keep(line)
    }

    /// Ping, pong and link fields change all the time, so a line that differs only in those is omitted.
    ///
    /// - Parameter ids: the nodes whose lines are wanted; the others are reported later, if at all. Nil means all.
    private func changedLines(_ p: Int, about ids: [NodeID]? = nil) -> [(before: String, after: String)] {
        let earlier = recorder.views[p]
        let view = nodes[p].clusterView(bus)
        let wanted = ids?.map { bus.names[Int($0)] }
        var subjects: [NodeName] = []
        for transition in view.transitions(since: earlier) {
            if case .link = transition.change { continue }
            if let wanted, !wanted.contains(transition.subject) { continue }
            if !subjects.contains(transition.subject) { subjects.append(transition.subject) }
        }
        recorder.views[p] = wanted == nil ? view : earlier.replacing(subjects, from: view)
        return subjects.map { (before: earlier[$0]?.text ?? "", after: view[$0]?.text ?? "") }
    }

    /// The process or pod behind a node id, by name.
    func name(of node: NodeID) -> String {
        let process = recorder.process(of: node, count: count)
        return process < 0 ? "an unknown node" : model.name(ofProcess: process)
    }
}
