import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The network between the servers: hosts, addresses, connections and packet delivery. It has no server state.
///
/// The end of a partition or delay is known when it begins, so a packet's fate is decided when it is sent: either it
/// arrives, or its retransmission does.
///
/// `p`, `q`, `from` and `to` are process indices, and times are simulated ns. A cut is a partition that drops packets.
///
/// Hot functions are `mutating` or inlined only for speed: otherwise they would copy the whole value.
struct Network: ~Copyable {
    var addresses: Addresses
    var connections: Connections
    private(set) var reachability = Reachability()
    var traffic: BusTraffic
    var lossyLinks = LossyLinks()
    /// Decides which packets a fault drops.
    private var lossRNG = RandomStream(key: 0)
    private let count: Int
    /// By process: the index of its host or worker, -1 if it has none.
    private let hosts: UnsafeMutablePointer<Int16>
    /// The random stream for packet delays, by sending process.
    private let rng: UnsafeMutablePointer<RandomStream>
    /// How long the first host had been up at time 0, ns, which determines the phase of its kernel timers.
    private var bootAge: Int64 = 0
    /// One-way packet delays.
    private let withinHost: Distribution
    private let betweenHosts: Distribution
    private let medianBetweenHosts: Int64
    /// The time from the first unanswered ARP request to EHOSTUNREACH.
    private let unreachableAfter: Distribution
    let synRetransmission: Retransmission
    private let delaysAcknowledgements: Bool

    init(model: SystemModel) {
        count = model.shape.nodes
        addresses = Addresses(processes: count)
        traffic = BusTraffic(processes: count, rules: model.engine.rules)
        connections = Connections(processes: count, writesEachMessage: model.engine.rules.writesEachMessage)
        hosts = .allocate(capacity: count)
        hosts.initialize(repeating: -1, count: count)
        rng = .allocate(capacity: count)
        rng.initialize(repeating: RandomStream(key: 0), count: count)
        let settings = model.environment.network
        withinHost = settings.withinHost
        betweenHosts = settings.betweenHosts
        medianBetweenHosts = Int64(settings.betweenHosts.quantile(0.5))
        unreachableAfter = settings.unreachableAfter
        synRetransmission = .forConnects(linear: settings.linearSynTimeouts)
        delaysAcknowledgements = settings.delayedAcknowledgements
    }

    deinit {
        hosts.deallocate()
        rng.deallocate()
    }

    /// For the next run, in which every process has yet to be placed.
    mutating func reset(bootAge: Int64, losses: RandomStream) {
        lossRNG = losses
        lossyLinks.removeAll()
        self.bootAge = bootAge
        addresses.reset()
        connections.reset()
        reachability.removeAll()
    }

    // MARK: Hosts

    mutating func place(_ p: Int, on host: Int, _ stream: RandomStream) {
        hosts[p] = Int16(host)
        rng[p] = stream
    }

    /// The process's next incarnation runs on this host.
    mutating func move(_ p: Int, to host: Int) { hosts[p] = Int16(host) }

    @inline(__always)
    func host(of p: Int) -> Int { Int(hosts[p]) }

    @inline(__always)
    func areOnOneHost(_ p: Int, _ q: Int) -> Bool { hosts[p] == hosts[q] }

    /// Whether delayed acknowledgements are simulated between the two processes, which requires a loopback connection.
    func isLocal(_ p: Int, _ q: Int) -> Bool { delaysAcknowledgements && areOnOneHost(p, q) }

    // MARK: Cuts and delays

    mutating func add(_ fault: Reachability.Fault) { reachability.add(fault) }

    mutating func setStallsClients(_ isStalled: Bool, of p: Int, by fault: Int) {
        reachability.setStallsClients(isStalled, of: p, by: fault)
    }

    /// Exempts the process from partitions of its old host, because it restarts on another one.
    mutating func leaveCutsOfHost(_ p: Int) { reachability.leaveCutsOfHost(p) }

    /// No partition or delay has been added in this run. It stays false after they have ended.
    var isFaultFree: Bool { @inline(__always) get { reachability.faults.isEmpty } }

    /// Until when replication between `p` and `q` is blocked at `time`; nil if it is not.
    @inline(__always)
    func cutUntil(_ p: Int, _ q: Int, at time: Int64) -> Int64? { reachability.cutUntil(p, q, at: time) }

    /// Nil while no host at all is cut off.
    func isHostCutOff(_ p: Int, at time: Int64) -> Bool? { reachability.isHostCutOff(p, at: time) }

    // MARK: Packets

    /// The one-way delay between two processes without faults, ns.
    @inline(__always)
    func delay(_ from: Int, _ to: Int, _ rng: inout RandomStream) -> Int64 {
        (areOnOneHost(from, to) ? withinHost : betweenHosts).sample(&rng)
    }

    /// Draws from the sender's random stream, as `latency` does. So an extra call changes the rest of the run.
    @inline(__always)
    func delay(_ from: Int, _ to: Int) -> Int64 { delay(from, to, &rng[from]) }

    /// The one-way delay between two processes for data sent at `time`, ns.
    @inline(__always)
    func latency(_ from: Int, _ to: Int, at time: Int64) -> Int64 {
        var total = delay(from, to)
        if !isFaultFree { total += reachability.extraDelay(from, to, at: time) }
        return total
    }

    /// The usual time of a packet and its answer, ns.
    func roundTrip(_ p: Int, _ q: Int, at time: Int64) -> Int64 {
        2 * (medianBetweenHosts + reachability.extraDelay(p, q, at: time))
    }

    /// The usual one-way delay, ns; nil below 2 ms, where the waits of Nagle's algorithm are too short to simulate.
    @inline(__always)
    func slowPathDelay(_ from: Int, _ to: Int, at time: Int64) -> Int64? {
        var total = areOnOneHost(from, to) ? 0 : medianBetweenHosts
        if !isFaultFree { total += reachability.extraDelay(from, to, at: time) }
        return total >= .milliseconds(2) ? total : nil
    }

    /// Gives `body` the path of a connection from `opener` to `acceptor`.
    ///
    /// - Parameter data: the kind of the packets that carry data. All others are small.
    mutating func withPath<Result>(
        from opener: Int, to acceptor: Int, data: Reachability.Packet, _ body: (LossyConnection.Path) -> Result
    ) -> Result {
        let reachability = reachability
        var rng = lossRNG
        defer { lossRNG = rng }
        // The packets of a burst leave at the same time, so each of the four kinds needs its probability only once.
        var times = SIMD4<Int64>(repeating: -1)
        var losses = SIMD4<Double>()
        return body { end, hasData, time in
            let kind: Int = (end == .opener ? 0 : 2) + (hasData ? 1 : 0)
            if times[kind] != time {
                let packet = Reachability.Packet(isOnBus: data.isOnBus, isLarge: hasData && data.isLarge)
                let (from, to) = end == .opener ? (opener, acceptor) : (acceptor, opener)
                losses[kind] = reachability.loss(of: packet, from: from, to: to, at: time)
                times[kind] = time
            }
            return !rng.chance(losses[kind])
        }
    }

    /// When bytes that are ready at `time` are sent successfully; nil if never.
    ///
    /// - Parameter stalledSince: when a partition first dropped a packet of this stream, or 0 if the stream flows.
    ///   TCP's retransmissions count from then.
    mutating func departure(_ stalledSince: inout Int64, _ from: Int, _ to: Int, at time: Int64) -> Int64? {
        guard let partitionEnd = cutUntil(from, to, at: time) else {
            stalledSince = 0
            return time
        }
        guard partitionEnd < ClusterSimulation.never else { return nil }
        if stalledSince == 0 { stalledSince = time }
        return nextAttempt(.forData, of: from, after: partitionEnd, since: stalledSince)
    }

    /// When bytes that are ready at `time` are sent successfully; `never` if a partition is permanent.
    mutating func sendTime(from: Int, to: Int, at time: Int64) -> Int64 {
        guard let partitionEnd = cutUntil(from, to, at: time) else { return time }
        return partitionEnd < ClusterSimulation.never
            ? nextAttempt(.forData, of: from, after: partitionEnd, since: time) : ClusterSimulation.never
    }

    /// Whether bytes of an established stream get through at `time`. The first lost bytes start a series of
    /// retransmissions and block later bytes until `heldUntil`, so a stream resumes some time after its path recovers.
    /// A partition of 20 s stalls it for up to 27 s.
    mutating func passes(_ heldUntil: inout Int64, from: Int, to: Int, at time: Int64) -> Bool {
        guard time >= heldUntil else { return false }
        let sentAt = sendTime(from: from, to: to, at: time)
        if sentAt > time { heldUntil = sentAt }
        return sentAt == time
    }

    /// The first attempt of `p`'s kernel at or after `end`, in a series that began at `start`. Each host has its own
    /// jiffy phase.
    private mutating func nextAttempt(
        _ series: Retransmission, of p: Int, after end: Int64, since start: Int64
    ) -> Int64 {
        // The factor is arbitrary. It only gives each host another uptime.
        let uptime = bootAge + Int64(hosts[p]) * 1_234_567_891
        return series.attempt(after: end + uptime, since: start + uptime) - uptime
    }

    // MARK: Connects

    /// The outcome of a connection attempt that begins at `time`.
    ///
    /// In a partition between hosts of one link, the kernel sends SYNs, which are dropped, while its ARP entry for the
    /// neighbour is valid. Then it sends three ARP requests, one a second, and the connect fails with EHOSTUNREACH, as
    /// does each later one. The first request after the partition is answered, and the SYN follows at once. (Measured
    /// between two bridged namespaces on Linux 6.18: entries expired 28 and 35 s into the partition, and from then on
    /// connects failed every 3.07 s.)
    mutating func synOutcome(from p: Int, to q: Int, isOnBus: Bool, at time: Int64) -> SynOutcome {
        if reachability.isLossy(p, q, at: time) { return lossyConnect(from: p, to: q, isOnBus: isOnBus, at: time) }
        guard let partitionEnd = cutUntil(p, q, at: time) else { return .arrives(time) }
        let isPermanent = partitionEnd >= ClusterSimulation.never
        let nextSyn =
            isPermanent ? partitionEnd : nextAttempt(synRetransmission, of: p, after: partitionEnd, since: time)
        let arpExpiry = areOnOneHost(p, q) ? ClusterSimulation.never : reachability.forgottenAt(p, q, at: time)
        // The first SYN that finds no ARP entry.
        let firstARPRequest = nextAttempt(synRetransmission, of: p, after: arpExpiry, since: time)
        guard firstARPRequest < nextSyn else { return isPermanent ? .lost : .arrives(nextSyn) }
        let failsAt = firstARPRequest + unreachableAfter.sample(&rng[p])
        let interval = Network.arpInterval
        // The first ARP request at or after the end of the partition is answered.
        var arpAnswer = partitionEnd
        if !isPermanent {
            let unansweredRequests = (max(0, partitionEnd - firstARPRequest) + interval - 1) / interval
            arpAnswer = firstARPRequest + unansweredRequests * interval
        }
        return arpAnswer < failsAt ? .arrives(arpAnswer) : .unreachable(failsAt)
    }

    /// A replica's connect includes the first exchanges of its handshake, which the same losses delay.
    private mutating func lossyConnect(from p: Int, to q: Int, isOnBus: Bool, at time: Int64) -> SynOutcome {
        let syns = synRetransmission
        let deadline = time + Retransmission.connectTimeout
        let packet = Reachability.Packet(isOnBus: isOnBus, isLarge: false)
        let handshake = withPath(from: p, to: q, data: packet) {
            Handshake(at: time, until: deadline, syns: syns, over: $0)
        }
        guard let handshake else { return .lost }
        if isOnBus {
            lossyLinks.remember(handshake, from: p, to: q)
            return .arrives(handshake.end)
        }
        var connection = LossyConnection(roundTrip: roundTrip(p, q, at: time), after: handshake)
        return withPath(from: p, to: q, data: packet) { path in
            var end: Int64? = handshake.end
            for _ in 0..<Self.replicationExchanges {
                end = end.flatMap { connection.exchange(at: $0, until: deadline, over: path) }
            }
            return end.map(SynOutcome.arrives) ?? .lost
        }
    }

    /// PING, REPLCONF and PSYNC.
    private static let replicationExchanges = 3

    /// The interval between ARP requests (net.ipv4.neigh.default.retrans_time_ms).
    private static let arpInterval: Int64 = .seconds(1)
}

/// The outcome of a connection attempt between hosts.
enum SynOutcome {
    /// A SYN gets through at this time.
    case arrives(Int64)
    /// The connect fails at this time.
    case unreachable(Int64)
    /// The connect never gets an answer.
    case lost
}
