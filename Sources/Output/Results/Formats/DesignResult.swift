/// `rehearse.design/v1`: the cheapest new cluster, or the smallest change of an existing one, that meets a goal.
package struct DesignResult: CommandResult {
    package static let format = "rehearse.design/v1"

    package enum Outcome: String, CaseIterable, Codable, Sendable { case met, unmet, undecided }

    package struct Design: Codable, Sendable {
        package enum Role: String, CaseIterable, Codable, Sendable { case cheapest, safer }

        /// Whether this is the cheapest design or a safer one.
        package var role: Role
        /// The number of shards.
        package var shards = 0
        /// The number of replicas of each master.
        package var replicasPerMaster = 0
        /// The number of workers.
        package var workers = 0
        /// The number of zones.
        package var zones = 0
        /// The value of `cluster-node-timeout`, in ms.
        package var nodeTimeoutMs = 0
        /// The allocatable cores that each worker needs.
        package var workerCores = 0
        /// The allocatable memory that each worker needs, in GiB.
        package var workerGiB = 0
        /// Each server's memory request, in Kubernetes' units.
        package var memoryRequest = ""
        /// Each server's memory limit, in Kubernetes' units.
        package var memoryLimit = ""
        /// Each server's `maxmemory`, in Kubernetes' units.
        package var maxmemory = ""
        /// Each server's CPU request, in Kubernetes' units.
        package var cpuRequest = ""
        /// The size of each server's volume, in Kubernetes' units.
        package var volume = ""
        /// True if the design has a preStop hook that runs CLUSTER FAILOVER.
        package var hook = false
        /// True if the design has a PodDisruptionBudget.
        package var disruptionBudget = false
        /// True if the design has a failback job.
        package var failback = false
        /// The gate's results for the design's files.
        package var conditions: [OverviewResult.Condition] = []
    }

    package struct Rejection: Codable, Sendable {
        /// The choice that was rejected.
        package var subject: String
        /// The reason why it fails.
        package var reason: String
        /// The ID of the condition that it misses; nil if it can't hold the workload.
        package var condition: String?
    }

    package struct Change: Codable, Sendable {
        /// The change in one line.
        package var title: String
        /// Commands or YAML.
        package var apply: [String]
    }

    @Inline package var header: ResultHeader
    /// The random seed of the search.
    package var seed: UInt64
    /// The seed with which the answer's files were judged; nil if nothing passed.
    package var proofSeed: UInt64?
    /// The conditions of `--goal`.
    package var goal: [String]
    /// Whether the goal is met.
    package var outcome = Outcome.unmet
    /// True if the search was interrupted, so that the answer is the best one so far.
    @OmittedIfNil package var interrupted: Bool?
    /// The result in one line.
    package var answer = ""
    /// The designs for a new cluster.
    package var designs: [Design] = []
    /// The changes to an existing cluster, in order.
    package var changes: [Change] = []
    /// The choices that fail.
    package var rejected: [Rejection] = []
    /// The reason why nothing meets the goal.
    package var obstacle: Rejection?
    /// The conditions for the answer's files, or for an existing cluster that no change helps.
    package var gate: OverviewResult.Gate?
    /// Explanations of the answer.
    package var notes: [String] = []
    /// The folder of `--patch`, if it was written.
    package var patch: String?
    @InlineIfPresent package var provenance: ResultProvenance?
}

extension DesignResult {
    /// The gate's conditions, or one for a goal that no design meets.
    package var testCases: [OverviewResult.Condition] {
        let missed = OverviewResult.Condition(
            id: obstacle?.condition ?? "workload", cluster: "design",
            verdict: outcome == .undecided ? .undecided : .failed, found: answer, allowed: "-")
        return gate?.conditions ?? [missed]
    }
}
