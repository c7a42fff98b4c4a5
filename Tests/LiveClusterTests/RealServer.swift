import Foundation
import RedisClient
import Synchronization

/// A cluster node for one test: a redis-server on a loopback address, which exits with the test.
final class RealServer: Sendable {
    static let binary = "/usr/bin/redis-server"
    static let isAvailable = FileManager.default.isExecutableFile(atPath: binary)
    static let none = "NO SERVER BINARY: tests against real clusters are skipped; install redis-server"
    static let port = 6379

    private let directory: URL
    private let arguments: [String]
    private let state: Mutex<(host: String, process: Process)>

    struct DidNotStart: Error { var log: String }

    /// Starts the server and waits until it accepts connections.
    init(host: String, directory: URL, _ arguments: [String]) throws {
        self.directory = directory
        self.arguments = arguments
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        state = Mutex((host, try RealServer.launch(host, directory, arguments)))
    }

    private static func launch(_ host: String, _ directory: URL, _ arguments: [String]) throws -> Process {
        let process = Process()
        // A file, not a pipe: further output is never read, and a full pipe would block the server.
        let log = directory.appending(path: "server.log")
        try Data().write(to: log)
        let output = try FileHandle(forWritingTo: log)
        defer { try? output.close() }
        process.executableURL = URL(filePath: binary)
        process.arguments =
            [
                "--bind", host, "--bind-source-addr", host, "--port", "\(port)", "--save", "", "--cluster-enabled",
                "yes",
                "--dir", directory.path,
                "--protected-mode", "no", "--repl-diskless-sync-delay", "0",
            ]
            + arguments
        process.standardOutput = output
        process.standardError = output
        try process.run()
        while true {
            let isRunning = process.isRunning
            let text = try String(contentsOf: log, encoding: .utf8)
            if text.contains("eady to accept connections") { return process }
            guard isRunning else { throw DidNotStart(log: text) }
            Thread.sleep(forTimeInterval: 0.005)
        }
    }

    var address: ServerAddress { state.withLock { ServerAddress(host: $0.host, port: RealServer.port) } }
    private var pid: pid_t { state.withLock { $0.process.processIdentifier } }

    func freeze() { Foundation.kill(pid, SIGSTOP) }
    func thaw() { Foundation.kill(pid, SIGCONT) }

    /// Sends SIGKILL, and returns once the process is gone.
    func kill() {
        state.withLock {
            guard $0.process.isRunning else { return }
            Foundation.kill($0.process.processIdentifier, SIGKILL)
            $0.process.waitUntilExit()
        }
    }

    /// Restarts the server on its existing files, optionally at another address.
    func restart(host: String? = nil) throws {
        try state.withLock {
            if let host { $0.host = host }
            $0.process = try RealServer.launch($0.host, directory, arguments)
        }
    }
}
