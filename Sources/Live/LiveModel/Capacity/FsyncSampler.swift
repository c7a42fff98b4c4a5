import RESP
import RedisClient
import RedisCluster

/// Times single fsyncs under `appendfsync always`, from the steps of a counter in INFO debug (since Redis 7.2).
enum FsyncSampler {
    /// A reply waits for its turn's fsync, so one connection alone misses every other turn of a busy server.
    private static let connections: Int = 3
    private static let pause: Duration = .milliseconds(1)
    private static let longestTime: Duration = .seconds(3)
    /// A smaller step, in seconds, comes from turns without a write.
    private static let shortestFsync: Double = 50e-6

    /// The durations in seconds; empty if the server lacks the counter.
    static func sample(_ address: ServerAddress, options: ConnectionOptions, for time: Duration) async -> [Double] {
        let end: ContinuousClock.Instant = .now + min(time, longestTime)
        return await withTaskGroup(of: [Double].self) { group in
            for _ in 0..<connections { group.addTask { await poll(address, options, until: end) } }
            var readings: [Double] = []
            for await part in group { readings += part }
            return durations(between: readings)
        }
    }

    /// - Parameter readings: of the counter, in µs and in any order.
    static func durations(between readings: [Double]) -> [Double] {
        let sorted: [Double] = readings.sorted()
        return zip(sorted, sorted.dropFirst()).map { ($1 - $0) / 1e6 }.filter { $0 >= shortestFsync && $0.isFinite }
    }

    private static func poll(
        _ address: ServerAddress, _ options: ConnectionOptions, until end: ContinuousClock.Instant
    ) async -> [Double] {
        guard let connection = try? await RedisConnection.connect(to: address, options: options) else { return [] }
        var readings: [Double] = []
        while ContinuousClock.now < end, let text = try? await connection.send(["INFO", "debug"]).text,
            let reading = InfoReply(text).number("eventloop_duration_aof_sum")
        {
            readings.append(reading)
            guard (try? await Task.sleep(for: pause)) != nil else { break }
        }
        await connection.close()
        return readings
    }
}
