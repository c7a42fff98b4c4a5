import Glibc
import OperatingSystem
import Synchronization

/// The lab's temporary directory. Neither its files nor the lab's processes outlive the lab.
///
/// A cleanup process (a shell in its own session) waits for EOF on a pipe whose other end only this process holds. EOF
/// comes when the lab closes the pipe, exits or is killed, so a normal exit and a crash use the same cleanup.
package final class LabDirectory: Sendable {
    package let path: String
    private let cleanupProcess: ChildProcess
    /// The write end of the pipe to the cleanup process; nil after `close`.
    private let pipe: Mutex<OpenFile?>

    /// The folder in which labs create their directories.
    static var parent: String {
        let chosen = getenv("TMPDIR").map { String(cString: $0) } ?? ""
        return chosen.hasPrefix("/") ? chosen : "/tmp"
    }

    package init(for binary: ServerBinary) throws(LabError) {
        var template = Array("\(LabDirectory.parent)/rehearse-lab-XXXXXX".utf8CString)
        guard mkdtemp(&template) != nil else {
            throw .system("can't create a directory in \(LabDirectory.parent)", errno)
        }
        let createdPath = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
        // /proc reports working directories with symbolic links resolved.
        let path = ServerBinary.withoutLinks(createdPath)
        let cleanupCommand = [
            "/bin/sh", "-c", LabDirectory.script, "keeper", path, ServerBinary.withoutLinks(binary.path),
        ]
        let ends: (reader: OpenFile, writer: OpenFile)
        do {
            ends = try OpenFile.pipe()
            cleanupProcess = try Invocation.inLab(cleanupCommand, directory: "/").start(input: ends.reader)
        } catch {
            rmdir(path)
            throw .system("/bin/sh can't be started", error.code)
        }
        cleanupProcess.inheritPriority()
        self.path = path
        pipe = Mutex(ends.writer)
    }

    /// The script of the cleanup process. $1 is the directory and $2 the server's executable. The script:
    /// - collects one cleanup command per line of its input, until EOF;
    /// - kills the servers whose working directory is below $1, and all processes with `mark` in their environment;
    /// - removes $1, and repeats the kill and the removal up to 20 times, until nothing is left;
    /// - runs the collected commands.
    private static let script = """
        trap '' HUP INT QUIT TERM
        commands=''
        while IFS= read -r line; do commands="$commands
        $line"; done
        kill_servers() {
            for link in $(find /proc -mindepth 2 -maxdepth 2 -name cwd -lname "$1/*" 2>/dev/null); do
                case "$(readlink "${link%cwd}exe")" in
                "$2"*) pid=${link#/proc/}; kill -9 "${pid%/cwd}" 2>/dev/null; found=1 ;;
                esac
            done
            for file in $(grep -lsxzF "REHEARSE_LAB=$1" /proc/[0-9]*/environ); do
                pid=${file#/proc/}; kill -9 "${pid%/environ}" 2>/dev/null; found=1
            done
        }
        for attempt in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
            found=0
            kill_servers "$1" "$2"
            rm -rf -- "$1" 2>/dev/null
            if [ "$found" = 0 ] && [ ! -e "$1" ]; then break; fi
            sleep 0.1
        done
        eval "$commands" >/dev/null 2>&1
        """

    /// An environment entry for programs that must not outlive the lab; their children inherit it.
    var mark: String { "REHEARSE_LAB=\(path)" }

    /// Registers a command that kills the process's group. `mark` is not enough, because a program that sets its
    /// process title overwrites its environment. The command compares the start time first, in case the pid has been
    /// reused.
    func killOnCleanup(_ process: ChildProcess) {
        guard let start = process.startTime else { return }
        // The start time is the 20th field after the parenthesized command name in /proc/PID/stat.
        let readStartTime = "sed 's/.*) //' /proc/\(process.pid)/stat | cut -d' ' -f20"
        runOnCleanup("[ \"$(\(readStartTime))\" = \(start) ] && kill -s KILL -- -\(process.pid)")
    }

    /// A shell command to run at the end, after the servers are gone.
    func runOnCleanup(_ command: String) {
        try? pipe.withLock { try $0?.write(command + "\n") }
    }

    /// Creates a subdirectory.
    func make(_ name: String) throws(LabError) -> String {
        let subdirectory = "\(path)/\(name)"
        guard mkdir(subdirectory, 0o700) == 0 || errno == EEXIST else {
            throw .system("can't create the directory \(subdirectory)", errno)
        }
        return subdirectory
    }

    /// Removes everything. The lab's servers should be reaped first. Must be called once.
    package func close() async {
        pipe.withLock { $0 = nil }
        await cleanupProcess.awaitEnd()
    }
}
