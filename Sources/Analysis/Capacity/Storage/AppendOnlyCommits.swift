import Glibc

/// How often a server syncs its AOF, in commits per second.
package enum AppendOnlyCommits {
    /// Under `everysec`, with `writes` random (Poisson) writes per second.
    ///
    /// The first write in a second is synced at once, unless that second already had a sync. Later writes wait for the
    /// first loop iteration of the next second, whether or not anything is written then (aof.c, flushAppendOnlyFile).
    /// So each second depends on whether the previous one left unsynced data.
    package static func everySecond(atRandom writes: Double) -> Double {
        let none = exp(-writes)
        let one = writes * none
        // A second leaves unsynced data if it started with some and has a write, or started without and has two.
        let leftOver = (1 - none - one) / (1 - one)
        return leftOver + (1 - leftOver) * (1 - none)
    }

    /// Under `everysec`, with evenly spaced writes: each second with a write has one commit.
    package static func everySecond(evenly writes: Double) -> Double { min(1, writes) }

    /// Under `always`: an event loop iteration waits for the commit of its own writes, and writes that arrive
    /// meanwhile share the next commit.
    ///
    /// - Parameters:
    ///   - groups: arrivals per second that contain a write; a pipeline counts as one arrival.
    ///   - seconds: how long a commit takes.
    package static func always(groups: Double, seconds: Double) -> Double {
        groups > 0 ? 1 / (seconds + exp(-groups * seconds) / groups) : 0
    }
}
