package import ClusterAnswers
package import Documents

// `diff` and `what-if` both write this format. A side is the old or the new version. A gate is the set of conditions of
// `--fail-on`, and a `vouch` line in its policy file declares harmless a field that Rehearse can't interpret.

/// `rehearse.diff/v1`: the differences between two versions of a cluster.
package struct DiffResult: CommandResult {
    package static let format = "rehearse.diff/v1"

    /// The comparison of two versions of one cluster.
    package struct Cluster: Codable, Sendable {
        // `init(_:headline:plan:noPlan:alternative:)` makes every new one, and checks these invariants. One that is
        // decoded from an earlier release may not have them.
        //
        // - In `changes`, no regression follows an improvement, and only a regression can be accepted.
        // - `stillDown` counts some of the `unchanged` events.
        // - The findings are compared in both directions or in neither.
        // - A change that has a `rollout` is never said to leave the servers unaffected.
        // - A rollout that leaves slots without an owner leaves no `figures` to compare.
        // - At most one of `plan` and `noPlan` is set.
        // - `what-if`, which sets `alternative`, compares end states: it has no `rollout` and no `fields`.
        // - Only `what-if` has `repairs` and `assumedWorkers`.
        // - An alternative with an `obstacle` is not simulated: it has no `changes` and no `figures`.

        /// The cluster's name.
        package let name: String
        /// The result in one sentence.
        package let headline: String
        /// `unchanged` and `stillDown` as text.
        package let rest: String
        /// The events whose result changes, regressions first.
        package let changes: [Change]
        /// The number of events whose result does not change.
        package let unchanged: Int
        /// The number of unchanged events after which writes don't resume by themselves.
        package let stillDown: Int
        /// The findings of `check` that only the new side has; nil if a side is a saved overview.
        @OmittedIfNil package private(set) var newFindings: [CheckResult.Finding]?
        /// The findings of `check` that only the old side has; nil if a side is a saved overview.
        @OmittedIfNil package private(set) var resolvedFindings: [CheckResult.Finding]?
        /// The exposure and the downtime in a year, on both sides.
        @EmptyIfMissing package private(set) var year: [YearFigure] = []
        /// Possible regressions that the input can't decide.
        @EmptyIfMissing package private(set) var unknown: [String] = []
        /// The objects that change, and how the rollout was simulated.
        @EmptyIfMissing package private(set) var notes: [String] = []
        /// Whether the change reaches the servers' pods; nil if the input can't show that.
        @OmittedIfNil package private(set) var affectsServers: Bool?
        /// The cost of merging the change, or of applying it if the new side is a plan.
        @OmittedIfNil package private(set) var rollout: RolloutResult?
        /// The gate `clients` for the planned events after the change, if it was asked for.
        @OmittedIfNil package private(set) var clientsAfter: GateCondition?
        /// The cost of the plan of `--patch`.
        @OmittedIfNil package private(set) var plan: RolloutResult?
        /// The reason why `--patch` has found no safe plan.
        @OmittedIfNil package private(set) var noPlan: String?
        /// The limits and breaking points that change.
        @EmptyIfMissing package private(set) var sizes: [Size] = []
        /// All events and other figures side by side, whether or not they change.
        @EmptyIfMissing package private(set) var figures: [Figure] = []
        /// Each field that differs in the servers' objects, and in those that they use or that select them.
        @EmptyIfMissing package private(set) var fields: [Field] = []
        /// The change that `what-if` has made.
        @OmittedIfNil package private(set) var alternative: Alternative?
        /// In `what-if`, the repair of each named event from which the cluster does not recover by itself.
        @OmittedIfEmpty package private(set) var repairs: [RepairAdvice] = []
        /// The number of workers, if the answer depends on it and the input does not state it.
        @OmittedIfNil package private(set) var assumedWorkers: Int? = nil
    }

    package struct Field: Codable, Sendable {
        package enum Class: String, CaseIterable, Codable, Sendable { case harmful, notUnderstood, simulated, harmless }

        /// The object, such as `statefulset/redis`.
        package let object: String
        /// The path in the object, or the name of a directive. It is empty if the whole object is added or deleted.
        package let path: String
        /// How the difference is accounted for.
        package let `class`: Class
        /// The reason for that class. It never has a password.
        package let reason: String
        /// The ID for a `vouch` line, if the field is not understood.
        @OmittedIfNil package private(set) var id: String?
        /// The reason in that line.
        @OmittedIfNil package private(set) var vouched: String?
    }

    package struct Size: Codable, Sendable {
        /// The name of a limit of `capacity`, or `breakingPoint`.
        package var id: String
        /// The display text.
        package var words: String
        /// The old figure, as text.
        package var before: String
        /// The new figure, as text.
        package var after: String
        /// The direction of the change; nil unless a hard limit is exceeded on one side.
        package var verdict: Change.Direction?
    }

    package struct Change: Codable, Sendable {
        package enum Direction: String, CaseIterable, Codable, Sendable { case worse, better }

        /// The ID that `--fail-on` accepts; `now` for downtime before any fault.
        package var id: String
        /// The display text.
        package var words: String
        /// The direction of the change.
        package var verdict: Direction
        /// The old result, as text.
        package var before: String
        /// The new result, as text.
        package var after: String
        /// Unknown facts could change this line.
        @EmptyIfMissing package var undecided: Bool = false
        /// The only regression is that the event was survived, and is now undecided.
        @OmittedIfEmpty package var becomesUndecided: Bool = false
        /// The event is DOWN only after the change.
        @OmittedIfEmpty package var becomesDown: Bool = false
        /// The reason for accepting the risk of this event, which then fails no gate.
        @OmittedIfNil package var accepted: String?
    }

    package struct YearFigure: Codable, Sendable {
        package enum Name: String, CaseIterable, Codable, Sendable {
            case workerExposure, zoneExposure, downtimeMinutes
        }

        /// The figure. Exposures are fractions of the year, and downtime is in minutes per year.
        package var id: Name
        /// The value without the change.
        package var before: Double
        /// The value with the change.
        package var after: Double
        /// The direction of the change; nil if the difference is too small to count.
        package var verdict: Change.Direction?
    }

    /// The name and version of the format.
    package let format: String
    /// The version of Rehearse that wrote the result.
    package let version: String
    /// The assumed roles; nil unless a side assumes them.
    package let roles: RoleSource?
    /// The command that reproduces the result.
    package let command: String
    /// The random seed.
    package let seed: UInt64
    /// The most runs per event, on the side that has fewer.
    package let replications: Int
    /// The input before the change.
    package let old: String
    /// The input after the change, or the words of `what-if`.
    package let new: String
    /// The result in one line.
    package let answer: String
    /// The clusters that both sides have. `what-if` lists a cluster once for each alternative.
    package let clusters: [Cluster]
    /// The clusters that only the old side has.
    package let gone: [String]
    /// The clusters that only the new side has.
    package let added: [String]
    /// The result of `--fail-on`. A condition's `id` is an event, a figure of the year, `finding`, `unknown`, `gone`,
    /// a harm of the rollout, a limit, `rollout` for its downtime, `cannotRun`, or `worse` if nothing is worse.
    @OmittedIfNil package private(set) var gate: GateResult?
    @Inline package private(set) var basis: ResultBasis
}
