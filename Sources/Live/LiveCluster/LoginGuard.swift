import RedisClient
import RedisCluster

/// Decides whether a recorder may send its password to a polled address. See `FailedAddresses` for the reason.
///
/// Without a quorum, nobody is ever flagged FAIL. So PFAIL bars an address too if the recorder has lost the server
/// there.
/// If it never reached that server, the suspecting member may be the one that is cut off, and a probe decides.
///
/// An address that was flagged stays barred until a member reaches it, even if the members forget it or fall
/// silent. Before the first view no flags are known, so the addresses take turns.
struct LoginGuard {
    enum Permission {
        case granted
        /// Only if a server answers `RedisConnection.probe`.
        case afterProbe
        case withheld
    }

    /// For each barred address, the one at which the members must reach its server. They differ for a seed's name.
    private var barred: [ClusterFollower.AddressID: ServerAddress] = [:]
    /// The addresses that have had their turn before the first view.
    private var tried: Set<ClusterFollower.AddressID> = []
    /// When kubectl last listed the pods, µs.
    var podsListedAt: Int64 = 0

    /// `watch` lists the pods every 20 s while nothing happens. An older list proves nothing, µs.
    private static let maxPodListAge: Int64 = 30_000_000
    /// The replies of this many members are searched for a pong.
    private static let maxWitnesses: Int = 5

    /// Records that an address has failed or answered.
    mutating func noteResult(at addressID: ClusterFollower.AddressID) { tried.insert(addressID) }

    mutating func forget(_ addressID: ClusterFollower.AddressID) {
        barred[addressID] = nil
        tried.remove(addressID)
    }

    mutating func permission(at addressID: ClusterFollower.AddressID, of follower: ClusterFollower, now: Int64)
        -> Permission
    {
        guard let polled = follower.addresses[addressID] else { return .withheld }
        if now - podsListedAt < Self.maxPodListAge, follower.pods.contains(where: { $0.holds(polled.address) }) {
            return .granted
        }
        guard follower.nodes.values.contains(where: { $0.view != nil }) else {
            if follower.addresses.count == 1 { return .granted }
            return follower.addresses.keys.allSatisfy { $0 >= addressID || tried.contains($0) }
                ? .afterProbe : .withheld
        }
        let members: [FollowedNode] = follower.nodes.values.filter { $0.silence == nil && $0.view != nil }
        guard let listed = barred[addressID] ?? Self.failedAddress(of: polled, members) else {
            let isSuspected: Bool = members.contains { member in
                member.view?.nodes.contains { $0.flags.has(.pfail) && ServerAddress(of: $0) == polled.address } == true
            }
            return isSuspected ? .afterProbe : .granted
        }
        let isReached: Bool = Self.isReached(listed, by: members)
        barred[addressID] = isReached ? nil : listed
        return isReached ? .granted : .withheld
    }

    private static func failedAddress(of polled: ClusterFollower.PolledAddress, _ members: [FollowedNode])
        -> ServerAddress?
    {
        for member in members {
            for line in member.view?.nodes ?? [] where line.flags.has(polled.id == nil ? .fail : .failing) {
                let listed = ServerAddress(of: line)
                guard listed == polled.address || line.id == polled.id else { continue }
                return polled.isSeed ? listed ?? polled.address : polled.address
            }
        }
        return nil
    }

    /// A view is parsed again only if more than its pings has changed, so this reads the lines of the latest replies.
    private static func isReached(_ address: ServerAddress, by members: [FollowedNode]) -> Bool {
        var witnesses: Int = 0
        for member in members where witnesses < maxWitnesses {
            for line in member.view?.nodes ?? [] where line.isConnected && ServerAddress(of: line) == address {
                witnesses += 1
                let id: [UInt8] = Array(line.id.text.utf8)
                let text = member.reply.split(separator: UInt8(ascii: "\n")).first { $0.starts(with: id) } ?? []
                let latest = try? ClusterView(parsing: String(decoding: text, as: UTF8.self))
                if latest?.nodes.first?.isReached == true { return true }
            }
        }
        return false
    }
}

extension PodObservation {
    /// A pod that has ended still shows its address, which may have been given to another one.
    fileprivate func holds(_ address: ServerAddress) -> Bool {
        addresses.contains(address.host) && !["Succeeded", "Failed", "Unknown"].contains(phase)
    }
}
