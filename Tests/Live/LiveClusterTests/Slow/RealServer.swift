import Foundation
import OperatingSystem
import RedisClient
import Synchronization

@testable import LiveClusterTests

/// A cluster node for one test: a redis-server on a loopback address, which exits with the test.
final class RealServer: Sendable {
    static let binary = "/usr/bin/redis-server"
    static let isAvailable = FileManager.default.isExecutableFile(atPath: binary)
    static let none = "NO SERVER BINARY: tests against real clusters are skipped; install redis-server"
    static let port = 6379

    private let directory: URL
    private let arguments: [String]
    private let state: Mutex<(host: String, process: ChildProcess)>

    struct DidNotStart: Error { var log: String }

    /// Starts the server and waits until it accepts connections.
    init(host: String, directory: URL, _ arguments: [String]) throws {
        self.directory = directory
        self.arguments = arguments
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        state = Mutex((host, try RealServer.launch(host, directory, arguments)))
    }

    private static func launch(_ host: String, _ directory: URL, _ arguments: [String]) throws -> ChildProcess {
        let options = [
            "--bind", host, "--bind-source-addr", host, "--port", "\(port)", "--save", "", "--cluster-enabled", "yes",
            "--dir", directory.path, "--protected-mode", "no", "--repl-diskless-sync-delay", "0",
        ]
        let log = try OpenFile.inMemory()
        let process = try Invocation([binary] + options + arguments, .detached).start(output: log, errors: log)
        let deadline = ContinuousClock.now + .seconds(60)
        while !process.reap(), .now < deadline {
            if log.text().contains("eady to accept connections") { return process }
            Threads.sleep(for: .milliseconds(5))
        }
        process.wait(timeout: .zero)
        throw DidNotStart(log: log.text())
    }

    var address: ServerAddress { state.withLock { ServerAddress(host: $0.host, port: RealServer.port) } }
    private var process: ChildProcess { state.withLock { $0.process } }

    func freeze() { process.send(SIGSTOP) }
    func thaw() { process.send(SIGCONT) }

    /// Sends SIGKILL, and returns once the process is gone.
    func kill() { process.wait(timeout: .zero) }

    /// Restarts the server on its existing files, optionally at another address.
    func restart(host: String? = nil) throws {
        try state.withLock {
            if let host { $0.host = host }
            $0.process = try RealServer.launch($0.host, directory, arguments)
        }
    }
}
