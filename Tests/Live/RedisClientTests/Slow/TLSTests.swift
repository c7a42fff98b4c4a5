import Foundation
import RESP
import RedisClient
import Testing

@testable import RedisClientTests

@Suite(
    "TLS", .serialized, .enabled(if: Certificates.isPossible, "NO OPENSSL: TLS is not tested; install openssl"),
    .enabled(if: !ServerBinaries.withTLS.isEmpty, "NO SERVER WITH TLS"))
struct TLSTests {
    private static func host() -> String {
        "127.\(Int.random(in: 1...254)).\(Int.random(in: 1...254)).\(Int.random(in: 1...254))"
    }

    private func server(
        _ binary: String, _ certificates: Certificates, host: String, clients: String
    ) throws -> RealServer {
        let arguments = [
            "--tls-port", "6380", "--tls-cert-file", certificates.path("server.crt"), "--tls-key-file",
            certificates.path("server.key"), "--tls-ca-cert-file", certificates.path("ca.crt"), "--tls-auth-clients",
            clients,
        ]
        return try RealServer(binary, arguments, host: host, tlsPort: 6380)
    }

    private func ping(
        _ server: RealServer, _ tls: TLS?, announced: String? = nil, limit: Duration = .seconds(5)
    ) async throws -> String? {
        let options = ConnectionOptions(replyTimeout: limit, tls: tls)
        var address = server.address
        address.announcedName = announced
        let connection = try await RedisConnection.connect(to: address, options: options)
        let text = try await connection.send(["PING"]).text
        await connection.close()
        return text
    }

    @Test("The server is verified by address, by name, or not at all", arguments: ServerBinaries.withTLS)
    func verification(binary: String) async throws {
        let host = TLSTests.host()
        let certificates = try Certificates(host: host)
        let server = try server(binary, certificates, host: host, clients: "no")
        defer { server.stop() }
        let authority = certificates.path("ca.crt")
        #expect(try await ping(server, TLS(authority: authority)) == "PONG")
        #expect(try await ping(server, TLS(authority: authority, serverName: "redis.test")) == "PONG")
        #expect(try await ping(server, TLS(verification: .none)) == "PONG")
        for tls in [try TLS(), try TLS(authority: certificates.path("other-ca.crt"))] {
            await expectUntrusted(server, tls)
        }
    }

    private func expectUntrusted(_ server: RealServer, _ tls: TLS) async {
        let error = await #expect(throws: RedisError.self) { try await ping(server, tls) }
        guard case .tls? = error else {
            Issue.record("\(error as Any)")
            return
        }
    }

    @Test("A certificate for another address is accepted for its name only", arguments: ServerBinaries.withTLS)
    func otherAddress(binary: String) async throws {
        let certificates = try Certificates(host: "127.0.0.2")
        let server = try server(binary, certificates, host: TLSTests.host(), clients: "no")
        defer { server.stop() }
        let authority = certificates.path("ca.crt")
        #expect(try await ping(server, TLS(authority: authority, serverName: "redis.test")) == "PONG")
        let plain = try TLS(authority: authority)
        #expect(try await ping(server, plain, announced: "redis.test") == "PONG")
        // For example, an old name from before the certificate was renewed.
        let other = try TLS(authority: authority, serverName: "other.test")
        #expect(try await ping(server, other, announced: "redis.test") == "PONG")
        let error = await #expect(throws: RedisError.self) {
            try await ping(server, plain, announced: "elsewhere.test")
        }
        let words = "is for 127.0.0.2, redis.test, not for \(server.address.host) or elsewhere.test"
        #expect(error?.description.contains(words) == true, "\(error as Any)")
        await expectUntrusted(server, other)
        await expectUntrusted(server, try TLS(authority: authority))
    }

    @Test("A client certificate is sent if the server requests one", arguments: ServerBinaries.withTLS)
    func clientCertificate(binary: String) async throws {
        let host = TLSTests.host()
        let certificates = try Certificates(host: host)
        let server = try server(binary, certificates, host: host, clients: "yes")
        defer { server.stop() }
        let authority = certificates.path("ca.crt")
        let own = try TLS(
            authority: authority, certificate: certificates.path("client.crt"), key: certificates.path("client.key"))
        #expect(try await ping(server, own) == "PONG")
        await #expect(throws: RedisError.self) { try await ping(server, TLS(authority: authority)) }
        let expired = try TLS(
            authority: authority, certificate: certificates.path("expired.crt"), key: certificates.path("client.key"))
        let error = await #expect(throws: RedisError.self) { try await ping(server, expired) }
        #expect(
            error?.description.contains("does not accept our certificate (--cert): it has expired") == true,
            "\(error as Any)")
    }

    @Test("A mismatch between TLS and plain text fails instead of hanging", arguments: ServerBinaries.withTLS)
    func mixed(binary: String) async throws {
        let host = TLSTests.host()
        let certificates = try Certificates(host: host)
        let encrypted = try server(binary, certificates, host: host, clients: "no")
        defer { encrypted.stop() }
        await #expect(throws: RedisError.self) { try await ping(encrypted, nil, limit: .milliseconds(500)) }
        let plain = try RealServer(binary)
        defer { plain.stop() }
        await #expect(throws: RedisError.self) {
            try await ping(plain, TLS(verification: .none), limit: .milliseconds(500))
        }
    }

    @Test("Files that hold no certificates or keys are named")
    func badFiles() throws {
        let certificates = try Certificates(host: "127.0.0.1")
        let certificate = certificates.path("client.crt")
        let key = certificates.path("client.key")
        let empty = certificates.path("empty")
        try Data().write(to: URL(filePath: empty))
        #expect(throws: ConnectionOptionsError.certificateWithoutKey) { try TLS(certificate: certificate) }
        #expect(throws: ConnectionOptionsError.certificateWithoutKey) { try TLS(key: key) }
        #expect(throws: ConnectionOptionsError.badServerName("127.0.0.1")) { try TLS(serverName: "127.0.0.1") }
        let encrypted = certificates.path("encrypted.key")
        let refusal = #expect(throws: ConnectionOptionsError.self) { try TLS(certificate: certificate, key: encrypted) }
        #expect(refusal?.description.contains("\(encrypted): cannot be used: its private key is encrypted") == true)
        for (authority, cert, secret) in [
            (empty, nil, nil), (key, nil, nil), (certificates.path("absent"), nil, nil), (nil, empty, key),
            (nil, certificate, empty), (nil, certificate, certificate), (nil, certificate, certificates.path("ca.key")),
        ] as [(String?, String?, String?)] {
            let error = #expect(throws: ConnectionOptionsError.self) {
                try TLS(authority: authority, certificate: cert, key: secret)
            }
            guard case .unusableFile? = error else {
                Issue.record("\(error as Any)")
                continue
            }
        }
    }
}
