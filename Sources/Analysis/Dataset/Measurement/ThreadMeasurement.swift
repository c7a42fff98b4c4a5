import Capacity
import Glibc
import InputFields
import LoadSimulator
import SystemModel

/// Divides the CPU time of the masters' main threads into the costs of a turn of the event loop, of a round trip, and
/// of a command. `EventLoopCosts` has their ratios, so one measurement at any load gives all three.
struct ThreadMeasurement {
    /// The counters of one master between its two replies.
    private struct Master {
        let sample: ServerSample
        let times: CommandTimes
        let requests: Double
        let writes: Double
        /// The reads from clients' sockets.
        let socketReads: Double
        /// Nil before Redis 7.2.
        let turns: Double?
        /// The CPU time outside commands, less the time for the bytes of requests and replies.
        let loopSeconds: Double
        /// The CPU time that reads and writes don't cause. The other counters leave its part out.
        let otherSeconds: Double

        /// A request never takes this long outside its command, in seconds.
        private static let longestRequest = 500e-6

        init(_ sample: ServerSample) {
            let traffic = ShardTraffic(sample)
            self.sample = sample
            times = CommandTimes(sample)
            requests = traffic.requests * sample.seconds
            writes = traffic.writes * sample.seconds
            let rest = max(0, (sample.threadSeconds ?? 0) - times.totalSeconds)
            let bytes = sample.traffic.map { ($0.received + $0.sent) * sample.seconds } ?? 0
            let loop = max(rest / 2, rest - bytes * Demand.Server().byteTime)
            // A pool may send a PING with each request, which is then a part of that request's cost.
            let keyless = sample.calls(of: CommandNames.keyless).calls
            let fractionOfCalls = keyless > requests ? 2 * requests / (keyless + requests) : 1
            loopSeconds = min(loop * fractionOfCalls, requests * Self.longestRequest)
            otherSeconds = times.keylessSeconds + (loop > 0 ? rest * (1 - loopSeconds / loop) : 0)
            socketReads = sample.increase("total_reads_processed").map { $0 * fractionOfCalls } ?? requests
            turns = sample.increase("eventloop_cycles").map { $0 * fractionOfCalls }
        }

        /// The counted turns, or else as many as requests that arrive at random would take.
        func turns(ifUnitIs unit: Double) -> Double {
            if let turns { return turns }
            let cores =
                (unit * (socketReads + EventLoopCosts.dispatch * requests) + times.totalSeconds) / sample.seconds
            return socketReads
                / ServerThread.meanBatch(
                    trips: socketReads / sample.seconds, turnTime: unit * EventLoopCosts.turn, cores: cores)
        }

        /// The cost of all its turns, in units of `EventLoopCosts`.
        func costOfTurns(ifUnitIs unit: Double) -> Double {
            let turns = turns(ifUnitIs: unit)
            let idleSeconds = max(0, sample.seconds - (sample.threadSeconds ?? 0))
            return turns * EventLoopCosts.turn(afterIdle: idleSeconds / max(1, turns))
        }

        /// The turns that had a write.
        var turnsWithWrites: Double {
            guard let turns, turns > 0, requests > 0 else { return 0 }
            return min(writes, turns * (1 - pow(1 - writes / requests, max(1, requests / turns))))
        }
    }

    /// The masters whose counters show the cost of their current load.
    private let masters: [Master]
    /// The masters whose slow commands are known.
    private let counting: [Master]

    /// Fewer calls give no reliable mean.
    private static let minRequests = 1000.0
    /// Below this many requests a second on the average master, housekeeping is a large part of the CPU time.
    private static let minRate = 300.0
    private static let minFsyncs = 20.0
    private static let idleSource = "guess: the servers were nearly idle when they were measured"
    static let estimatedTurnsSource = "guess: these servers don't count the turns of their event loop"

    init(masters samples: [ServerSample]) {
        let watched = samples.filter(\.hasCommandRates).map(Master.init)
        let others = samples.filter { !$0.hasCommandRates }
        // Slow calls since the start may be long past, unless the server is still busy.
        let busy = others.filter { $0.costs != nil && ($0.cores ?? 0) >= 0.5 }
        counting = watched + busy.map(\.sinceStart).filter(\.hasCommandRates).map(Master.init)
        // Over a server's whole life, idle time weighs too much unless its mean load is high.
        let sinceStart = others.compactMap(\.costs?.sample).filter { $0.hasCommandRates && $0.threadSeconds != nil }
            .map(Master.init).filter { $0.requests >= Self.minRate * $0.sample.seconds }
        masters = watched.isEmpty ? sinceStart : watched
    }

    /// The CPU time per second that a server's reads and writes don't cause.
    static func otherCores(of sample: ServerSample) -> Double { Master(sample).otherSeconds / sample.seconds }

    private func sum(_ amount: (Master) -> Double) -> Double { masters.reduce(0) { $0 + amount($1) } }

    func add(to draft: inout DemandDraft) {
        addSlowCommands(to: &draft)
        addFsyncTime(to: &draft)
        let requests = sum(\.requests)
        guard requests >= Self.minRequests else { return }
        let unit = unitSeconds
        let commandTime = sum(\.times.quickSeconds) / requests + unit * EventLoopCosts.dispatch
        draft.setMeasured("server.commandTime", \.server.commandTime, commandTime, .seconds)
        guard masters.allSatisfy({ $0.sample.threadSeconds != nil && !$0.sample.isThreadInDoubt }) else { return }
        // A script's commands count as a pipeline too. Reads beyond one for each request belong to PINGs and to large
        // requests, and are shared among the round trips.
        let trips = max(1, sum { min($0.socketReads, $0.requests) })
        if masters.allSatisfy({ $0.sample.increase("total_reads_processed") != nil }) {
            draft.setMeasured("pipelining", \.pipelining, min(10_000, requests / trips))
        }
        let slowdownByConnections = 1 + draft.demand.connections.value / draft.demand.server.connectionsAtHalf
        let requestTime = unit * sum(\.socketReads) / trips / slowdownByConnections
        draft.setMeasured("server.requestTime", \.server.requestTime, min(1, requestTime), .seconds)
        let turnTime = min(1, unit * EventLoopCosts.turn)
        var source = masters.allSatisfy { $0.turns != nil } ? nil : Self.estimatedTurnsSource
        if requests < Self.minRate * sum(\.sample.seconds) { source = source ?? Self.idleSource }
        draft.setMeasured("server.turnTime", text: QuantityUnit.seconds.text(turnTime), source: source) {
            $0.server.turnTime = turnTime
        }
    }

    /// The CPU time to read from one socket and to reply. If the turns are estimated, they depend on this time, so the
    /// calculation is repeated until it settles.
    private var unitSeconds: Double {
        var unit = 0.0
        for _ in 0..<30 {
            let units = sum {
                $0.costOfTurns(ifUnitIs: unit) + $0.socketReads + EventLoopCosts.dispatch * $0.requests
            }
            unit = sum(\.loopSeconds) / units
        }
        return unit
    }

    /// The latency is forecast for one master, so it gets the commands of the master at which requests wait longest.
    private func addSlowCommands(to draft: inout DemandDraft) {
        func weight(_ master: Master) -> Double {
            master.times.slow.reduce(0) { $0 + $1.weight } / master.sample.seconds
        }
        guard let rate = counting.map({ $0.requests / $0.sample.seconds }).max(), rate > 0,
            let worst = counting.max(by: { weight($0) < weight($1) }), !worst.times.slow.isEmpty
        else { return }
        let isNearlyIdle = counting.reduce(0, { $0 + $1.requests }) < Self.minRequests
        let slowCalls = isNearlyIdle ? worst.times.slowUnderLoadToo(on: worst.sample) : worst.times.slow
        var classes = slowCalls.map { (calls: $0, seconds: worst.sample.seconds) }
        // The longest call of any master decides whether the node timeout passes.
        let ofAll = counting.flatMap { master in master.times.slow.map { (calls: $0, seconds: master.sample.seconds) } }
        if let longest = ofAll.max(by: { $0.calls.seconds < $1.calls.seconds }), longest.calls.seconds >= 1,
            !classes.contains(where: { $0.calls.seconds >= longest.calls.seconds })
        {
            classes = classes.prefix(19) + [longest]
        }
        guard !classes.isEmpty else { return }
        let commands = classes.map { slow, seconds in
            Demand.SlowCommand(
                name: slow.name.uppercased(), share: min(1, slow.calls / seconds / rate), time: slow.seconds)
        }
        draft.setMeasured("slowCommands", text: Set(commands.map(\.name)).sorted().joined(separator: ", ")) {
            $0.slowCommands = commands
        }
    }

    /// Under `appendfsync always`, the part of the turns' duration that is not CPU time is spent waiting for fsyncs.
    private func addFsyncTime(to draft: inout DemandDraft) {
        var fsyncs = 0.0
        var waitingSeconds = 0.0
        var threadSeconds = 0.0
        for master in masters where master.sample.syncsEveryWrite {
            guard let microseconds = master.sample.increase("eventloop_duration_sum"),
                let cpuSeconds = master.sample.threadSeconds
            else { continue }
            fsyncs += master.turnsWithWrites
            threadSeconds += cpuSeconds
            waitingSeconds += microseconds / 1e6 - EventLoopCosts.fractionInsideTurns * cpuSeconds
        }
        // A shorter wait is within the error of this method. The replies may predate a change of the policy.
        guard fsyncs >= Self.minFsyncs, waitingSeconds > threadSeconds / 2 else { return }
        draft.setMeasured("server.fsyncTime", \.server.fsyncTime, waitingSeconds / fsyncs, .seconds)
    }
}
