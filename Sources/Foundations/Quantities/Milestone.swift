/// The stages of a failover. Victims are the servers that the fault hit, and survivors are the others, which observe
/// these stages. Results, journals, statistics, tables and charts are derived from this list.
package enum Milestone: Int, CaseIterable, Sendable {
    /// First and last PFAIL set on a victim.
    case firstSuspected, lastSuspected
    /// The first FAIL by quorum.
    case failed
    /// The first survivor whose cluster_state is fail.
    case stateDown
    case electionScheduled, electionStarted
    case promoted
    /// The last survivor's cluster_state is ok again.
    case healed
    /// An old master has become a replica.
    case demoted
    /// The last victim that came back is in sync with its master.
    case resynchronised

    /// The name in results.
    package var name: String { String(describing: self) }

    /// The label in tables, after "After the fault".
    package var phrase: String {
        switch self {
        case .firstSuspected: "first server flags it PFAIL"
        case .lastSuspected: "last server flags it PFAIL"
        case .failed: "a majority marks it as FAIL"
        case .stateDown: "first cluster_state:fail"
        case .electionScheduled: "a replica schedules its election"
        case .electionStarted: "the replica asks for votes"
        case .promoted: "the replica is promoted"
        case .healed: "cluster_state:ok on all servers"
        case .demoted: "the old master is a replica"
        case .resynchronised: "restarted servers are in sync"
        }
    }

    /// Nil for a name that no version of the tool has used.
    package init?(named name: String) {
        guard let found = Milestone.allCases.first(where: { $0.name == name }) else { return nil }
        self = found
    }
}
