// `diff` and `what-if` both write this format. A side is the old or the new version. A gate is the set of conditions of
// `--fail-on`, and a `vouch` line in its policy file declares harmless a field that Rehearse can't interpret.

/// `rehearse.diff/v1`: the differences between two versions of a cluster.
package struct DiffResult: CommandResult {
    package static let format = "rehearse.diff/v1"

    package struct Cluster: Codable, Sendable {
        /// The cluster's name.
        package var name: String
        /// The result in one sentence.
        package var headline: String
        /// `unchanged` and `stillDown` as text.
        package var rest: String
        /// The events whose result changes, regressions first.
        package var changes: [Change]
        /// The number of events whose result does not change.
        package var unchanged: Int
        /// The number of unchanged events after which writes don't resume by themselves.
        package var stillDown: Int
        /// The findings of `check` that only the new side has; nil if a side is a saved overview.
        @OmittedIfNil package var newFindings: [CheckResult.Finding]?
        /// The findings of `check` that only the old side has; nil if a side is a saved overview.
        @OmittedIfNil package var resolvedFindings: [CheckResult.Finding]?
        /// The exposure and the downtime in a year, on both sides.
        @OmittedIfNil package var year: [YearFigure]?
        /// Possible regressions that the input can't decide.
        @OmittedIfNil package var unknown: [String]?
        /// The objects that change, and how the rollout was simulated.
        @OmittedIfNil package var notes: [String]?
        /// Whether the change reaches the servers' pods; nil if the input can't show that.
        @OmittedIfNil package var affectsServers: Bool?
        /// The cost of merging the change, or of applying it if the new side is a plan.
        @OmittedIfNil package var rollout: RolloutResult?
        /// The gate `clients` for the planned events after the change, if it was asked for.
        @OmittedIfNil package var clientsAfter: OverviewResult.Condition?
        /// The cost of the plan of `--patch`.
        @OmittedIfNil package var plan: RolloutResult?
        /// The reason why `--patch` has found no safe plan.
        @OmittedIfNil package var noPlan: String?
        /// The limits and breaking points that change.
        @OmittedIfNil package var sizes: [Size]?
        /// All events and other figures side by side, whether or not they change.
        @OmittedIfNil package var figures: [Figure]?
        /// Each field that differs in the servers' objects, and in those that they use or that select them.
        @OmittedIfNil package var fields: [Field]?
        /// The change that `what-if` has made.
        @OmittedIfNil package var alternative: Alternative?
        /// In `what-if`, the repair of each named event from which the cluster does not recover by itself.
        @OmittedIfNil package var repairs: [RepairAdvice]? = nil
        /// The number of workers, if the answer depends on it and the input does not state it.
        @OmittedIfNil package var assumedWorkers: Int? = nil

        package init(
            name: String, headline: String, rest: String, changes: [Change], unchanged: Int, stillDown: Int,
            newFindings: [CheckResult.Finding]? = nil, resolvedFindings: [CheckResult.Finding]? = nil,
            year: [YearFigure]? = nil, unknown: [String]? = nil, notes: [String]? = nil, affectsServers: Bool? = nil,
            rollout: RolloutResult? = nil, clientsAfter: OverviewResult.Condition? = nil, plan: RolloutResult? = nil,
            noPlan: String? = nil, sizes: [Size]? = nil, figures: [Figure]? = nil, fields: [Field]? = nil,
            alternative: Alternative? = nil
        ) {
            self.name = name
            self.headline = headline
            self.rest = rest
            self.changes = changes
            self.unchanged = unchanged
            self.stillDown = stillDown
            self.newFindings = newFindings
            self.resolvedFindings = resolvedFindings
            self.year = year
            self.unknown = unknown
            self.notes = notes
            self.affectsServers = affectsServers
            self.rollout = rollout
            self.clientsAfter = clientsAfter
            self.plan = plan
            self.noPlan = noPlan
            self.sizes = sizes
            self.figures = figures
            self.fields = fields
            self.alternative = alternative
        }
    }

    package struct Field: Codable, Sendable {
        package enum Class: String, CaseIterable, Codable, Sendable { case harmful, notUnderstood, simulated, harmless }

        /// The object, such as `statefulset/redis`.
        package var object: String
        /// The path in the object, or the name of a directive. It is empty if the whole object is added or deleted.
        package var path: String
        /// How the difference is accounted for.
        package var `class`: Class
        /// The reason for that class. It never has a password.
        package var reason: String
        /// The ID for a `vouch` line, if the field is not understood.
        @OmittedIfNil package var id: String?
        /// The reason in that line.
        @OmittedIfNil package var vouched: String?

        package init(
            object: String, path: String, class: Class, reason: String, id: String? = nil, vouched: String? = nil
        ) {
            self.object = object
            self.path = path
            self.class = `class`
            self.reason = reason
            self.id = id
            self.vouched = vouched
        }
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

        package init(id: String, words: String, before: String, after: String, verdict: Change.Direction? = nil) {
            self.id = id
            self.words = words
            self.before = before
            self.after = after
            self.verdict = verdict
        }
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
        @OmittedIfNil package var undecided: Bool?
        /// The only regression is that the event was survived, and is now undecided.
        @OmittedIfNil package var becomesUndecided: Bool?
        /// The event is DOWN only after the change.
        @OmittedIfNil package var becomesDown: Bool?
        /// The reason for accepting the risk of this event, which then fails no gate.
        @OmittedIfNil package var accepted: String?

        package init(
            id: String, words: String, verdict: Direction, before: String, after: String, undecided: Bool? = nil,
            becomesUndecided: Bool? = nil, accepted: String? = nil
        ) {
            self.id = id
            self.words = words
            self.verdict = verdict
            self.before = before
            self.after = after
            self.undecided = undecided
            self.becomesUndecided = becomesUndecided
            self.accepted = accepted
        }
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

        package init(id: Name, before: Double, after: Double, verdict: Change.Direction? = nil) {
            self.id = id
            self.before = before
            self.after = after
            self.verdict = verdict
        }
    }

    /// The name and version of the format.
    package var format: String
    /// The version of Rehearse that wrote the result.
    package var version: String
    /// The assumed roles; nil unless a side assumes them.
    package var roles: RoleSource?
    /// The command that reproduces the result.
    package var command: String
    /// The random seed.
    package var seed: UInt64
    /// The most runs per event, on the side that has fewer.
    package var replications: Int
    /// The input before the change.
    package var old: String
    /// The input after the change, or the words of `what-if`.
    package var new: String
    /// The result in one line.
    package var answer: String
    /// The clusters that both sides have. `what-if` lists a cluster once for each alternative.
    package var clusters: [Cluster]
    /// The clusters that only the old side has.
    package var gone: [String]
    /// The clusters that only the new side has.
    package var added: [String]
    /// The result of `--fail-on`. A condition's `id` is an event, a figure of the year, `finding`, `unknown`, `gone`,
    /// a harm of the rollout, a limit, `rollout` for its downtime, `cannotRun`, or `worse` if nothing is worse.
    @OmittedIfNil package var gate: OverviewResult.Gate?
    @Inline package var basis: ResultBasis

    package init(
        format: String, version: String, roles: RoleSource? = nil, command: String, seed: UInt64, replications: Int,
        old: String, new: String, answer: String, clusters: [Cluster], gone: [String], added: [String],
        gate: OverviewResult.Gate? = nil, basis: ResultBasis
    ) {
        self.format = format
        self.version = version
        self.roles = roles
        self.command = command
        self.seed = seed
        self.replications = replications
        self.old = old
        self.new = new
        self.answer = answer
        self.clusters = clusters
        self.gone = gone
        self.added = added
        self.gate = gate
        self.basis = basis
    }
}
