import CEvent
import Glibc
import LiveCluster
import RedisClient

/// Round-trip times from this machine to the nodes, measured by TCP handshakes, which the kernel answers. A PING would
/// also wait for the server's other work.
struct RoundTrips: Sendable {
    /// Round trips in ns to servers on this machine, and to servers on other machines.
    var withinHost: [Double] = []
    var betweenHosts: [Double] = []

    /// The maximum probe rate over all nodes. Faster probing would distort the measurement.
    private static let maxPerSecond = 500.0

    /// Spreads the probes over time, so that one busy moment does not affect them all.
    static func measure(
        _ members: [ClusterContact.Member], probes: Int, over time: Duration, options: ConnectionOptions
    ) async -> RoundTrips {
        guard options.tunnel == nil else { return RoundTrips() }
        let localAddresses = ownAddresses()
        func isLocal(_ ip: String) -> Bool { isLoopback(ip) || localAddresses.contains(ip) }
        // A pod that is reached through loopback is behind a tunnel, such as a port-forward, and is not measured.
        let direct = members.filter { isLocal($0.ip) || !isLoopback($0.address.host) }
        let allowedProbes = time / .seconds(1) * maxPerSecond / Double(max(1, direct.count))
        let count = min(probes, max(1, Int(allowedProbes)))
        return await withTaskGroup(of: (Bool, [Double]).self) { group in
            for member in direct where count > 0 {
                let isLocal = isLocal(member.ip)
                let interval = time / count
                group.addTask { (isLocal, await probe(member.address, count, every: interval, options)) }
            }
            var trips = RoundTrips()
            for await (isLocal, samples) in group {
                if isLocal { trips.withinHost += samples } else { trips.betweenHosts += samples }
            }
            return trips
        }
    }

    /// The addresses of this machine's interfaces, as text.
    private static func ownAddresses() -> Set<String> {
        var list: UnsafeMutablePointer<ifaddrs>?
        guard getifaddrs(&list) == 0 else { return [] }
        defer { freeifaddrs(list) }
        var found: Set<String> = []
        var next = list
        while let interface = next?.pointee {
            next = interface.ifa_next
            guard let address = interface.ifa_addr else { continue }
            let isVersion6 = address.pointee.sa_family == sa_family_t(AF_INET6)
            guard isVersion6 || address.pointee.sa_family == sa_family_t(AF_INET) else { continue }
            let length = isVersion6 ? MemoryLayout<sockaddr_in6>.size : MemoryLayout<sockaddr_in>.size
            var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
            let status = getnameinfo(
                address, socklen_t(length), &text, socklen_t(text.count), nil, 0, NI_NUMERICHOST)
            if status == 0 { found.insert(String(decoding: text.prefix { $0 != 0 }.map(UInt8.init), as: UTF8.self)) }
        }
        return found
    }

    private static func isLoopback(_ host: String) -> Bool {
        host.hasPrefix("127.") || host == "::1" || host == "localhost"
    }

    /// One sample for each handshake that the node answers.
    private static func probe(
        _ address: ServerAddress, _ count: Int, every interval: Duration, _ options: ConnectionOptions
    ) async -> [Double] {
        let start = ContinuousClock.now
        var samples: [Double] = []
        for number in 1...count {
            guard let connection = try? await RedisConnection.connect(to: address, options: options) else { break }
            if let trip = connection.roundTrip { samples.append(trip) }
            await connection.close()
            guard (try? await Task.sleep(until: start + interval * number, clock: .continuous)) != nil else { break }
        }
        return samples
    }
}
