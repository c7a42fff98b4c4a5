package import Recording
package import RedisCluster
package import SystemModel

/// Finds the faults and the stages in a growing recording.
package struct LiveComparison: Sendable {
    private var recording: Recording
    private let base: SystemModel
    private var reportedStages: Set<Int> = []
    /// The node IDs by number, as in `Reconstruction`; empty before the cluster is known.
    package private(set) var names: [NodeName] = []
    /// The faults so far.
    package private(set) var steps: [ImpliedScenario.Step] = []
    /// Whether the recording shows a network fault, of which `steps` are only symptoms.
    package private(set) var showsNetworkFault = false
    /// The roles that the victims had when the recording began.
    private(set) var victims = LiveForecast.Roles(of: [], in: [])

    /// A stage that a live cluster has reached.
    package struct Reached: Sendable {
        package let stage: Stage
        /// ns after the fault.
        package let after: Int64
        package let before: Int64
    }

    package init(header: Recording.Header, base: SystemModel) {
        recording = Recording(header: header)
        self.base = base
    }

    /// Sets the wall clock at the recording's start, µs since the epoch. It dates the pings and pongs in the views.
    package mutating func setStart(_ startedAt: Int64) { recording.header.startedAt = startedAt }

    /// Returns the stages newly reached with these entries, in order. Excludes last-observer stages, because another
    /// observer may follow.
    package mutating func take(_ entries: [Recording.Entry]) -> [Reached] {
        recording.entries += entries
        // Offsets come all the time, and change nothing here.
        guard entries.contains(where: \.affectsStages), let cluster = try? Reconstruction(recording, base: base) else {
            return []
        }
        let implied = ImpliedScenario(
            recording, names: cluster.names, model: cluster.model, nodeTimeout: cluster.nodeTimeoutSource)
        let unavailable = Set(implied.steps.filter { $0.action.makesUnavailable }.flatMap(\.targets))
        names = cluster.names
        steps = implied.steps
        showsNetworkFault = implied.networkFault != nil
        victims = LiveForecast.Roles(of: unavailable, in: cluster.model.activeShards)
        guard let fault = implied.fault else { return [] }
        let seen = RecordedViewChanges.of(recording, names: names, fault: fault)
        var reached: [Reached] = []
        for stage in Stage.allCases where !stage.isLast && !reportedStages.contains(stage.rawValue) {
            guard let time = stage.time(in: seen, victims: unavailable) else { continue }
            reportedStages.insert(stage.rawValue)
            reached.append(Reached(stage: stage, after: time.after, before: time.before))
        }
        return reached.sorted { $0.before < $1.before }
    }
}

extension Recording.Entry {
    fileprivate var affectsStages: Bool {
        if case .status(let status) = self { return status.fields.contains { $0.name == "cluster_state" } }
        return true
    }
}
