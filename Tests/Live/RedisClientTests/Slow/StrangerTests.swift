import Foundation
import RedisClient
import Testing

@testable import RedisClientTests

@Suite("A listener of the wrong kind is reported")
struct StrangerTests {
    private static func failure(
        at address: ServerAddress, _ options: ConnectionOptions = ConnectionOptions()
    ) async -> String {
        do {
            let connection = try await RedisConnection.connect(to: address, options: options)
            await connection.close()
            return "connected"
        } catch {
            return error.description
        }
    }

    @Test(
        "An HTTP server and a server that requires TLS are recognised",
        arguments: [
            (
                "HTTP/1.1 400 Bad Request\r\n\r\n",
                #"web server, not a Redis server: it answers "HTTP/1.1 400 Bad Request""#
            ),
            ("<!DOCTYPE HTML>\n<html>", #"web server, not a Redis server: it answers "<!DOCTYPE HTML>""#),
            ("\u{15}\u{3}\u{3}\u{0}\u{2}\u{2}F", "uses TLS: add --tls"),
        ])
    func others(answer: String, words: String) async throws {
        let server = try ScriptedServer([.awaitRequest(endingWith: "3"), .send(answer), .awaitClose])
        let failure = await Self.failure(at: server.address)
        #expect(failure.contains(words), "\(failure)")
    }

    @Test(
        "A server without TLS is detected without waiting for the reply timeout",
        .enabled(if: !ServerBinaries.all.isEmpty))
    func withoutTLS() async throws {
        let server = try RealServer(try #require(ServerBinaries.all.first))
        defer { server.stop() }
        // The timeout is a day, so the test would hang if it waited for a reply.
        let patience = Duration.seconds(86_400)
        let failure = await Self.failure(
            at: server.address, ConnectionOptions(replyTimeout: patience, tls: try TLS(verification: .none)))
        #expect(failure.contains("does not use TLS: remove --tls"), "\(failure)")
        let web = try ScriptedServer([.awaitBytes, .send("HTTP/1.1 400 Bad Request\r\n\r\n"), .awaitClose])
        #expect(
            await Self.failure(at: web.address, ConnectionOptions(tls: try TLS(verification: .none)))
                .contains("does not use TLS"))
    }
}
