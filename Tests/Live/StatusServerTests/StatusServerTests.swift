import Foundation
import Testing

@testable import Watch

@Suite("The status server")
struct StatusServerTests {
    private static func server(_ access: StatusAccess = StatusAccess()) throws -> StatusServer {
        try StatusServer([StatusServer.Address(host: "127.0.0.1", port: 0)], access: access) { question in
            question.path == "/there" ? StatusResponse(question.accept ?? "anything") : .notFound
        }
    }

    /// The response on a connection that sends the whole text at once.
    private static func exchange(_ text: String, with server: StatusServer) throws -> String {
        let socket = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        defer { close(socket) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = server.addresses[0].port.bigEndian
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        let connected = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(socket, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        try #require(connected == 0)
        var patience = timeval(tv_sec: 20, tv_usec: 0)
        setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &patience, socklen_t(MemoryLayout<timeval>.size))
        let bytes = Array(text.utf8)
        _ = bytes.withUnsafeBytes { send(socket, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL)) }
        var answer: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 4096)
        while case let count = recv(socket, &chunk, chunk.count, 0), count > 0 { answer += chunk[..<count] }
        return String(decoding: answer, as: UTF8.self)
    }

    @Test("Answers GET with a body and HEAD without, on one connection, and rejects methods that modify")
    func methods() throws {
        let server = try Self.server()
        defer { server.stop() }
        let answer = try Self.exchange(
            """
            GET /there?x=1 HTTP/1.1\r
            Host: a\r
            Accept: words\r
            \r
            HEAD /there HTTP/1.1\r
            Host: a\r
            \r
            GET /elsewhere HTTP/1.1\r
            Host: a\r
            Connection: close\r
            \r

            """, with: server)
        let parts = answer.components(separatedBy: "HTTP/1.1 ").dropFirst()
        #expect(parts.map { $0.prefix(3) } == ["200", "200", "404"], "\(answer)")
        #expect(parts.first?.hasSuffix("\r\n\r\nwords\n") == true)
        #expect(parts.dropFirst().first?.hasSuffix("\r\n\r\n") == true)
        let post = try Self.exchange("POST /there HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n", with: server)
        #expect(post.hasPrefix("HTTP/1.1 501") || post.hasPrefix("HTTP/1.1 405"), "\(post)")
    }

    @Test("With users configured, pages need a password but the health check does not")
    func users() throws {
        var access = StatusAccess()
        // The hash of "secret".
        access.users = ["prom": "$2y$05$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a"]
        let server = try Self.server(access)
        defer { server.stop() }
        func status(_ path: String, _ credentials: String? = nil) throws -> String {
            let header = credentials.map { "Authorization: Basic \(Data($0.utf8).base64EncodedString())\r\n" } ?? ""
            let request = "GET \(path) HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\(header)\r\n"
            return String(try Self.exchange(request, with: server).dropFirst(9).prefix(3))
        }
        #expect(try status("/there") == "401")
        #expect(try status("/there", "prom:wrong") == "401")
        #expect(try status("/there", "other:secret") == "401")
        #expect(try status("/there", "prom:secret") == "200")
        #expect(try status("/healthz") == "404")
        #expect(throws: StatusServerError.self) { try server.reload(StatusAccess()) }
        #expect(try status("/there") == "401")
        access.users = ["new": try #require(access.users["prom"])]
        try server.reload(access)
        #expect(try status("/there", "prom:secret") == "401")
        #expect(try status("/there", "new:secret") == "200")
    }

    @Test("An unreadable certificate is reported with its file name, and changes nothing")
    func certificates() throws {
        var access = StatusAccess()
        access.tls = StatusAccess.TLS(certificate: "/nowhere/cert.pem", key: "/nowhere/key.pem")
        do {
            _ = try Self.server(access)
            Issue.record("it listens without a certificate")
        } catch let error as StatusServerError {
            #expect(error.description.contains("/nowhere/cert.pem"))
        }
    }

    @Test("An address in use is reported, and nothing listens after the server stops")
    func addresses() throws {
        let server = try Self.server()
        #expect(server.addresses[0].port != 0)
        #expect(throws: StatusServerError.self) { try StatusServer(server.addresses) { _ in .notFound } }
        server.stop()
        let again = try StatusServer(server.addresses) { _ in .notFound }
        again.stop()
    }
}
