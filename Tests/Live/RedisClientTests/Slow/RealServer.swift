import Foundation
import OperatingSystem
import RedisClient

@testable import RedisClientTests

/// The server binaries that tests run against: `redis-server` on the PATH, and those that the environment variable
/// REHEARSE_SERVERS names, separated by colons.
enum ServerBinaries {
    static let all: [String] = {
        let environment = ProcessInfo.processInfo.environment
        let onPath = (environment["PATH"] ?? "").split(separator: ":").map { "\($0)/redis-server" }
        let named = (environment["REHEARSE_SERVERS"] ?? "").split(separator: ":").map(String.init)
        let found = Array(onPath.filter { FileManager.default.isExecutableFile(atPath: $0) }.prefix(1)) + named
        if found.isEmpty { FileHandle.standardError.write(Data((none + "\n").utf8)) }
        return found
    }()

    static let withTLS = all.filter { knows("SSL_accept", $0) }

    /// Whether a server was built with a directive of redis.conf, judged by whether its name occurs in the binary.
    static func knows(_ directive: String, _ binary: String) -> Bool {
        let bytes = try? Data(contentsOf: URL(filePath: binary), options: .alwaysMapped)
        return bytes?.range(of: Data(directive.utf8)) != nil
    }

    static let none = """
        NO SERVER BINARY: tests against real servers are skipped; install redis-server or set REHEARSE_SERVERS
        """
}

/// A server for one test, on its own loopback address. It exits with the test.
final class RealServer: @unchecked Sendable {
    let address: ServerAddress
    let directory: URL
    private let process: ChildProcess

    struct DidNotStart: Error { var log: String }

    /// Starts the server and waits until it says that it accepts connections.
    init(_ binary: String, _ arguments: [String] = [], host: String? = nil, tlsPort: Int? = nil) throws {
        let bytes = (0..<3).map { _ in Int.random(in: 1...254) }
        let host = host ?? "127.\(bytes[0]).\(bytes[1]).\(bytes[2])"
        // IPv6 has only one loopback address, so the port must be unique instead.
        let port = host.contains(":") ? Int.random(in: 20_000...30_000) : 6379
        address = ServerAddress(host: host, port: tlsPort ?? port)
        directory = FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        let options = [
            "--bind", host, "--port", tlsPort == nil ? "\(port)" : "0", "--save", "", "--dir", directory.path,
        ]
        let log = try OpenFile.inMemory()
        process = try Invocation([binary] + options + arguments, .detached).start(output: log, errors: log)
        let deadline = ContinuousClock.now + .seconds(60)
        while !log.text().contains("eady to accept connections") {
            guard !process.reap(), .now < deadline else { throw DidNotStart(log: log.text()) }
            Threads.sleep(for: .milliseconds(5))
        }
    }

    /// The server stops running, but its connections stay open.
    func freeze() { process.send(SIGSTOP) }
    func thaw() { process.send(SIGCONT) }

    /// Kills the server and waits until it is gone.
    func stop() {
        process.wait(timeout: .zero)
        try? FileManager.default.removeItem(at: directory)
    }

    deinit { stop() }
}
