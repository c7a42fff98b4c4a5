import Foundation
import Synchronization

/// Runs this program as a low-priority child process, so that its crashes, leaks and errors don't affect the recorder.
final class BackgroundJob: Sendable {
    struct Result {
        var status: Int32
        /// The start of the job's standard error.
        var errorOutput: String
        /// CPU time, µs.
        var cost: Int64

        /// It reached a time limit, or the system ran out of memory.
        var wasKilled: Bool { status == -SIGKILL || status == -SIGXCPU }
    }

    /// In seconds.
    struct Limits {
        /// The CPU limit, which the system enforces even if the parent is gone.
        var cpu: Int
        /// The wall-clock limit is longer, because a low-priority job may have to wait.
        var wallClock: TimeInterval

        static let forecast = Limits(cpu: 600, wallClock: 3600)
        /// For replays and imports. The next forecast may be waiting for them.
        static let short = Limits(cpu: 180, wallClock: 600)
    }

    /// With a niceness of 10, the job gets 10 % of a core that it shares with another busy program.
    private let niceness: Int
    private let state = Mutex<(process: Process?, isStopped: Bool)>((nil, false))

    /// Makes the job the OOM killer's first choice, then runs this program, even if its file has been replaced.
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
        let process = Process()
        process.executableURL = URL(filePath: "/bin/sh")
        process.arguments = ["-c", script(limits), "sh", "/proc/\(getpid())/exe"] + arguments
        var environment = ProcessInfo.processInfo.environment
        if !mayKnowSecrets { for name in WatchSettings.passwordVariables { environment[name] = nil } }
        process.environment = environment
        process.standardInput = FileHandle.nullDevice
        let complaints = "\(output).errors"
        for path in [output, complaints] { try Data().write(to: URL(filePath: path)) }
        defer { unlink(complaints) }
        let (answer, errors) = (FileHandle(forWritingAtPath: output), FileHandle(forWritingAtPath: complaints))
        process.standardOutput = answer
        process.standardError = errors
        let before = BackgroundJob.childCPUTime
        try state.withLock { state in
            guard !state.isStopped else { throw CancellationError() }
            try process.run()
            state.process = process
        }
        let deadline = Date(timeIntervalSinceNow: limits.wallClock)
        while process.isRunning {
            if Date() > deadline { kill(process.processIdentifier, SIGKILL) }
            Thread.sleep(forTimeInterval: 0.1)
        }
        try state.withLock { state in
            state.process = nil
            if state.isStopped { throw CancellationError() }
        }
        let said = (try? String(contentsOfFile: complaints, encoding: .utf8)) ?? ""
        return Result(
            status: process.terminationReason == .exit ? process.terminationStatus : -process.terminationStatus,
            errorOutput: said.split(whereSeparator: \.isNewline).last.map(String.init) ?? "",
            cost: BackgroundJob.childCPUTime - before)
    }

    /// Ends any running job, and prevents new ones from starting.
    func stop() {
        state.withLock { state in
            state.isStopped = true
            if let process = state.process, process.isRunning { kill(process.processIdentifier, SIGKILL) }
        }
    }

    /// The CPU time of finished child processes, µs.
    private static var childCPUTime: Int64 {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_CHILDREN.rawValue), &usage)
        func microseconds(_ time: timeval) -> Int64 { Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_usec) }
        return microseconds(usage.ru_utime) + microseconds(usage.ru_stime)
    }
}
