import Assessment
package import SystemModel

/// Something to change, with the model as it would be then and how to bring it about.
package struct Proposal: Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        case replicasElsewhere, mastersElsewhere, anotherWorker, anotherWorkerThenReplicas, requiredAntiAffinity
        case setPerShard, anotherReplica, zoneSpread, connection, ownClaims, nodeTimeout, minReplicas, disruptionBudget
        case moreProcessor, handOver, dataBeforeNext, spareWorker, lazyFlush, failback, hostnameSpread, workerPerPod
        case failoverFirst
    }

    /// The line among the commands that `filesAfterCommands` makes needless.
    package static let keepReplicas =
        "# set the same replicas in the manifest, or the next kubectl apply removes the new pods"

    package let kind: Kind
    /// What to do, as a headline.
    package let title: String
    package internal(set) var model: SystemModel
    /// Commands or YAML, as they are typed.
    package let apply: [String]
    /// The part that changes the user's files.
    package let files: FileChange
    /// What the files must say once the commands have run, or applying them would undo the commands.
    package var filesAfterCommands = FileChange()
    /// The commands to run as well, in order.
    package let commands: [String]
    /// The baseline for the comparison, if it is not the unchanged model.
    package internal(set) var insteadOf: SystemModel?
    /// The servers' names in the changed model; nil if they are not renumbered.
    package var names: [String]?
    /// The condition under which it helps, in a sentence; nil if there is none.
    package let condition: String?
    /// What applying its files does to a running cluster; nil if that restarts no pod.
    package let caution: String?

    /// - Parameter apply: needed only if it differs from the file fragments followed by the commands.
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

/// Writes a change into copies of the model's files, and reads these; nil if they have no place for it.
package typealias ChangeReader = @Sendable (FileChange) -> ChangedReading?
