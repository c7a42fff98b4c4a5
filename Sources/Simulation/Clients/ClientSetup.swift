/// One client to simulate.
package struct ClientSetup: Sendable {
    /// The wait of a quiet client depends on the moment at which it writes, so each run has several.
    private static let quietClients: Int = 4

    package let behaviour: ClientBehaviour
    package let access: ClientAccess
    package let pace: ClientPace
    /// Tells equal clients apart.
    let number: Int

    package static func busy(_ behaviour: ClientBehaviour, _ access: ClientAccess) -> ClientSetup {
        ClientSetup(behaviour: behaviour, access: access, pace: .busy, number: 0)
    }

    package static func busyAndQuiet(_ behaviour: ClientBehaviour, _ access: ClientAccess) -> [ClientSetup] {
        let quiet = (1...quietClients).map {
            ClientSetup(behaviour: behaviour, access: access, pace: .quiet, number: $0)
        }
        return [busy(behaviour, access)] + quiet
    }
}

/// The seeds that an application gives its client.
package enum ClientAccess: String, Sendable, CaseIterable {
    /// The addresses that the servers have before the fault.
    case addresses
    /// A Service, which leads to a random Ready pod. MOVED and the topology contain the servers' own addresses.
    case service
}

/// How often an application writes to each shard.
package enum ClientPace: Sendable {
    case busy, quiet

    /// The time from the end of one command to the start of the next, ns.
    var pause: Int64 {
        switch self {
        case .busy: 100_000_000
        case .quiet: 20_000_000_000
        }
    }
}
