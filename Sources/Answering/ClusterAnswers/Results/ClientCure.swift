package import Documents

/// The remedy for a client library that recovers much later than the servers.
package struct ClientCure: Codable, Sendable {
    /// The settings, or what the application must do if no setting helps.
    package let advice: String
    /// The preset with these settings.
    package let client: String?
    /// The time until the client writes again with them, in ms.
    package let back: DurationSummary?
}
