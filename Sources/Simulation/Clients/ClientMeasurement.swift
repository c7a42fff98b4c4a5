/// An application's downtime on a real cluster whose master was killed, beside the forecast for that cluster.
///
/// Measured with six Redis 7.0.15 servers on one host's loopback, as in `models/six-processes`. A program using the
/// real library wrote one key per shard ten times a second. A master was killed (SIGKILL) 8 times, and restarted once
/// all had recovered. The presets were not fitted to these results.
package struct ClientMeasurement: Sendable, Equatable {
    /// The library's version.
    package let version: String
    package let trials: Int
    /// Medians, from the kill to the first success after the last failure, in ns.
    package let measured: Int64
    package let forecast: Int64

    /// Nil if the library was not measured with this preset.
    static func preset(named name: String) -> ClientMeasurement? {
        medians[name].map { median in
            func nanoseconds(_ seconds: Double) -> Int64 { Int64((seconds * 1e3).rounded()) * 1_000_000 }
            return ClientMeasurement(
                version: median.version, trials: 8, measured: nanoseconds(median.measured),
                forecast: nanoseconds(median.forecast))
        }
    }

    /// In seconds. Each forecast is from 300 runs.
    private static let medians: [String: (version: String, measured: Double, forecast: Double)] = [
        "lettuce": ("7.8.0 pre-release", 60.17, 60.13),
        "lettuce-periodic": ("7.8.0 pre-release", 60.16, 60.13),
        "lettuce-both": ("7.8.0 pre-release", 9.96, 9.93),
        "jedis": ("8.0.0 pre-release", 9.80, 9.23),
        "go-redis": ("9.22.0", 37.14, 40.10),
        "go-redis-10s": ("9.22.0", 13.87, 13.31),
        "redis-py": ("8.2.1", 8.95, 8.56),
        "redis-py-1s": ("8.2.1", 8.76, 8.51),
        "ioredis": ("6.0.0", 8.70, 8.13),
        "node-redis": ("6.2.1", 12.68, 12.27),
        "valkey-glide": ("2.6.2", 8.53, 8.23),
    ]
}
