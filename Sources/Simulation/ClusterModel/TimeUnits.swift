/// Durations in the unit of simulated time, ns.
extension Int64 {
    @inline(__always)
    static func seconds(_ count: Int64) -> Int64 { count * 1_000_000_000 }

    @inline(__always)
    static func milliseconds(_ count: Int64) -> Int64 { count * 1_000_000 }

    @inline(__always)
    static func microseconds(_ count: Int64) -> Int64 { count * 1000 }
}
