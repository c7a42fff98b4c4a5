import Assessment
package import Kubernetes
package import Runbook
package import SystemModel

/// A proposed change, with the resulting model and the steps to apply it.
package struct Proposal: Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        case replicasElsewhere, mastersElsewhere, anotherWorker, anotherWorkerThenReplicas, requiredAntiAffinity
        case setPerShard, anotherReplica, zoneSpread, connection, ownClaims, nodeTimeout, minReplicas, disruptionBudget
        case moreProcessor, handOver, dataBeforeNext, spareWorker, lazyFlush, failback, hostnameSpread, workerPerPod
        case failoverFirst, moreMemory, safeDrain
    }

    package let kind: Kind
    /// The recommendation, as a headline.
    package let title: String
    package internal(set) var model: SystemModel
    /// The part that changes the user's files.
    package let files: FileChange
    /// File changes that record the result of the steps. Without them, the next apply would undo the steps.
    package var filesAfterSteps = FileChange()
    /// The commands and manual steps, in order.
    package let steps: [Step]
    /// `--set` options that describe a change which no file or server shows.
    package var settings: [String] = []
    /// The baseline for the comparison, if it is not the unchanged model.
    package internal(set) var insteadOf: SystemModel?
    /// The servers' names in the changed model; nil if they are not renumbered.
    package var names: [String]?
    /// The condition under which it helps, in a sentence; nil if there is none.
    package let condition: String?
    /// How to change the files, in the form that the user edits.
    var fileLines: [String]
    /// How to make the changes in `filesAfterSteps`.
    var linesAfterSteps: [String] = []
    /// The median downtime of the rolling restart that installs the change, ns; nil if it was not simulated.
    var rolloutDowntime: Double?

    init(
        kind: Kind, title: String, model: SystemModel, files: FileChange = FileChange(), steps: [Step] = [],
        insteadOf: SystemModel? = nil, names: [String]? = nil, condition: String? = nil
    ) {
        (self.kind, self.title, self.model, self.files, self.steps) = (kind, title, model, files, steps)
        (self.insteadOf, self.names, self.condition) = (insteadOf, names, condition)
        fileLines = files.lines(template: model.podTemplate)
    }

    /// Larger sizes, as `capacity` advises them.
    package init(title: String, model: SystemModel, files: FileChange, steps: [Step]) {
        self.init(kind: .moreMemory, title: title, model: model, files: files, steps: steps)
    }

    /// Commands or YAML, as they are typed.
    package var apply: [String] {
        let before = steps.firstIndex { $0.role == .applyingFiles } ?? 0
        let lines = steps[..<before].flatMap(\.shown) + fileLines + steps[before...].flatMap(\.shown) + linesAfterSteps
        return [caution.map(Step.comment)].compactMap(\.self) + ServerShell(model).passwordHint(for: lines) + lines
    }

    /// A warning about the restart that applying its files causes; nil if no pod restarts.
    package var caution: String? {
        guard files.restartsPods, kind != .ownClaims, let deployment = StandardFaults(model).deployment else {
            return nil
        }
        if deployment.files.contains(where: { $0.identity < .worker }) {
            return
                "WARNING: applying this restarts every pod, and the pods lose their files on restart: add claims first"
        }
        let restart =
            deployment.roster.sets.allSatisfy(\.rollsOutByItself)
            ? "applying this restarts every pod once"
            : "with this updateStrategy, you must restart every pod once yourself"
        let installsHook = files.edits.contains { if case .preStop = $0 { true } else { false } }
        let cost = rolloutDowntime.map { downtime in
            downtime.isFinite
                ? ": about \(Int((downtime / 1e9).rounded(.up))) s of downtime" : ", after which writes don't resume"
        }
        return restart + (installsHook ? " (the hook is not active yet)" : "") + (cost ?? "") + "; masters may change"
    }
}

extension StatefulSet {
    /// The controller replaces every pod after a change of the template.
    package var rollsOutByItself: Bool {
        switch updateStrategy {
        case .onDelete: false
        case .rollingUpdate(let partition): partition == 0
        default: true
        }
    }
}

/// The model read from files that have a change applied.
package struct PatchedModel: Sendable {
    /// Nil if the change can't be written into the files.
    package let model: SystemModel?
    /// How to make the change, in the form that the user edits.
    package let lines: [String]
    /// Why the change must not be advised, such as a new problem that `check` finds. Finding them may take seconds,
    /// and most changes are dismissed earlier.
    package let problems: @Sendable () -> [String]

    package init(model: SystemModel?, lines: [String], problems: @escaping @Sendable () -> [String]) {
        (self.model, self.lines, self.problems) = (model, lines, problems)
    }
}

/// Writes a change into copies of the model's files, and reads these.
package typealias ChangeReader = @Sendable (FileChange) -> PatchedModel
