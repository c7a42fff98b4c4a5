/// The longest wait of a client library's busy and quiet clients, in any run.
package struct ClientWait: Codable, Sendable {
    /// The name of the client preset.
    package var client: String
    /// Nil if some client is stuck: it has not recovered three minutes after the servers.
    package var seconds: Double?

    package init(client: String, seconds: Double? = nil) {
        self.client = client
        self.seconds = seconds
    }
}

extension [ClientWait] {
    package var pairs: [(client: String, seconds: Double?)] { map { ($0.client, $0.seconds) } }
}
