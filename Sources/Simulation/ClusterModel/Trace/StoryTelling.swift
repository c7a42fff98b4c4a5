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
    /// The problems that remain at the end, in words, such as stuck pods and masters without a replica.
    package var missing: [String]
}

/// Traces a run for `rehearse timeline`. Tracing does not affect it: the outcome is that of `replicate`.
extension ClusterSimulation {
    package func trace(run index: Int) -> Story {
        recorder.keepsStory = true
        defer { recorder.keepsStory = false }
        prepare(index)
        run(until: faultTime - 1)
        // The views just before the fault are the baseline for the changes that each line shows.
        recorder.views = (0..<count).map { nodes[$0].clusterView(bus) }
        let initialNodeLines = recorder.views.enumerated().map { process, view in
            (process: process, line: view.nodes.first { $0.flags.has(.myself) }?.text ?? "")
        }
        runToHorizon()
        finish(at: horizon)
        let recorded = stepLines + recorder.story.filter { $0.time >= 0 }
        // A process runs ahead of the others by the length of a save, so lines are not recorded in order.
        // The sort is stable, so lines with the same time keep their order.
        let lines = recorded.sorted { $0.time < $1.time }
        return Story(
            initialNodeLines: initialNodeLines, lines: mergingChangedLines(lines), outcome: outcome,
            end: horizon - faultTime, missing: remainingProblems)
    }

    /// In a cluster with more servers than this, an observation that many servers make gets only one line.
    private static let maxServersForFullTrace = 60

    private var remainingProblems: [String] {
        var problems: [String] = pods?.stuckPods ?? []
        problems += mastersWithoutReplica.map { "\(model.name(ofProcess: $0)) has no replica in sync" }
        if pods?.isDraining == true { problems.append("the drain is blocked by a PDB") }
        return problems
    }

    /// One packet may produce several trace lines. This moves their CLUSTER NODES changes to the last of them.
    private func mergingChangedLines(_ recorded: [StoryLine]) -> [StoryLine] {
        var lines = recorded
        for index in lines.indices.dropLast() {
            let next = index + 1
            guard lines[index].time == lines[next].time, lines[index].process == lines[next].process else { continue }
            lines[next].changedLines = lines[index].changedLines + lines[next].changedLines
            lines[index].changedLines = []
        }
        return lines
    }

    /// Records the log message, and the lines of this observer's CLUSTER NODES that changed since its last entry.
    ///
    /// - Parameter time: ns after the fault.
    func trace(_ observation: Observation, by observer: Int, at time: Int64) {
        // There are no views before the fault.
        guard recorder.keepsStory, recorder.views.count == count else { return }
        let sentence = self.sentence(observation)
        let sharedObservation = sentence == nil ? nil : SharedObservation(observation)
        let changes: [(before: String, after: String)]
        if count <= ClusterSimulation.maxServersForFullTrace {
            changes = changedLines(observer)
        } else {
            // In a large cluster, only log messages get lines, and repeats are counted on the first observer's line.
            guard sentence != nil else { return }
            if let sharedObservation, recorder.isCounted(sharedObservation, time, observer) { return }
            let involvedIDs = [processes[observer].nodeID, observation.subject].filter { $0 != noNode }
            changes = changedLines(observer, about: involvedIDs)
        }
        guard sentence != nil || !changes.isEmpty else { return }
        var line = StoryLine(
            time: time, process: observer, text: sentence ?? "sees the cluster change", changedLines: changes)
        line.deduplicationKey = sharedObservation.map(deduplicationKey(of:))
        recorder.keep(line)
    }

    /// A text that is the same for all servers that make this observation, so that a page can merge their lines.
    private func deduplicationKey(of observation: SharedObservation) -> String {
        var key = "\(observation.kind)"
        if observation.subject != noNode { key += " \(name(of: observation.subject))" }
        if observation.value != 0 { key += " \(observation.value)" }
        return key
    }

    /// The observer's lines of CLUSTER NODES that have changed since they were last reported. Marks them as reported.
    /// Ping, pong and link fields change all the time, so a line that differs only in those is omitted.
    ///
    /// - Parameter ids: the nodes whose lines are wanted; the others are reported later, if at all. Nil means all.
    private func changedLines(_ observer: Int, about ids: [NodeID]? = nil) -> [(before: String, after: String)] {
        let reportedView = recorder.views[observer]
        let currentView = nodes[observer].clusterView(bus)
        let wantedNames = ids?.map { bus.names[Int($0)] }
        var changedNodes: [NodeName] = []
        for transition in currentView.transitions(since: reportedView) {
            if case .link = transition.change { continue }
            if let wantedNames, !wantedNames.contains(transition.subject) { continue }
            if !changedNodes.contains(transition.subject) { changedNodes.append(transition.subject) }
        }
        recorder.views[observer] =
            wantedNames == nil ? currentView : reportedView.replacing(changedNodes, from: currentView)
        return changedNodes.map { (before: reportedView[$0]?.text ?? "", after: currentView[$0]?.text ?? "") }
    }

    /// The process or pod behind a node id, by name.
    func name(of node: NodeID) -> String {
        let process = recorder.process(of: node, count: count)
        return process < 0 ? "an unknown node" : model.name(ofProcess: process)
    }
}
