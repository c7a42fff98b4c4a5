// The JSON of `rehearse clients`. A preset is the simulated behaviour of one client library with certain settings, and
// its seeds are the addresses to which it first connects. `scenario`, `servers` and `clients` describe the first event
// that was simulated, `others` the further failures, and `planned` maintenance such as a drain. An `@Inline` property
// has its fields directly in the enclosing JSON object.

/// The time until applications write again after a fault, by client library.
package struct ClientsResult: CommandResult {
    package static let format = "rehearse.clients/v1"
    /// `addresses` if the seeds are the servers' addresses, or `service` if the seed is a Service, which leads to a
    /// Ready pod.
    package enum Access: String, CaseIterable, Codable, Sendable { case addresses, service }

    /// A comparison of the forecast with the real library.
    package struct Validation: Codable, Sendable {
        package struct Medians: Codable, Sendable {
            /// The median with the real library, in ms.
            package var measured: Double?
            /// The simulated median, in ms.
            package var forecast: Double?

            package init(measured: Double? = nil, forecast: Double? = nil) {
                self.measured = measured
                self.forecast = forecast
            }
        }

        /// The library's version.
        package var version: String
        /// The number of trials with the real library.
        package var trials: Int
        /// The median recovery time.
        package var p50: Medians

        package init(version: String, trials: Int, p50: Medians) {
            self.version = version
            self.trials = trials
            self.p50 = p50
        }
    }

    package struct Client: Codable, Sendable {
        /// The name of the client preset.
        package var client: String
        package var access: Access
        /// The access in words.
        package var words: String?
        /// A description of the preset.
        package var summary: String
        /// The source of the preset's behaviour.
        package var source: String
        /// The comparison with the real library; null if there is none. Older results lack this field.
        @OmittedIfNil package var measured: Nullable<Validation>?
        /// The time in ms from the fault to the first success, on all slots, after the last command that failed or took
        /// more than 100 ms.
        package var back: DurationSummary
        @OmittedIfNil package var cure: ClientCure?
        /// The real library was run with these settings through planned events on Kubernetes.
        @OmittedIfNil package var runOnKubernetes: Bool?

        package init(
            client: String, access: Access, words: String? = nil, summary: String, source: String,
            measured: Nullable<Validation>? = nil, back: DurationSummary, cure: ClientCure? = nil,
            runOnKubernetes: Bool? = nil
        ) {
            self.client = client
            self.access = access
            self.words = words
            self.summary = summary
            self.source = source
            self.measured = measured
            self.back = back
            self.cure = cure
            self.runOnKubernetes = runOnKubernetes
        }
    }

    /// A row of a fault other than the first. The row without a client is that of the servers.
    package struct OtherRow: Codable, Sendable {
        /// The name of the scenario.
        package var scenario: String
        /// The simulated time of a run, in ms.
        package var horizon: Double
        /// The name of the client preset.
        package var client: String?
        package var access: Access?
        /// The display text.
        package var words: String?
        /// The time in ms from the fault to the first success, on all slots, after the last command that failed or took
        /// more than 100 ms.
        package var back: DurationSummary

        package init(
            scenario: String, horizon: Double, client: String? = nil, access: Access? = nil, words: String? = nil,
            back: DurationSummary
        ) {
            self.scenario = scenario
            self.horizon = horizon
            self.client = client
            self.access = access
            self.words = words
            self.back = back
        }
    }

    /// The waits of one kind of client.
    package struct Waits: Codable, Sendable {
        /// The longest wait of each client in each run, in ms. It has no end for a client that is stuck.
        package var longest: DurationSummary
        /// The mean number of errors of one client in one run.
        package var errors: Double

        package init(longest: DurationSummary, errors: Double) {
            self.longest = longest
            self.errors = errors
        }
    }

    package struct PlannedClient: Codable, Sendable {
        /// The name of the client preset.
        package var client: String
        /// The gaps between the successful writes of a client that writes to each shard ten times a second.
        package var busy: Waits
        /// The durations of the commands of a client that writes to each shard every 20 s.
        package var quiet: Waits

        package init(client: String, busy: Waits, quiet: Waits) {
            self.client = client
            self.busy = busy
            self.quiet = quiet
        }
    }

    /// An event in which pods are stopped on purpose.
    package struct PlannedEvent: Codable, Sendable {
        /// The name of the scenario.
        package var scenario: String
        /// The total time in which at least one slot refuses writes, in ms.
        package var downtime: DurationSummary
        /// The waits of each client library, with a Service as its seed.
        package var clients: [PlannedClient]

        package init(scenario: String, downtime: DurationSummary, clients: [PlannedClient]) {
            self.scenario = scenario
            self.downtime = downtime
            self.clients = clients
        }
    }

    /// The advised settings of a library that is slow without them.
    package struct Settings: Codable, Sendable {
        /// The name of the preset that has these settings.
        package var client: String
        /// The programming language.
        package var language: String
        /// The lines that create the client.
        package var code: [String]

        package init(client: String, language: String, code: [String]) {
            self.client = client
            self.language = language
            self.code = code
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    /// The name of the scenario.
    package var scenario: String
    /// The simulated time of a run, in ms.
    package var horizon: Double
    /// The time until the servers recover, in ms.
    package var servers: DurationSummary?
    /// The recovery of each client library.
    package var clients: [Client]
    package var others: [OtherRow]?
    /// The planned events; the first scenario is among them if it is one.
    @OmittedIfNil package var planned: [PlannedEvent]?
    /// The settings that cure the slow clients.
    @OmittedIfNil package var settings: [Settings]?
    @Inline package var advice: ChangeAdvice
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, scenario: String, horizon: Double, servers: DurationSummary? = nil,
        clients: [Client], others: [OtherRow]? = nil, planned: [PlannedEvent]? = nil, settings: [Settings]? = nil,
        advice: ChangeAdvice, provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.scenario = scenario
        self.horizon = horizon
        self.servers = servers
        self.clients = clients
        self.others = others
        self.planned = planned
        self.settings = settings
        self.advice = advice
        self.provenance = provenance
    }
}
