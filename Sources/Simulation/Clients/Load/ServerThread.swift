import Glibc
package import SystemModel

/// The work of a server's main thread, in seconds of CPU time.
///
/// Each turn of its event loop serves all round trips that are waiting. The cost of the turn is shared among them, so a
/// request gets cheaper as the load grows. A thread can therefore be busy most of the time at a third of its
/// throughput.
package struct ServerThread: Sendable, Equatable {
    /// The cost of a turn, without its requests.
    package var turnTime: Double
    /// The cost of reading from one socket and replying on it, without the commands.
    package var requestTime: Double
    /// The cost of one read command and of one write command, including that of their bytes.
    package var readTime: Double
    package var writeTime: Double
    /// The mean number of commands in one round trip.
    package var pipelining = 1.0
    package var slowCommands: [Demand.SlowCommand] = []
    /// The client connections; infinite if they are unknown.
    package var connections = Double.infinity
    /// The round trips that one connection can have waiting: 1 in a pool, and more if threads share a connection.
    package var tripsPerConnection = 1.0

    package init(turnTime: Double, requestTime: Double, readTime: Double, writeTime: Double) {
        self.turnTime = turnTime
        self.requestTime = requestTime
        self.readTime = readTime
        self.writeTime = writeTime
    }

    /// The most round trips in one turn.
    package var largestBatch: Double { connections * tripsPerConnection }

    /// The cores that the commands themselves take, at these rates per second.
    private func commandCores(reads: Double, writes: Double) -> Double {
        let slowSeconds = slowCommands.reduce(0) { $0 + $1.share * $1.time }
        return reads * readTime + writes * writeTime + (reads + writes) * slowSeconds
    }

    /// The cores that these rates need if every turn is full. This is proportional to the load, and 1 at saturation.
    package func leastCores(reads: Double, writes: Double) -> Double {
        let trips = (reads + writes) / pipelining
        let perTrip = requestTime / (connections.isFinite ? tripsPerConnection : 1) + turnTime / largestBatch
        return trips * perTrip + commandCores(reads: reads, writes: writes)
    }

    /// The cores that the thread takes at these rates if nothing limits it, as `top` shows them.
    package func cores(reads: Double, writes: Double) -> Double {
        let least = leastCores(reads: reads, writes: writes)
        guard least > 0, least < 1 else { return least }
        let trips = (reads + writes) / pipelining
        let commands = commandCores(reads: reads, writes: writes)
        let batch = min(
            largestBatch, Self.meanBatch(trips: trips, turnTime: turnTime, cores: trips * requestTime + commands))
        let perTurn = turnTime + min(batch, connections) * requestTime
        return min(1, max(least, trips / batch * perTurn + commands))
    }

    /// The mean round trips in a turn if they arrive at random.
    ///
    /// A turn serves those that arrived during the one before. If none did, the thread sleeps until one arrives.
    ///
    /// - Parameters:
    ///   - trips: per second.
    ///   - cores: their cost without that of the turns.
    package static func meanBatch(trips: Double, turnTime: Double, cores: Double) -> Double {
        guard cores < 1 else { return .infinity }
        var batch = max(1, trips * turnTime / (1 - cores))
        for _ in 0..<12 {
            let arrivals = trips * turnTime + batch * cores
            batch = arrivals + exp(-arrivals)
        }
        return batch
    }

    /// The fraction of its time that the thread waits for fsyncs under `appendfsync always` if every turn is full.
    /// Each turn with a write waits for one. A pool's connections can't send more requests meanwhile.
    package func leastWaiting(reads: Double, writes: Double, fsyncTime: Double) -> Double {
        guard writes > 0, largestBatch.isFinite else { return 0 }
        let commands = largestBatch * pipelining
        let chanceOfWrite = 1 - pow(reads / (reads + writes), commands)
        return (reads + writes) / commands * chanceOfWrite * fsyncTime
    }

    /// Each slow command with its part of the time that requests wait for the thread, the largest first. The wait grows
    /// with the square of a command's time (Pollaczek-Khinchine).
    package var causesOfWait: [(command: Demand.SlowCommand, fraction: Double)] {
        let tripTime = turnTime + requestTime + pipelining * max(readTime, writeTime)
        func weight(of command: Demand.SlowCommand) -> Double { command.share * command.time * command.time }
        let total = slowCommands.map(weight).reduce(tripTime * tripTime / pipelining, +)
        return slowCommands.filter { weight(of: $0) > 0 }
            .map { (command: $0, fraction: weight(of: $0) / total) }
            .sorted { $0.fraction > $1.fraction }
    }
}
