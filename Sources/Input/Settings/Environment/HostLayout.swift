package import SystemModel

/// The layout of a large cluster whose hosts are not listed: one host per server, spread over zones and racks as a
/// careful operator would.
package struct HostLayout {
    /// Zones are named by letters.
    static let maxZones = 26

    package let zones: Int
    /// Nil if no racks are specified.
    package let racksPerZone: Int?

    private var racksInZone: Int { racksPerZone ?? 1 }

    /// With at least this many servers, `usual` leaves no rack empty.
    package static let minServers = 6

    /// The default layout for scenarios that lose a rack or a zone, if the files give none.
    /// It has 3 zones with 2 to 4 racks each.
    package static func usual(_ shape: ClusterShape) -> HostLayout {
        let racks = shape.nodes / (3 * minServersPerRack)
        return HostLayout(zones: 3, racksPerZone: min(4, max(2, racks)))
    }

    /// The minimum number of servers per rack in a zone with more than two racks.
    private static let minServersPerRack = 4

    /// For example, "3 zones with 4 racks each".
    package var displayName: String {
        func count(_ number: Int, _ noun: String) -> String { "\(number) \(noun)\(number == 1 ? "" : "s")" }
        return count(zones, "zone") + (racksPerZone.map { " with \(count($0, "rack")) each" } ?? "")
    }

    package func deployment(_ shape: ClusterShape, _ storage: ProcessDeployment.Storage) -> ProcessDeployment {
        let rackOfServer = assignRacks(of: shape)
        var deployment = ProcessDeployment(
            hosts: [], placement: Array(repeating: 0, count: shape.nodes), storage: storage)
        var zonesWithHosts: [FaultDomain] = []
        var racksWithHosts: [FaultDomain] = []
        for zone in 0..<zones {
            let firstHostOfZone = deployment.hosts.count
            for rack in 0..<racksInZone {
                let rackIndex = rack * zones + zone
                let serversInRack = rackOfServer.indices.filter { rackOfServer[$0] == rackIndex }
                let servers = Self.interleavingRoles(serversInRack, shape)
                let name = name(zone: zone, rack: rack)
                for (number, server) in servers.enumerated() {
                    deployment.placement[server] = deployment.hosts.count
                    deployment.hosts.append("\(name)-\(number + 1)")
                }
                let hosts = Array(deployment.hosts.suffix(servers.count))
                racksWithHosts.append(FaultDomain(key: "rack", name: name, workers: hosts))
            }
            let hosts = Array(deployment.hosts[firstHostOfZone...])
            zonesWithHosts.append(FaultDomain(key: "zone", name: Self.letter(zone), workers: hosts))
        }
        deployment.domains = zonesWithHosts + (racksPerZone == nil ? [] : racksWithHosts)
        return deployment
    }

    /// Alternates masters and replicas, so that any part of a rack has both.
    private static func interleavingRoles(_ servers: [Int], _ shape: ClusterShape) -> [Int] {
        let roles = [servers.filter { $0 < shape.masters }, servers.filter { $0 >= shape.masters }]
        // A server's rank is its relative position among those of its role, from 0 to 1.
        let ranked = roles.flatMap { role in
            role.enumerated().map { (rank: Double($0.offset) / Double(role.count), server: $0.element) }
        }
        return ranked.sorted { $0 < $1 }.map(\.server)
    }

    private static func letter(_ zone: Int) -> String { String(UnicodeScalar(UInt8(ascii: "a") + UInt8(zone))) }

    private func name(zone: Int, rack: Int) -> String {
        racksPerZone == nil ? Self.letter(zone) : "\(Self.letter(zone))\(rack + 1)"
    }

    /// The rack of each server; rack r of zone z is r * zones + z.
    ///
    /// Masters go to the zones in turn. A replica goes where its shard has the fewest servers, in another zone if
    /// possible, and there to the emptiest rack. Ties go to the rack with the fewest replicas for its master's rack, so
    /// that the replicas that take over for a lost rack are spread widely.
    private func assignRacks(of shape: ClusterShape) -> [Int] {
        let rackCount = zones * racksInZone
        var rackOfServer = (0..<shape.masters).map { $0 % rackCount }
        var serversInRack = (0..<rackCount).map { rack in rackOfServer.count { $0 == rack } }
        var racksOfShard = (0..<shape.masters).map { [rackOfServer[$0]] }
        // Indexed by the master's rack * rackCount + the replica's rack.
        var replicasByRackPair = [Int](repeating: 0, count: rackCount * rackCount)
        for replica in shape.masters..<shape.nodes {
            let master = shape.master(of: replica) ?? 0
            let masterRack = rackOfServer[master]
            let shardRacks = racksOfShard[master]
            var best = (rank: [Int.max], rack: 0)
            for step in racksInZone..<(rackCount + racksInZone) {
                // This visits every rack once, beginning in the zone after the master's, which therefore wins ties.
                let zone = (masterRack + step / racksInZone) % zones
                let rackWithinZone = (masterRack / zones + step) % racksInZone
                let rack = rackWithinZone * zones + zone
                let shardMembersInZone = shardRacks.count { $0 % zones == rack % zones }
                let shardMembersInRack = shardRacks.count { $0 == rack }
                let rank = [
                    shardMembersInZone, shardMembersInRack, serversInRack[rack],
                    replicasByRackPair[masterRack * rackCount + rack],
                ]
                if rank.lexicographicallyPrecedes(best.rank) { best = (rank, rack) }
            }
            rackOfServer.append(best.rack)
            racksOfShard[master].append(best.rack)
            serversInRack[best.rack] += 1
            replicasByRackPair[masterRack * rackCount + best.rack] += 1
        }
        return rackOfServer
    }
}
