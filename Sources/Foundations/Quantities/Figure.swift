/// The list of all figures that a run counts or measures besides its downtime and milestones.
///
/// Outcomes, journals, results, samples, statistics and pages are derived from this list, in this order. Journals use a
/// figure's name as its coding key. The horizon is the end of the simulated time.
package enum Figure: Int, CaseIterable, CodingKey {
    /// Lost writes: those that a deposed master acknowledged, even while partitioned, and that its successor never got,
    /// and those that were in no file when their master came back.
    case writesLost
    /// Shards whose keys no server has any more, in its memory or in its files.
    case shardsEmptied
    case elections
    case promotions
    /// Servers that the fault did not hit and that were declared failed.
    case falseFailovers
    /// Servers that are not back at the horizon.
    case serversAway
    /// Workers whose loss alone would be fatal at the horizon.
    case fatalMachines
    /// Servers whose event loop blocked on storage after the fault, for longer than a write may take.
    case stalledServers
    /// The longest of these waits, up to the horizon.
    case longestStall
    /// The time up to the horizon in which some slot could not be read from its master, and in which it could not be
    /// read from a replica either.
    case readOutage
    case readOutageWithReplicas
    /// Bytes per second that a server sends on the cluster bus before the fault: the mean, and the peak of any server.
    case busAtRest
    case busHighestAtRest
    /// Bytes per second after the fault: the mean over servers in the busiest second, and the peak of any server.
    case busBusiest
    case busHighest

    /// The name in results.
    package var name: String { stringValue }

    package var kind: Quantity.Kind { meaning.kind }

    /// The title, also used in sentences before the value.
    package var phrase: String { meaning.words }

    /// The words for a value of 0.
    package var phraseForNone: String { meaning.none }

    private var meaning: (kind: Quantity.Kind, words: String, none: String) {
        switch self {
        case .writesLost: (.amount, "Acknowledged writes lost", "No acknowledged write is lost")
        case .shardsEmptied: (.amount, "Shards that lose all their keys", "No shard loses all its keys")
        case .elections: (.amount, "Elections started", "No election is started")
        case .promotions: (.amount, "Replicas promoted", "No replica is promoted")
        case .falseFailovers: (.amount, "Healthy servers declared failed", "No healthy server is declared failed")
        case .serversAway: (.amount, "Servers that are not back at the end", "Every server is back at the end")
        case .fatalMachines:
            (
                .amount, "Workers or hosts whose loss would be fatal at the end",
                "No loss of a worker or host would be fatal at the end"
            )
        case .stalledServers:
            (.amount, "Servers blocked on storage", "No server is blocked on storage")
        case .longestStall:
            (.duration, "Longest time that a server is blocked on storage", "No server is blocked on storage")
        case .readOutage:
            (.duration, "Read downtime on masters", "Every slot can be read from its master")
        case .readOutageWithReplicas:
            (.duration, "Read downtime with replica reads", "Every slot can be read from some server")
        case .busAtRest: (.amount, "Cluster bus bytes/s sent per server when idle", "No cluster bus traffic when idle")
        case .busHighestAtRest:
            (.amount, "Peak cluster bus bytes/s sent by any server when idle", "No cluster bus traffic when idle")
        case .busBusiest:
            (
                .amount, "Cluster bus bytes sent per server in the busiest second after the fault",
                "No cluster bus traffic after the fault"
            )
        case .busHighest:
            (
                .amount, "Peak cluster bus bytes/s sent by any server after the fault",
                "No cluster bus traffic after the fault"
            )
        }
    }
}
