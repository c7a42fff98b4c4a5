/// `rehearse.design/v1`: the cheapest new cluster, or the smallest change of an existing one, that meets a goal.
package struct DesignResult: CommandResult {
    package static let format = "rehearse.design/v1"

    package enum Outcome: String, Codable, Sendable { case met, unmet, undecided }

    package struct Design: Codable, Sendable {
        package enum Role: String, Codable, Sendable { case cheapest, safer }

        package var role: Role
        package var shards = 0
        package var replicasPerMaster = 0
        package var workers = 0
        package var zones = 0
        package var nodeTimeoutMs = 0
        /// The allocatable resources that each worker needs.
        package var workerCores = 0
        package var workerGiB = 0
        /// Each server's sizes, in Kubernetes' units.
        package var memoryRequest = ""
        package var memoryLimit = ""
        package var maxmemory = ""
        package var cpuRequest = ""
        package var volume = ""
        package var hook = false
        package var disruptionBudget = false
        package var failback = false
        /// The gate's results for the design's files.
        package var conditions: [OverviewResult.Condition] = []

        package init(role: Role) { self.role = role }
    }

    package struct Rejection: Codable, Sendable {
        package var subject: String
        package var reason: String
        /// The ID of the condition that it misses; nil if it can't hold the workload.
        package var condition: String?

        package init(subject: String, reason: String, condition: String?) {
            (self.subject, self.reason, self.condition) = (subject, reason, condition)
        }
    }

    package struct Change: Codable, Sendable {
        package var title: String
        /// Commands or YAML.
        package var apply: [String]

        package init(title: String, apply: [String]) { (self.title, self.apply) = (title, apply) }
    }

    @Inline package var header: ResultHeader
    package var seed: UInt64
    /// The seed with which the answer's files were judged; nil if nothing passed.
    package var proofSeed: UInt64?
    package var goal: [String]
    package var outcome = Outcome.unmet
    package var answer = ""
    /// For a new cluster.
    package var designs: [Design] = []
    /// For an existing cluster, in order.
    package var changes: [Change] = []
    package var rejected: [Rejection] = []
    /// The reason why nothing meets the goal.
    package var obstacle: Rejection?
    /// The conditions for the answer's files, or for an existing cluster that no change helps.
    package var gate: OverviewResult.Gate?
    package var notes: [String] = []
    /// The folder of `--patch`, if it was written.
    package var patch: String?
    @InlineIfPresent package var provenance: ResultProvenance?

    package init(header: ResultHeader, seed: UInt64, goal: [String]) {
        (self.header, self.seed, self.goal) = (header, seed, goal)
    }
}
