import Glibc
import OperatingSystem
import Synchronization

/// Runs this program as a low-priority child process, so that its crashes, leaks and errors don't affect the recorder.
final class BackgroundJob: Sendable {
    struct Result {
        /// The exit status, or the negated number of a signal.
        var status: Int32
        /// The last line of the job's standard error.
        var errorOutput: String
        /// CPU time, µs.
        var cost: Int64

        /// It reached a time limit, or the system ran out of memory.
        var wasKilled: Bool { status == -SIGKILL || status == -SIGXCPU }
    }

    /// In seconds.
    struct Limits {
        /// The CPU limit, which the system enforces.
        var cpu: Int
        /// The wall-clock limit is longer, because a low-priority job may have to wait.
        var wallClock: Int

        static let forecast = Limits(cpu: 600, wallClock: 3600)
        /// For replays and imports. The next forecast may be waiting for them.
        static let short = Limits(cpu: 180, wallClock: 600)
    }

    /// With a niceness of 10, the job gets 10 % of a core that it shares with another busy program.
    private let niceness: Int
    private let state = Mutex<(process: ChildProcess?, isStopped: Bool)>((nil, false))

    /// A shell script that makes the job the OOM killer's first choice, limits its CPU time, and runs its arguments.
    private func script(_ limits: Limits) -> String {
        """
        echo 1000 2>/dev/null >/proc/self/oom_score_adj; ulimit -t \(limits.cpu); exec nice -n \(niceness) "$@"
        """
    }

    init(niceness: Int) { self.niceness = niceness }

    /// Runs the job to completion.
    ///
    /// - Parameters:
    ///   - output: the file for its result.
    ///   - mayKnowSecrets: whether the job inherits the password from the environment.
    func run(_ arguments: [String], output: String, limits: Limits, mayKnowSecrets: Bool = false) throws -> Result {
        // /proc/PID/exe is this program, even if an upgrade has replaced its file.
        let command = ["/bin/sh", "-c", script(limits), "sh", "/proc/\(getpid())/exe"] + arguments
        var invocation = Invocation(command, .background)
        if !mayKnowSecrets {
            for name in WatchSettings.passwordVariables { invocation.setVariable(name, to: nil) }
        }
        let outputFile = try OpenFile(output, flags: O_WRONLY | O_CREAT | O_TRUNC, mode: 0o666)
        let errors = try OpenFile.inMemory()
        let process = try state.withLock { state in
            guard !state.isStopped else { throw CancellationError() }
            let process = try invocation.start(output: outputFile, errors: errors)
            state.process = process
            return process
        }
        let ending = process.wait(timeout: .seconds(limits.wallClock))
        if state.withLock({ $0.isStopped }) { throw CancellationError() }
        let status: Int32 =
            switch ending {
            case .exited(let status): status
            case .signalled(let number): -number
            case .timedOut, .cancelled: -SIGKILL
            }
        return Result(
            status: status, errorOutput: errors.text().split(whereSeparator: \.isNewline).last.map(String.init) ?? "",
            cost: Int64(process.cpuTime / .microseconds(1)))
    }

    /// Ends any running job, and prevents new ones from starting.
    func stop() {
        state.withLock { state in
            state.isStopped = true
            state.process?.send(SIGKILL)
        }
    }
}
