import RedisCluster

/// The wall clock that Redis reads. One clock for all hosts: NTP's error is below a tick. Instants are simulated ns.
struct WallClock: BitwiseCopyable {
    /// Its time at instant 0, ns since the epoch.
    var offset: Int64 = 0

    @inline(__always)
    func milliseconds(at time: Int64) -> Milliseconds { (time + offset) / 1_000_000 }

    func second(at time: Int64) -> Int64 { milliseconds(at: time) / 1000 }

    func start(ofSecond second: Int64) -> Int64 { second * 1_000_000_000 - offset }
}
