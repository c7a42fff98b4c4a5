package import Documents

// A goal is a list of conditions, such as `lose-worker:15s`. For a new cluster the result has `designs`, and for an
// existing one `changes`. The files of the chosen answer are then checked against the goal, and `gate` has the outcome.
// An `@Inline` property has its fields directly in the enclosing JSON object.

/// `rehearse.design/v1`: the cheapest new cluster, or the smallest change of an existing one, that meets a goal.
package struct DesignResult: CommandResult {
    package static let format = "rehearse.design/v1"

    package enum Outcome: String, CaseIterable, Codable, Sendable { case met, unmet, undecided }

    package struct Design: Codable, Sendable {
        package enum Role: String, CaseIterable, Codable, Sendable { case cheapest, safer }

        /// Whether this is the cheapest design or a safer one.
        package let role: Role
        /// The number of shards.
        package let shards: Int
        /// The number of replicas of each master.
        package let replicasPerMaster: Int
        /// The number of workers.
        package let workers: Int
        /// The number of zones.
        package let zones: Int
        /// The value of `cluster-node-timeout`, in ms.
        package let nodeTimeoutMs: Int
        /// The allocatable cores of each worker, rounded up.
        package let workerCores: Int
        /// The allocatable memory of each worker, in GiB, rounded up.
        package let workerGiB: Int
        /// The allocatable CPU of each worker, in Kubernetes' units.
        package let workerCPU: String?
        /// The allocatable memory of each worker, in Kubernetes' units.
        package let workerMemory: String?
        /// The cores of the machine to order; nil if a worker's size was stated.
        package let machineCores: Int?
        /// The memory of the machine to order, in GiB; nil if a worker's size was stated.
        package let machineGiB: Int?
        /// The most pods on a worker after another is drained; nil if the pods of a drained worker wait for it.
        package let podsAfterDrain: Int?
        /// Each server's memory request, in Kubernetes' units.
        package let memoryRequest: String
        /// Each server's memory limit, in Kubernetes' units.
        package let memoryLimit: String
        /// Each server's `maxmemory`, in Kubernetes' units.
        package let maxmemory: String
        /// Each server's CPU request, in Kubernetes' units.
        package let cpuRequest: String
        /// The size of each server's volume, in Kubernetes' units.
        package let volume: String
        /// True if the design has a preStop hook that runs CLUSTER FAILOVER.
        package let hook: Bool
        /// True if the design has a PodDisruptionBudget.
        package let disruptionBudget: Bool
        /// True if the design has a failback job.
        package let failback: Bool
        /// The gate's results for the design's files.
        package let conditions: [GateCondition]
    }

    package struct Rejection: Codable, Sendable {
        /// The choice that was rejected.
        package let subject: String
        /// The reason why it fails.
        package let reason: String
        /// The ID of the condition that it misses; nil if it can't hold the workload.
        package let condition: String?
    }

    package struct Change: Codable, Sendable {
        /// The change in one line.
        package let title: String
        /// Commands or YAML.
        package let apply: [String]
    }

    @Inline package private(set) var header: ResultHeader
    /// The random seed of the search.
    package let seed: UInt64
    /// The seed with which the answer's files were judged; nil if nothing passed.
    package let proofSeed: UInt64?
    /// The conditions of `--goal`.
    package let goal: [String]
    /// Whether the goal is met.
    package let outcome: Outcome
    /// True if the search was interrupted, so that the answer is the best one so far.
    @OmittedIfEmpty package private(set) var interrupted: Bool = false
    /// The result in one line.
    package let answer: String
    /// The designs for a new cluster.
    package private(set) var designs: [Design] = []
    /// The changes to an existing cluster, in order.
    package private(set) var changes: [Change] = []
    /// The choices that fail.
    package private(set) var rejected: [Rejection] = []
    /// The reason why nothing meets the goal.
    package let obstacle: Rejection?
    /// The conditions for the answer's files, or for an existing cluster that no change helps.
    package let gate: GateResult?
    /// Explanations of the answer.
    package let notes: [String]
    /// The notes of a new design, by the part of the brief answer.
    @EmptyIfMissing package private(set) var brief: [AnswerNote] = []
    /// The command to run next.
    @OmittedIfNil package private(set) var next: String?
    /// The folder of `--patch`, if it was written.
    package let patch: String?
    @InlineIfPresent package private(set) var provenance: ResultProvenance?
}

extension DesignResult {
    /// The gate's conditions, or one for a goal that no design meets.
    package var testCases: [GateCondition] {
        let missed = GateCondition(
            id: obstacle?.condition ?? "workload", cluster: "design",
            verdict: outcome == .undecided ? .undecided : .failed, found: answer, allowed: "-")
        return gate?.conditions ?? [missed]
    }
}
