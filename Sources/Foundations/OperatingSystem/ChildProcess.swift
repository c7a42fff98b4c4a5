import Glibc
import Synchronization

/// A program that an `Invocation` has started. There is no way to wait for it without a timeout.
package final class ChildProcess: Sendable {
    package enum Ending: Equatable, Sendable {
        case exited(Int32)
        case signalled(Int32)
        /// It was killed, because its time was up.
        case timedOut
        /// It was killed, because the caller gave up.
        case cancelled

        package var isSuccess: Bool { self == .exited(0) }

        /// The caller gave up, or the user pressed Ctrl-C.
        package var isInterruption: Bool { self == .cancelled || self == .signalled(SIGINT) }

        /// As shells report it: the exit status, or 128 plus the number of the signal.
        package var status: Int32 {
            switch self {
            case .exited(let status): status
            case .signalled(let number): 128 + number
            case .timedOut, .cancelled: 128 + SIGKILL
            }
        }
    }

    private struct State {
        /// Nil until the process is reaped.
        var ending: Ending?
        var usage = rusage()
    }

    /// Valid until the process is reaped.
    package let pid: Int32
    /// Whether the child leads its own process group, which `kill` addresses by the negative PID.
    private let leadsGroup: Bool
    private let state = Mutex(State())

    /// A process that waits for a dead NFS server may not even end when it is killed.
    private static let timeoutAfterKill: Duration = .seconds(5)

    init(pid: Int32, leadsGroup: Bool) {
        self.pid = pid
        self.leadsGroup = leadsGroup
    }

    /// True once the process has ended. It is then reaped.
    package func reap() -> Bool { ending() != nil }

    /// Sends a signal, unless the process is reaped. If it has its own session, its children get the signal too.
    package func send(_ signal: Int32) {
        state.withLock { state in
            if state.ending == nil { kill(leadsGroup ? -pid : pid, signal) }
        }
    }

    /// Waits for its end. Kills it when the time is up, or when `isCancelled` returns true.
    @discardableResult
    package func wait(timeout: Duration, unless isCancelled: () -> Bool = { false }) -> Ending {
        if let ending = poll(for: timeout, unless: isCancelled) { return ending }
        send(SIGKILL)
        _ = poll(for: Self.timeoutAfterKill) { false }
        return isCancelled() ? .cancelled : .timedOut
    }

    /// The CPU time of a reaped process, and of the children that it has waited for.
    package var cpuTime: Duration {
        let usage = state.withLock { $0.usage }
        return Duration(usage.ru_utime) + Duration(usage.ru_stime)
    }

    /// The peak resident memory of a reaped process.
    package var peakKibibytes: Int { state.withLock { $0.usage.ru_maxrss } }

    /// Nil if the process still runs at the timeout or on cancellation.
    private func poll(for timeout: Duration, unless isCancelled: () -> Bool) -> Ending? {
        // This clock stops while a laptop sleeps, as the child does.
        let start = SuspendingClock.now
        while true {
            if let ending = ending() { return ending }
            let elapsed = start.duration(to: .now)
            if elapsed >= timeout || isCancelled() { return nil }
            // Short programs are noticed at once, and long ones cost few wake-ups.
            Threads.sleep(for: min(.milliseconds(1) + elapsed / 100, .milliseconds(50)))
        }
    }

    /// Reaps the process if it has ended, without blocking. Nil while it runs.
    private func ending() -> Ending? {
        state.withLock { state in
            if let ending = state.ending { return ending }
            var status: Int32 = 0
            let reaped = wait4(pid, &status, WNOHANG, &state.usage)
            if reaped == pid {
                // Swift does not import WTERMSIG and WEXITSTATUS.
                let signal = status & 0x7F
                state.ending = signal == 0 ? .exited((status >> 8) & 0xFF) : .signalled(signal)
            } else if reaped < 0 {
                // The status is lost if SIGCHLD is ignored. That must not count as a success.
                state.ending = .exited(-1)
            }
            return state.ending
        }
    }
}
