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
        package var server: String
        /// The state in which it does, such as `full resync`.
        package var state: String
        /// The memory request, in bytes.
        package var request: Double
        /// The memory limit, in bytes.
        package var limit: Double

        package init(server: String, state: String, request: Double, limit: Double) {
            self.server = server
            self.state = state
            self.request = request
            self.limit = limit
        }
    }

    package struct Expectations: Codable, Sendable {
        /// The quantile that `latency` applies to, such as 0.99.
        package var quantile: Double?
        /// The allowed latency, in seconds.
        package var latency: Double?
        /// The clients' timeout, in seconds.
        package var timeout: Double?
        /// The required availability, as a fraction.
        package var availability: Double?

        package init(
            quantile: Double? = nil, latency: Double? = nil, timeout: Double? = nil, availability: Double? = nil
        ) {
            self.quantile = quantile
            self.latency = latency
            self.timeout = timeout
            self.availability = availability
        }
    }

    package struct Workload: Codable, Sendable {
        /// The date of these figures.
        package var asOf: String?
        /// The number of keys.
        package var keys: Double
        /// The number of reads per second.
        package var readsPerSecond: Double
        /// The number of writes per second.
        package var writesPerSecond: Double
        /// The number of client connections to each server.
        package var connectionsPerServer: Double
        /// The number of requests that a client sends before it reads a reply.
        package var pipelining: Double
        /// The service that clients expect.
        package var expectations: Expectations
        /// The earlier date of the stated figures, if they were projected from there to `asOf`.
        @OmittedIfNil package var grownSince: String?
        /// The requests at the peak, as a multiple of the rates above. All other figures are for that peak.
        @OmittedIfNil package var peak: Double?

        package init(
            asOf: String? = nil, keys: Double, readsPerSecond: Double, writesPerSecond: Double,
            connectionsPerServer: Double, pipelining: Double, expectations: Expectations, grownSince: String? = nil,
            peak: Double? = nil
        ) {
            self.asOf = asOf
            self.keys = keys
            self.readsPerSecond = readsPerSecond
            self.writesPerSecond = writesPerSecond
            self.connectionsPerServer = connectionsPerServer
            self.pipelining = pipelining
            self.expectations = expectations
            self.grownSince = grownSince
            self.peak = peak
        }
    }

    package struct Storage: Codable, Sendable {
        /// True if the files are on NFS.
        package var nfs: Bool
        /// The number of commits to storage per second.
        package var commitsPerSecond: Double?
        /// The bytes written to storage per second.
        package var writtenPerSecond: Double?

        package init(nfs: Bool, commitsPerSecond: Double? = nil, writtenPerSecond: Double? = nil) {
            self.nfs = nfs
            self.commitsPerSecond = commitsPerSecond
            self.writtenPerSecond = writtenPerSecond
        }
    }

    package struct ResponseTimes: Codable, Sendable {
        package struct Quantile: Codable, Sendable {
            /// The latency in seconds.
            package var seconds: Double?
            /// The 95 % confidence interval.
            package var interval: Bounds

            package init(seconds: Double? = nil, interval: Bounds) {
                self.seconds = seconds
                self.interval = interval
            }
        }

        /// `now`, `one child writes` or `all children write`.
        package var situation: String
        /// The latency at `p50`, `p90`, `p99` and `p999`.
        package var quantiles: OrderedMap<Quantile>
        /// The fraction of requests that exceed the timeout.
        package var failedShare: Double?
        /// The longest time without a reply, in seconds.
        package var longestFreeze: Double?
        /// The number of commits to storage per second.
        package var commitsPerSecond: Double?
        /// The utilisation of the storage, as a fraction.
        package var storageBusy: Double?
        /// The number of simulated requests.
        package var requests: Int
        /// The simulated time, in seconds.
        package var simulatedSeconds: Double?

        package init(
            situation: String, quantiles: OrderedMap<Quantile>, failedShare: Double? = nil,
            longestFreeze: Double? = nil, commitsPerSecond: Double? = nil, storageBusy: Double? = nil, requests: Int,
            simulatedSeconds: Double? = nil
        ) {
            self.situation = situation
            self.quantiles = quantiles
            self.failedShare = failedShare
            self.longestFreeze = longestFreeze
            self.commitsPerSecond = commitsPerSecond
            self.storageBusy = storageBusy
            self.requests = requests
            self.simulatedSeconds = simulatedSeconds
        }
    }

    /// The number of such pods that the scheduler can place.
    package struct PodFit: Codable, Sendable {
        package struct Count: Codable, Sendable {
            /// The smallest number of pods that fit.
            package var least: Int
            /// The largest number of pods that fit.
            package var most: Int
            /// The reason why the next pod stays Pending; nil if no limit was reached.
            package var reason: String?

            package init(least: Int, most: Int, reason: String? = nil) {
                self.least = least
                self.most = most
                self.reason = reason
            }
        }

        /// The worker that is lost; nil if all are up.
        package var lost: String?
        /// The pods that fit with today's volumes.
        package var asTheyAre: Count
        /// The pods that fit with more volumes.
        package var withVolumes: Count

        package init(lost: String? = nil, asTheyAre: Count, withVolumes: Count) {
            self.lost = lost
            self.asTheyAre = asTheyAre
            self.withVolumes = withVolumes
        }
    }

    /// The error of a formula on a real server.
    package struct FormulaCheck: Codable, Sendable {
        /// The quantity that the formula predicts.
        package var formula: String
        /// The test case.
        package var `case`: String
        /// The unit of `measured` and `predicted`.
        package var unit: String
        /// The value on the real server.
        package var measured: Double?
        /// The value of the formula.
        package var predicted: Double?
        /// The formula's error, as a percentage.
        package var errorPercent: Double?

        package init(
            formula: String, case: String, unit: String, measured: Double? = nil, predicted: Double? = nil,
            errorPercent: Double? = nil
        ) {
            self.formula = formula
            self.case = `case`
            self.unit = unit
            self.measured = measured
            self.predicted = predicted
            self.errorPercent = errorPercent
        }
    }

    @Inline package var header: ResultHeader
    /// The name of the model.
    package var model: String
    /// The path of the model.
    package var path: String
    /// The `--set` options.
    package var set: [String]
    /// The server and its version, such as `redis:7.0`.
    package var engine: String
    /// The random seed.
    package var seed: UInt64
    /// The number of runs.
    package var replications: Int
    /// The result as text.
    package var verdict: String
    /// The verdict as values, and the latency under other loads.
    @OmittedIfNil package var summary: CapacitySummary? = nil
    /// True if today's workload is within all hard limits; nil if that depends on the sizes in `unknown`.
    package var fits: Bool?
    /// The workers' resources whose size the files don't state: `memory`, `cores` or `disk`.
    package var unknown: [String]
    package var memoryNeeded: MemoryNeeded?
    /// Today's workload. Its file is listed in `inputs`, and its settings in `assumptions`.
    package var demand: Workload
    /// The limits, the nearest first.
    package var limits: [CapacityLimit]
    package var servers: [ServerUsage]
    package var workers: [WorkerUsage]
    /// The load of all servers together on the storage.
    package var storage: Storage
    /// The simulated response times.
    package var answers: [ResponseTimes]
    /// The number of pods that fit, with each worker lost. Added pods count only if all of today's fit.
    package var pods: [PodFit]
    /// The server on which the `checks` were measured.
    package var checkedAgainst: String
    package var checks: [FormulaCheck]
    @Inline package var advice: ChangeAdvice
    /// The containers' CPU limit, if it is below 2 cores. A forked child then competes with its server.
    @OmittedIfNil package var coreLimit: Double?
    /// The workload at the time of `--in`, and the sizes that it needs.
    @OmittedIfNil package var later: FutureCapacity?
    /// The sizes needed at the time of `later`, or today if there is none.
    @OmittedIfNil package var sizes: [ResourceSize]?
    /// The use over time of each resource that grows.
    @OmittedIfNil package var trends: [ResourceTrend]?
    /// The worst loss of a worker and of a zone at the time of `later`, or today if there is none.
    @OmittedIfNil package var losses: [LoadAfterLoss]?
    /// The names of the limits that are reached by the time of `sizes`, and that no resizing removes.
    @OmittedIfNil package var unsolved: [String]?
    /// The workload up to which each event is survived, the nearest first.
    @OmittedIfNil package var breakingPoints: [EventLimit]?
    /// The IDs of the events that are not survived today, and so have no breaking point.
    @OmittedIfNil package var failingEvents: [String]?
    /// The recorded load and its forecast; nil without a history.
    @OmittedIfNil package var history: HistorySummary? = nil
    /// What to buy, and when; nil if the workload is empty.
    @OmittedIfNil package var order: CapacityOrder? = nil
    /// Up to three options, each of which clears every limit, the recommended one first; nil if there is none.
    @OmittedIfNil package var cures: [CapacityCure]?
    /// The answers for a cache; nil if the servers evict no keys.
    @OmittedIfNil package var cache: CacheSummary?
    /// Sentences on the margins, on cheaper numbers of shards, and on slow commands.
    @OmittedIfNil package var notes: [String]?
    /// The result of `--fail-on`, if it was given.
    @OmittedIfNil package var gate: OverviewResult.Gate?
    /// The folder of `--patch`.
    @OmittedIfNil package var patch: String?
    /// True if the command was stopped early; otherwise omitted.
    @OmittedIfNil package var interrupted: Bool?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, path: String, set: [String], engine: String, seed: UInt64,
        replications: Int, verdict: String, fits: Bool? = nil, unknown: [String], memoryNeeded: MemoryNeeded? = nil,
        demand: Workload, limits: [CapacityLimit], servers: [ServerUsage], workers: [WorkerUsage], storage: Storage,
        answers: [ResponseTimes], pods: [PodFit], checkedAgainst: String, checks: [FormulaCheck], advice: ChangeAdvice,
        coreLimit: Double? = nil, later: FutureCapacity? = nil, sizes: [ResourceSize]? = nil,
        trends: [ResourceTrend]? = nil, losses: [LoadAfterLoss]? = nil, unsolved: [String]? = nil,
        breakingPoints: [EventLimit]? = nil, failingEvents: [String]? = nil, cures: [CapacityCure]? = nil,
        cache: CacheSummary? = nil, notes: [String]? = nil, gate: OverviewResult.Gate? = nil, patch: String? = nil,
        interrupted: Bool? = nil, provenance: ResultProvenance
    ) {
        self.header = header
        self.model = model
        self.path = path
        self.set = set
        self.engine = engine
        self.seed = seed
        self.replications = replications
        self.verdict = verdict
        self.fits = fits
        self.unknown = unknown
        self.memoryNeeded = memoryNeeded
        self.demand = demand
        self.limits = limits
        self.servers = servers
        self.workers = workers
        self.storage = storage
        self.answers = answers
        self.pods = pods
        self.checkedAgainst = checkedAgainst
        self.checks = checks
        self.advice = advice
        self.coreLimit = coreLimit
        self.later = later
        self.sizes = sizes
        self.trends = trends
        self.losses = losses
        self.unsolved = unsolved
        self.breakingPoints = breakingPoints
        self.failingEvents = failingEvents
        self.cures = cures
        self.cache = cache
        self.notes = notes
        self.gate = gate
        self.patch = patch
        self.interrupted = interrupted
        self.provenance = provenance
    }
}
