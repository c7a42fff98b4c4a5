package import SystemModel

/// Something to change, with the model as it would be then and how to bring it about.
package struct Proposal: Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        case replicasElsewhere, mastersElsewhere, anotherWorker, anotherWorkerThenReplicas, requiredAntiAffinity
        case setPerShard, anotherReplica, zoneSpread, connection, ownClaims, nodeTimeout, minReplicas, disruptionBudget
        case moreProcessor, handOver, dataBeforeNext, spareWorker, lazyFlush
    }

    package let kind: Kind
    /// What to do, as a headline.
    package let title: String
    package let model: SystemModel
    /// Commands or YAML, as they are typed.
    package let apply: [String]
    /// What of it stands in the user's files.
    package let files: FileChange
    /// What of it is typed besides, in this order.
    package let commands: [String]
    /// What it is held against, where that is not the model as it is.
    var insteadOf: SystemModel?
    /// What the servers of its model are called, where they have changed places; nil where that is as it was.
    package var names: [String]?
    /// What its good end hangs on, in a sentence; nil where it is certain.
    package let condition: String?
    /// What applying its files does to a running cluster; nil where that restarts no pod.
    package let caution: String?

    /// - Parameter apply: where that is not the files' pieces and then the commands.
    init(
        kind: Kind, title: String, model: SystemModel, files: FileChange = FileChange(), commands: [String] = [],
        apply: [String]? = nil, insteadOf: SystemModel? = nil, names: [String]? = nil,
        condition: String? = nil
    ) {
        self.condition = condition
        self.kind = kind
        self.title = title
        self.model = model
        self.files = files
        self.commands = commands
        let lines = apply ?? files.lines(template: model.podTemplate) + commands
        caution = files.restartsPods && kind != .ownClaims ? model.rolloutCaution : nil
        self.apply = [caution.map { "# \($0)" }].compactMap(\.self) + PasswordHint.lines(for: lines, model) + lines
        self.insteadOf = insteadOf
        self.names = names
    }
}

extension SystemModel {
    fileprivate var rolloutCaution: String {
        let files = StandardFaults(self).deployment?.files ?? []
        return files.contains { $0.identity < .worker }
            ? "WARNING: applying this restarts every pod, and these pods lose their files then: add claims first"
            : "applying this restarts every pod once, and masters may change: run rehearse advise again afterwards"
    }
}

/// What a model's files say with a change in them.
package struct ChangedReading: Sendable {
    package let model: SystemModel
    /// What `check` calls a problem now, and did not before. Finding them may take seconds, and most changes are
    /// dismissed earlier.
    package let problems: @Sendable () -> [String]

    package init(model: SystemModel, problems: @escaping @Sendable () -> [String]) {
        self.model = model
        self.problems = problems
    }
}

/// Writes a change into copies of the model's files, and reads these; nil where they have no place for it.
package typealias ChangeReader = @Sendable (FileChange) -> ChangedReading?
