import Glibc
import RESP
import RedisClient
import Synchronization
import Testing

@testable import RequestTap
@testable import RequestTapTests

/// The data that passes between two ends, and how it is recorded.
@Suite
struct TapConnectionTests {
    private final class Collector: Sendable {
        let events = Mutex<[String]>([])
        var isOver: Bool { events.withLock { $0.last == "over" } }
    }

    /// The test's own ends of a client's and a server's connection, with the tap between them.
    private struct SocketPair {
        let client: CInt
        let server: CInt
        let told = Collector()
        /// Keeps the connection until it is over.
        let held: Bound<ConnectionBox>

        final class ConnectionBox { var connection: TapConnection? }

        init() async throws {
            let queue = EventQueue()
            held = Bound(ConnectionBox(), to: queue)
            let (one, other) = (try SocketPair.pair(), try SocketPair.pair())
            (client, server) = (one.0, other.0)
            let keys = CommandKeys(.array([.array([.bulkString(Array("get".utf8)), .integer(2), .null, .integer(1)])]))
            let names = ReplyScanner.Names(old: Array("127.1.2.".utf8), new: Array("127.1.3.".utf8))
            let (held, told) = (held, told)
            try await queue.run {
                held.value.connection = TapConnection(client: one.1, server: other.1, queue, keys, names) { event in
                    let text =
                        switch event {
                        case .answered(let request, let code): "\(request.slot ?? -1) \(code ?? "answered")"
                        case .failed(let request, let why): "\(request.slot ?? -1) \(why)"
                        case .over: "over"
                        }
                    told.events.withLock { $0.append(text) }
                }
            }
        }

        private static func pair() throws -> (CInt, CInt) {
            var ends: [CInt] = [0, 0]
            try #require(socketpair(AF_UNIX, CInt(SOCK_STREAM.rawValue), 0, &ends) == 0)
            LocalAddress.setUp(ends[1])
            return (ends[0], ends[1])
        }

        func write(_ text: String, to end: CInt) { _ = text.withCString { Glibc.write(end, $0, strlen($0)) } }

        func read(_ count: Int, from end: CInt) -> String {
            var bytes = [UInt8](repeating: 0, count: count)
            var have = 0
            while have < count {
                let more = bytes.withUnsafeMutableBytes { Glibc.read(end, $0.baseAddress! + have, count - have) }
                if more <= 0 { break }
                have += more
            }
            return String(decoding: bytes[..<have], as: UTF8.self)
        }

        func awaitEnd() async throws {
            for _ in 0..<500 where !told.isOver { try await Task.sleep(for: .milliseconds(10)) }
        }
    }

    @Test func aServerThatEndsLeavesRequestsOpen() async throws {
        let ends = try await SocketPair()
        ends.write("GET foo\r\nGET bar\r\nGET foo\r\n", to: ends.client)
        #expect(ends.read(27, from: ends.server) == "GET foo\r\nGET bar\r\nGET foo\r\n")
        ends.write("$1\r\nx\r\n-MOVED 5061 127.1.2.3:7000\r\n", to: ends.server)
        close(ends.server)
        // Everything that the server sent arrives, and then the connection ends.
        #expect(ends.read(1000, from: ends.client) == "$1\r\nx\r\n-MOVED 5061 127.1.3.3:7000\r\n")
        try await ends.awaitEnd()
        let events = ends.told.events.withLock { $0 }
        #expect(events == ["12182 answered", "5061 MOVED", "12182 lost with the connection", "over"])
        close(ends.client)
    }

    /// Data that a client doesn't read stays with the server once the buffers are full.
    @Test func aClientThatDoesNotReadHoldsTheServerUp() async throws {
        let ends = try await SocketPair()
        LocalAddress.setUp(ends.server)
        let piece = [UInt8](repeating: UInt8(ascii: "x"), count: 1 << 16)
        var (sent, idle) = (0, 0)
        ends.write("+", to: ends.server)
        while idle < 20, sent < 64 << 20 {
            let count = Glibc.write(ends.server, piece, piece.count)
            if count > 0 { (sent, idle) = (sent + count, 0) } else { idle += 1 }
            if count < 0 { try await Task.sleep(for: .milliseconds(10)) }
        }
        #expect(sent < 8 << 20, "\(sent)")
        // The transfer resumes when the client reads again.
        #expect(ends.read(sent + 1, from: ends.client).utf8.count == sent + 1)
        close(ends.client)
        try await ends.awaitEnd()
        #expect(ends.told.isOver)
        close(ends.server)
    }

    /// Both sides close while much of the server's output is still unsent, so there is no owner left to notify.
    @Test func aClientMayEndAfterItsServer() async throws {
        let ends = try await SocketPair()
        ends.write("+", to: ends.server)
        // More than a socket holds, but less than the backlog at which the server is paused.
        let piece = [UInt8](repeating: UInt8(ascii: "x"), count: 1 << 16)
        for _ in 0..<10 { #expect(Glibc.write(ends.server, piece, piece.count) == piece.count) }
        close(ends.server)
        try await ends.awaitEnd()
        try await ends.held.queue.run { [held = ends.held] in held.value.connection = nil }
        close(ends.client)
        try await Task.sleep(for: .milliseconds(50))
        #expect(ends.told.events.withLock { $0 } == ["over"])
    }
}
