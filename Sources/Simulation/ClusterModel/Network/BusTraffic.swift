import Quantities
import RedisCluster

/// How many bytes the servers send on the cluster bus, in one-second buckets aligned to the fault.
///
/// A message costs a comparison and an addition; servers are scanned only once a second.
struct BusTraffic: ~Copyable {
    /// By process, in the present second.
    private let sent: UnsafeMutablePointer<Int>
    private let count: Int
    /// Size of the extensions after the gossip section of a ping, pong or MEET.
    private let extensionBytes: Int
    /// When the present second ends.
    private var end: Int64 = 0
    private var restBegins: Int64 = 0
    private var faultTime: Int64 = 0
    private(set) var rest = AtRest()
    /// Peak bytes per second after the fault: of one server, and of the mean over all servers.
    private(set) var highest = 0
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
        sent = .allocate(capacity: processes)
        sent.initialize(repeating: 0, count: processes)
    }

    deinit { sent.deallocate() }

    /// For the next run.
    ///
    /// - Parameter restBegins: the start of the steady state.
    mutating func reset(restBegins: Int64, faultTime: Int64) {
        self.restBegins = restBegins
        self.faultTime = faultTime
        end = faultTime % Self.second
        for p in 0..<count { sent[p] = 0 }
        rest = AtRest()
        highest = 0
        busiest = 0
    }

    /// Takes the figures of a shared warm-up in place of this run's.
    mutating func adopt(_ shared: AtRest) {
        rest = shared
        restBegins = .max
    }

    /// A message leaves.
    @inline(__always)
    mutating func add(_ message: ClusterBus.MessageSize, from p: Int, at now: Int64) {
        if now >= end { beginSecond(at: now) }
        sent[p] &+= message.bytes &+ (message.hasGossip ? extensionBytes : 0)
    }

    /// Closes the current second. The incomplete second at the horizon is not counted.
    @inline(never)
    private mutating func beginSecond(at now: Int64) {
        let isAtRest = end <= faultTime
        var all = 0
        var most = 0
        var senders = 0
        for p in 0..<count where sent[p] > 0 {
            all += sent[p]
            most = max(most, sent[p])
            senders += 1
            sent[p] = 0
        }
        if !isAtRest {
            highest = max(highest, most)
            busiest = max(busiest, Double(all) / Double(max(1, senders)))
        } else if end - Self.second >= restBegins {
            rest = AtRest(
                bytes: rest.bytes + all, serverSeconds: rest.serverSeconds + senders, highest: max(rest.highest, most))
        }
        end += ((now - end) / Self.second + 1) * Self.second
    }
}

extension ClusterSimulation {
    func tallyTraffic() {
        outcome[.busAtRest] = network.traffic.rest.mean
        outcome[.busHighestAtRest] = Double(network.traffic.rest.highest)
        outcome[.busBusiest] = network.traffic.busiest
        outcome[.busHighest] = Double(network.traffic.highest)
    }
}
