/// The applications' connections to all servers, as CLIENT LIST shows them.
package struct ConnectedClients: Sendable, Equatable {
    package struct Library: Sendable, Hashable {
        package var name: String
        package var version: String
        package var connections: Int

        package init(name: String, version: String, connections: Int) {
            self.name = name
            self.version = version
            self.connections = connections
        }
    }

    /// Sorted by name, and then by version.
    package var libraries: [Library]
    /// The connections that name no library.
    package var unidentified: Int
    /// The servers whose list the input lacks.
    package var unaskedServers: Int

    package init(libraries: [Library], unidentified: Int, unaskedServers: Int) {
        self.libraries = libraries
        self.unidentified = unidentified
        self.unaskedServers = unaskedServers
    }
}
