package import ClusterAnswers
package import Documents

// The JSON of `rehearse capacity`: whether the workload fits, which limits it reaches as it grows, and which resource
// sizes it needs. `--in` sets the planning period. A child is the process that a server forks for a snapshot or an AOF
// rewrite. A breaking point is the workload above which a failure is no longer survived. An `@Inline` property has its
// fields directly in the enclosing JSON object.

/// A sizing. Amounts are in bytes, seconds, bytes per second or fractions, unless a name says otherwise.
package struct CapacityResult: CommandResult {
    package static let format = "rehearse.capacity/v1"
    /// The memory request and limit for the server that needs most.
    package struct MemoryNeeded: Codable, Sendable {
        /// The server that needs the most memory for today's workload.
        package let server: String
        /// The state in which it does, such as `full resync`.
        package let state: String
        /// The memory request, in bytes.
        package let request: Double
        /// The memory limit, in bytes.
        package let limit: Double
    }

    package struct Expectations: Codable, Sendable {
        /// The quantile that `latency` applies to, such as 0.99.
        package let quantile: Double?
        /// The allowed latency, in seconds.
        package let latency: Double?
        /// The clients' timeout, in seconds.
        package let timeout: Double?
        /// The required availability, as a fraction.
        package let availability: Double?
    }

    package struct Workload: Codable, Sendable {
        /// The date of these figures.
        package let asOf: String?
        /// The number of keys.
        package let keys: Double
        /// The number of reads per second.
        package let readsPerSecond: Double
        /// The number of writes per second.
        package let writesPerSecond: Double
        /// The number of client connections to each server.
        package let connectionsPerServer: Double
        /// The number of requests that a client sends before it reads a reply.
        package let pipelining: Double
        /// The service that clients expect.
        package let expectations: Expectations
        /// The earlier date of the stated figures, if they were projected from there to `asOf`.
        @OmittedIfNil package private(set) var grownSince: String?
        /// The requests at the peak, as a multiple of the rates above. All other figures are for that peak.
        @OmittedIfNil package private(set) var peak: Double?
    }

    package struct Storage: Codable, Sendable {
        /// True if the files are on NFS.
        package let nfs: Bool
        /// The number of commits to storage per second.
        package let commitsPerSecond: Double?
        /// The bytes written to storage per second.
        package let writtenPerSecond: Double?
    }

    package struct ResponseTimes: Codable, Sendable {
        package struct Quantile: Codable, Sendable {
            /// The latency in seconds.
            package let seconds: Double?
            /// The 95 % confidence interval.
            package let interval: Bounds
        }

        /// `now`, `one child writes` or `all children write`.
        package let situation: String
        /// The latency at `p50`, `p90`, `p99` and `p999`.
        package let quantiles: OrderedMap<Quantile>
        /// The fraction of requests that exceed the timeout.
        package let failedShare: Double?
        /// The longest time without a reply, in seconds.
        package let longestFreeze: Double?
        /// The number of commits to storage per second.
        package let commitsPerSecond: Double?
        /// The utilisation of the storage, as a fraction.
        package let storageBusy: Double?
        /// The number of simulated requests.
        package let requests: Int
        /// The simulated time, in seconds.
        package let simulatedSeconds: Double?
    }

    /// The number of such pods that the scheduler can place.
    package struct PodFit: Codable, Sendable {
        package struct Count: Codable, Sendable {
            /// The smallest number of pods that fit.
            package let least: Int
            /// The largest number of pods that fit.
            package let most: Int
            /// The reason why the next pod stays Pending; nil if no limit was reached.
            package let reason: String?
        }

        /// The worker that is lost; nil if all are up.
        package let lost: String?
        /// The pods that fit with today's volumes.
        package let asTheyAre: Count
        /// The pods that fit with more volumes.
        package let withVolumes: Count
    }

    /// The error of a formula on a real server.
    package struct FormulaCheck: Codable, Sendable {
        /// The quantity that the formula predicts.
        package let formula: String
        /// The test case.
        package let `case`: String
        /// The unit of `measured` and `predicted`.
        package let unit: String
        /// The value on the real server.
        package let measured: Double?
        /// The value of the formula.
        package let predicted: Double?
        /// The formula's error, as a percentage.
        package let errorPercent: Double?
    }

    @Inline package private(set) var header: ResultHeader
    /// The name of the model.
    package let model: String
    /// The path of the model.
    package let path: String
    /// The `--set` options.
    package let set: [String]
    /// The server and its version, such as `redis:7.0`.
    package let engine: String
    /// The random seed.
    package let seed: UInt64
    /// The number of runs.
    package let replications: Int
    /// The result as text.
    package let verdict: String
    /// The verdict as values, and the latency under other loads.
    @OmittedIfNil package private(set) var summary: CapacitySummary? = nil
    /// True if today's workload is within all hard limits; nil if that depends on the sizes in `unknown`.
    package let fits: Bool?
    /// The workers' resources whose size the files don't state: `memory`, `cores` or `disk`.
    package let unknown: [String]
    package let memoryNeeded: MemoryNeeded?
    /// Today's workload. Its file is listed in `inputs`, and its settings in `assumptions`.
    package let demand: Workload
    /// The limits, the nearest first.
    package let limits: [CapacityLimit]
    package let servers: [ServerUsage]
    package let workers: [WorkerUsage]
    /// The load of all servers together on the storage.
    package let storage: Storage
    /// The simulated response times.
    package let answers: [ResponseTimes]
    /// The number of pods that fit, with each worker lost. Added pods count only if all of today's fit.
    package let pods: [PodFit]
    /// The server on which the `checks` were measured.
    package let checkedAgainst: String
    package let checks: [FormulaCheck]
    @Inline package private(set) var advice: ChangeAdvice
    /// The containers' CPU limit, if it is below 2 cores. A forked child then competes with its server.
    @OmittedIfNil package private(set) var coreLimit: Double?
    /// The workload at the time of `--in`, and the sizes that it needs.
    @OmittedIfNil package private(set) var later: FutureCapacity?
    /// The sizes needed at the time of `later`, or today if there is none.
    @OmittedIfNil package private(set) var sizes: [ResourceSize]?
    /// The use over time of each resource that grows.
    @EmptyIfMissing package private(set) var trends: [ResourceTrend] = []
    /// The worst loss of a worker and of a zone at the time of `later`, or today if there is none.
    @EmptyIfMissing package private(set) var losses: [LoadAfterLoss] = []
    /// The names of the limits that are reached by the time of `sizes`, and that no resizing removes.
    @EmptyIfMissing package private(set) var unsolved: [String] = []
    /// The workload up to which each event is survived, the nearest first.
    @OmittedIfNil package private(set) var breakingPoints: [EventLimit]?
    /// The IDs of the events that are not survived today, and so have no breaking point.
    @EmptyIfMissing package private(set) var failingEvents: [String] = []
    /// The fix that `what-if` names if the loss of a worker or zone is among them, as a sentence.
    @OmittedIfNil package private(set) var placementFix: String? = nil
    /// The recorded load and its forecast; nil without a history.
    @OmittedIfNil package private(set) var history: HistorySummary? = nil
    /// What to buy, and when; nil if the workload is empty.
    @OmittedIfNil package private(set) var order: CapacityOrder? = nil
    /// Up to three options, each of which clears every limit, the recommended one first; omitted if there is none.
    @EmptyIfMissing package private(set) var cures: [CapacityCure] = []
    /// The order for low, expected and high growth; omitted without `--in`, or if nothing grows.
    @OmittedIfEmpty package private(set) var growthCases: [GrowthCase] = []
    /// The mistake in the configuration that keeps the cluster from working, as a clause.
    @OmittedIfNil package private(set) var defect: String? = nil
    /// The reason why a pod may not come back from a restart, as a clause.
    @OmittedIfNil package private(set) var restartRisk: String? = nil
    /// The growth in the next month, as a sentence; omitted if nothing grows.
    @OmittedIfNil package private(set) var monthlyGrowth: String? = nil
    /// The answers for a cache; nil if the servers evict no keys.
    @OmittedIfNil package private(set) var cache: CacheSummary?
    /// Sentences on the margins, on cheaper numbers of shards, and on slow commands.
    @EmptyIfMissing package private(set) var notes: [String] = []
    /// The result of `--fail-on`, if it was given.
    @OmittedIfNil package private(set) var gate: GateResult?
    /// The folder of `--patch`.
    @OmittedIfNil package private(set) var patch: String?
    /// True if the command was stopped early; otherwise omitted.
    @OmittedIfEmpty package private(set) var interrupted: Bool = false
    @Inline package private(set) var provenance: ResultProvenance

    /// The same result, once `--patch` has written this folder.
    package func naming(patchFolder: String?) -> Self {
        var result: Self = self
        result.patch = patchFolder
        return result
    }
}

extension CapacityResult {
    /// Results of earlier releases have their outcome only in the first words of `verdict`.
    package var outcome: CapacitySummary.Outcome {
        if let summary { return summary.outcome }
        if verdict.hasPrefix("DOES NOT FIT") { return .doesNotFit }
        if verdict.hasPrefix("AT RISK") { return .atRisk }
        return verdict.hasPrefix("FITS") ? .fits : .unknown
    }
}
