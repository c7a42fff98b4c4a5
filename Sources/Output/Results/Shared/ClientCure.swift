/// The remedy for a client library that recovers much later than the servers.
package struct ClientCure: Codable, Sendable {
    /// The settings, or what the application must do if no setting helps.
    package var advice: String
    /// The preset with these settings.
    package var client: String?
    /// The time until the client writes again with them, in ms.
    package var back: DurationSummary?

    package init(advice: String, client: String? = nil, back: DurationSummary? = nil) {
        self.advice = advice
        self.client = client
        self.back = back
    }
}
