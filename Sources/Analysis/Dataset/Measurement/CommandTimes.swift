import InputFields
import SystemModel

/// The time that requests take on the masters' threads, from INFO commandstats. Slow commands are kept apart, because a
/// mean over all commands hides the wait that they cause.
struct CommandTimes {
    let masters: [ServerSample]

    /// From this mean time in µs, a command takes several times as long as the network I/O of a request.
    private static let slowMicroseconds = 50.0
    /// The commands of this measurement, and of replication.
    private static let ignored: Set<String> = [
        "info", "config", "cluster", "memory", "hello", "auth", "psync", "replconf",
    ]
    private static let withKeys = CommandNames.reads.union(CommandNames.writes)
    /// Fewer calls give no reliable mean.
    private static let minCalls = 1000.0
    private static let maxSlowCommands = 20

    func add(to draft: inout DemandDraft) {
        let requests = masters.map { $0.calls(of: Self.withKeys).calls }.max() ?? 0
        let slow = masters.map { slowCommands(of: $0, among: requests) }
        // The wait that a command causes grows with the square of its time.
        func weight(_ commands: [Demand.SlowCommand]) -> Double {
            commands.reduce(0) { $0 + $1.share * $1.time * $1.time }
        }
        // The latency is forecast for one master, so it gets the commands of the master at which requests wait longest.
        if let worst = slow.max(by: { weight($0) < weight($1) }), !worst.isEmpty {
            let commands = Array(worst.sorted { weight([$0]) > weight([$1]) }.prefix(Self.maxSlowCommands))
            draft.setMeasured("slowCommands", text: commands.map(\.name).joined(separator: ", ")) {
                $0.slowCommands = commands
            }
        }
        // The CPU time that no command accounts for is the overhead of the requests, such as network I/O.
        var calls = 0.0
        var quickSeconds = 0.0
        var otherSeconds = 0.0
        for (master, commands) in zip(masters, slow) {
            let names = Set(commands.map { $0.name.lowercased() })
            let quick = master.calls(of: Self.withKeys.subtracting(names)).microseconds / 1e6
            let busy = ["used_cpu_user", "used_cpu_sys"].reduce(0) { $0 + (master.rate($1) ?? 0) * master.seconds }
            calls += master.calls(of: Self.withKeys).calls
            quickSeconds += quick
            otherSeconds += busy - quick - master.calls(of: names).microseconds / 1e6
        }
        guard calls >= Self.minCalls else { return }
        draft.setMeasured("server.commandTime", \.server.commandTime, quickSeconds / calls, .seconds)
        draft.setMeasured("server.requestTime", \.server.requestTime, max(0, otherSeconds / calls), .seconds)
    }

    private func slowCommands(of master: ServerSample, among requests: Double) -> [Demand.SlowCommand] {
        guard requests > 0 else { return [] }
        return master.commands.sorted { $0.key < $1.key }.compactMap { name, total in
            let (calls, microseconds) = total
            guard calls > 0, microseconds >= calls * Self.slowMicroseconds, !Self.ignored.contains(name) else {
                return nil
            }
            return Demand.SlowCommand(
                name: name.uppercased(), share: min(1, calls / requests), time: microseconds / calls / 1e6)
        }
    }
}
