import Clients
import Glibc
import RedisCluster
import SystemModel

/// The work of one server's main thread between its two replies, divided by its cause.
struct ThreadCounters {
    let sample: ServerSample
    let times: CommandTimes
    let requests: Double
    let writes: Double
    /// The new connections that come with the requests, and those of probes and monitoring.
    let connections: Double
    private let otherConnections: Double
    /// The commands that set up `connections`, and the messages that are published along with the requests.
    let setUp: (calls: Double, seconds: Double)
    let published: (calls: Double, seconds: Double)
    /// The reads from clients' sockets.
    private let socketReads: Double
    /// The writes to subscribers' sockets.
    let pushes: Double
    /// Nil before Redis 7.2.
    let turns: Double?
    /// The CPU time outside commands, less the time for the bytes of requests and replies.
    let loopSeconds: Double
    /// The CPU time that reads and writes don't cause. The other counters leave its part out.
    let otherSeconds: Double

    /// A request never takes this long outside its command, nor does a TLS handshake or a push, in seconds.
    private static let longestRequest: Double = 500e-6
    static let longestHandshake: Double = 10e-3
    private static let longestPush: Double = 50e-6
    /// More calls than these are work of their own, and not a part of a connection or a request.
    private static let setUpCallsPerConnection: Double = 5
    private static let messagesPerRequest: Double = 10
    /// From this CPU time on, work besides requests is recorded on its own, because shards don't divide it.
    static let notableOtherCores: Double = 0.05
    /// The new connections per second that a pod's probes and an exporter make.
    static let usualProbes: Double = 1
    /// The most turns per second that serverCron and the cluster bus cause.
    private static let mostIdleTurns: Double = 500
    /// The cost of a connection besides its turns and reads, which the server counts.
    static let accept: Double = EventLoopCosts.connection - EventLoopCosts.turn - 1

    /// - Parameter probes: the new connections per second that don't depend on the load.
    init(_ sample: ServerSample, probes: Double = usualProbes) {
        let traffic = ShardTraffic(sample)
        self.sample = sample
        times = CommandTimes(sample)
        requests = traffic.requests * sample.seconds
        writes = traffic.writes * sample.seconds
        let accepted: Double = sample.increase("total_connections_received") ?? 0
        connections = min(requests, max(0, accepted - probes * sample.seconds))
        let setUpCalls: Double = sample.calls(of: CommandNames.setUp).calls / max(1, accepted)
        setUp = sample.part(of: CommandNames.setUp, upTo: connections * min(setUpCalls, Self.setUpCallsPerConnection))
        let publishing: Double = sample.calls(of: ["publish"]).microseconds / 1e6 / sample.seconds
        published = sample.part(
            of: ["publish"], upTo: publishing < Self.notableOtherCores ? requests * Self.messagesPerRequest : 0)
        // A pool may send a PING with each request, which is then a part of that request's cost.
        let keyless: Double = sample.calls(of: CommandNames.keyless).calls - setUp.calls - published.calls
        let own: Double = requests + setUp.calls + published.calls
        let fractionOfCalls: Double = keyless > requests ? (own + requests) / (own + keyless) : 1
        let reads: Double? = sample.increase("total_reads_processed")
        let publishes: Bool = sample.calls(of: ["publish", "spublish"]).calls > 0
        let unrequested: Double = (sample.increase("total_writes_processed") ?? 0) - (reads ?? .infinity)
        pushes = publishes ? max(0, unrequested) * fractionOfCalls : 0
        otherConnections = (accepted - connections) * fractionOfCalls
        socketReads = reads.map { $0 * fractionOfCalls } ?? own + connections
        // A thread that spins for its I/O threads counts many turns that cost next to nothing.
        let mostTurns: Double = 2 * socketReads + Self.mostIdleTurns * sample.seconds
        turns = sample.increase("eventloop_cycles").map { min($0 * fractionOfCalls, mostTurns) }
        let rest: Double = max(0, (sample.threadSeconds ?? 0) - times.totalSeconds)
        let bytes: Double = sample.traffic.map { ($0.received + $0.sent) * sample.seconds } ?? 0
        let loop: Double = max(rest / 2, rest - bytes * Demand.Server().byteTime)
        let longest: Double =
            own * Self.longestRequest + connections * Self.longestHandshake + pushes * Self.longestPush
        loopSeconds = min(loop * fractionOfCalls, longest)
        let keylessSeconds: Double = max(0, times.keylessSeconds - setUp.seconds - published.seconds)
        otherSeconds = keylessSeconds + (loop > 0 ? rest * (1 - loopSeconds / loop) : 0)
    }

    var rate: Double { requests / sample.seconds }

    /// The socket reads that bring requests. A probe takes two others: its command, and the end of its connection.
    var requestReads: Double {
        let others: Double = connections + setUp.calls + 2 * otherConnections
        return max(socketReads - others, connections, socketReads / 10)
    }

    /// The pushes that remain if every turn is full. A turn writes once to a subscriber, however many messages it has.
    var pushesUnderLoad: Double {
        guard let subscribers = sample.after.amount("pubsub_clients") else { return pushes }
        let senders: Double = max(1, (sample.after.amount("connected_clients") ?? 0) - subscribers)
        return min(pushes, requestReads * subscribers / senders)
    }

    private var unitsBesidesTurns: Double {
        socketReads + EventLoopCosts.dispatch * requests + EventLoopCosts.push * pushes
            + Self.accept * (connections + otherConnections)
    }

    /// The counted turns, or else as many as requests that arrive at random would take.
    private func turns(ifUnitIs unit: Double) -> Double {
        if let turns { return turns }
        let cores: Double = (unit * unitsBesidesTurns + times.totalSeconds) / sample.seconds
        return socketReads
            / ServerThread.meanBatch(
                trips: socketReads / sample.seconds, turnTime: unit * EventLoopCosts.turn, cores: cores)
    }

    private func meanIdleSeconds(before turns: Double) -> Double {
        max(0, sample.seconds - (sample.threadSeconds ?? sample.seconds)) / max(1, turns)
    }

    /// The work behind `loopSeconds`, in units of `EventLoopCosts`.
    func units(ifUnitIs unit: Double) -> Double {
        let turns: Double = turns(ifUnitIs: unit)
        return turns * EventLoopCosts.turn(afterIdle: meanIdleSeconds(before: turns)) + unitsBesidesTurns
    }

    /// The factor by which cold caches have slowed its short commands.
    var slowdown: Double { EventLoopCosts.commandSlowdown(afterIdle: meanIdleSeconds(before: turns ?? socketReads)) }

    /// The time of a slow call on a busy server. A long call warms the caches itself.
    func warmSeconds(of call: CommandTimes.SlowCalls) -> Double {
        call.seconds - min(call.seconds, CommandTimes.longestColdCall) * (1 - 1 / slowdown)
    }

    /// Whether another measurement may not show these slow calls: a handful of them cause most of the waiting, or they
    /// are outliers of quick commands for which the thread's waits for a core can account.
    func mayNotRepeat(_ slow: [CommandTimes.SlowCalls]) -> Bool {
        let weight: Double = slow.reduce(0) { $0 + $1.weight }
        // If calls arrive at random, this is the variance of their weight. Five equal calls are just enough.
        let variance: Double = slow.reduce(0) { $0 + $1.weight * $1.seconds * $1.seconds }
        if weight * weight < 4.5 * variance { return true }
        guard !sample.syncsEveryWrite, let microseconds = sample.increase("eventloop_duration_sum"),
            let cpuSeconds = sample.threadSeconds
        else { return false }
        let outliers: [CommandTimes.SlowCalls] = slow.filter { call in
            let all: CommandTotals = sample.calls(of: [call.name])
            return call.seconds * all.calls > 10 * all.microseconds / 1e6
        }
        let outlierWeight: Double = outliers.reduce(0) { $0 + $1.weight }
        let outlierSeconds: Double = outliers.reduce(0) { $0 + $1.calls * $1.seconds }
        return outlierWeight > weight / 2 && microseconds / 1e6 - cpuSeconds > outlierSeconds / 2
    }

    /// The turns that had a write.
    var turnsWithWrites: Double {
        guard let turns, turns > 0, requests > 0 else { return 0 }
        return min(writes, turns * (1 - pow(1 - writes / requests, max(1, requests / turns))))
    }
}

extension ServerSample {
    /// At most this many calls of some commands, and their part of the time.
    fileprivate func part(of names: Set<String>, upTo most: Double) -> (calls: Double, seconds: Double) {
        let all: CommandTotals = calls(of: names)
        let count: Double = min(all.calls, most)
        return (count, all.microseconds / 1e6 * count / max(1, all.calls))
    }
}
