import Glibc
import OperatingSystem

extension Invocation {
    /// A program of the lab. It is detached, so that Ctrl-C reaches the lab and not the servers; `LabDirectory` ends
    /// it. Of the environment, it inherits only the search paths.
    static func inLab(_ commandLine: [String], directory: String? = nil) -> Invocation {
        let path = getenv("PATH").map { String(cString: $0) } ?? "/usr/local/bin:/usr/bin:/bin"
        var invocation = Invocation(commandLine, .detached)
        invocation.directory = directory
        // Servers log in the time zone of their environment; logs are read as UTC.
        invocation.environment = ["PATH=" + path, "LC_ALL=C", "TZ=UTC0"]
        invocation.setVariable("LD_LIBRARY_PATH", to: getenv("LD_LIBRARY_PATH").map { String(cString: $0) })
        return invocation
    }

    /// Starts it, and appends its output and its errors to a file.
    func start(loggingTo path: String) throws(LabError) -> ChildProcess {
        do {
            let log = try OpenFile(path, flags: O_WRONLY | O_CREAT | O_APPEND)
            return try start(output: log, errors: log)
        } catch {
            throw .system("\(commandLine[0]) can't be started", error.code)
        }
    }

    /// Runs a short command, and returns all that it has printed. Nil unless it succeeds within 10 s.
    @discardableResult
    func runBriefly() -> String? {
        guard let result = try? run(timeout: .seconds(10)), result.ending.isSuccess else { return nil }
        return result.output + result.errors
    }
}

extension ChildProcess {
    /// Gives the child and its session this process's nice value. A child inherits the value of the thread that started
    /// it, and Swift's threads have their own. If Linux groups processes by session (sched_autogroup), a process's
    /// value counts only within its group. Has no effect if this is unsupported or not permitted.
    func inheritPriority() {
        let which = __priority_which_t(PRIO_PROCESS.rawValue)
        // The main thread's value, which `nice` has set.
        let niceValue = getpriority(which, id_t(getpid()))
        setpriority(which, id_t(pid), niceValue)
        let file = open("/proc/\(pid)/autogroup", O_WRONLY | O_CLOEXEC)
        guard file >= 0 else { return }
        defer { close(file) }
        let text = Array("\(niceValue)".utf8)
        if niceValue != 0 { _ = text.withUnsafeBytes { write(file, $0.baseAddress, $0.count) } }
    }

    /// The start time in kernel ticks since boot. Together with the pid it identifies one process.
    var startTime: UInt64? {
        let file = open("/proc/\(pid)/stat", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 1024)
        let text = String(decoding: bytes[..<max(0, read(file, &bytes, bytes.count))], as: UTF8.self)
        // The start time is field 22. Field 2, the name in parentheses, may contain spaces, so count from its end.
        let fields = text.split(separator: ")").last?.split(separator: " ") ?? []
        return fields.count > 19 ? UInt64(fields[19]) : nil
    }

    /// Waits up to a minute for a process that is about to end, without blocking a thread.
    func awaitEnd() async {
        let deadline = ContinuousClock.now + .seconds(60)
        while !reap(), .now < deadline { await pause(.milliseconds(2)) }
    }
}

/// Sleeps, and returns early if the task is cancelled.
func pause(_ duration: Duration) async { try? await Task.sleep(for: duration, tolerance: .zero) }
