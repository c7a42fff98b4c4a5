/// The time until applications write again after a fault, by client library.
package struct ClientsResult: CommandResult {
    package static let format = "rehearse.clients/v1"
    /// The seeds with which a client finds the cluster.
    package enum Access: String, Codable, Sendable { case addresses, service }

    /// A comparison of the forecast with the real library.
    package struct Validation: Codable, Sendable {
        package struct Medians: Codable, Sendable {
            package var measured: Double?
            package var forecast: Double?

            package init(measured: Double?, forecast: Double?) {
                self.measured = measured
                self.forecast = forecast
            }
        }

        package var version: String
        package var trials: Int
        package var p50: Medians

        package init(version: String, trials: Int, p50: Medians) {
            self.version = version
            self.trials = trials
            self.p50 = p50
        }
    }

    package struct Client: Codable, Sendable {
        package var client: String
        package var access: Access
        /// The access in words.
        package var words: String?
        package var summary: String
        package var source: String
        /// Null if the real library was not run. Older results lack this field.
        @OmittedIfNil package var measured: Nullable<Validation>?
        package var back: DurationSummary

        package init(
            client: String, access: Access, words: String?, summary: String, source: String,
            measured: Nullable<Validation>? = nil, back: DurationSummary
        ) {
            self.client = client
            self.access = access
            self.words = words
            self.summary = summary
            self.source = source
            self.measured = measured
            self.back = back
        }
    }

    /// A row of a fault other than the first. The row without a client is that of the servers.
    package struct OtherRow: Codable, Sendable {
        package var scenario: String
        package var horizon: Double
        package var client: String?
        package var access: Access?
        package var words: String?
        package var back: DurationSummary

        package init(
            scenario: String, horizon: Double, client: String?, access: Access?, words: String?, back: DurationSummary
        ) {
            self.scenario = scenario
            self.horizon = horizon
            self.client = client
            self.access = access
            self.words = words
            self.back = back
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    package var scenario: String
    package var horizon: Double
    package var servers: DurationSummary?
    package var clients: [Client]
    package var others: [OtherRow]?
    @Inline package var advice: ChangeAdvice
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, scenario: String, horizon: Double, servers: DurationSummary?,
        clients: [Client], others: [OtherRow]?, advice: ChangeAdvice, provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.scenario = scenario
        self.horizon = horizon
        self.servers = servers
        self.clients = clients
        self.others = others
        self.advice = advice
        self.provenance = provenance
    }
}
