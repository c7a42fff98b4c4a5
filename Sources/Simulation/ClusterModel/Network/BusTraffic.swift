import Quantities
import RedisCluster

/// How many bytes the servers send on the cluster bus, in one-second buckets aligned to the fault.
///
/// A message costs a comparison and an addition; servers are scanned only once a second.
struct BusTraffic: ~Copyable {
    /// By process, in the present second.
    private let bytesSent: UnsafeMutablePointer<Int>
    private let count: Int
    /// Size of the extensions after the gossip section of a ping, pong or MEET.
    private let extensionBytes: Int
    /// When the present second ends.
    private var secondEnd: Int64 = 0
    /// The steady state ("at rest") lasts from this time until the fault.
    private var restBegins: Int64 = 0
    private var faultTime: Int64 = 0
    private(set) var rest = AtRest()
    /// The most bytes that one server has sent in a second after the fault.
    private(set) var highest = 0
    /// The mean bytes per sending server in the busiest second after the fault.
    private(set) var busiest = 0.0

    /// The whole seconds of the steady state before the fault.
    struct AtRest {
        var bytes = 0
        var serverSeconds = 0
        /// Peak bytes per second of one server.
        var highest = 0

        /// Bytes that a server sends in a second.
        var mean: Double { serverSeconds > 0 ? Double(bytes) / Double(serverSeconds) : 0 }
    }

    static let second: Int64 = 1_000_000_000

    init(processes: Int, rules: EngineRules) {
        count = processes
        extensionBytes = rules.pingExtensionBytes
        bytesSent = .allocate(capacity: processes)
        bytesSent.initialize(repeating: 0, count: processes)
    }

    deinit { bytesSent.deallocate() }

    /// For the next run.
    ///
    /// - Parameter restBegins: the start of the steady state.
    mutating func reset(restBegins: Int64, faultTime: Int64) {
        self.restBegins = restBegins
        self.faultTime = faultTime
        secondEnd = faultTime % Self.second
        for p in 0..<count { bytesSent[p] = 0 }
        rest = AtRest()
        highest = 0
        busiest = 0
    }

    /// Uses the steady-state traffic measured in a warm-up that several runs share, and stops measuring it here.
    mutating func adopt(_ shared: AtRest) {
        rest = shared
        restBegins = .max
    }

    /// Counts a message that process `p` sends.
    @inline(__always)
    mutating func add(_ message: ClusterBus.MessageSize, from p: Int, at now: Int64) {
        if now >= secondEnd { beginSecond(at: now) }
        bytesSent[p] &+= message.bytes &+ (message.hasGossip ? extensionBytes : 0)
    }

    /// Closes the current second. The incomplete second at the horizon is not counted.
    @inline(never)
    private mutating func beginSecond(at now: Int64) {
        let isAtRest = secondEnd <= faultTime
        var totalBytes = 0
        var maxBytes = 0
        var senders = 0
        for p in 0..<count where bytesSent[p] > 0 {
            totalBytes += bytesSent[p]
            maxBytes = max(maxBytes, bytesSent[p])
            senders += 1
            bytesSent[p] = 0
        }
        if !isAtRest {
            highest = max(highest, maxBytes)
            busiest = max(busiest, Double(totalBytes) / Double(max(1, senders)))
        } else if secondEnd - Self.second >= restBegins {
            rest = AtRest(
                bytes: rest.bytes + totalBytes, serverSeconds: rest.serverSeconds + senders,
                highest: max(rest.highest, maxBytes))
        }
        // Skip any seconds without a message.
        secondEnd += ((now - secondEnd) / Self.second + 1) * Self.second
    }
}

extension ClusterSimulation {
    /// Writes the traffic figures to the run's outcome, in bytes per second.
    func tallyTraffic() {
        outcome[.busAtRest] = network.traffic.rest.mean
        outcome[.busHighestAtRest] = Double(network.traffic.rest.highest)
        outcome[.busBusiest] = network.traffic.busiest
        outcome[.busHighest] = Double(network.traffic.highest)
    }
}
