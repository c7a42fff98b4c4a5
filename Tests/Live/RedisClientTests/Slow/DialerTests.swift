import Foundation
import Glibc
import RedisClient
import Testing

@testable import RedisClientTests

@Suite("Connecting to a server")
struct DialerTests {
    /// `localhost` resolves to ::1 first if the system has both addresses.
    @Test("A host name's next address is tried if one refuses")
    func secondAddress() async throws {
        let server = try ScriptedServer(
            [.awaitRequest(endingWith: "3"), .send(ScriptedServerTests.helloReply), .awaitClose], host: "127.0.0.1")
        let name = ServerAddress(host: "localhost", port: server.address.port)
        let connection = try await RedisConnection.connect(to: name)
        #expect(connection.greeting.protocolVersion == 3)
        #expect(try #require(connection.roundTrip) > 0)
        await connection.close()
    }

    @Test("A connection to a host that drops packets times out as configured")
    func noAnswer() async throws {
        let listener = try Listener()
        // Once the backlog of a listener that never accepts is full, the kernel drops further connections.
        try listener.fill()
        let limit = Duration.milliseconds(80)
        let start = ContinuousClock.now
        await #expect(throws: RedisError.timeout(waitingFor: "connection", after: limit)) {
            _ = try await RedisConnection.connect(
                to: listener.address, options: ConnectionOptions(connectTimeout: limit))
        }
        #expect(ContinuousClock.now - start >= limit)
    }

    @Test("A connection is closed when its last reference is released")
    func dropped() async throws {
        let server = try ScriptedServer([
            .awaitRequest(endingWith: "3"), .send(ScriptedServerTests.helloReply), .awaitClose,
        ])
        let (stream, ended) = AsyncStream.makeStream(of: Bool.self)
        do {
            let connection = try await RedisConnection.connect(to: server.address)
            connection.onClose { ended.yield(true) }
        }
        var iterator = stream.makeAsyncIterator()
        #expect(await iterator.next() == true)
    }
}

/// Listens, but never accepts.
private final class Listener {
    let address: ServerAddress
    private let socket = Glibc.socket(AF_INET, CInt(SOCK_STREAM.rawValue), 0)
    private var name = sockaddr_in()
    private var waiting: [CInt] = []

    init() throws {
        let host = "127.\(Int.random(in: 1...254)).\(Int.random(in: 1...254)).\(Int.random(in: 1...254))"
        name.sin_family = sa_family_t(AF_INET)
        name.sin_port = UInt16(6379).bigEndian
        inet_pton(AF_INET, host, &name.sin_addr)
        address = ServerAddress(host: host, port: 6379)
        let isListening = withName { bind(socket, $0, $1) == 0 } && listen(socket, 0) == 0
        guard isListening else { throw POSIXError(.EADDRINUSE) }
    }

    private func withName<T>(_ body: (UnsafePointer<sockaddr>, socklen_t) -> T) -> T {
        withUnsafePointer(to: name) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                body($0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
    }

    func fill() throws {
        for _ in 0..<3 {
            let client = Glibc.socket(AF_INET, CInt(SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue), 0)
            guard client >= 0 else { throw POSIXError(.EMFILE) }
            _ = withName { connect(client, $0, $1) }
            waiting.append(client)
        }
    }

    deinit { for socket in waiting + [socket] { close(socket) } }
}
