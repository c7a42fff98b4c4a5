import Recording
package import RedisClient

/// One server's reply, as the follower needs it.
enum PollAnswer {
    case identity(ServerIdentity)
    case configuration([ObservedServer.Setting])
    /// CLUSTER NODES.
    case nodes([UInt8])
    /// The recorded fields of CLUSTER INFO, INFO or ROLE.
    case status(StatusSource, [ObservedServer.Setting])
    /// It loads its data. Redis answers nothing else meanwhile; Valkey since 8 has CLUSTER NODES too, as it was when
    /// the server ended: it has no links yet.
    case loading([UInt8]?)
}

enum StatusSource: Int, CaseIterable { case clusterInfo, info, role }

/// From INFO: which process of which program.
package struct ServerIdentity: Equatable {
    package var runID: String
    /// `redis` or `valkey`.
    package var product: String
    package var version: String

    package init(_ info: InfoReply) {
        runID = info["run_id"] ?? ""
        (product, version) = info.program
    }
}

/// Why a server could not be asked.
enum PollFailure {
    /// Its address refused, or the connection ended.
    case refused
    case timeout
    /// No route to the address.
    case unreachable
    /// The server rejected us or sent an unexpected reply. Carries its message.
    case unusable(String)
}
