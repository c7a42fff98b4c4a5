/// `rehearse.diff/v1`: the differences between two versions of a cluster.
package struct DiffResult: CommandResult {
    package static let format = "rehearse.diff/v1"

    package struct Cluster: Codable, Sendable {
        package var name: String
        package var headline: String
        package var rest: String
        /// Regressions first.
        package var changes: [Change]
        package var unchanged: Int
        /// Unchanged events after which writes don't resume by themselves.
        package var stillDown: Int
        /// Both are nil if a side is a saved overview.
        @OmittedIfNil package var newFindings: [CheckResult.Finding]?
        @OmittedIfNil package var resolvedFindings: [CheckResult.Finding]?
        @OmittedIfNil package var year: [YearFigure]?
        /// Possible regressions that the input can't decide.
        @OmittedIfNil package var unknown: [String]?
        /// The objects that change, and how the rollout was simulated.
        @OmittedIfNil package var notes: [String]?

        package init(name: String, headline: String, rest: String, changes: [Change], unchanged: Int, stillDown: Int) {
            self.name = name
            self.headline = headline
            self.rest = rest
            self.changes = changes
            self.unchanged = unchanged
            self.stillDown = stillDown
        }
    }

    package struct Change: Codable, Sendable {
        package enum Direction: String, Codable, Sendable { case worse, better }

        /// The ID that `--fail-on` accepts; `now` for downtime before any fault.
        package var id: String
        package var words: String
        package var verdict: Direction
        package var before: String
        package var after: String
        /// Unknown facts could change this line.
        @OmittedIfNil package var undecided: Bool?
        /// The only regression is that the event was survived, and is now undecided.
        @OmittedIfNil package var becomesUndecided: Bool?

        package init(
            id: String, words: String, verdict: Direction, before: String, after: String, undecided: Bool? = nil
        ) {
            self.id = id
            self.words = words
            self.verdict = verdict
            self.before = before
            self.after = after
            self.undecided = undecided
        }
    }

    package struct YearFigure: Codable, Sendable {
        package enum Name: String, Codable, Sendable { case workerExposure, zoneExposure, downtimeMinutes }

        package var id: Name
        package var before: Double
        package var after: Double
        /// Nil if the difference is too small to count.
        package var verdict: Change.Direction?

        package init(id: Name, before: Double, after: Double, verdict: Change.Direction?) {
            self.id = id
            self.before = before
            self.after = after
            self.verdict = verdict
        }
    }

    package var format: String
    package var version: String
    package var roles: RoleSource?
    package var command: String
    package var seed: UInt64
    /// The most runs per event, on the side that has fewer.
    package var replications: Int
    package var old: String
    package var new: String
    package var answer: String
    package var clusters: [Cluster]
    package var gone: [String]
    package var added: [String]
    @OmittedIfNil package var gate: OverviewResult.Gate?
    @Inline package var basis: ResultBasis

    package init(
        format: String, version: String, roles: RoleSource?, command: String, seed: UInt64, replications: Int,
        old: String, new: String, answer: String, clusters: [Cluster], gone: [String], added: [String],
        basis: ResultBasis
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
        self.basis = basis
    }
}
