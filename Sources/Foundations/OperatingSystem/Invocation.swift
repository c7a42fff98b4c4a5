import CLaunch
import FoundationEssentials
import Glibc

/// A program to start. Every process that Rehearse starts is started here.
package struct Invocation: Sendable {
    /// How a child depends on Rehearse.
    ///
    /// The kernel ties a child's life to the thread that has started it. So that thread must wait for any child that is
    /// not detached.
    package enum Attachment: Sendable {
        /// It shares the terminal, so it can ask for a password there, and Ctrl-C reaches it. It is killed when
        /// Rehearse ends, for whatever reason.
        case foreground
        /// It has a session of its own, and no terminal. It is killed when Rehearse ends.
        case background
        /// It has a session of its own, and can outlive Rehearse.
        case detached
    }

    package struct Result: Sendable {
        package let ending: ChildProcess.Ending
        package let output: String
        package let errors: String
    }

    package let commandLine: [String]
    private let attachment: Attachment
    /// `NAME=value` entries. The default is Rehearse's own environment.
    package var environment: [String] = ProcessInfo.processInfo.environment.map { "\($0.key)=\($0.value)" }
    /// Nil is Rehearse's working directory.
    package var directory: String?
    /// The kernel refuses sockets to the program and to those that it starts.
    package var isOffline: Bool = false

    /// - Parameter commandLine: the program's path or its name in Rehearse's PATH, and the arguments.
    package init(_ commandLine: [String], _ attachment: Attachment) {
        precondition(!commandLine.isEmpty, "a command line begins with a program")
        self.commandLine = commandLine
        self.attachment = attachment
    }

    /// The path of the running program, for starting it again.
    package static var ownProgram: String {
        (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? "rehearse"
    }

    /// Nil removes the variable.
    package mutating func setVariable(_ name: String, to value: String?) {
        environment.removeAll { $0.utf8.starts(with: "\(name)=".utf8) }
        if let value { environment.append("\(name)=\(value)") }
    }

    /// Runs the program to its end. Its streams are files in memory, so that secrets never reach a disk.
    ///
    /// - Throws: if it can't be started.
    package func run(
        input: String = "", timeout: Duration, unless isCancelled: () -> Bool = { false }
    ) throws(SystemCallError) -> Result {
        let output = try OpenFile.inMemory()
        let errors = try OpenFile.inMemory()
        let child = try start(input: .inMemory(input), output: output, errors: errors)
        let ending = child.wait(timeout: timeout, unless: isCancelled)
        return Result(ending: ending, output: output.text(), errors: errors.text())
    }

    /// Starts the program with these standard streams, and no other open file. Nil is /dev/null.
    package func start(
        input: OpenFile? = nil, output: OpenFile? = nil, errors: OpenFile? = nil
    ) throws(SystemCallError) -> ChildProcess {
        let null = try OpenFile("/dev/null", flags: O_RDWR)
        let streams: [OpenFile] = [input ?? null, output ?? null, errors ?? null]
        let options = rehearse_launch_options(
            input: streams[0].descriptor, output: streams[1].descriptor, errors: streams[2].descriptor,
            has_own_session: attachment != .foreground, ends_with_parent: attachment != .detached)
        let arguments = commandLine.map { strdup($0) }
        let variables = environment.map { strdup($0) }
        defer { for word in arguments + variables { free(word) } }

        var pid: pid_t = 0
        let launch = isOffline ? rehearse_launch_offline : rehearse_launch
        let failure = withExtendedLifetime(streams) {
            launch(&pid, arguments + [nil], variables + [nil], directory, options)
        }
        guard failure == 0 else { throw SystemCallError(code: failure) }
        return ChildProcess(pid: pid, leadsGroup: options.has_own_session)
    }
}
