import Glibc
import Randomness

/// Addresses 127.a.b.1, .2, ... and a free port.
///
/// On Linux all of 127.0.0.0/8 is local, so a server can have its own address without root, and a restarted server can
/// get a new one, as a pod does.
struct LoopbackRange: Sendable {
    let prefix: String
    let port: Int
    private var usedCount = 0

    /// Both the port and the bus port above it stay below Linux's range for outgoing connections (32768).
    private static let ports = 10_000..<22_000
    private static let busPortOffset = 10_000

    /// Draws ranges until one is free for `count` addresses.
    init(count: Int, _ rng: inout RandomStream) throws(LabError) {
        for _ in 0..<100 {
            let prefix = "127.\(16 + rng.below(224)).\(1 + rng.below(254))"
            let port = LoopbackRange.ports.lowerBound + rng.below(LoopbackRange.ports.count)
            let addresses = (1...count).map { "\(prefix).\($0)" }
            if addresses.allSatisfy({
                LoopbackRange.isFree($0, port) && LoopbackRange.isFree($0, port + Self.busPortOffset)
            }) {
                self.prefix = prefix
                self.port = port
                return
            }
        }
        throw LabError(
            "no free address", "servers could not listen in any of 100 ranges in 127.0.0.0/8",
            instead: "stop the programs that listen there (see /proc/net/tcp)")
    }

    /// The number of addresses in a range.
    static let most = 254

    /// The next unused address.
    mutating func next() -> String? {
        usedCount += 1
        return usedCount <= LoopbackRange.most ? "\(prefix).\(usedCount)" : nil
    }

    /// The prefix of a neighbouring range, for the proxies of `RequestTap`. They rewrite addresses in replies in place,
    /// so both prefixes must be equally long. Flipping a number's lowest bit never changes its digit count.
    var twin: String {
        let numbers = prefix.split(separator: ".").compactMap { Int($0) }
        return "\(numbers[0]).\(numbers[1]).\(numbers[2] ^ 1)"
    }

    static func isFree(_ address: String, _ port: Int) -> Bool {
        let socket = socket(AF_INET, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        guard socket >= 0 else { return false }
        defer { close(socket) }
        return SocketName.call(bind, socket, address, port: port) == 0
    }
}
