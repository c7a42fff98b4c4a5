import Foundation
import OperatingSystem
import Testing

@testable import CommandTests
@testable import Dataset
@testable import LiveModel

/// The mock has no series. So the message for an empty result shows that it has accepted the requests.
@Suite("--history over HTTP")
struct HistoryAccessTests {
    private static let accepted = "no series matches"

    /// - Parameter body: takes the port, and the log of the requests.
    private func withServer(_ arguments: [String] = [], _ body: (String, OpenFile) throws -> Void) throws {
        let (port, log) = (try OpenFile.inMemory(), try OpenFile.inMemory())
        let script = Tool.package.appending(path: "Tests/Fixtures/Mocks/metrics_server.py").path
        let server = try Invocation(["/usr/bin/python3", script] + arguments, .background).start(
            output: port, errors: log)
        defer {
            server.send(SIGKILL)
            _ = server.wait(timeout: .seconds(10))
        }
        while !port.text().hasSuffix("\n"), !server.reap() { Threads.sleep(for: .milliseconds(20)) }
        try body(String(port.text().dropLast()), log)
    }

    private func expect(_ options: String, variables: String = "", says cause: String, status: Int32 = 69) throws {
        let result = try Tool.shell("\(variables) $REHEARSE capacity \(Tool.twoNodes) --history \(options)")
        #expect(result.status == status && result.errors.contains(cause), "\(options): \(result.errors)")
        #expect(!result.errors.contains("s3cret"), "\(result.errors)")
    }

    @Test func credentials() throws {
        try withServer { port, log in
            let url = "http://localhost:\(port)"
            let token = "REHEARSE_HISTORY_TOKEN=s3cret-token"
            try expect("\(url)/token", says: "HTTP 401")
            try expect("\(url)/token", variables: "REHEARSE_HISTORY_TOKEN=s3cret-other", says: "HTTP 401 (refused")
            try expect("\(url)/token/", variables: token, says: Self.accepted)
            try expect("\(url)/token --history-token-file <(echo s3cret-token)", says: Self.accepted)
            try expect("\(url)/token --history-header @<(echo Authorization: Bearer s3cret-token)", says: Self.accepted)
            try expect("\(url)/basic --history-user ada --history-password-file <(echo s3cret)", says: Self.accepted)
            try expect("\(url)/tenant", says: "no org id")
            try expect("'\(url)/tenant/api/v1?dedup=true' --history-header 'X-Scope-OrgID: shop'", says: Self.accepted)
            try expect(url, says: "path prefix")
            try expect("\(url)/moved", variables: token, says: Self.accepted)
            try expect("http://127.0.0.1:\(port)/elsewhere", variables: token, says: "a redirect to another server")
            #expect(log.text().contains("/tenant/api/v1/query_range?dedup=true") && !log.text().contains("/stolen"))
        }
    }

    @Test(arguments: [
        "http://ada:s3cret@127.0.0.1:1", "'http://127.0.0.1:1?access_token=s3cret'",
        "http://127.0.0.1:1 --history-header 'Authorization: Bearer s3cret'",
    ])
    func secretsAreRefusedOnTheCommandLine(options: String) throws {
        try expect(options, says: "other users can read a command line", status: 64)
    }

    @Test("import saves a history, which the folder then uses", .enabled(if: SingleServer.canRun, SingleServer.advice))
    func importSavesIt() throws {
        let result = try SingleServer.shell(
            """
            redis-cli -h $HOST cluster addslotsrange 0 16383 >/dev/null
            printf 'Time,keys\\n1773446400000,5000\\n1773532800000,7000\\n' >export.csv
            "$REHEARSE" import $HOST -o mine --watch 1s --probes 0 --history export.csv >/dev/null
            cat mine/history.csv; "$REHEARSE" capacity mine --runs 2
            """)
        #expect(
            result.output.hasPrefix("date,shard,keys\n2026-03-14,total,5000\n2026-03-15,total,7000\n"),
            "\(result.errors)")
        #expect(result.output.contains("7,000 keys"), "\(result.output)")
    }

    @Test func certificates() throws {
        let scratch = try Scratch()
        let files = ["cert.pem", "key.pem"].map { scratch.url.path + "/" + $0 }
        let made = try Tool.shell(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=metrics "
                + "-addext subjectAltName=DNS:localhost -out \(files[0]) -keyout \(files[1])")
        try #require(made.status == 0, "\(made.errors)")
        try withServer(files) { port, _ in
            try expect("https://localhost:\(port)/any --history-cacert \(files[0])", says: Self.accepted)
            try expect("https://localhost:\(port)/any", says: "certificate is not accepted")
            try expect("https://127.0.0.1:\(port)/any --history-cacert \(files[0])", says: "mismatch")
            try expect("http://localhost:\(port)/any", says: "whether it needs https://")
        }
        withExtendedLifetime(scratch) {}
    }

    @Test func brokenReplies() throws {
        var closedPort = ""
        try withServer { port, _ in
            closedPort = port
            try expect("http://127.0.0.1:\(port)/busy --history-window 1d", says: Self.accepted)
            try expect("http://127.0.0.1:\(port)/large", says: "more than 16 MiB")
            try expect("http://127.0.0.1:\(port)/short", says: "without a complete HTTP reply")
            try expect("https://127.0.0.1:\(port)/any", says: "whether it needs http://")
            var server = try HistoryServer(try #require(HTTPAddress("http://127.0.0.1:\(port)/silent")))
            server.limits.replySeconds = 1
            let error = #expect(throws: HistoryError.self) {
                try server.send(RangeQuery(expression: "up", start: 0, end: 0, step: 1))
            }
            #expect(error?.description.hasPrefix("no complete reply within 1 s") == true)
        }
        try expect("http://127.0.0.1:\(closedPort)", says: "connection refused")
    }
}
