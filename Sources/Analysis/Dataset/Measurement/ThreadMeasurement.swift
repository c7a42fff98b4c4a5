import Capacity
import Clients
import Glibc
import InputFields
import SystemModel

/// Divides the CPU time of the masters' main threads into the costs of a turn of the event loop, of a round trip, and
/// of a command. `EventLoopCosts` has their ratios, so one measurement at any load gives all three.
struct ThreadMeasurement {
    private typealias Master = ThreadCounters

    /// The masters whose counters show the cost of their current load.
    private let masters: [Master]
    /// The masters whose slow commands are known.
    private let counting: [Master]

    /// The requests per second of the busiest master now.
    private let currentRate: Double
    private let usesTLS: Bool

    /// Among fewer calls, a few slow ones say nothing about the spread of a command's time.
    private static let minRequests = 1000.0
    /// Over a server's whole life, idle time weighs more. At this mean rate, its costs count as much as the defaults.
    private static let evenRateSinceStart: Double = 150
    private static let minFsyncs = 20.0
    /// More new connections per second than these are not probes.
    private static let mostProbes: Double = 30
    /// With new connections, any time of a socket read beyond this many seconds belongs to their TLS handshakes.
    private static let longestUnit: Double = 30e-6
    static let estimatedTurnsSource = "guess: these servers don't count the turns of their event loop"

    init(_ servers: [ServerSample], usesTLS: Bool) {
        // Connections without requests are probes if every server gets them.
        let unused: [Double] = servers.filter(\.hasCommandRates).compactMap { server in
            let surplus: Double = (server.rate("total_connections_received") ?? 0) - ShardTraffic(server).requests
            return surplus > 0 ? surplus : nil
        }
        let accepted: [Double] = servers.compactMap { $0.rate("total_connections_received") }
        let probes: Double = max(Master.usualProbes, min(unused.max() ?? 0, accepted.min() ?? 0, Self.mostProbes))
        let samples: [ServerSample] = servers.filter(\.isMaster)
        let watched = samples.filter(\.hasCommandRates).map { Master($0, probes: probes) }
        let others = samples.filter { !$0.hasCommandRates }
        // Slow calls since the start may be long past, unless the server is still busy.
        let busy = others.filter { $0.costs != nil && ($0.cores ?? 0) >= 0.5 }
        counting = watched + busy.map(\.sinceStart).filter(\.hasCommandRates).map { Master($0) }
        let sinceStart = others.compactMap(\.costs?.sample).filter { $0.hasCommandRates && $0.threadSeconds != nil }
        let busiest: ServerSample? = samples.max { ShardTraffic($0).requests < ShardTraffic($1).requests }
        // The past costs of quiet masters don't apply to one that has suddenly become busy.
        masters = watched.isEmpty && busiest?.costs != nil ? sinceStart.map { Master($0) } : watched
        currentRate = busiest.map { ShardTraffic($0).requests } ?? 0
        self.usesTLS = usesTLS
    }

    private func sum(_ amount: (Master) -> Double) -> Double { masters.reduce(0) { $0 + amount($1) } }

    private var isNearlyIdle: Bool { counting.reduce(0, { $0 + $1.requests }) < Self.minRequests }

    /// The weight of the measured costs against the defaults, 0 ... 1.
    private var weight: Double {
        let even: Double = masters.contains(where: \.sample.isSinceStart) ? Self.evenRateSinceStart : Demand.idleRate
        return Demand.weightOfCosts(measuredAt: masters.map(\.rate).max() ?? 0, even: even)
    }

    private func blend(_ measured: Double, with usual: Double) -> Double {
        min(1, pow(measured, weight) * pow(usual, 1 - weight))
    }

    func add(to draft: inout DemandDraft) {
        addSlowCommands(to: &draft)
        addFsyncTime(to: &draft)
        addFsyncSpread(to: &draft)
        if let shared = masters.lazy.compactMap(\.sample.clients?.shareConnections).first,
            [.omitted, .measurement].contains(draft.demand.origin(of: "sharedConnections"))
        {
            draft.setMeasured("sharedConnections", text: "\(shared)") { $0.sharesConnections = shared }
        }
        // Costs that would be the defaults to within rounding are not called measured.
        let hasCosts: Bool = weight > 0.01
        if hasCosts || (currentRate > 0 && draft.demand.server.turnTime == nil) {
            draft.setMeasured("server.measuredAt", \.server.measuredAt, currentRate)
        }
        guard hasCosts else { return }
        let unit: Double = unitSeconds
        let commandTime: Double = sum(commandSeconds) / sum(\.requests) + unit * EventLoopCosts.dispatch
        draft.setMeasured(
            "server.commandTime", \.server.commandTime, blend(commandTime, with: Demand.Server().commandTime), .seconds)
        guard masters.allSatisfy({ $0.sample.threadSeconds != nil && !$0.sample.isThreadInDoubt }) else { return }
        addRoundTrips(to: &draft, unit: unit)
        addConnections(to: &draft, unit: unit)
    }

    /// The time that a busy server needs for the commands that are not listed as slow.
    private func commandSeconds(of master: Master) -> Double {
        let unlisted = master.times.slow.filter { isNearlyIdle && $0.seconds < CommandTimes.longestColdCall }
        let seconds: Double = unlisted.reduce(master.times.quickSeconds) { $0 + $1.calls * $1.seconds }
        return (seconds + master.published.seconds) / master.slowdown
    }

    private func addRoundTrips(to draft: inout DemandDraft, unit: Double) {
        // A script's commands count as a pipeline too. Reads beyond one for each request belong to PINGs and to large
        // requests, and are shared among the round trips.
        let trips: Double = max(1, sum { min($0.requestReads, $0.requests) })
        if masters.allSatisfy({ $0.sample.increase("total_reads_processed") != nil }) {
            draft.setMeasured("pipelining", \.pipelining, min(10_000, max(1, sum(\.requests) / trips)))
        }
        let usual: Double = Demand.Server().requestTime
        let slowdownByConnections = 1 + draft.demand.connections.value / draft.demand.server.connectionsAtHalf
        let perTrip: Double = sum { $0.requestReads + EventLoopCosts.push * $0.pushesUnderLoad } / trips
        let requestTime: Double = blend(
            unit * perTrip / slowdownByConnections, with: usesTLS ? usual * EventLoopCosts.tlsRequest : usual)
        draft.setMeasured("server.requestTime", \.server.requestTime, requestTime, .seconds)
        let sharedPushes: Double = EventLoopCosts.push * sum { $0.pushes - $0.pushesUnderLoad } / trips
        let turnTime: Double = blend(unit * (EventLoopCosts.turn + sharedPushes), with: usual * EventLoopCosts.turn)
        let source: String? = masters.allSatisfy { $0.turns != nil } ? nil : Self.estimatedTurnsSource
        draft.setMeasured("server.turnTime", text: QuantityUnit.seconds.text(turnTime), source: source) {
            $0.server.turnTime = turnTime
        }
    }

    private func addConnections(to draft: inout DemandDraft, unit: Double) {
        let connections: Double = sum(\.connections)
        guard connections > 0 || draft.demand.origin(of: "reconnects") == .measurement else { return }
        draft.setMeasured("reconnects", \.reconnects, connections / sum(\.requests), .share)
        guard connections > 0 else { return }
        let handshakes: Double = max(0, sum { $0.loopSeconds - unit * $0.units(ifUnitIs: unit) })
        let setUp: Double = sum { unit * $0.setUp.calls + $0.setUp.seconds / $0.slowdown }
        let time: Double = min(1, unit * (Master.accept + 1) + (handshakes + setUp) / connections)
        draft.setMeasured("server.connectionTime", text: QuantityUnit.seconds.text(time)) {
            $0.server.connectionTime = time
        }
    }

    /// The CPU time to read from one socket and to reply. If the turns are estimated, they depend on this time, so the
    /// calculation is repeated until it settles.
    private var unitSeconds: Double {
        var unit = 0.0
        for _ in 0..<30 {
            let units: Double = sum { $0.units(ifUnitIs: unit) }
            let withoutHandshakes: Double = sum { $0.loopSeconds - $0.connections * Master.longestHandshake } / units
            unit = min(sum(\.loopSeconds) / units, max(Self.longestUnit, withoutHandshakes))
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
                name: slow.name.uppercased(), share: min(1, slow.calls / seconds / rate),
                time: worst.warmSeconds(of: slow))
        }
        let areStray: Bool = worst.mayNotRepeat(
            slowCalls.filter { Demand.strayCallSeconds.contains(worst.warmSeconds(of: $0)) })
        let names: String = Set(commands.map(\.name)).sorted().joined(separator: ", ")
        draft.setMeasured("slowCommands", text: names, source: areStray ? Demand.strayCallsSource : nil) {
            $0.slowCommands = commands
        }
    }

    private func addFsyncSpread(to draft: inout DemandDraft) {
        let times: [Double] = masters.flatMap(\.sample.fsyncs).sorted()
        guard Double(times.count) >= Self.minFsyncs else { return }
        let spread: Double = times[times.count * 99 / 100] / times[times.count / 2]
        draft.setMeasured("server.fsyncSpread", \.server.fsyncSpread, min(1000, spread))
        // A sample may span two fsyncs, so the counters give the better mean.
        guard !draft.hasMeasured("server.fsyncTime") else { return }
        draft.setMeasured("server.fsyncTime", \.server.fsyncTime, times.reduce(0, +) / Double(times.count), .seconds)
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
