import CLaunch
import Glibc

/// A running child program, identified by its pid until it is reaped.
///
/// It runs in its own session, so that Ctrl-C at the terminal reaches the lab and not the servers. It inherits no open
/// files, and starts with default signal handling.
struct ChildProcess: Sendable {
    let pid: pid_t

    /// A child's working directory, environment and standard streams.
    struct Setting {
        var directory: String?
        /// `NAME=value` entries. The lab's own environment is not inherited.
        var environment = ChildProcess.environment
        /// The file that output is appended to; nil means /dev/null.
        var output: String?
        /// The descriptor for standard input; nil means /dev/null.
        var input: Int32?
    }

    init(_ program: String, _ arguments: [String], _ setting: Setting = Setting()) throws(LabError) {
        var commandLine = ([program] + arguments).map { strdup($0) } + [nil]
        defer { for word in commandLine { free(word) } }
        var variables = setting.environment.map { strdup($0) } + [nil]
        defer { for variable in variables { free(variable) } }
        var pid: pid_t = 0
        let failure = rehearse_launch(
            &pid, program, &commandLine, &variables, setting.directory, setting.input ?? -1,
            setting.output ?? "/dev/null")
        guard failure == 0 else { throw .system("\(program) can't be started", failure) }
        self.pid = pid
    }

    /// Gives the child and its session this process's nice value. A child inherits the value of the thread that started
    /// it, and Swift's threads have their own. If Linux groups processes by session (sched_autogroup), a process's
    /// value counts only within its group. Has no effect if this is unsupported or not permitted.
    func inheritPriority() {
        let which = __priority_which_t(PRIO_PROCESS.rawValue)
        // The main thread's value, which `nice` has set.
        let own = getpriority(which, id_t(getpid()))
        setpriority(which, id_t(pid), own)
        let file = open("/proc/\(pid)/autogroup", O_WRONLY | O_CLOEXEC)
        guard file >= 0 else { return }
        defer { close(file) }
        let text = Array("\(own)".utf8)
        if own != 0 { _ = text.withUnsafeBytes { write(file, $0.baseAddress, $0.count) } }
    }

    /// The start time in kernel ticks since boot. Together with the pid it identifies one process.
    var startTime: UInt64? {
        let file = open("/proc/\(pid)/stat", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 1024)
        let text = String(decoding: bytes[..<max(0, read(file, &bytes, bytes.count))], as: UTF8.self)
        // The name in parentheses may contain anything. The 22nd field is the 20th after it.
        let fields = text.split(separator: ")").last?.split(separator: " ") ?? []
        return fields.count > 19 ? UInt64(fields[19]) : nil
    }

    /// True once the process has exited. It is then reaped, and its pid must not be used again.
    func reap() -> Bool {
        var status: Int32 = 0
        let result = waitpid(pid, &status, WNOHANG)
        return result == pid || (result < 0 && errno == ECHILD)
    }

    /// Waits for the process to exit, without blocking a thread.
    func awaitEnd() async {
        while !reap() { await pause(.milliseconds(2)) }
    }

    /// A program's output if it exits with status 0 within 10 s; nil otherwise. For short commands.
    static func output(of program: String, _ arguments: [String]) -> String? {
        var template = Array("\(temporaryDirectory)/rehearse-XXXXXX".utf8CString)
        let file = mkstemp(&template)
        guard file >= 0 else { return nil }
        let path = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
        defer {
            close(file)
            unlink(path)
        }
        guard let child = try? ChildProcess(program, arguments, Setting(output: path)) else { return nil }
        guard child.succeeds(within: 10_000) else { return nil }
        var bytes = [UInt8](repeating: 0, count: 1 << 16)
        let count = pread(file, &bytes, bytes.count, 0)
        return String(decoding: bytes[..<max(0, count)], as: UTF8.self)
    }

    /// True if the process exits with status 0 in time. A process that does not exit is killed.
    func succeeds(within milliseconds: Int) -> Bool {
        var status: Int32 = 0
        for _ in 0..<milliseconds {
            if waitpid(pid, &status, WNOHANG) == pid { return status == 0 }
            usleep(1000)
        }
        kill(pid, SIGKILL)
        waitpid(pid, &status, 0)
        return false
    }

    /// Servers log in the time zone of their environment; logs are read as UTC.
    static var environment: [String] {
        let path = getenv("PATH").map { String(cString: $0) } ?? "/usr/local/bin:/usr/bin:/bin"
        let libraries = getenv("LD_LIBRARY_PATH").map { ["LD_LIBRARY_PATH=" + String(cString: $0)] } ?? []
        return ["PATH=" + path, "LC_ALL=C", "TZ=UTC0"] + libraries
    }

    static var temporaryDirectory: String {
        let chosen = getenv("TMPDIR").map { String(cString: $0) } ?? ""
        return chosen.hasPrefix("/") ? chosen : "/tmp"
    }
}

/// Sleeps, and returns early if the task is cancelled.
func pause(_ duration: Duration) async { try? await Task.sleep(for: duration, tolerance: .zero) }
